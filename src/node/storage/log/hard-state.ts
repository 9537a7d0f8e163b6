/** Encodes and decodes Raft's hard state (currentTerm and votedFor) for storage on disk. */

import { type HardState, nodeId, type Term } from '../../../core/raft/index.ts';
import { type ByteReader, type ByteWriter, readText, writeText } from '../../codec/index.ts';

/** Writes the term and the vote. An empty string means no vote. */
export function writeHardState(writer: ByteWriter, { currentTerm, votedFor }: HardState): void {
  writer.varint(currentTerm);
  writeText(writer, votedFor ?? '');
}

export function readHardState(reader: ByteReader): HardState {
  const currentTerm = reader.varint() as Term;
  const votedFor = readText(reader);
  return { currentTerm, votedFor: votedFor === '' ? null : nodeId(votedFor) };
}
