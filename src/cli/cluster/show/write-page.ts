/** Writes an HTML page where the user wants it. */

import { existsSync } from 'node:fs';
import { LetoError } from '../../../base/index.js';
import { codeOrMessageOf, isDevice, writeWhole } from '../../../platform/index.js';
import { print, printJson } from '../../shell/output.js';
import type { GlobalOptions } from '../verbs/verb.js';

export interface PageFlags {
  /** A file, or `-` for standard output. */
  readonly out: string;
  /** Replaces a file that exists. */
  readonly force?: boolean;
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE */
export async function writePage(
  page: string,
  { out, force }: PageFlags,
  { json }: GlobalOptions,
): Promise<void> {
  if (out === '-') {
    process.stdout.write(page);
    return;
  }
  if (!force && existsSync(out) && !isDevice(out)) {
    const message = `${out} exists already; choose another --out, or replace it with --force`;
    throw new LetoError('LETO_DATA_UNWRITABLE', message);
  }
  await writeWhole(out, page).catch((error) => {
    throw unwritableError(out, error);
  });
  if (json) printJson({ out });
  else print(`wrote ${out}`);
}

function unwritableError(out: string, error: unknown): LetoError {
  const message = `can't write ${out} (${codeOrMessageOf(error)}); choose a file in a folder that you may write to`;
  return new LetoError('LETO_DATA_UNWRITABLE', message);
}
