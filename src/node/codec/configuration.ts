/** The binary form of a cluster configuration, a log's base, and plain text. For log entries see entries.ts. */

import {
  type Configuration,
  type LogBase,
  type LogIndex,
  membersMax,
  nodeId,
  type Term,
} from '../../core/raft/index.ts';
import { type ByteReader, damaged } from './byte-reader.ts';
import type { ByteWriter } from './byte-writer.ts';

/** Writes the voters, the learners, and then pairs of id and address. For the store ids see `writeStoreIds`. */
export function writeConfiguration(writer: ByteWriter, configuration: Configuration): void {
  writeTexts(writer, configuration.voters);
  writeTexts(writer, configuration.learners);
  writeTexts(writer, Object.entries(configuration.addresses ?? {}).flat());
}

/** @throws {LetoError} LETO_DATA_DAMAGED when the data is malformed, or a list has more than `membersMax` members */
export function readConfiguration(reader: ByteReader): Configuration {
  const voters = readTexts(reader, membersMax).map(nodeId);
  const learners = readTexts(reader, membersMax).map(nodeId);
  const addresses = readPairs(reader);
  return addresses ? { voters, learners, addresses } : { voters, learners };
}

/** Writes pairs of id and store id. They are kept apart from their configuration, whose form 0.7.0 must be able to read. */
export function writeStoreIds(writer: ByteWriter, { configuration }: LogBase): void {
  writeTexts(writer, Object.entries(configuration.storeIds ?? {}).flat());
}

/** Returns `base` with the store ids that `writeStoreIds` wrote for it. @throws {LetoError} LETO_DATA_DAMAGED */
export function readStoreIds(reader: ByteReader, base: LogBase): LogBase {
  const storeIds = readPairs(reader);
  return storeIds ? { ...base, configuration: { ...base.configuration, storeIds } } : base;
}

/** Reads a text for each of some members. Returns null if there are none. */
function readPairs(reader: ByteReader): Record<string, string> | null {
  const texts = readTexts(reader, 2 * membersMax);
  if (texts.length === 0) return null;
  if (texts.length % 2 !== 0) throw damaged('a member has no address or store id');
  const pairs = Array.from({ length: texts.length / 2 }, (_, at) =>
    texts.slice(2 * at, 2 * at + 2),
  );
  return Object.fromEntries(pairs);
}

export function writeLogBase(writer: ByteWriter, { index, term, configuration }: LogBase): void {
  writer.varint(index);
  writer.varint(term);
  writeConfiguration(writer, configuration);
}

export function readLogBase(reader: ByteReader): LogBase {
  return {
    index: reader.varint() as LogIndex,
    term: reader.varint() as Term,
    configuration: readConfiguration(reader),
  };
}

function writeTexts(writer: ByteWriter, texts: readonly string[]): void {
  writer.varint(texts.length);
  for (const text of texts) writeText(writer, text);
}

function readTexts(reader: ByteReader, countMax: number): string[] {
  const count = reader.varint();
  if (count > countMax) throw damaged('a configuration has too many members');
  return Array.from({ length: count }, () => readText(reader));
}

export function writeText(writer: ByteWriter, text: string): void {
  writer.bytes(Buffer.from(text).toString('latin1'));
}

/** @throws {LetoError} LETO_DATA_DAMAGED when the text's length prefix is malformed or exceeds the input */
export function readText(reader: ByteReader): string {
  return Buffer.from(reader.bytes(), 'latin1').toString();
}
