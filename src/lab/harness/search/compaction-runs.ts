/** Scenarios that aim at mistakes where a snapshot meets a change of leader, a restart or an old message. */

import { applyEverywhere, inspectStores } from './probes.ts';
import {
  type AimedRuns,
  allInStep,
  contact,
  leadWithout,
  messagesTo,
  offerEntries,
  offerSnapshot,
  type PlainRun,
  repeatRefusal,
  replicateWithout,
  restartEach,
  writeWithout,
} from './script-steps.ts';

/** The old leader n1 has entries after its snapshot, which the snapshot of n2 says nothing about. */
function snapshotMeetsOldLog(isCommitted: boolean): PlainRun {
  return function* (explorer) {
    yield* allInStep(explorer);
    yield* explorer.takeSnapshots();
    for (const key of ['y', 'y', 'y']) yield* explorer.write('n1', key);
    yield* explorer.elect('n2', ['n3']);
    const { lastSent } = explorer;
    yield* isCommitted ? writeWithout(explorer, 'n1', 'n2') : explorer.write('n2', 'x');
    yield* contact(explorer, 'n2', 'n1', lastSent);
  };
}

/** Repeated refusals of the old leader n1 make its repair go back into its own snapshot, or into that of n3. */
function repairReachesSnapshot(holder: string): PlainRun {
  return function* (explorer) {
    yield* allInStep(explorer);
    yield* explorer.takeSnapshots([holder]);
    for (const key of ['y', 'y', 'y']) yield* explorer.write('n1', key);
    yield* leadWithout(explorer, 'n1', 'n2');
    yield* explorer.elect('n3', ['n2']);
    yield* explorer.write('n3', 'x');
    yield* repeatRefusal(explorer, 'n3', 'n1');
    yield* explorer.fireTimer('n3');
    const newest = messagesTo(explorer, 'n1').at(-1);
    if (newest) yield* explorer.exchange(newest);
  };
}

/** The leader must get past the snapshot of n1 again, whatever it sends next. */
const repairGoesOnFromSnapshot: PlainRun = function* (explorer) {
  yield* repairReachesSnapshot('n1')(explorer);
  yield* explorer.idle();
};

/** The nodes restart from a snapshot and a later entry, which they must apply again. */
const entriesFollowSnapshot: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* explorer.takeSnapshots();
  yield* writeWithout(explorer, null, 'n1', 'y');
  yield* applyEverywhere(explorer);
  yield* restartEach(explorer);
  yield* leadWithout(explorer, null, 'n2', 'z');
  yield* inspectStores(explorer);
};

/** All that was ever sent to n3 arrives again, when its own snapshot covers more than any of it. */
const oldMessagesReturn: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  const offer = yield* offerSnapshot(explorer, 'n1', 'n3');
  if (!offer) return;
  const old = messagesTo(explorer, 'n3');
  yield* explorer.exchange(offer, { keepsCopy: true });
  yield* writeWithout(explorer, null, 'n1');
  yield* inspectStores(explorer);
  for (const message of old) yield* explorer.exchange(message);
};

/** A snapshot of term 1 reaches n3 when its sender leads term 2, and could take the reply for a confirmation. */
const senderLeadsAgain: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  const offer = yield* offerSnapshot(explorer, 'n1', 'n3');
  yield* restartEach(explorer, ['n1']);
  yield* explorer.elect('n1', ['n3']);
  if (offer) yield* explorer.exchange(offer);
  yield* explorer.calm({ dropsMessages: true });
};

/** A snapshot ends in an earlier term than its sender's. n3 has a committed entry after it, but has just restarted. */
const suffixHasLaterTerm: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* replicateWithout(explorer, 'n3', 'n1');
  yield* explorer.elect('n2', ['n3']);
  yield* explorer.write('n2', 'y');
  const delayed = yield* offerEntries(explorer, 'n2', 'n3');
  const offer = yield* offerSnapshot(explorer, 'n2', 'n3');
  if (!delayed || !offer) return;
  yield* explorer.exchange(delayed);
  yield* explorer.replicate('n2', 'n3');
  yield* restartEach(explorer, ['n3']);
  yield* explorer.deliver(offer);
};

export const compactionRuns: AimedRuns = {
  snapshots: [
    [3, entriesFollowSnapshot],
    [3, oldMessagesReturn],
    [3, senderLeadsAgain],
    [3, suffixHasLaterTerm],
    [3, snapshotMeetsOldLog(false)],
    [3, snapshotMeetsOldLog(true)],
    [3, repairReachesSnapshot('n1')],
    [3, repairReachesSnapshot('n3')],
    [3, repairGoesOnFromSnapshot],
  ],
};
