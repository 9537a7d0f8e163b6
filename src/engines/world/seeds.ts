/**
 * Derives a separate PRNG for each link, disk and node incarnation, so that a user's change to one does not shift the
 * random numbers of the others.
 */

import { Prng } from '../../core/base/index.ts';
import type { VirtualNode } from './virtual-node.ts';

/** The exclusive upper bound of seeds. */
export const seedsMax = 2 ** 32;

/**
 * Each simulated link, disk and node incarnation has its own numbered random stream. These are the first numbers of the
 * three ranges. No two streams share a number as long as node indexes are below 10.
 */
const linksAt = 100;
const disksAt = 200;
const incarnationsAt = 1000;

export function linkPrng(seed: number, from: number, to: number): Prng {
  return new Prng(streamOf(seed, linksAt + 10 * from + to));
}

export function diskPrng(seed: number, { index }: VirtualNode): Prng {
  return new Prng(streamOf(seed, disksAt + index));
}

/** Returns the PRNG seed for the node's current incarnation. */
export function incarnationSeed(seed: number, { index, incarnation }: VirtualNode): number {
  return streamOf(seed, incarnationsAt + 10 * incarnation + index);
}

function streamOf(seed: number, stream: number): number {
  return seed + seedsMax * stream;
}
