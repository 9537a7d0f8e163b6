/**
 * The members' store ids in a meta record. They follow its other fields, with a version of their own, because 0.7.0 ignores
 * them there. So recording them does not rule out a rollback.
 */

import type { LogBase } from '../../../core/raft/index.ts';
import {
  type ByteReader,
  type ByteWriter,
  readStoreIds,
  writeStoreIds,
} from '../../codec/index.ts';
import { dataOfNewerVersion } from '../data-errors.ts';

const version = 1;

type Bases = readonly [snapshot: LogBase, base: LogBase];

export function writeMetaStoreIds(writer: ByteWriter, bases: Bases): void {
  if (!bases.some(({ configuration }) => configuration.storeIds)) return;
  writer.uint8(version);
  for (const base of bases) writeStoreIds(writer, base);
}

/** @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for an unknown version */
export function readMetaStoreIds(location: string, reader: ByteReader, bases: Bases): Bases {
  if (reader.isAtEnd) return bases;
  const found = reader.uint8();
  if (found !== version) throw dataOfNewerVersion(location, found, version);
  return [readStoreIds(reader, bases[0]), readStoreIds(reader, bases[1])];
}
