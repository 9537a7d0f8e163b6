/** Opens the file of a recorded cluster run. Its content is parsed in src/engines/recording. */

import { closeSync, readSync } from 'node:fs';
import { encodingOf } from '../../../../core/base/index.ts';
import {
  linesOfText,
  Recording,
  recordingInMemoryBytesMax,
} from '../../../../engines/recording/index.ts';
import {
  openUserFile,
  readToEnd,
  textOfFile,
  unreadableError,
} from '../../../../node/platform/index.ts';
import { readLines } from './line-reader.ts';

const kind = {
  label: 'the recording',
  bytesMax: recordingInMemoryBytesMax,
  code: 'LETO_FILE_UNREADABLE',
  mayBeCut: true,
} as const;

/** Enough for the first line of a recording. */
const headBytes = 8192;

/**
 * Opens and indexes a recording; `close` it afterwards. Reads up to the current end of the file.
 * @throws {LetoError} LETO_FILE_UNREADABLE, LETO_DATA_FOREIGN, LETO_DATA_DAMAGED
 */
export function openRecording(path: string): Recording {
  const { descriptor, stats } = openUserFile(path, kind);
  try {
    const decode = (bytes: Uint8Array) => textOfFile(bytes, path, kind);
    const lines = (from: number, to: number) => readLines(descriptor, decode, from, to);
    // A pipe can be read only once, so it is buffered.
    const source =
      stats.isFile() && hasUtf8Lines(descriptor)
        ? { name: path, end: stats.size, lines }
        : linesOfText(path, decode(readToEnd(descriptor, path, kind)));
    return new Recording({ ...source, close: () => closeSync(descriptor) });
  } catch (error) {
    closeSync(descriptor);
    throw error instanceof Error && 'errno' in error ? unreadableError(path, kind, error) : error;
  }
}

/** True if the file can be split at its line feeds before it is decoded, so that it may have any size. */
function hasUtf8Lines(descriptor: number): boolean {
  const head = Buffer.alloc(headBytes);
  readSync(descriptor, head, 0, headBytes, 0);
  return encodingOf(head) === 'utf-8' && head.includes('\n');
}
