/**
 * A recipe holds the options and timed actions of a simulated cluster. It replays identically on every machine.
 *
 * To rewind a world, fork it or load it from a link, we replay all the actions that were taken on it. Saving
 * checkpoints of the world's state would shorten long replays, but every class in `src/core` would need a method to
 * copy itself.
 */

import type { Intent } from '../../core/control/index.ts';
import type { WorldOptions } from './options.ts';
import type { RequestOptions } from './world-request.ts';

/** A recorded user action or client command. `atMs` is in simulated milliseconds since the start. */
export type WorldAct =
  | { readonly atMs: number; readonly intent: Intent }
  | {
      readonly atMs: number;
      readonly node: string;
      readonly words: readonly string[];
      readonly options?: RequestOptions;
    };

/** The limit on actions in one simulation, because all of them are kept for replay. */
export const actsMax = 100_000;

/** The inputs that reproduce a simulated cluster. Plain data, so it can be stored as JSON in a file or a URL. */
export interface WorldRecipe {
  /** The version of the format, which decides how the nodes behave. Absent means 1. */
  readonly version?: number;
  readonly options: WorldOptions;
  /** The actions and client commands, in order. */
  readonly acts: readonly WorldAct[];
  /** The simulated time at which the simulation was saved. */
  readonly nowMs: number;
}
