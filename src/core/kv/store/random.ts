/** Draws parts of collections at random, for SRANDMEMBER and its like. */

import { type ByteString, Prng } from '../../base/index.js';
import { numberOf } from '../arguments/arguments.js';
import { refuseAtLimit } from '../replies/refusal.js';

/** How many parts one command may draw when it may draw the same ones again. */
const drawnMax = 1024 * 1024;

/**
 * The random numbers of a store. All nodes draw the same ones when they apply an entry; a read may draw
 * others at each node.
 */
export class Draws {
  #seed = 0;

  /** Must be called before each command, with a whole number. */
  begin(seed: number): void {
    this.#seed = seed;
  }

  prng(): Prng {
    this.#seed += 1;
    return new Prng(this.#seed);
  }
}

/** Reads how many parts are to be drawn: a negative number allows repetitions. */
export function drawCountOf(text: ByteString | undefined): number {
  const count = numberOf(text);
  return count < -drawnMax ? refuseAtLimit('ERR value is out of range') : count;
}

/** Returns positions below `size`: different ones, or as many as demanded when `count` is negative. */
export function drawPositions(prng: Prng, size: number, count: number): number[] {
  if (count < 0) return Array.from({ length: -count }, () => prng.below(size));
  if (count >= size) return Array.from({ length: size }, (_, position) => position);
  // Floyd's algorithm draws each subset with the same probability.
  const drawn = new Set<number>();
  for (let limit = size - count; limit < size; limit += 1) {
    const position = prng.below(limit + 1);
    drawn.add(drawn.has(position) ? limit : position);
  }
  return [...drawn];
}
