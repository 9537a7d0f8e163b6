/** Writes an HTML page to the destination of `--out`: a file or standard output. */

import { existsSync } from 'node:fs';
import { LetoError } from '../../../../core/base/index.ts';
import { isDevice, unwritableError, writeWhole } from '../../../../node/platform/index.ts';
import { print, printJson } from '../../shell/output.ts';
import type { GlobalOptions } from '../verbs/verb.ts';

export interface PageFlags {
  /** The path to write the HTML page to, or `-` for standard output. */
  readonly out: string;
  readonly force?: boolean;
  /** True for a page that holds nothing from a cluster, and is made to be published. */
  readonly isPublic?: boolean;
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE */
export async function writePage(
  page: string,
  flags: PageFlags,
  { json }: GlobalOptions,
): Promise<void> {
  const { out } = flags;
  if (out === '-') {
    process.stdout.write(page);
    return;
  }
  checkReplaceable(flags);
  await savePage(page, flags);
  if (json) printJson({ out });
  else print(`wrote ${out}`);
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE */
export function checkReplaceable({ out, force }: PageFlags): void {
  if (force || !existsSync(out) || isDevice(out)) return;
  const message = `${out} exists already; choose another --out, or replace it with --force`;
  throw new LetoError('LETO_DATA_UNWRITABLE', message);
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE */
export async function savePage(page: string, { out, isPublic = false }: PageFlags): Promise<void> {
  await writeWhole(out, page, { isPublic }).catch((error) => {
    throw unwritableError(`write ${out}`, error, 'choose a file in a folder that you may write to');
  });
}
