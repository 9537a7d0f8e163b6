/** Opens the file of a recorded cluster run. Its content is parsed in src/engines/recording. */

import { closeSync, readSync } from 'node:fs';
import { decodeAs, textFormOf, textHeadBytes } from '../../../../core/base/index.ts';
import {
  type LineSource,
  linesOfText,
  Recording,
  recordingInMemoryBytesMax,
} from '../../../../engines/recording/index.ts';
import {
  fileError,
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
} as const;

/**
 * Opens and indexes a recording; `close` it afterwards. Reads up to the current end of the file.
 * @throws {LetoError} LETO_FILE_UNREADABLE, LETO_DATA_FOREIGN, LETO_DATA_DAMAGED
 */
export function openRecording(path: string): Recording {
  const { descriptor, stats } = openUserFile(path, kind);
  try {
    const source = stats.isFile()
      ? linesOfFile(path, descriptor, stats.size)
      : linesOfText(path, textOfFile(readToEnd(descriptor, path, kind), path, kind));
    return new Recording({ ...source, close: () => closeSync(descriptor) });
  } catch (error) {
    closeSync(descriptor);
    throw error instanceof Error && 'errno' in error ? unreadableError(path, kind, error) : error;
  }
}

/** Streams the lines of a regular file of any size. (A pipe can be read only once, so the caller buffers it.) */
function linesOfFile(path: string, descriptor: number, end: number): Omit<LineSource, 'close'> {
  const buffer = Buffer.alloc(textHeadBytes);
  const head = buffer.subarray(0, readSync(descriptor, buffer, 0, buffer.length, 0));
  const { encoding, problem } = textFormOf(head);
  if (problem !== null) throw fileError(path, kind, problem);
  const start = decodeAs(head, encoding);
  const lineEnd = start.includes('\r') && !start.includes('\n') ? '\r' : '\n';
  return {
    name: path,
    end,
    lines: (from, to) => readLines({ descriptor, encoding, lineEnd }, from, to),
  };
}
