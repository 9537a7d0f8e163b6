/** Scenarios that aim at mistakes in replication: an entry that is committed too early, or removed without need. */

import type { LabTask } from '../cluster/protocol.ts';
import type { Explorer } from './explorer.ts';
import { applyEverywhere } from './probes.ts';
import {
  type AimedRuns,
  contact,
  leadWithout,
  messagesTo,
  offerEntries,
  type PlainRun,
  repeatRefusal,
  replicateWithout,
  restartEach,
  writeWithout,
} from './script-steps.ts';

/** Indexes of two digits expose a node that compares numbers as text. */
const longLogEntries = 12;
/** The most round trips in which a leader finds the last entry that it shares with a follower. */
const probesMax = 8;

/** Elects n1, which then appends `count` entries that reach nobody. */
function* leadInVain(explorer: Explorer, count: number): LabTask<void> {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  for (let left = count; left > 0; left -= 1) yield* explorer.write('n1', 'x');
}

/** n2 confirms an entry twice, which is still no majority of five. */
const replyComesTwice: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 1);
  explorer.keepsCopies = true;
  yield* explorer.replicate('n1', 'n2');
  for (const message of messagesTo(explorer, 'n1'))
    if (message.src === 'n2') yield* explorer.deliver(message);
};

/** n2 hears from the leader again, after it has confirmed an entry that only two of five nodes have. */
const minorityHearsAgain: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 1);
  yield* explorer.replicate('n1', 'n2');
  yield* explorer.fireTimer('n1');
  yield* explorer.replicate('n1', 'n2');
};

/** Each follower confirms a different part of the log. */
const followersAreStaggered: PlainRun = function* (explorer) {
  explorer.writeCounts = [longLogEntries];
  yield* leadInVain(explorer, 1);
  yield* explorer.replicate('n1', 'n4', 2);
  yield* explorer.replicate('n1', 'n3', 3);
  yield* explorer.replicate('n1', 'n2');
};

/** Figure 8 of the paper: a majority has an entry of an earlier term, which n3 can still overwrite. */
function oldEntryReachesMajority(writesAgain: boolean): PlainRun {
  return function* (explorer) {
    yield* leadInVain(explorer, 1);
    const oldIndex = explorer.node('n1').log.length;
    yield* explorer.elect('n3', ['n2']);
    yield* explorer.write('n3', 'x');
    yield* explorer.elect('n1', ['n2']);
    if (writesAgain) yield* explorer.write('n1', 'x');
    yield* explorer.replicate('n1', 'n2', oldIndex);
  };
}

/** n1 leads again after it has lost the entries that n2 confirmed, and gets that confirmation once more. */
const confirmationIsOutdated: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 3);
  explorer.keepsCopies = true;
  yield* explorer.replicate('n1', 'n2');
  explorer.keepsCopies = false;
  const confirmation = explorer.newest('n2', 'n1', 'AppendEntriesReply');
  yield* explorer.elect('n3', ['n4', 'n5']);
  yield* explorer.write('n3', 'x');
  yield* explorer.replicate('n3', 'n1');
  yield* explorer.elect('n1', ['n4', 'n5']);
  yield* explorer.write('n1', 'x');
  if (confirmation) yield* explorer.deliver(confirmation);
  yield* explorer.replicate('n1', 'n4');
};

/** A request with the first entry arrives after the one with both, on which the leader has relied. */
const entriesAreOvertaken: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 1);
  const early = yield* explorer.appendEntries('n1', 'n2');
  yield* writeWithout(explorer, 'n3', 'n1');
  if (early) yield* explorer.deliver(early);
};

/** n1 has been replaced, and n2, which voted for its successor, must no longer help it to commit. */
const oldLeaderWritesOn: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  yield* explorer.elect('n3', ['n2']);
  yield* writeWithout(explorer, 'n3', 'n1');
};

/** n2 leads without knowing that its last entry is committed, and must keep that entry when it steps down. */
const newLeaderIsChallenged: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  yield* explorer.elect('n2', ['n1']);
};

