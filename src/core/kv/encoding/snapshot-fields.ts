/** Splits the byte stream of a snapshot into fields, which state-machine-restorer.ts interprets. */

import {
  type ByteString,
  decodeNumber,
  LetoError,
  numberBytesMax,
  valueBytesMax,
} from '../../base/index.ts';
import { detachedSlice } from './detached-slice.ts';
import { withSharedZeros } from './shared-zeros.ts';

/**
 * The longest string in a snapshot. It exceeds the size limit of a value, because a snapshot stores each client
 * session's last reply, and in older versions an error reply could quote two whole arguments.
 */
const fieldBytesMax = 4 * valueBytesMax;

/**
 * Checks a condition that every undamaged snapshot fulfils. `what` says what is wrong otherwise.
 * @throws {LetoError} LETO_DATA_DAMAGED when the condition does not hold
 */
export function checkSnapshot(condition: unknown, what: string): asserts condition {
  if (condition) return;
  throw new LetoError(
    'LETO_DATA_DAMAGED',
    `the snapshot of the keys is damaged: ${what}; restore the data folder from a copy, or ` +
      'remove this node and add a new one',
  );
}

/** Reads length-prefixed byte strings from slices that may be cut anywhere. */
export class SnapshotFields {
  /** Whether a field was mostly zeros, and has become a rope that takes no memory for them. */
  hasSharedZeros = false;
  /** The bytes received so far of a field that continues in the next slice of the snapshot. */
  #field: ByteString = '';
  #missingBytes = 0;
  /** The bytes read so far of an incomplete LEB128 length prefix. */
  readonly #lengthBytes: number[] = [];

  get isBetweenFields(): boolean {
    return this.#missingBytes === 0 && this.#lengthBytes.length === 0;
  }

  /** Consumes the next bytes of the snapshot. Yields completed fields as copies, so that `data` can be freed. */
  *take(data: ByteString): Generator<ByteString, undefined> {
    for (let at = 0; at < data.length;) {
      if (this.#missingBytes === 0) {
        const isWhole = this.#takeLengthByte(data.charCodeAt(at));
        at += 1;
        if (isWhole && this.#missingBytes === 0) yield '';
        continue;
      }
      const piece = detachedSlice(data, at, Math.min(data.length, at + this.#missingBytes));
      at += piece.length;
      this.#missingBytes -= piece.length;
      const shared = withSharedZeros(piece);
      if (shared !== null) this.hasSharedZeros = true;
      // Joining with `+` lets V8 put off the copying.
      this.#field += shared ?? piece;
      if (this.#missingBytes > 0) continue;
      yield this.#field;
      this.#field = '';
    }
  }

  #takeLengthByte(byte: number): boolean {
    if (byte >= 0x80) {
      checkSnapshot(this.#lengthBytes.push(byte) < numberBytesMax, 'a length has no end');
      return false;
    }
    const next = () => this.#lengthBytes.shift() ?? byte;
    this.#missingBytes = decodeNumber(next(), next);
    checkSnapshot(this.#missingBytes <= fieldBytesMax, 'a length is too large');
    return true;
  }
}

/** A generator that receives the fields of the snapshot one at a time. */
export type Restoration<T> = Generator<undefined, T, ByteString>;

export function* restoreTexts(): Restoration<ByteString[]> {
  const texts: ByteString[] = [];
  for (let left = parseDigits(yield); left > 0; left -= 1) texts.push(yield);
  return texts;
}

export function parseFlag(digits: ByteString): boolean {
  checkSnapshot(digits === '0' || digits === '1', 'a flag is neither 0 nor 1');
  return digits === '1';
}

export function parseDigits(digits: ByteString): number {
  const value = Number(digits);
  const isValid = `${value}` === digits && Number.isSafeInteger(value) && value >= 0;
  checkSnapshot(isValid, 'a number is invalid');
  return value;
}
