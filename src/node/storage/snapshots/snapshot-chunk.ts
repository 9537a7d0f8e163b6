/** A chunk of a snapshot in the form in which it is stored and transferred between threads. */

import type { SnapshotChunk } from '../../../core/raft/index.ts';
import { toBuffer, toByteString } from '../../codec/index.ts';

/** A `SnapshotChunk` with its bytes in a dedicated buffer, which can be transferred to another thread. */
export interface EncodedSnapshotChunk {
  readonly number: number;
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly checksum: number;
  readonly isLast: boolean;
}

export function encodeSnapshotChunk({ data, ...chunk }: SnapshotChunk): EncodedSnapshotChunk {
  return { ...chunk, bytes: toBuffer(data) };
}

export function decodeSnapshotChunk({ bytes, ...chunk }: EncodedSnapshotChunk): SnapshotChunk {
  return { ...chunk, data: toByteString(bytes) };
}
