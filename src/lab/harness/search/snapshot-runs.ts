/** The scripted scenarios of the stage `snapshots`. In most, n3 falls behind and is sent a snapshot. */

import { applyEverywhere, inspectStores, readAtEach } from './probes.ts';
import {
  installAt,
  leadWithout,
  messagesTo,
  offerSnapshot,
  type PlainRun,
  replicateWithout,
  restartEach,
  writeWithout,
  writeWithRepliesLost,
} from './script-steps.ts';
import { attackOnWeakSpot } from './weak-spots.ts';

/** Takes snapshots before anything is applied, beside an entry that is not committed, and twice in a row. */
const logIsCompacted: PlainRun = function* (explorer) {
  yield* explorer.takeSnapshots();
  yield* leadWithout(explorer, null, 'n1');
  yield* writeWithout(explorer, null, 'n1', 'y');
  const { lastSent } = explorer;
  yield* explorer.write('n1', 'x');
  yield* explorer.deliverSince(lastSent);
  yield* explorer.takeSnapshots();
  yield* explorer.takeSnapshots();
  yield* explorer.deliverSince(lastSent);
  yield* attackOnWeakSpot(explorer);
};

/** Repeats a write and a read that every node knows only from its snapshot. */
const allRestart: PlainRun = function* (explorer) {
  const first = yield* leadWithout(explorer, null, 'n1');
  yield* readAtEach(explorer, ['n1']);
  const read = explorer.moment.calls.at(-1)?.command;
  yield* writeWithout(explorer, null, 'n1');
  yield* inspectStores(explorer);
  yield* restartEach(explorer);
  yield* leadWithout(explorer, null, 'n2', 'y');
  yield* explorer.retry('n2', first);
  yield* explorer.retry('n2', read);
  yield* inspectStores(explorer);
};

function followerCatchesUp(restarts: boolean): PlainRun {
  return function* (explorer) {
    const first = yield* leadWithout(explorer, 'n3', 'n1');
    yield* writeWithout(explorer, 'n3', 'n1');
    yield* installAt(explorer, 'n1', 'n3');
    if (restarts) yield* restartEach(explorer, ['n3']);
    yield* explorer.retry('n1', first);
    yield* writeWithout(explorer, null, 'n1', 'y');
    yield* inspectStores(explorer);
  };
}

/** The leader stays, and so believes that n3 has kept what it confirmed. */
const followerRestarts: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  yield* installAt(explorer, 'n1', 'n3');
  yield* restartEach(explorer, ['n3']);
};

/** The voters' logs are empty, so only their snapshots show that n3 is behind. Later n3 leads from its snapshot. */
const logsAreEmpty: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, null, 'n1');
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* replicateWithout(explorer, 'n3', 'n1');
  yield* explorer.takeSnapshots();
  yield* explorer.elect('n3', explorer.peersOf('n3'));
  yield* explorer.elect('n2', explorer.peersOf('n2'));
  yield* installAt(explorer, 'n2', 'n3');
  yield* readAtEach(explorer, ['n3']);
};

/** Delivers a snapshot again after n3 has applied later entries, and perhaps taken a later snapshot. */
function snapshotComesTwice(hasLaterOne: boolean): PlainRun {
  return function* (explorer) {
    yield* leadWithout(explorer, 'n3', 'n1');
    const offer = yield* offerSnapshot(explorer, 'n1', 'n3');
    if (!offer) return;
    yield* explorer.exchange(offer, { keepsCopy: true });
    yield* writeWithout(explorer, null, 'n1');
    yield* replicateWithout(explorer, null, 'n1');
    if (hasLaterOne) yield* explorer.takeSnapshots(['n3']);
    yield* explorer.exchange(offer);
    yield* writeWithout(explorer, null, 'n1', 'y');
    yield* inspectStores(explorer);
  };
}

/** The reply to a snapshot is lost, so the leader sends one that n3 already has. */
const replyIsLost: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  const offer = yield* offerSnapshot(explorer, 'n1', 'n3');
  if (offer) yield* explorer.deliver(offer);
};

/** The replies of n3 are lost while it applies entries and discards them. The leader then sends them again. */
const followerIsAhead: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, null, 'n1');
  yield* writeWithRepliesLost(explorer);
  yield* explorer.takeSnapshots(['n3']);
};

