/** Picks random elements of collections, for commands such as SRANDMEMBER and SPOP. */

import { type ByteString, Prng } from '../../base/index.ts';
import { type Args, numberOf } from '../arguments/arguments.ts';
import { refuseAtLimit, refuseSyntax } from '../replies/refusal.ts';

/** The maximum number of elements that a command may pick with a negative count, which allows repeats. */
const drawnMax = 1024 * 1024;

/** The store's source of randomness. Writes get the same numbers on all nodes; reads may get different ones. */
export class Draws {
  #seed = 0;

  /** Seeds the random numbers of the next command with an integer. Must be called before each command. */
  begin(seed: number): void {
    this.#seed = seed;
  }

  prng(): Prng {
    this.#seed += 1;
    return new Prng(this.#seed);
  }
}

/** Parses the number of random elements to pick. A negative count allows repeats. */
export function drawCountOf(text: ByteString | undefined): number {
  const count = numberOf(text);
  return count < -drawnMax ? refuseAtLimit('ERR value is out of range') : count;
}

/** Picks up to `count` distinct random indexes below `size`. A count of -n picks n indexes, allowing repeats. */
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

/** Parses `key [count [option]]`, as HRANDFIELD and ZRANDMEMBER take it. Returns null without a count. */
export function readDraw([, count, word, ...rest]: Args, option: string) {
  if (count === undefined) return null;
  const drawn = drawCountOf(count);
  const isKnown = word === undefined || word.toLowerCase() === option;
  if (!isKnown || rest.length > 0) refuseSyntax();
  return { count: drawn, hasValues: word !== undefined };
}
