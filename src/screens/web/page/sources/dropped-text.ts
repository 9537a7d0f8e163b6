/** Reads a recording that was dropped onto the page. */

import { decodeText, textFormOf } from '../../../../core/base/index.js';
import { recordingInMemoryBytesMax } from '../../../../engines/recording/index.js';

/** Reads a dropped recording. Rejects with an error whose message completes the sentence "<file> ...". */
export async function droppedText(file: Blob): Promise<string> {
  if (file.size > recordingInMemoryBytesMax) {
    const limit = `${recordingInMemoryBytesMax / 1024 ** 2} MiB`;
    throw new Error(`is larger than ${limit}; play it with leto-cluster replay`);
  }
  const buffer = await file.arrayBuffer().catch(() => {
    throw new Error("can't be read; drop the file of a recording, not a folder");
  });
  const bytes = new Uint8Array(buffer);
  const { problem } = textFormOf(bytes);
  if (problem !== null) throw new Error(problem);
  return decodeText(bytes);
}
