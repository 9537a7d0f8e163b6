/** Lets the long runs of zeros in strings share one block of memory. */

import type { ByteString } from '../../base/index.ts';
import { copiedSlice } from './detached-slice.ts';

export const zeroBlock = '\0'.repeat(4096);

/** Returns `text` as a rope in which each block of zeros is `zeroBlock`. Null unless that saves most of its memory. */
export function withSharedZeros(text: ByteString): ByteString | null {
  const { length } = zeroBlock;
  if (text.length <= length) return null;
  const blocks: ByteString[] = [];
  for (let at = 0; at < text.length; at += length) blocks.push(text.slice(at, at + length));
  if (blocks.filter((block) => block === zeroBlock).length <= blocks.length / 2) return null;
  return blocks.reduce(
    (rope, block) => rope + (block === zeroBlock ? zeroBlock : copiedSlice(block, 0, block.length)),
    '',
  );
}
