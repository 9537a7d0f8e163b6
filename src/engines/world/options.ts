/**
 * The options of a simulated cluster: `seed`, `latencyMs`, and some of a real cluster's
 * (core/control/setup/options.ts).
 */

import { badOption, isWithin } from '../../core/base/index.ts';
import {
  type ClusterOptions,
  type ClusterPlan,
  checkOptionNames,
  checkPair,
  planCluster,
} from '../../core/control/index.ts';
import { seedsMax } from './seeds.ts';

/** The options of a simulated cluster, for `createWorld`. Each has a default. */
export interface WorldOptions
  extends Pick<
    ClusterOptions,
    | 'nodes'
    | 'electionTimeoutMs'
    | 'heartbeatMs'
    | 'failover'
    | 'preVote'
    | 'checkQuorum'
    | 'reads'
    | 'maxMemoryBytes'
    | 'speed'
  > {
  /**
   * The seed of all random choices: a whole number from 0 to 4294967295, by default 1. A seed alone gives the same run
   * only within one release of leto-cluster. A saved `world.recipe` or a world link replays with the same outcome in
   * later releases too.
   */
  readonly seed?: number;
  /** How long a message takes on a healthy link, in simulated milliseconds: by default 9 to 12. */
  readonly latencyMs?: readonly [min: number, max: number];
  /** @internal */
  readonly oneEntryPerMessage?: boolean;
  /** @internal */
  readonly logTail?: boolean;
}

export interface WorldPlan extends ClusterPlan {
  readonly seed: number;
  readonly latencyMs: readonly [min: number, max: number];
}

/**
 * The range of simulated message delays, long enough to watch at 0.1x speed. The maximum is below 1.5 times the
 * minimum, so that when election timers expire together, no candidate gets far enough ahead to avoid a split vote.
 */
const defaultLatencyMs = [9, 12] as const;
const latencyMsMax = 10_000;

const optionNames = Object.keys({
  nodes: true,
  seed: true,
  latencyMs: true,
  electionTimeoutMs: true,
  heartbeatMs: true,
  failover: true,
  preVote: true,
  checkQuorum: true,
  oneEntryPerMessage: true,
  logTail: true,
  reads: true,
  maxMemoryBytes: true,
  speed: true,
} satisfies Record<keyof WorldOptions, true>);

/**
 * Checks the options and fills in the defaults.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function planWorld(given: WorldOptions): WorldPlan {
  checkOptionNames(given, optionNames);
  const { seed = 1, latencyMs = defaultLatencyMs, ...options } = given;
  if (!Number.isInteger(seed) || seed < 0 || seed >= seedsMax) {
    throw badOption(`seed is ${seed}; it must be a whole number from 0 to ${seedsMax - 1}`);
  }
  const [min, max] = checkPair('latency', latencyMs);
  if (!(min > 0 && isWithin(min, 0, max) && isWithin(max, min, latencyMsMax))) {
    const message = `latency is ${min}-${max} ms; it must rise, from above 0 to ${latencyMsMax}`;
    throw badOption(message);
  }
  return { ...planCluster(options), seed, latencyMs };
}