/** A committed entry replaces an entry of n1, and depends on that copy. n2 still has the old entry. */
const entryIsOverwritten: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 1);
  yield* explorer.replicate('n1', 'n2');
  yield* explorer.elect('n3', ['n4', 'n5']);
  yield* explorer.write('n3', 'x');
  for (const peer of ['n1', 'n4']) yield* explorer.replicate('n3', peer);
};

/** The only entry of n1 is replaced by a committed one, so that its log changes without growing. */
const lastEntryIsReplaced: PlainRun = function* (explorer) {
  for (const id of ['n1', 'n2']) {
    yield* explorer.elect(id, ['n3']);
    if (explorer.node(id).log.length === 0) yield* explorer.write(id, 'x');
  }
  yield* explorer.replicate('n2', 'n1');
};

/** n2 learns of term 2 only from the entry that it confirms. A request of term 1 for that index is still in flight. */
const termComesWithEntries: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 1);
  yield* explorer.appendEntries('n1', 'n2');
  yield* explorer.elect('n3', ['n4', 'n5']);
  yield* explorer.write('n3', 'x');
  for (const peer of ['n2', 'n4']) yield* explorer.replicate('n3', peer);
};

/** n1 restarts when it has committed only what it appended on its election, if anything. */
const nobodyWrites: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 0);
  // One round commits the log, and another spreads the commitIndex.
  for (const peer of ['n2', 'n2']) yield* explorer.replicate('n1', peer);
  yield* restartEach(explorer, ['n1']);
  yield* leadWithout(explorer, null, 'n3');
};

/** n2 refuses a request for its last entry. It must keep the entry before it, which is committed. */
const followerRefuses: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 2);
  yield* explorer.replicate('n1', 'n2');
  yield* explorer.replicate('n1', 'n3', explorer.node('n1').log.length - 1);
  yield* explorer.elect('n3', ['n4', 'n5']);
  yield* explorer.write('n3', 'x');
  yield* explorer.campaign('n4', ['n5', 'n3']);
  yield* explorer.elect('n3', ['n4', 'n5']);
  const request = yield* explorer.appendEntries('n3', 'n2');
  if (request) yield* explorer.deliver(request);
};

/** The first request of n2 shows nothing about the long log of n1, so the reply must not confirm the new entry. */
const longLogConfirms: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 3);
  yield* explorer.elect('n2', ['n3']);
  const first = explorer.newest('n2', 'n1', 'AppendEntries');
  yield* explorer.write('n2', 'x');
  if (first) yield* explorer.exchange(first);
};

/**
 * Leaves n1 with an entry that it does not know to be committed, and with entries that were replaced two elections ago.
 * Returns the number of the last message before n3 was elected.
 */
function* leaveOldLeaderBehind(explorer: Explorer): LabTask<number> {
  yield* leadInVain(explorer, 1);
  for (const peer of ['n2', 'n3']) {
    const request = yield* explorer.appendEntries('n1', peer);
    if (request) yield* explorer.deliver(request);
  }
  for (const key of ['y', 'y', 'y']) yield* explorer.write('n1', key);
  yield* leadWithout(explorer, 'n1', 'n2');
  yield* replicateWithout(explorer, 'n1', 'n2');
  const { lastSent } = explorer;
  yield* explorer.elect('n3', ['n2']);
  return lastSent;
}

const heartbeatMeetsOldLog: PlainRun = function* (explorer) {
  yield* contact(explorer, 'n3', 'n1', yield* leaveOldLeaderBehind(explorer));
};

/** The first request that n1 accepts ends before its wrong entries, but has a leaderCommit beyond them. */
const repairBegins: PlainRun = function* (explorer) {
  yield* leaveOldLeaderBehind(explorer);
  yield* writeWithout(explorer, 'n1', 'n3');
  for (let count = 0; count < probesMax; count += 1) {
    const request = yield* explorer.appendEntriesAfter(explorer.lastSent, 'n3', 'n1');
    const reply = request && (yield* explorer.exchange(request, explorer.cutTo(1, request)));
    if (reply?.type !== 'AppendEntriesReply' || reply.success) return;
  }
};

