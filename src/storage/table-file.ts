/**
 * Checks LevelDB's table files (.ldb) by their documented format: blocks, each followed by a type
 * byte and a masked CRC-32C, and a footer that locates two blocks, which in turn locate all
 * others.
 */

import type { ByteString } from '../base/index.js';
import { ByteReader, damaged } from '../codec/index.js';
import type { RecordVisitor } from './database.js';
import { maskedChecksum } from './masked-checksum.js';

const footerBytes = 48;
const magic = Buffer.from('57fb808b247547db', 'hex');
const trailerBytes = 5;
/** LevelDB appends a sequence number and the type of the operation to each key. */
const keySuffixBytes = 8;

interface Handle {
  readonly offset: number;
  readonly size: number;
}

/**
 * Checks each block of an uncompressed table. LevelDB does so only on demand, and aborts the whole
 * process when it reads an invalid block.
 *
 * A table without a valid footer is left to LevelDB, which ignores it if the process died while it
 * wrote the table, and refuses it otherwise.
 * @throws {LetoError} LETO_DATA_DAMAGED
 */
export function checkTable(table: Buffer, onRecord: RecordVisitor): void {
  if (table.length < footerBytes || !table.subarray(-magic.length).equals(magic)) return;
  const footer = new ByteReader(table.subarray(-footerBytes));
  const [filters, records] = [readHandle(footer), readHandle(footer)];
  for (const handle of handlesIn(checkBlock(table, filters))) checkBlock(table, handle);
  for (const handle of handlesIn(checkBlock(table, records))) {
    for (const [key, value] of entriesIn(checkBlock(table, handle))) {
      onRecord(key.slice(0, -keySuffixBytes), value);
    }
  }
}

function checkBlock(table: Buffer, { offset, size }: Handle): Buffer {
  const end = offset + size;
  if (end + trailerBytes > table.length) throw damaged('one of its blocks extends beyond its end');
  if (table.readUInt32LE(end + 1) !== maskedChecksum(table, offset, end + 1)) {
    throw damaged('the checksum of one of its blocks is wrong');
  }
  return table.subarray(offset, end);
}

/** The values of an index are the handles of other blocks. */
function handlesIn(index: Buffer): Handle[] {
  return Array.from(entriesIn(index), ([, value]) => readHandle(new ByteReader(value)));
}

/**
 * Yields the entries of a block. An entry is three varints (the lengths of the key part that is shared with
 * the entry before, of the rest of the key and of the value), then the rest of the key and the value.
 */
function* entriesIn(block: Buffer): Generator<[key: ByteString, value: ByteString]> {
  const restarts = block.readUInt32LE(block.length - 4);
  let key = '';
  for (let rest = block.toString('latin1', 0, block.length - 4 - 4 * restarts); rest.length > 0; ) {
    const reader = new ByteReader(rest);
    const [sharedBytes, keyBytes, valueBytes] = [reader.varint(), reader.varint(), reader.varint()];
    const valueAt = reader.at + keyBytes;
    key = key.slice(0, sharedBytes) + rest.slice(reader.at, valueAt);
    yield [key, rest.slice(valueAt, valueAt + valueBytes)];
    rest = rest.slice(valueAt + valueBytes);
  }
}

function readHandle(reader: ByteReader): Handle {
  return { offset: reader.varint(), size: reader.varint() };
}
