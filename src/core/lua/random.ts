/**
 * The generator of `math.random`: 48 bits that are multiplied, as Redis' own. The same seed gives the same
 * numbers as there.
 */

const multiplier = 0x5deece66dn;
const increment = 0xbn;
const stateBits = 48;

/** The generator gives the upper 31 bits of its state. */
const outputMax = 2 ** 31 - 1;

export class Random {
  #state = 0n;

  /** Only the lower 32 bits of a seed count. */
  seed(seed: number): void {
    this.#state = (BigInt.asUintN(32, BigInt(Math.trunc(seed))) << 16n) + 0x330en;
  }

  /** Returns a real number from 0 to below 1. */
  next(): number {
    this.#state = BigInt.asUintN(stateBits, this.#state * multiplier + increment);
    return (Number(this.#state >> 17n) % outputMax) / outputMax;
  }
}