const repairIsInterrupted: PlainRun = function* (explorer) {
  yield* repairBegins(explorer);
  yield* restartEach(explorer, ['n1']);
  yield* explorer.fireTimer('n1');
};

/** n1 leads with an entry of term 1, where n3 has one of term 2. The later term must not protect that entry. */
const laterTermIsOverwritten: PlainRun = function* (explorer) {
  yield* oldEntryReachesMajority(true)(explorer);
  yield* applyEverywhere(explorer);
};

/** The candidate n3 gets a write in the term that n1 then wins. */
const candidateGetsWrite: PlainRun = function* (explorer) {
  yield* explorer.campaign('n3', ['n2']);
  yield* explorer.write('n3', 'x');
  yield* leadWithout(explorer, 'n3', 'n1');
  yield* applyEverywhere(explorer);
};

/** n1 restarts after it has confirmed an entry that it appended itself, as the leader, and no later one. */
const oldLeaderConfirmsOwnEntry: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 1);
  const ownIndex = explorer.node('n1').log.length;
  const request = yield* offerEntries(explorer, 'n1', 'n2');
  if (request) yield* explorer.deliver(request);
  yield* explorer.elect('n2', ['n3']);
  let leader = 'n2';
  // A leader's no-op would come with every request, unless the leader has to back off.
  if (explorer.node('n2').log.length > ownIndex) {
    yield* explorer.replicate('n2', 'n3');
    leader = 'n3';
    yield* explorer.elect(leader, ['n2']);
    yield* repeatRefusal(explorer, leader, 'n1');
  }
  yield* explorer.replicate(leader, 'n1', ownIndex);
  yield* restartEach(explorer, ['n1']);
  yield* explorer.calm({ dropsMessages: true });
};

/** Two leaders log one command at the same index. The entries conflict all the same. */
const repeatMeetsFirstCopy: PlainRun = function* (explorer) {
  yield* leadInVain(explorer, 1);
  const command = explorer.moment.calls.at(-1)?.command;
  yield* explorer.elect('n2', ['n3']);
  yield* explorer.retry('n2', command);
  yield* explorer.calm();
};

/** n2 confirms a part of the log twice: first for a whole request, and then for a cut one. n1 must treat both alike. */
const partsAreConfirmed: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, null, 'n1');
  yield* explorer.write('n1', 'x');
  const whole = yield* explorer.appendEntries('n1', 'n2');
  yield* explorer.write('n1', 'x');
  if (whole) yield* explorer.exchange(whole);
  yield* explorer.write('n1', 'x');
  yield* explorer.replicate('n1', 'n2', explorer.node('n1').log.length - 1);
};

export const commitRuns: AimedRuns = {
  replication: [
    [3, entriesAreOvertaken],
    [3, oldLeaderWritesOn],
    [3, newLeaderIsChallenged],
    [3, longLogConfirms],
    [3, oldEntryReachesMajority(false)],
    [3, oldEntryReachesMajority(true)],
    [3, laterTermIsOverwritten],
    [3, candidateGetsWrite],
    [3, heartbeatMeetsOldLog],
    [3, repairBegins],
    [5, replyComesTwice],
    [5, entryIsOverwritten],
    [5, followerRefuses],
    [5, confirmationIsOutdated],
    [5, followersAreStaggered],
    [5, minorityHearsAgain],
    [3, partsAreConfirmed],
  ],
  persistence: [
    [3, nobodyWrites],
    [3, repairIsInterrupted],
    [3, oldLeaderConfirmsOwnEntry],
    [5, entryIsOverwritten],
    [5, termComesWithEntries],
    [3, lastEntryIsReplaced],
  ],
  retries: [[3, repeatMeetsFirstCopy]],
};