/** n3 leads from a snapshot that it installed, and must pass it on to every node that the majority did not need. */
const snapshotIsPassedOn: PlainRun = function* (explorer) {
  const voters = explorer.peersOf('n1', 'n3').slice(0, explorer.majority - 1);
  yield* explorer.elect('n1', voters);
  yield* explorer.write('n1', 'x');
  for (const peer of voters) yield* explorer.replicate('n1', peer);
  yield* installAt(explorer, 'n1', 'n3');
  yield* explorer.elect('n3', explorer.peersOf('n3'));
};

/** The reply to a snapshot arrives when the leader has a later one, and an entry that it has not committed. */
const replyIsLate: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  const offer = yield* offerSnapshot(explorer, 'n1', 'n3');
  if (!offer) return;
  yield* explorer.deliver(offer);
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* explorer.takeSnapshots(['n1']);
  yield* explorer.write('n1', 'y');
  for (const peer of explorer.peersOf('n1', 'n3').slice(0, explorer.majority - 2))
    yield* explorer.replicate('n1', peer);
  for (const message of messagesTo(explorer, 'n1'))
    if (message.src === 'n3') yield* explorer.deliver(message);
  yield* attackOnWeakSpot(explorer);
};

/** Delayed requests reach n3, whose snapshot covers all of their entries, or only the first. */
const entriesAreCovered: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* explorer.replicate('n1', 'n3');
  yield* writeWithout(explorer, 'n3', 'n1');
  yield* explorer.write('n1', 'x');
  const delayed = messagesTo(explorer, 'n3');
  yield* installAt(explorer, 'n1', 'n3');
  for (const message of delayed) yield* explorer.exchange(message);
  yield* attackOnWeakSpot(explorer);
};

/**
 * Entries overtake a snapshot on the way to n3. The leader counts on those beyond it, so n3 must keep them. If n3 has
 * applied them, it must keep their effect too.
 */
function suffixMatches(isApplied: boolean): PlainRun {
  return function* (explorer) {
    yield* leadWithout(explorer, null, 'n1');
    yield* replicateWithout(explorer, null, 'n1');
    const { lastSent } = explorer;
    yield* explorer.write('n1', 'x');
    const covered = explorer.node('n1').log.length;
    yield* explorer.write('n1', 'y');
    const delayed = messagesTo(explorer, 'n3', lastSent);
    const others = explorer.peersOf('n1', 'n3');
    for (const [at, peer] of others.slice(0, explorer.majority - 1).entries())
      yield* explorer.replicate('n1', peer, at === 0 ? covered : undefined);
    const offer = yield* offerSnapshot(explorer, 'n1', 'n3');
    if (!offer) return;
    for (const message of delayed) yield* explorer.exchange(message);
    if (isApplied) yield* applyEverywhere(explorer);
    yield* explorer.deliver(offer);
    yield* isApplied ? inspectStores(explorer) : attackOnWeakSpot(explorer);
  };
}

/** The old leader n1 has a longer log than the snapshot that it is sent, of entries that were never committed. */
const suffixConflicts: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  for (const key of ['x', 'x', 'z', 'z']) yield* explorer.write('n1', key);
  yield* leadWithout(explorer, 'n1', 'n2');
  yield* installAt(explorer, 'n2', 'n1');
  yield* attackOnWeakSpot(explorer);
};

/** A snapshot of term 1 reaches n3 when it follows the leader of a later term. */
const leaderIsReplaced: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  const offer = yield* offerSnapshot(explorer, 'n1', 'n3');
  yield* leadWithout(explorer, 'n1', 'n2');
  if (offer) yield* explorer.exchange(offer);
  yield* attackOnWeakSpot(explorer);
};

export const snapshotRuns: readonly PlainRun[] = [
  logIsCompacted,
  allRestart,
  followerCatchesUp(false),
  followerCatchesUp(true),
  followerRestarts,
  logsAreEmpty,
  snapshotComesTwice(false),
  snapshotComesTwice(true),
  replyIsLost,
  followerIsAhead,
  snapshotIsPassedOn,
  replyIsLate,
  entriesAreCovered,
  suffixMatches(false),
  suffixMatches(true),
  suffixConflicts,
  leaderIsReplaced,
];
