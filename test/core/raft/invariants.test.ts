/** Checks that every assertion in src/core/raft/invariants.ts fails on a state that violates it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LogIndex, Progress, RaftState, Term } from '../../../src/core/raft/index.ts';
import { checkInvariants } from '../../../src/core/raft/invariants.ts';
import { truncateFrom } from '../../../src/core/raft/log-changes.ts';
import { appendEntries, appendEntriesReply } from './messages.ts';
import { makeLeader, Node, n1, n2, n3 } from './node.ts';

const index = (value: number) => value as LogIndex;
const term = (value: number) => value as Term;

/** Returns a follower of n2 in term 3, with three entries of which two are committed. */
function follower(): RaftState {
  const node = new Node({ log: [1, 2, 3] });
  node.step(appendEntries(n2, n1, 3, { prev: [3, 3], commit: 2 }));
  node.run();
  return node.state;
}

/** Returns the leader of term 4, with four entries. */
function leader(): RaftState {
  const node = new Node({ log: [1, 2, 3] });
  makeLeader(node);
  node.step(appendEntriesReply(n2, n1, 4, { match: 4 }));
  node.run();
  return node.state;
}

function progress({ leadership }: RaftState): Progress {
  const found = leadership?.progress.get(n2);
  assert.ok(found);
  return found;
}

const write = { snapshot: null, staging: null, waitedMs: 0, isTest: false };
const hardState = { currentTerm: term(99), votedFor: null };

const impossible: readonly [
  what: string,
  start: () => RaftState,
  change: (state: RaftState) => void,
  message: RegExp,
][] = [
  [
    "lastApplied is below the snapshot's index",
    () => new Node({ base: { index: 5, term: 1 } }).state,
    (state) => {
      state.lastApplied = index(4);
    },
    /lastApplied is below the snapshot/,
  ],
  [
    'lastApplied is greater than commitIndex',
    follower,
    (state) => {
      state.lastApplied = index(3);
    },
    /lastApplied is past commitIndex/,
  ],
  [
    'commitIndex is past the end of the log',
    follower,
    (state) => {
      state.commitIndex = index(4);
    },
    /commitIndex is past the log/,
  ],
  [
    'the log has a term greater than currentTerm',
    follower,
    (state) => {
      state.currentTerm = term(2);
    },
    /the log has a term above currentTerm/,
  ],
  [
    'the disk has more entries than the log in memory',
    follower,
    (state) => {
      state.durable.lastIndex = index(4);
    },
    /the disk is past the log/,
  ],
  [
    'the term on disk is greater than currentTerm',
    follower,
    (state) => {
      state.durable.hardState = hardState;
    },
    /the disk has a term above currentTerm/,
  ],
  [
    'a disk write extends past the end of the log',
    follower,
    (state) => {
      state.durable.writing = { ...write, hardState: state.durable.hardState, lastIndex: index(4) };
    },
    /a write is past the log/,
  ],
  [
    'a disk write has a term greater than currentTerm',
    follower,
    (state) => {
      state.durable.writing = { ...write, hardState, lastIndex: index(3) };
    },
    /a write has a term above currentTerm/,
  ],
  [
    'a follower holds the replication state of a leader',
    follower,
    (state) => {
      state.leadership = leader().leadership;
    },
    /leadership does not match the role/,
  ],
  [
    'a leader has no replication state for its peers',
    leader,
    (state) => {
      state.leadership = null;
    },
    /leadership does not match the role/,
  ],
  [
    'a follower names itself as the leader',
    follower,
    (state) => {
      state.leaderId = n1;
    },
    /leaderId does not match the role/,
  ],
  [
    'a leader names another node as the leader',
    leader,
    (state) => {
      state.leaderId = n3;
    },
    /leaderId does not match the role/,
  ],
  [
    'a leader has voted for another node',
    leader,
    (state) => {
      state.votedFor = n3;
    },
    /a leader did not vote for itself/,
  ],
  [
    'a candidate has not voted for itself',
    () => new Node().state,
    (state) => {
      state.role = 'candidate';
    },
    /a candidate did not vote for itself/,
  ],
  [
    'a follower knows its leader but has no replication state for that leader',
    follower,
    (state) => {
      state.following = null;
    },
    /following does not match the role/,
  ],
  [
    'a pre-candidate still holds the replication state of a follower',
    follower,
    (state) => {
      state.role = 'preCandidate';
    },
    /following does not match the role/,
  ],
  [
    'nextIndex equals matchIndex',
    leader,
    (state) => {
      progress(state).nextIndex = index(4);
    },
    /nextIndex is not past matchIndex/,
  ],
  [
    'matchIndex is past the end of the log',
    leader,
    (state) => {
      progress(state).matchIndex = index(5);
      progress(state).nextIndex = index(6);
    },
    /matchIndex is past the log/,
  ],
  [
    'nextIndex is past the end of the log',
    leader,
    (state) => {
      progress(state).nextIndex = index(6);
    },
    /nextIndex is past the log/,
  ],
];

for (const [what, start, change, message] of impossible) {
  test(`checkInvariants throws when ${what}`, () => {
    const state = start();
    checkInvariants(state);
    change(state);
    assert.throws(() => checkInvariants(state), { code: 'LETO_ASSERTION', message });
  });
}

test('truncateFrom throws when it would remove a committed entry (3.6)', () => {
  assert.throws(() => truncateFrom(follower(), index(2), 9 as Term), {
    code: 'LETO_ASSERTION',
    message: /a committed entry is truncated/,
  });
});

test("collecting a Raft node's output (drainReady) throws if the node's state violates an invariant", () => {
  const node = new Node();
  (node.state as RaftState).commitIndex = index(9);
  assert.throws(() => node.take(), { code: 'LETO_ASSERTION' });
});
