/** The tests that grade a student's Raft. They count inputs, not time, so machine speed cannot affect a grade. */

import { Prng } from '../../../core/base/index.ts';
import type { LabTask } from '../cluster/protocol.ts';
import type { LabTrace } from '../cluster/steps.ts';
import { departuresOf } from '../report/likely-cause.ts';
import { commitRuns } from './commit-runs.ts';
import { compactionRuns } from './compaction-runs.ts';
import { Explorer } from './explorer.ts';
import { idleRuns } from './idle-runs.ts';
import { inputRuns } from './input-runs.ts';
import { plainRuns } from './plain-runs.ts';
import { RandomTrial, type RunListener } from './random-trial.ts';
import { readRuns } from './read-runs.ts';
import type { PlainRun } from './script-steps.ts';
import { type LabStage, labStages, powersOfStage } from './stages.ts';
import { timeoutRuns } from './timeout-runs.ts';
import { voteRuns } from './vote-runs.ts';
import { attackOnWeakSpot, nodesBehind, restartUnsaved } from './weak-spots.ts';

/** A test that starts its own nodes. Returns a failing trace, or null. */
type LabTrial = (onRun?: RunListener) => LabTask<LabTrace | null>;

/**
 * The random trials of each stage, which decide how long a correct node takes to grade. Small clusters and short logs
 * come first, as their failures are easier to read.
 */
const randomTrials = [
  {
    sizes: [3],
    hasLongLogs: false,
    counts: { election: 1, replication: 4, persistence: 3, kv: 5, retries: 2, snapshots: 5 },
  },
  {
    sizes: [4, 5, 5],
    hasLongLogs: false,
    counts: { election: 2, replication: 6, persistence: 3, kv: 3, retries: 1, snapshots: 2 },
  },
  {
    sizes: [2, 4, 6, 7],
    hasLongLogs: false,
    counts: { election: 1, replication: 1, persistence: 1, kv: 1, retries: 0, snapshots: 1 },
  },
  {
    sizes: [3],
    hasLongLogs: true,
    counts: { election: 0, replication: 4, persistence: 1, kv: 2, retries: 1, snapshots: 2 },
  },
];

/**
 * A node may need more inputs than the model solution to get as far, or may evade some runs. So a stage gets more rounds
 * of random trials, up to this many in all, until it has reached its aims. PreVote with a timer that counts ticks
 * needs four.
 */
export const trialRoundsMax = 8;

/** Long enough for a leader that wrongly steps down, after a failed quorum check for example, to do so. */
const tenureTimeouts = 4;

/** Spreads the seeds of the stages. Changing it would change the trials of every seed. */
const seedStride = 4;

/** Follows a scenario with a check of liveness, and of the nodes' state machines. */
function withRecovery(run: PlainRun): PlainRun {
  return function* (explorer) {
    yield* run(explorer);
    yield* explorer.calm(
      explorer.powers.writes ? { dropsMessages: true } : { timeouts: tenureTimeouts },
    );
    yield* explorer.takeSnapshots();
  };
}

/** Follows a scenario with an idle period. A new write would hide a leader that resends only when a client writes. */
function withIdlePeriod(run: PlainRun): PlainRun {
  return function* (explorer) {
    yield* run(explorer);
    yield* explorer.idle();
    yield* explorer.takeSnapshots();
  };
}

/** Follows a scenario with the restarts and elections that turn a wrong state into a broken guarantee. */
function withChallengers(run: PlainRun): PlainRun {
  return function* (explorer) {
    yield* run(explorer);
    explorer.keepsCopies = false;
    yield* restartUnsaved(explorer);
    yield* attackOnWeakSpot(explorer);
    for (const { id } of nodesBehind(explorer)) yield* explorer.elect(id, explorer.peersOf(id));
  };
}

function plainTrial(stage: LabStage, run: PlainRun, nodes: number, seed: number): LabTrial {
  return function* (onRun) {
    const explorer = new Explorer({ nodes, seed }, powersOfStage(stage), () => true);
    yield* explorer.start();
    yield* run(explorer);
    if (!explorer.found) onRun?.(explorer.run, departuresOf(explorer.run.records));
    return explorer.found;
  };
}

/** Returns the trials that are the same for every seed, so that what they find does not depend on luck. */
export function scriptedTrialsOf(stage: LabStage): readonly LabTrial[] {
  const plain = plainRuns[stage].map(withRecovery);
  const idle = powersOfStage(stage).writes ? [...idleRuns[stage], ...plainRuns[stage]] : [];
  const aimed = [voteRuns, commitRuns, readRuns, compactionRuns].flatMap(
    (runs) => runs[stage] ?? [],
  );
  const among = (nodes: number, runs: readonly PlainRun[]) => runs.map((run) => ({ nodes, run }));
  const runs: typeof timeoutRuns = [
    ...among(3, plain),
    ...among(5, plain),
    ...among(3, idle.map(withIdlePeriod)),
    ...among(3, inputRuns[stage]),
    ...aimed.map(([nodes, run]) => ({ nodes, run: withChallengers(run) })),
    ...(stage === 'election' ? timeoutRuns : []),
  ];
  return runs.map(({ nodes, run, seed }, at) => plainTrial(stage, run, nodes, seed ?? at + 1));
}

export function randomTrialsOf(stage: LabStage, seed: number, round = 0): readonly LabTrial[] {
  const seeds = new Prng(seed * seedStride + labStages.indexOf(stage));
  const drawRound = () =>
    randomTrials.flatMap((kind) =>
      Array.from({ length: kind.counts[stage] }, () => seeds.below(2 ** 31)).map(
        (own): LabTrial =>
          (onRun) =>
            new RandomTrial(stage, kind, own).search(onRun),
      ),
    );
  for (let earlier = 0; earlier < round; earlier += 1) drawRound();
  return drawRound();
}

/** Returns one round of the trials of a grading stage, simplest first. */
export function trialsOf(stage: LabStage, seed: number, round = 0): readonly LabTrial[] {
  return [...(round === 0 ? scriptedTrialsOf(stage) : []), ...randomTrialsOf(stage, seed, round)];
}
