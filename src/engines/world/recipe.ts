/** All that a world is made of. The same recipe gives the same world, on every machine. */

import type { Intent } from '../../core/control/index.js';
import type { WorldOptions } from './options.js';
import type { RequestOptions } from './world-request.js';

/** Something that was done to a world. `atMs` is in simulated milliseconds since the world began. */
export type WorldAct =
  | { readonly atMs: number; readonly intent: Intent }
  | {
      readonly atMs: number;
      readonly node: string;
      readonly words: readonly string[];
      readonly options?: RequestOptions;
    };

/**
 * A recipe holds no results: the code that replays it decides them. So a change of that code which gives
 * a recipe other terms, leaders, logs or keys needs a new version, and must leave older recipes as they
 * were. test/product/releases/world-links.test.ts finds such a change. Version 2 has the log clock and the repair
 * of followers of 0.2.0; version-1-replica.ts keeps version 1 as it was.
 */
export const recipeVersion = 2;

/**
 * Version 3 is that of a world in which a lesson has let stopped time pass between two acts. Other worlds keep
 * version 2, so that earlier releases open them.
 */
export const passedTimeVersion = 3;

/** The most that may be done to one world, since all of it is kept. */
export const actsMax = 100_000;

/** It is plain data, so that it can be kept as JSON, in a file or a link. */
export interface WorldRecipe {
  /** The version of the format. Absent means 1. */
  readonly version?: number;
  readonly options: WorldOptions;
  /** What was done, in order. */
  readonly acts: readonly WorldAct[];
  /** The simulated time that the world has reached. */
  readonly nowMs: number;
}
