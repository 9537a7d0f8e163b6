/** A recipe holds the options and timed actions of a simulated cluster. It replays identically on every machine. */

import type { Intent } from '../../core/control/index.js';
import type { WorldOptions } from './options.js';
import type { RequestOptions } from './world-request.js';

/** A recorded user action or client command. `atMs` is in simulated milliseconds since the start. */
export type WorldAct =
  | { readonly atMs: number; readonly intent: Intent }
  | {
      readonly atMs: number;
      readonly node: string;
      readonly words: readonly string[];
      readonly options?: RequestOptions;
    };

/**
 * The format version of a saved simulation (a recipe). A recipe stores inputs only, so its outcome depends on the code
 * that replays it. A code change that alters the resulting terms, leaders, logs or keys needs a new version, and must
 * keep the outcome of older recipes; test/product/releases/world-links.test.ts detects such changes. Version 2 has two
 * bug fixes of release 0.2.0, which version-1-replica.ts undoes for version 1.
 */
export const recipeVersion = 5;

/** From this version on, leaders consider the health of members, and repeated messages back off (`isLegacy` in Raft). */
export const healthVersion = 5;

/** From this version on, membership changes are checked, and followed up after a failure (member-changes.ts). */
export const checkedChangesVersion = 4;

/** From this version on, nodes notice a slow disk. */
export const slowDiskVersion = 4;

/** From this version on, a lesson may have moved the clock forward while time was stopped. */
export const passedTimeVersion = 3;

/** The limit on actions in one simulation, because all of them are kept for replay. */
export const actsMax = 100_000;

/** The inputs that reproduce a simulated cluster. Plain data, so it can be stored as JSON in a file or a URL. */
export interface WorldRecipe {
  /** The version of the format. Absent means 1. */
  readonly version?: number;
  readonly options: WorldOptions;
  /** The actions and client commands, in order. */
  readonly acts: readonly WorldAct[];
  /** The simulated time at which the simulation was saved. */
  readonly nowMs: number;
}
