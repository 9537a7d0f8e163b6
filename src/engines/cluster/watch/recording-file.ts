/** The file that a Recorder writes to. */

import { type FileHandle, open } from 'node:fs/promises';
import { LetoError } from '../../../core/base/index.ts';
import {
  checkPathNames,
  codeOrMessageOf,
  deleteFile,
  privateMode,
} from '../../../node/platform/index.ts';
import type { RecordingSink } from '../../recording/index.ts';

export interface RecordingFile extends RecordingSink {
  /** Closes and deletes the file. Used when the cluster failed to start. */
  discard(): Promise<void>;
}

/**
 * Creates the file of a recording.
 * @throws {LetoError} LETO_DATA_UNWRITABLE, also when the file already exists
 */
export async function createRecordingFile(path: string): Promise<RecordingFile> {
  let handle: FileHandle;
  try {
    checkPathNames(path);
    handle = await open(path, 'wx', privateMode);
  } catch (error) {
    const cause = codeOrMessageOf(error);
    const why =
      cause === 'EEXIST'
        ? `${path} already exists, and a recording never replaces a file; choose another name, or move the file away`
        : `cannot record to ${path} (${cause}); choose a file in a writable folder`;
    throw new LetoError('LETO_DATA_UNWRITABLE', why);
  }
  const close = () => handle.close();
  return {
    write: (text) => handle.appendFile(text),
    close,
    discard: async () => {
      await close();
      await deleteFile(path);
    },
  };
}
