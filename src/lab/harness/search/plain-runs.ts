/** Scripted scenarios that begin each grading stage, so that an unfinished node fails in a simple run. */

import { labLeaderOf } from '../judge/calm-goal.ts';
import { readAtEach, readBeforeWrite, replicateWithOverlap } from './probes.ts';
import { retryRuns } from './retry-runs.ts';
import { leadWithout, type PlainRun, restartEach } from './script-steps.ts';
import { snapshotRuns } from './snapshot-runs.ts';
import type { LabStage } from './stages.ts';
import { attackOnWeakSpot } from './weak-spots.ts';

const noFault: PlainRun = function* () {
  // Only the liveness check, which follows every scenario.
};

const leaderDies: PlainRun = function* (explorer) {
  yield* explorer.calm();
  yield* explorer.take({ type: 'kill', node: labLeaderOf(explorer.moment)?.id ?? 'n1' });
};

const oneIsDead: PlainRun = function* (explorer) {
  yield* explorer.take({ type: 'kill', node: 'n3' });
};

const allStandAtOnce: PlainRun = function* (explorer) {
  for (const { id } of explorer.running) yield* explorer.take({ type: 'timeout', node: id });
};

const twoStandAtOnce: PlainRun = function* (explorer) {
  yield* explorer.take({ type: 'timeout', node: 'n2' });
  yield* explorer.elect('n1', explorer.peersOf('n1'));
};

const writeWithoutN3: PlainRun = (explorer) => leadWithout(explorer, 'n3', 'n1');

const oneMissesAWrite: PlainRun = function* (explorer) {
  yield* writeWithoutN3(explorer);
  yield* explorer.take({ type: 'kill', node: 'n1' });
};

function restartOf(id: string | null): PlainRun {
  return function* (explorer) {
    yield* writeWithoutN3(explorer);
    yield* restartEach(explorer, id ? [id] : undefined);
  };
}

/** Restarts a voter and, if it has forgotten its vote, tries to elect a second leader in the same term. */
const voterRestarts: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* explorer.take({ type: 'restart', node: 'n2' });
  yield* attackOnWeakSpot(explorer);
};

/** Tests for stale reads: sends a GET to a newly elected leader, and then to the partitioned leader it replaced. */
const leaderIsCutOff: PlainRun = function* (explorer) {
  yield* writeWithoutN3(explorer);
  const others = explorer.peersOf('n2', 'n1');
  yield* explorer.elect('n2', others);
  yield* explorer.take({ type: 'get', node: 'n2', key: 'x' });
  yield* explorer.write('n2', 'x');
  for (const id of others) yield* explorer.replicate('n2', id);
  yield* explorer.take({ type: 'get', node: 'n1', key: 'x' });
};

/** Delivers an old AppendEntries after a newer one, whose entry has been committed. */
const requestIsOvertaken: PlainRun = function* (explorer) {
  yield* writeWithoutN3(explorer);
  const early = explorer.moment.messages.find(
    ({ dest, body }) => dest === 'n2' && body.type === 'AppendEntries',
  );
  if (early) yield* explorer.deliver(early);
  yield* attackOnWeakSpot(explorer);
};

/** Tests that ex-leader n1 truncates a stale log that is longer than the new leader's, while n3 lags one entry. */
const lostEntriesOutlast: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  for (const key of ['x', 'x', 'x', 'x']) yield* explorer.write('n1', key);
  yield* leadWithout(explorer, 'n1', 'n2');
  yield* explorer.write('n2', 'x');
  for (const id of explorer.peersOf('n2', 'n3')) yield* explorer.replicate('n2', id);
  yield* attackOnWeakSpot(explorer);
};

/** Tests that a leader backs up nextIndex to repair the stale log of n1, which was the leader two elections ago. */
function repairOfOldLeader(entriesMax: number): PlainRun {
  return function* (explorer) {
    yield* writeWithoutN3(explorer);
    yield* explorer.write('n1', 'x');
    yield* explorer.write('n1', 'x');
    yield* leadWithout(explorer, 'n1', 'n2');
    yield* leadWithout(explorer, 'n1', 'n3');
    yield* replicateWithOverlap(explorer, 'n3', 'n1', entriesMax);
  };
}

/** Commits several writes in one batch, then reads from each node's state machine. */
const writesInABatch: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  for (const key of ['x', 'x', 'y']) yield* explorer.write('n1', key);
  for (const id of explorer.peersOf('n1')) yield* explorer.replicate('n1', id);
  yield* readAtEach(explorer, ['n1', 'n2', 'n3']);
};

/** Tests that GET never sees a write that leader n1 logs but never commits, even after n1 is elected again. */
function writeIsLost(restarts: boolean): PlainRun {
  return function* (explorer) {
    yield* writeWithoutN3(explorer);
    yield* readBeforeWrite(explorer, 'n1', 'x');
    yield* explorer.write('n1', 'z');
    if (restarts) yield* explorer.take({ type: 'restart', node: 'n1' });
    yield* leadWithout(explorer, 'n1', 'n2', 'y');
    yield* readAtEach(explorer, ['n2', 'n1', 'n2']);
  };
}

export const plainRuns: Readonly<Record<LabStage, readonly PlainRun[]>> = {
  election: [noFault, oneIsDead, leaderDies, twoStandAtOnce, allStandAtOnce],
  replication: [
    noFault,
    oneIsDead,
    leaderDies,
    oneMissesAWrite,
    requestIsOvertaken,
    lostEntriesOutlast,
    repairOfOldLeader(1),
    repairOfOldLeader(Number.POSITIVE_INFINITY),
  ],
  persistence: [restartOf(null), restartOf('n1'), restartOf('n2'), voterRestarts],
  kv: [
    noFault,
    oneMissesAWrite,
    leaderIsCutOff,
    restartOf(null),
    writesInABatch,
    writeIsLost(false),
    writeIsLost(true),
  ],
  retries: retryRuns,
  snapshots: snapshotRuns,
};
