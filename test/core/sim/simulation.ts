/** Runs one seed, from the cluster's first election until it has recovered from all faults. */

import { LetoError } from '../../../src/core/base/errors.ts';
import { Prng } from '../../../src/core/base/prng.ts';
import { type CreateReplica, createRealReplica } from './cluster.ts';
import { converge } from './convergence.ts';
import { DisturbedCluster } from './disturbed-cluster.ts';
import { checkHealth } from './health.ts';
import { checkHealthyMajority } from './healthy-majority.ts';
import {
  withFewSessions,
  withLateReplies,
  withLoad,
  withLostTails,
  withManyVoters,
  withPackedKeys,
  withRareCommands,
} from './load-settings.ts';
import {
  drawSettings,
  type FaultKind,
  type Settings,
  withAimedFaults,
  withDrift,
  withEviction,
  withParts,
} from './settings.ts';
import { checkSlowDisks } from './slow-disks.ts';
import { withTimeFaults } from './time-faults.ts';
import type { Trace } from './trace.ts';
import { type Invariant, Violation } from './violation.ts';

interface SimulationOptions {
  readonly seed: number;
  /** The minimum number of steps with faults. The recovery phase comes after them. */
  readonly steps: number;
  readonly trace?: Trace;
  readonly createReplica?: CreateReplica;
  /** The kinds of faults, instead of those that the seed chooses. */
  readonly faultKinds?: readonly FaultKind[];
}

export interface SimulationResult {
  readonly seed: number;
  readonly steps: number;
  /** True when enough happened for the run to be a meaningful test. */
  readonly counts: boolean;
  readonly statistics: Statistics;
  readonly hash: number;
  readonly failure: Failure | null;
}

export interface Statistics {
  readonly committed: number;
  readonly elections: number;
  readonly crashes: number;
  /** The number of servers that came back with an empty disk. */
  readonly wipes: number;
  readonly writes: number;
  readonly reads: number;
  readonly writesRepeated: number;
  readonly snapshotsTaken: number;
  readonly snapshotsInstalled: number;
  readonly adminCommandsDone: number;
  readonly configurations: number;
}

interface Failure {
  readonly invariant: Invariant;
  readonly message: string;
  readonly settings: Settings;
}

/** A run with too few elections, writes or reads is extended, up to this multiple of the requested number of steps. */
const stepsFactorMax = 3;

/** These constants derive the seeds of a run's additional random generators from its main seed. */
const partsSeed = 0x5eed_9a47;
const timeSeed = 0x5eed_714e;
const loadSeed = 0x5eed_10ad;

/** Of the runs in which nodes notice a slow disk, the share that ends with the checks in slow-disks.ts. */
const slowDiskShare = 0.3;

/** The number of steps between checks that are too slow for every step. */
const wholeCheckSteps = 500;

/** Runs a seed. The result is the same each time; a violated invariant is its `failure`. */
export function simulate(options: SimulationOptions): SimulationResult {
  const { seed, trace = null, createReplica = createRealReplica } = options;
  const prng = new Prng(seed);
  const other = new Prng(seed ^ partsSeed);
  const drawn = withAimedFaults(withParts(drawSettings(prng), other), other);
  const timed = withTimeFaults(drawn, new Prng(seed ^ timeSeed));
  const load = new Prng(seed ^ loadSeed);
  const loaded = [
    withLoad,
    withLateReplies,
    withManyVoters,
    withFewSessions,
    withRareCommands,
    withEviction,
    withPackedKeys,
    withLostTails,
  ].reduce((sum, withMore) => withMore(sum, load), timed);
  const settings = withDrift(withFaults(loaded, options.faultKinds));
  const world = new DisturbedCluster(settings, prng, { trace, createReplica });
  // Only half of the runs tell nodes that a disk write is taking long, because Raft must also work without those
  // notices.
  world.reportsDiskWaits = load.chance(0.5);
  const failure = failureOf(settings, () => run(world, options.steps));
  const statistics = statisticsOf(world);
  const counts = isMeaningful(statistics);
  return { seed, steps: world.steps, counts, statistics, hash: world.hash, failure };
}

function withFaults(settings: Settings, kinds: readonly FaultKind[] | undefined): Settings {
  return kinds ? { ...settings, faults: { ...settings.faults, kinds } } : settings;
}

function run(world: DisturbedCluster, steps: number): void {
  let nextWholeCheck = wholeCheckSteps;
  while (
    world.steps < steps ||
    (world.steps < steps * stepsFactorMax && !isMeaningful(statisticsOf(world)))
  ) {
    world.advance();
    if (world.steps < nextWholeCheck) continue;
    nextWholeCheck += wholeCheckSteps;
    world.checkers.checkWhole(world.nodes);
  }
  converge(world);
  if (!world.reportsDiskWaits) checkHealth(world);
  else if (world.prng.chance(slowDiskShare)) checkSlowDisks(world);
  else checkHealthyMajority(world);
}

function failureOf(settings: Settings, body: () => void): Failure | null {
  try {
    body();
    return null;
  } catch (error) {
    if (error instanceof Violation) {
      return { invariant: error.invariant, message: error.message, settings };
    }
    if (error instanceof LetoError) {
      return { invariant: 'core-assertion', message: error.message, settings };
    }
    throw error;
  }
}

function statisticsOf({ checkers, crashes, wipes }: DisturbedCluster): Statistics {
  return {
    committed: checkers.committed.lastIndex,
    elections: checkers.elections.count,
    crashes,
    wipes,
    writes: checkers.clients.writesDone,
    reads: checkers.clients.readsDone,
    writesRepeated: checkers.clients.repeated,
    snapshotsTaken: checkers.snapshots.taken,
    snapshotsInstalled: checkers.snapshots.installed,
    adminCommandsDone: checkers.adminRequests.done,
    configurations: checkers.committed.configurations,
  };
}

/**
 * Returns whether enough happened. A run with almost no elections, writes or reads tests very
 * little.
 */
function isMeaningful({ committed, elections, writes, reads }: Statistics): boolean {
  return committed >= 10 && elections >= 2 && writes >= 5 && reads >= 5;
}
