/**
 * Reads LevelDB's table files (.ldb) by their documented format: blocks, each followed by a type
 * byte and a masked CRC-32C, and a footer that locates two blocks, which in turn locate all
 * others.
 */

import type { ByteString } from '../../../core/base/index.ts';
import { ByteReader, damaged } from '../../codec/index.ts';
import type { RecordVisitor } from './database.ts';
import { maskedChecksum } from './masked-checksum.ts';

const footerBytes = 48;
const magic = Buffer.from('57fb808b247547db', 'hex');
const trailerBytes = 5;
/** LevelDB appends the type of the operation and a sequence number to each key. */
const keySuffixBytes = 8;
const put = 1;

interface Handle {
  readonly offset: number;
  readonly size: number;
}

/**
 * Reads an uncompressed table of the expected size `bytes`, and verifies every block. LevelDB verifies blocks only on
 * demand, and aborts the process when it reads an invalid one.
 * @throws {LetoError} LETO_DATA_DAMAGED
 */
export function readTable(file: Buffer, bytes: number, onRecord: RecordVisitor): void {
  if (file.length < bytes) throw damaged(`it is cut short to ${file.length} of its ${bytes} bytes`);
  const table = file.subarray(0, bytes);
  if (!table.subarray(-magic.length).equals(magic)) throw damaged('its footer is invalid');
  const footer = new ByteReader(table.subarray(-footerBytes));
  const [filters, records] = [readHandle(footer), readHandle(footer)];
  for (const handle of handlesIn(checkBlock(table, filters))) checkBlock(table, handle);
  for (const handle of handlesIn(checkBlock(table, records))) {
    for (const [key, value] of entriesIn(checkBlock(table, handle))) {
      const suffix = Buffer.from(key.slice(-keySuffixBytes), 'latin1');
      const sequence = Number(suffix.readBigUInt64LE() >> 8n);
      onRecord(key.slice(0, -keySuffixBytes), sequence, suffix[0] === put ? value : null);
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

/** Returns the block handles that an index block stores as its values. */
function handlesIn(index: Buffer): Handle[] {
  return Array.from(entriesIn(index), ([, value]) => readHandle(new ByteReader(value)));
}

/**
 * Yields the keys and values of a LevelDB block. Each entry starts with three varint lengths: the prefix shared with
 * the previous key, the key's suffix, and the value. The suffix and the value follow.
 */
function* entriesIn(block: Buffer): Generator<[key: ByteString, value: Buffer]> {
  const restarts = block.readUInt32LE(block.length - 4);
  let key = '';
  const text = block.toString('latin1', 0, block.length - 4 - 4 * restarts);
  for (let at = 0; at < text.length;) {
    const reader = new ByteReader(text.slice(at));
    const [sharedBytes, keyBytes, valueBytes] = [reader.varint(), reader.varint(), reader.varint()];
    const valueAt = at + reader.at + keyBytes;
    key = key.slice(0, sharedBytes) + block.toString('latin1', at + reader.at, valueAt);
    at = valueAt + valueBytes;
    yield [key, block.subarray(valueAt, at)];
  }
}

function readHandle(reader: ByteReader): Handle {
  return { offset: reader.varint(), size: reader.varint() };
}
