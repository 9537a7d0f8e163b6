/**
 * Scenarios that stop at each point where a leader could wrongly believe that it has nothing left to send. The messages
 * in flight are then lost, and no client sends anything more.
 */

import {
  allInStep,
  installAt,
  offerEntries,
  offerSnapshot,
  type PlainRun,
  restartEach,
  writeWithout,
  writeWithRepliesLost,
} from './script-steps.ts';
import type { LabStage } from './stages.ts';

/** More entries than a leader usually puts into one message. */
const backlogEntries = 12;

const entryIsLostToAll: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* explorer.write('n1', 'x');
};

const entryIsLostToOne: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* writeWithout(explorer, 'n3', 'n1');
};

/** The followers store an entry, but n1 does not hear of it. A leader may resend differently before its first reply. */
function repliesAreLost(hasHadReplies: boolean): PlainRun {
  return function* (explorer) {
    yield* hasHadReplies ? allInStep(explorer) : explorer.elect('n1', explorer.peersOf('n1'));
    yield* explorer.write('n1', 'x');
    for (const peer of explorer.peersOf('n1')) {
      const request = yield* offerEntries(explorer, 'n1', peer);
      if (request) yield* explorer.deliver(request);
    }
  };
}

/** The followers have every entry, but have not heard that the last one is committed. */
const commitIndexIsLost: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  const { lastSent } = explorer;
  yield* explorer.write('n1', 'x');
  for (const request of explorer.moment.messages.filter(({ number }) => number > lastSent))
    yield* explorer.exchange(request);
};

/** n3 applies an entry, but its replies are lost. The leader then sends it entries that it has committed. */
const followerIsAhead: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* writeWithRepliesLost(explorer);
  yield* writeWithout(explorer, 'n3', 'n1');
};

const manyEntriesAreLost: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  explorer.writeCounts = [backlogEntries];
  yield* writeWithout(explorer, 'n3', 'n1');
};

/** n2 leads with only entries of an earlier term. It knows that the last one is committed, and n3 does not. */
function leaderChanges(hasEntry: boolean): PlainRun {
  return function* (explorer) {
    yield* allInStep(explorer);
    yield* explorer.write('n1', 'x');
    if (hasEntry) yield* explorer.replicate('n1', 'n3');
    // One round commits the log, and another spreads the commitIndex.
    for (const peer of ['n2', 'n2']) yield* explorer.replicate('n1', peer);
    yield* explorer.elect('n2', ['n1']);
  };
}

/** A follower forgets its commitIndex, which the leader has already sent. */
const followerRestarts: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* restartEach(explorer, ['n3']);
};

const snapshotIsNotSent: PlainRun = function* (explorer) {
  yield* entryIsLostToOne(explorer);
  yield* explorer.takeSnapshots(['n1']);
};

const snapshotIsLost: PlainRun = function* (explorer) {
  yield* entryIsLostToOne(explorer);
  yield* offerSnapshot(explorer, 'n1', 'n3');
};

const entryAfterSnapshotIsLost: PlainRun = function* (explorer) {
  yield* entryIsLostToOne(explorer);
  yield* installAt(explorer, 'n1', 'n3');
  yield* writeWithout(explorer, 'n3', 'n1');
};

export const idleRuns: Readonly<Record<LabStage, readonly PlainRun[]>> = {
  election: [],
  replication: [
    entryIsLostToOne,
    entryIsLostToAll,
    repliesAreLost(true),
    repliesAreLost(false),
    commitIndexIsLost,
    followerIsAhead,
    manyEntriesAreLost,
    leaderChanges(false),
    leaderChanges(true),
  ],
  persistence: [followerRestarts],
  kv: [],
  retries: [],
  snapshots: [snapshotIsNotSent, snapshotIsLost, entryAfterSnapshotIsLost],
};
