/** The 48-bit linear congruential generator behind `math.random`. A seed gives the same sequence as in Redis. */

const multiplier = 0x5deece66dn;
const increment = 0xbn;
const stateBits = 48;

/** The largest raw output of the random generator, which is the upper 31 bits of its state. */
const outputMax = 2 ** 31 - 1;

export class Random {
  #state = 0n;

  /** Restarts the random sequence from the lower 32 bits of `seed`. */
  seed(seed: number): void {
    this.#state = (BigInt.asUintN(32, BigInt(Math.trunc(seed))) << 16n) + 0x330en;
  }

  /** Returns a real number in [0, 1). */
  next(): number {
    this.#state = BigInt.asUintN(stateBits, this.#state * multiplier + increment);
    return (Number(this.#state >> 17n) % outputMax) / outputMax;
  }
}
