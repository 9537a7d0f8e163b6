/**
 * Rewords error messages for library users. The cluster's messages mention CLI flags and subcommands, which become the
 * options and methods of the same names.
 */

import { LetoError } from '../../core/base/index.ts';

/** Rewords a LetoError to name library options and methods instead of CLI flags. Other errors pass through. */
export function toLibraryError(error: unknown): unknown {
  if (!(error instanceof LetoError)) return error;
  const message = inLibraryWords(error.message);
  return message === error.message ? error : new LetoError(error.code, message);
}

/** Turns `--data-dir` into `dataDir`, and `leto-cluster speed 1` into `cluster.speed(1)`. */
export function inLibraryWords(message: string): string {
  return message
    .replace('--password-file', '--password')
    .replace('--tls-cert, --tls-key and --tls-ca', '--tls')
    .replace('--no-password', '`password: false`')
    .replace(
      /leto-cluster (?:--name \S+ )?([a-z]+)((?: \d+)?)/g,
      (_, verb, value) => `cluster.${verb}(${value.trim()})`,
    )
    .replace(/--([a-z]+(?:-[a-z]+)*)/g, (_, flag) => `\`${toCamelCase(flag)}\``);
}

function toCamelCase(flag: string): string {
  return flag.replace(/-([a-z])/g, (_, letter) => letter.toUpperCase());
}
