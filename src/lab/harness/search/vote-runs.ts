/** Scenarios that aim at mistakes in elections: a vote that is forgotten, miscounted or given to the wrong candidate. */

import type { LabTask } from '../cluster/protocol.ts';
import type { WaitingMessage } from '../cluster/state.ts';
import type { Explorer } from './explorer.ts';
import {
  type AimedRuns,
  allInStep,
  installAt,
  leadWithout,
  messagesTo,
  type PlainRun,
  replicateWithout,
  restartEach,
  writeWithout,
} from './script-steps.ts';

/** Enough heartbeats without a reply for a leader with CheckQuorum to step down. */
const unansweredHeartbeats = 20;

/** n1 and n3 stand in one term, and n2 elects n1. The requests of n3 arrive only after `meanwhile`. */
function rivalIsLate(meanwhile: PlainRun): PlainRun {
  return function* (explorer) {
    yield* explorer.campaign('n3', ['n2']);
    yield* explorer.elect('n1', ['n2']);
    yield* meanwhile(explorer);
    yield* explorer.canvass('n3', ['n2', 'n1']);
  };
}

const voterHearsLeader: PlainRun = (explorer) => explorer.replicate('n1', 'n2');

/** The voter gets only what brings no entry, such as a heartbeat of the node's own design, so its log stays as it is. */
const voterHearsOnlyHeartbeats: PlainRun = function* (explorer) {
  yield* explorer.fireTimer('n1');
  for (const message of messagesTo(explorer, 'n2')) {
    const { src, body } = message;
    const hasEntries = body.type === 'AppendEntries' && body.entries.length > 0;
    if (src === 'n1' && !hasEntries) yield* explorer.deliver(message);
  }
};

/** If a leader appends a no-op, the voter must lack an earlier one. Otherwise it stores the new one, and refuses n3. */
const voterRefusesLeader: PlainRun = function* (explorer) {
  yield* explorer.elect('n3', ['n1']);
  yield* explorer.replicate('n3', 'n1');
  yield* explorer.elect('n2', ['n1', 'n3']);
  yield* rivalIsLate(function* () {
    const request = yield* explorer.appendEntries('n1', 'n2');
    if (request) yield* explorer.deliver(request);
  })(explorer);
};

/** With PreVote, the voter stays in its term. */
const voterTimesOut: PlainRun = function* (explorer) {
  yield* explorer.fireTimer('n2');
  yield* voterHearsLeader(explorer);
};

const leaderHearsNobody: PlainRun = function* (explorer) {
  for (let count = 0; count < unansweredHeartbeats; count += 1)
    yield* explorer.take({ type: 'heartbeat', node: 'n1' });
};

/** n2 learns of term 2 from a reply, so that its vote is all that changes when it is asked. */
const voterKnowsTheTerm: PlainRun = function* (explorer) {
  yield* explorer.campaign('n2');
  const request = explorer.newest('n2', 'n1', 'RequestVote');
  const other = explorer.newest('n2', 'n3', 'RequestVote');
  if (!request || !other) return;
  yield* explorer.deliver(request, { keepsCopy: true });
  yield* explorer.deliver(other);
  yield* explorer.campaign('n3', ['n2']);
  yield* explorer.campaign('n1', ['n2']);
  yield* explorer.exchange(request);
  yield* explorer.canvass('n1', ['n2']);
};

/** n2 elects n1, and learns of the next term without voting in it or storing an entry. Then the rival of n1 asks. */
const voterHasMovedOn: PlainRun = function* (explorer) {
  yield* explorer.campaign('n3', ['n2', 'n5']);
  yield* explorer.elect('n1', ['n2', 'n4']);
  yield* explorer.canvass('n3', ['n5']);
  yield* explorer.replicate('n1', 'n4');
  yield* explorer.elect('n4', ['n1', 'n5']);
  const request = yield* explorer.appendEntries('n4', 'n2');
  if (request) yield* explorer.deliver(request);
  yield* explorer.canvass('n3', ['n2']);
};

/** n3 gets a snapshot from the leader that it has voted for, and then a request from the other candidate. */
const voterGetsSnapshot: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, 'n3', 'n1');
  yield* replicateWithout(explorer, 'n3', 'n1');
  yield* restartEach(explorer, ['n1']);
  yield* explorer.campaign('n1', ['n3']);
  yield* explorer.campaign('n2', ['n3']);
  yield* explorer.canvass('n2', ['n3']);
  yield* installAt(explorer, 'n2', 'n3');
  yield* explorer.canvass('n1', ['n3']);
};

