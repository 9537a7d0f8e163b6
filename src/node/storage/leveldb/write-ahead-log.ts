/**
 * Reads LevelDB's write-ahead log (.log files) by its documented format: blocks of 32 KiB with
 * records, each a header (masked CRC-32C, length, type) and a fragment of a write.
 */

import type { ByteString } from '../../../core/base/index.ts';
import { ByteReader, damaged, toBuffer, toByteString } from '../../codec/index.ts';
import type { RecordVisitor } from './database.ts';
import { maskedChecksum } from './masked-checksum.ts';

const blockBytes = 32 * 1024;
const headerBytes = 7;

const broken = 0;
const full = 1;
const first = 2;
const last = 4;

const put = 1;

type Fragment = [type: number, bytes: ByteString, end: number];

/**
 * Finds the complete writes in a write-ahead log. LevelDB silently drops damaged writes, which is safe only for the
 * last one: a crash may have torn it before it was acknowledged. Every earlier write was synced and acknowledged before
 * the next began.
 */
export class WriteAheadLogScan {
  readonly #onWrite: (write: ByteString) => void;
  /** The bytes read so far of the current write, which LevelDB may have split over several records. */
  #write: ByteString = '';
  #isBroken = false;
  #isInside = false;

  constructor(onWrite: (write: ByteString) => void) {
    this.#onWrite = onWrite;
  }

  /**
   * Scans the next file, and returns the offset at which its last complete write ends. Files must be passed in order.
   * With `searches`, it looks for records inside a damaged one, where it may mistake a client's value for them.
   * @throws {LetoError} LETO_DATA_DAMAGED when a damaged write has later writes after it
   */
  take(file: Buffer, searches = true): number {
    let wholeBytes = 0;
    for (const [type, fragment, end] of recordsIn(file, searches)) {
      this.#takeRecord(type);
      this.#write = (type === full || type === first ? '' : this.#write) + fragment;
      if ((type !== full && type !== last) || this.#isBroken) continue;
      this.#onWrite(this.#write);
      wholeBytes = end;
    }
    return wholeBytes;
  }

  #takeRecord(type: number): void {
    if (type === full || type === first) {
      if (this.#isBroken || this.#isInside)
        throw damaged('it holds a damaged write with later writes after it');
      this.#isInside = type === first;
    } else {
      this.#isBroken ||= type === broken || !this.#isInside;
      if (type === last) this.#isInside = false;
    }
  }
}

/** Decodes a LevelDB write batch, and calls `onRecord` for each put or delete in it. A delete has a null value. */
export function visitWrite(write: ByteString, onRecord: RecordVisitor): void {
  const reader = new ByteReader(write);
  const sequence = reader.uint32() + reader.uint32() * 2 ** 32;
  const count = reader.uint32();
  for (let at = 0; at < count; at += 1) {
    const type = reader.uint8();
    onRecord(reader.bytes(), sequence + at, type === put ? toBuffer(reader.bytes()) : null);
  }
}

/** Yields the records of a LevelDB log file. Bytes outside a valid record are yielded as `broken` records. */
function* recordsIn(file: Buffer, searches: boolean): Generator<Fragment> {
  for (let block = 0; block < file.length; block += blockBytes) {
    const blockEnd = Math.min(block + blockBytes, file.length);
    for (let at = block; at + headerBytes <= blockEnd;) {
      const record = recordAt(file, at, blockEnd);
      const [type, , end] = record;
      at = searches && type === broken ? at + 1 : end;
      yield record;
    }
  }
}

function recordAt(file: Buffer, at: number, blockEnd: number): Fragment {
  const end = at + headerBytes + file.readUInt16LE(at + 4);
  const type = file[at + 6] as number;
  if (type < full || type > last || end > blockEnd) return [broken, '', blockEnd];
  if (file.readUInt32LE(at) !== maskedChecksum(file, at + 6, end)) return [broken, '', end];
  return [type, toByteString(file.subarray(at + headerBytes, end)), end];
}
