/**
 * Tells a torn last record from a damaged one. A power loss leaves each sector of an unsynced write either new or as it
 * was. So if every sector of a record was written and its checksum is wrong, it is damaged, and may have been
 * acknowledged.
 *
 * etcd takes a sector of zeros for an unwritten one. That does not work here: segments are reused, and values may be
 * zeros. So each write ends with a trailer that names, for each sector of the record, a word that the write changes,
 * and what that word was before. The next record overwrites the trailer, and readers that do not know it take it for
 * stale bytes.
 *
 * A trailer begins where the next record would. It has a magic number and a CRC-32C as little-endian uint32s, and then
 * a witness for each sector of the record before the one in which the trailer begins. A witness is one byte with the
 * word's index in its sector and `notZeroFlag`, and the old word. The CRC covers the witnesses, and is seeded with the
 * checksum of the record before.
 */

import { crc32c } from '../../../core/base/index.ts';
import type { BlockingFile } from '../files/blocking-file.ts';

/** The smallest unit that a disk writes atomically. */
const sectorBytes = 512;
const wordBytes = 4;

/** The magic number is the store's, XORed with this. The last byte is the version. Other versions are not found. */
const magicMask = 0x7472_6c01;
const checksumAt = 4;
const trailerHeadBytes = 8;
const witnessBytes = 5;
/** Says that the new word has several bits set. Zeros there then count as unwritten too, whatever was there before. */
const notZeroFlag = 0x80;

/** The old content of a segment is read in pieces of this size, which stay in the processor's cache. */
const pieceBytes = 128 * sectorBytes;

/** Where a record lies in its segment, including the padding that aligns its end. */
interface Span {
  readonly from: number;
  readonly to: number;
}

/** Returns the most that the trailer of a record of this length takes, with the padding before it. */
export function trailerBytesMax(recordBytes: number): number {
  return 2 * trailerHeadBytes + witnessBytes * (Math.ceil(recordBytes / sectorBytes) + 1);
}

export class TrailerEncoder {
  readonly #magic: number;
  readonly #old = Buffer.allocUnsafeSlow(pieceBytes);
  readonly #oldWords = new DataView(this.#old.buffer);

  constructor(mark: number) {
    this.#magic = magicOf(mark);
  }

  /**
   * Adds the trailer to the record at the start of `buffer`, which is about to be written to `span` of `file`. Returns
   * the length of both.
   */
  add(buffer: Buffer, file: BlockingFile, { from, to }: Span, seed: number): number {
    const words = new DataView(buffer.buffer, buffer.byteOffset);
    const witnessesAt = to - from + trailerHeadBytes;
    let end = witnessesAt;
    for (let piece = sectorOf(from); piece < sectorOf(to); piece += pieceBytes) {
      const old = this.#old.subarray(0, sectorOf(to) - piece);
      file.read(old, piece);
      for (let sector = 0; sector < old.length; sector += sectorBytes, end += witnessBytes)
        this.#addWitness(words, end, piece - from, sector);
    }
    words.setUint32(to - from, this.#magic, true);
    words.setUint32(to - from + checksumAt, crc32c(buffer, witnessesAt, end, seed), true);
    return end;
  }

  /** `sector` is an offset in the old piece, and adding `shift` to such an offset gives the one in the record. */
  #addWitness(words: DataView, target: number, shift: number, sector: number): void {
    const oldWords = this.#oldWords;
    const first = Math.max(sector, -shift);
    // Search from the end, so that a sector that was written only up to some byte counts as unwritten too.
    let chosen = -1;
    for (let at = sector + sectorBytes - wordBytes; at >= first; at -= wordBytes) {
      const changed = oldWords.getInt32(at, true) ^ words.getInt32(at + shift, true);
      if (changed === 0) continue;
      chosen = at;
      // One flipped bit could turn any other word back into the old one.
      if (hasSeveralBits(changed)) break;
    }
    const at = chosen < 0 ? first : chosen;
    const word = words.getInt32(at + shift, true);
    words.setUint8(target, (at - sector) / wordBytes + (hasSeveralBits(word) ? notZeroFlag : 0));
    // A sector that the write does not change cannot be lost, so it gets an old word that it never had.
    words.setInt32(target + 1, chosen < 0 ? ~word : oldWords.getInt32(at, true), true);
  }
}

/** Returns each offset at which the trailer of a record that begins at `from` may lie. */
export function findTrailers(segment: Buffer, from: number, mark: number): number[] {
  // A trailer at `from` itself is that of the record before.
  const found = positionsOf(segment, magicOf(mark), from + 1);
  return found.filter((at) => at % trailerHeadBytes === 0).toArray();
}

/**
 * Says whether all sectors of the record at `from` were written, without relying on its header. `seed` is the checksum
 * of the record before. The answer is `unknown` unless one of the `trailers` is intact and belongs to the record.
 */
export function sectorsWritten(
  segment: Buffer,
  from: number,
  trailers: readonly number[],
  seed: number,
): 'all' | 'some' | 'unknown' {
  for (const position of trailers) {
    const start = position + trailerHeadBytes;
    const end = start + ((sectorOf(position) - sectorOf(from)) / sectorBytes) * witnessBytes;
    if (end > segment.length) break;
    if (segment.readUInt32LE(position + checksumAt) !== crc32c(segment, start, end, seed)) continue;
    return hasUnwritten(segment, from, start, end) ? 'some' : 'all';
  }
  return 'unknown';
}

function hasUnwritten(segment: Buffer, from: number, start: number, end: number): boolean {
  for (let at = start, sector = sectorOf(from); at < end; at += witnessBytes) {
    const place = segment.readUInt8(at);
    const word = segment.readInt32LE(sector + (place % notZeroFlag) * wordBytes);
    if (word === segment.readInt32LE(at + 1) || (word === 0 && place >= notZeroFlag)) return true;
    sector += sectorBytes;
  }
  return false;
}

/** Makes the trailer at `position` unrecognizable. The caller must sync the file. */
export function eraseTrailer(file: BlockingFile, position: number): void {
  file.write(Buffer.alloc(wordBytes), position);
}

/** Yields each offset from `from` on at which `segment` has the uint32 `magic`. */
export function* positionsOf(segment: Buffer, magic: number, from: number): Generator<number> {
  const bytes = Buffer.alloc(wordBytes);
  bytes.writeUInt32LE(magic);
  for (let at = segment.indexOf(bytes, from); at >= 0; at = segment.indexOf(bytes, at + 1))
    yield at;
}

function magicOf(mark: number): number {
  return (mark ^ magicMask) >>> 0;
}

function sectorOf(position: number): number {
  return position - (position % sectorBytes);
}

function hasSeveralBits(word: number): boolean {
  return (word & (word - 1)) !== 0;
}