/** Makes n1 a candidate, and returns the vote of n2, which is still in flight. */
function* voteInFlight(explorer: Explorer): LabTask<WaitingMessage | undefined> {
  yield* explorer.campaign('n1');
  const request = explorer.newest('n1', 'n2', 'RequestVote');
  if (request) yield* explorer.deliver(request);
  return explorer.newest('n2', 'n1', 'RequestVoteReply');
}

const voteComesTwice: PlainRun = function* (explorer) {
  const vote = yield* voteInFlight(explorer);
  if (!vote) return;
  yield* explorer.deliver(vote, { keepsCopy: true });
  yield* explorer.deliver(vote);
};

const voteComesATermLate: PlainRun = function* (explorer) {
  const vote = yield* voteInFlight(explorer);
  yield* explorer.campaign('n1');
  if (vote) yield* explorer.deliver(vote);
};

const oneVoteInEachTerm: PlainRun = function* (explorer) {
  for (const voter of ['n2', 'n3']) {
    yield* explorer.campaign('n1');
    yield* explorer.canvass('n1', [voter]);
  }
};

const halvesStandApart: PlainRun = function* (explorer) {
  for (const id of ['n1', 'n3']) yield* explorer.campaign(id, ['n2', 'n4']);
  yield* explorer.canvass('n1', ['n2']);
  yield* explorer.canvass('n3', ['n4']);
};

/** n3 lacks only the last committed entry, and n2 does not know that this entry is committed. */
const candidateIsOneBehind: PlainRun = function* (explorer) {
  yield* leadWithout(explorer, null, 'n1');
  yield* writeWithout(explorer, 'n3', 'n1');
};

/** n1 has the longest log, but lacks the entry that was committed in a later term. */
const candidateHasLongestLog: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', explorer.peersOf('n1'));
  for (const key of ['x', 'y', 'z']) yield* explorer.write('n1', key);
  yield* leadWithout(explorer, 'n1', 'n2');
};

/** n3 has the highest term, but misses a write while it stands. */
const candidateFallsBehind: PlainRun = function* (explorer) {
  yield* allInStep(explorer);
  yield* explorer.campaign('n3', ['n2']);
  yield* writeWithout(explorer, 'n3', 'n1');
};

const candidateFallsBehindAndAsks: PlainRun = function* (explorer) {
  yield* candidateFallsBehind(explorer);
  yield* explorer.canvass('n3', ['n2']);
};

/** n3 stands twice, and so gets ahead in term. Meanwhile n2 stores the no-op of n1, if there is one. */
const candidateMissesNoOp: PlainRun = function* (explorer) {
  yield* explorer.elect('n1', ['n3']);
  for (const id of ['n3', 'n3']) yield* explorer.campaign(id, ['n2']);
  yield* explorer.replicate('n1', 'n2');
};

/** Leaves a bare majority, in which only one node can be elected. */
function thenWithout(dead: string, run: PlainRun): PlainRun {
  return function* (explorer) {
    yield* run(explorer);
    yield* explorer.take({ type: 'kill', node: dead });
    yield* explorer.calm({ dropsMessages: true });
  };
}

function thenRestart(run: PlainRun): PlainRun {
  return function* (explorer) {
    yield* run(explorer);
    yield* restartEach(explorer);
  };
}

export const voteRuns: AimedRuns = {
  election: [
    [3, rivalIsLate(voterHearsLeader)],
    [3, rivalIsLate(voterTimesOut)],
    [3, rivalIsLate(leaderHearsNobody)],
    [3, voterRefusesLeader],
    [3, voteComesATermLate],
    [4, halvesStandApart],
    [5, voteComesTwice],
    [5, oneVoteInEachTerm],
    [5, voterHasMovedOn],
    [3, rivalIsLate(voterHearsOnlyHeartbeats)],
    [3, thenWithout('n1', candidateMissesNoOp)],
  ],
  replication: [
    [3, candidateIsOneBehind],
    [3, candidateHasLongestLog],
    [3, candidateFallsBehindAndAsks],
    [3, thenWithout('n2', candidateHasLongestLog)],
    [3, thenWithout('n1', candidateFallsBehind)],
    [3, thenWithout('n2', candidateFallsBehind)],
    [3, thenWithout('n2', (explorer) => leadWithout(explorer, 'n1', 'n2'))],
  ],
  persistence: [
    [3, rivalIsLate((explorer) => restartEach(explorer, ['n1', 'n2']))],
    [3, voterKnowsTheTerm],
    [3, thenRestart(candidateIsOneBehind)],
    [3, thenRestart(candidateHasLongestLog)],
  ],
  snapshots: [[3, voterGetsSnapshot]],
};
