/**
 * Changes the registers of a HyperLogLog without decoding the others. The sparse encoding has several forms for the same
 * registers, so runs are split and joined exactly where Redis does it, and GET returns the same bytes.
 */

import { type ByteString, copyInto, newByteArray, sliceOf } from '../../../base/index.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import {
  bytesOfRun,
  denseBytes,
  encodingAt,
  headerBytes,
  lengthOfRun,
  mergeInto,
  registerCount,
  runOf,
  sparseBytesMax,
  sparseRegisterMax,
  staleFlag,
  validBytesMax,
  valueOfRun,
  valueRunMax,
  writeDense,
} from './registers.ts';

/** After a change, Redis makes this many attempts to join runs, starting at the run before it. */
const joinAttempts = 5;

/** The value that is being edited, and one more byte, so that two can always be read. */
const bytes = newByteArray(validBytesMax + 1);
/** The offsets of the runs before the current one, which cannot be found by reading backwards. */
const passedRuns = new Uint16Array(registerCount);

const byteAt = (at: number) => bytes[at] as number;
const lengthAt = (at: number) => lengthOfRun(byteAt(at), byteAt(at + 1));

export function refuseCorrupt(): never {
  return refuseCommand('INVALIDOBJ Corrupted HLL object detected');
}

/** All editors share one buffer, so only the newest may be used. */
export class RegisterEditor {
  #length: number;
  /** The current run: its offset, its first register, and how many runs precede it. */
  #at = headerBytes;
  #first = 0;
  #passedCount = 0;

  constructor(text: ByteString) {
    if (text.length > validBytesMax) refuseCorrupt();
    copyInto(bytes, 0, text);
    bytes[text.length] = 0;
    this.#length = text.length;
  }

  /** Raises a register to `value`. Returns false if it was that high already. */
  raise(register: number, value: number): boolean {
    if (byteAt(encodingAt) === 0) return raiseDense(register, value);
    if (value > sparseRegisterMax) return this.#raiseAsDense(register, value);
    this.#seek(register);
    const at = this.#at;
    const before = valueOfRun(byteAt(at));
    if (before >= value) return false;
    const runs = [
      ...runOf(before, register - this.#first),
      ...runOf(value, 1),
      ...runOf(before, this.#first + lengthAt(at) - register - 1),
    ];
    const replaced = bytesOfRun(byteAt(at));
    const growth = runs.length - replaced;
    if (growth > 0 && this.#length + growth > sparseBytesMax)
      return this.#raiseAsDense(register, value);
    if (this.#passedCount > 0) this.#stepBack();
    this.#splice(at, replaced, runs);
    this.#joinRuns();
    return true;
  }

  /** Raises all registers to the given ones, none of which may be lower. */
  raiseAll(registers: Uint8Array, mustBeDense: boolean): this {
    if (mustBeDense) this.#setDense(registers);
    else
      for (let at = 0; at < registerCount; at += 1)
        if (registers[at] !== 0) this.raise(at, registers[at] as number);
    return this;
  }

  /** Returns the changed value. */
  finish(): ByteString {
    bytes[headerBytes - 1] = byteAt(headerBytes - 1) | staleFlag;
    return sliceOf(bytes, 0, this.#length);
  }

  /** Moves to the run that holds a register. It starts at the current run, so that a merge takes linear time. */
  #seek(register: number): void {
    while (this.#first > register) this.#stepBack();
    let at = this.#at;
    let first = this.#first;
    let passedCount = this.#passedCount;
    for (; at < this.#length; at += bytesOfRun(byteAt(at))) {
      const next = first + lengthAt(at);
      if (next > register) break;
      passedRuns[passedCount] = at;
      passedCount += 1;
      first = next;
    }
    if (at >= this.#length) refuseCorrupt();
    this.#at = at;
    this.#first = first;
    this.#passedCount = passedCount;
  }

  #stepBack(): void {
    this.#passedCount -= 1;
    this.#at = passedRuns[this.#passedCount] as number;
    this.#first -= lengthAt(this.#at);
  }

  #splice(at: number, count: number, added: readonly number[]): void {
    if (added.length !== count) bytes.copyWithin(at + added.length, at + count, this.#length + 1);
    for (let each = 0; each < added.length; each += 1) bytes[at + each] = added[each] as number;
    this.#length += added.length - count;
  }

  #joinRuns(): void {
    let at = this.#at;
    for (let attempt = 0; attempt < joinAttempts && at + 1 < this.#length; attempt += 1) {
      const value = valueOfRun(byteAt(at));
      const isSame = value > 0 && value === valueOfRun(byteAt(at + 1));
      const length = isSame ? lengthAt(at) + lengthAt(at + 1) : Number.POSITIVE_INFINITY;
      if (length <= valueRunMax) this.#splice(at, 2, runOf(value, length));
      else at += bytesOfRun(byteAt(at));
    }
  }

  #raiseAsDense(register: number, value: number): boolean {
    const registers = new Uint8Array(registerCount);
    if (!mergeInto(registers, sliceOf(bytes, 0, this.#length))) refuseCorrupt();
    this.#setDense(registers);
    return raiseDense(register, value);
  }

  #setDense(registers: Uint8Array): void {
    bytes[encodingAt] = 0;
    writeDense(bytes, registers);
    this.#length = denseBytes;
  }
}

function raiseDense(register: number, value: number): boolean {
  const at = headerBytes + ((6 * register) >> 3);
  const shift = (6 * register) & 7;
  const pair = byteAt(at) | (byteAt(at + 1) << 8);
  if (((pair >> shift) & 63) >= value) return false;
  const changed = (pair & ~(63 << shift)) | (value << shift);
  bytes[at] = changed;
  bytes[at + 1] = changed >> 8;
  return true;
}
