/**
 * Gives each link, disk and life a generator of its own, so that what a user changes at one place leaves
 * the chance at all others as it was.
 */

import { Prng } from '../../core/base/index.js';
import type { VirtualNode } from './virtual-node.js';

/** Seeds are whole numbers below this one. */
export const seedsMax = 2 ** 32;

/** The numbers of the streams stay apart for up to 9 nodes, whose indexes are digits. */
const linksAt = 100;
const disksAt = 200;
const livesAt = 1000;

export function linkPrng(seed: number, from: number, to: number): Prng {
  return new Prng(streamOf(seed, linksAt + 10 * from + to));
}

export function diskPrng(seed: number, { index }: VirtualNode): Prng {
  return new Prng(streamOf(seed, disksAt + index));
}

/** Returns the seed of the replica that runs in the present life of a node. */
export function lifeSeed(seed: number, { index, life }: VirtualNode): number {
  return streamOf(seed, livesAt + 10 * life + index);
}

function streamOf(seed: number, stream: number): number {
  return seed + seedsMax * stream;
}
