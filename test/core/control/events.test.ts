import assert from 'node:assert/strict';
import { test } from 'node:test';
import { noFault } from '../../../src/core/control/events/link-fault.ts';
import { nodeId, type RawEvent, toClusterEvent } from '../../../src/core/control/index.ts';
import { exampleEvent } from './example-events.ts';

const at = '2026-01-02T03:04:05.678Z';
const [n1, n2, n3] = [nodeId('n1'), nodeId('n2'), nodeId('n3')];
const place = { at, node: n1, order: 5 };
const logEnds = {
  lastLogIndex: 7,
  lastLogTerm: 2,
  candidateLastLogIndex: 4,
  candidateLastLogTerm: 1,
};
const emptyEnds = {
  lastLogIndex: 0,
  lastLogTerm: 0,
  candidateLastLogIndex: 0,
  candidateLastLogTerm: 0,
};

type Case = readonly [details: object, text: string];

/**
 * For each event type, the fields to change in its example event, and the description that is then expected. Leaving
 * out a type is a compile error.
 */
const cases: { readonly [T in RawEvent['type']]: readonly Case[] } = {
  started: [[{}, 'n1 started']],
  ready: [[{}, "cluster ready: every node has applied the leader's first entry"]],
  killed: [[{}, 'n1 was killed']],
  crashed: [[{}, 'n1 crashed: out of memory']],
  restarted: [[{}, 'n1 restarted']],
  speedChanged: [
    [{ speed: 0 }, 'time is stopped: messages and timers wait'],
    [{ speed: 0.05 }, 'time runs at 0.05x'],
    [{ speed: 1 }, 'time runs at normal speed'],
  ],
  timersAligned: [
    [
      {},
      'the election timers of all followers will expire together, to split the vote: no candidate gets a majority',
    ],
  ],
  recordingStarted: [[{ file: '/a.jsonl' }, 'recording to /a.jsonl']],
  recordingStopped: [[{ file: '/a.jsonl' }, 'recorded /a.jsonl; leto-cluster replay plays it']],
  stopped: [[{}, 'n1 stopped']],
  paused: [[{}, 'n1 is paused: it runs no timers, handles no messages and serves no clients']],
  resumed: [[{}, 'n1 resumed']],
  diskChanged: [
    [{ fault: 'ok' }, "n1's disk is healthy again"],
    [{ fault: 'slow', delayMs: 100 }, "n1's disk is slow: every write takes 100 ms longer"],
    [{ fault: 'full' }, "n1's disk is full: every write fails"],
    [{ fault: 'failing' }, "n1's disk is failing: every write fails"],
    [
      { fault: 'lying' },
      "n1's disk lies: it confirms every sync, but everything written from now on is lost at the next kill",
    ],
  ],
  linkChanged: [
    [{}, 'the link between n1 and n2 is cut'],
    [{ oneWay: true, ...noFault }, 'the link from n1 to n2 is healthy again'],
    [{ ...noFault, drop: 0.255 }, 'the link between n1 and n2 drops 25.5% of messages'],
    [{ oneWay: true, ...noFault, delayMs: 100 }, 'the link from n1 to n2 adds 100 ms of delay'],
    [{ oneWay: true, ...noFault, jitterMs: 20 }, 'the link from n1 to n2 adds 0 to 20 ms of delay'],
    [
      { oneWay: true, cut: false, drop: 1, delayMs: 5, jitterMs: 2 },
      'the link from n1 to n2 drops 100% of messages and adds 5 to 7 ms of delay',
    ],
    [
      { oneWay: true, cut: true, drop: 1, delayMs: 5, jitterMs: 2 },
      'the link from n1 to n2 is cut',
    ],
  ],
  observed: [[{}, 'n1 is the master']],
  warned: [[{}, 'n1 warns: HTTP']],
  becamePreCandidate: [
    [{}, 'n1 asks for PreVotes for term 2: it heard no leader for 431 ms'],
    [
      { reason: { type: 'electionTimeout', timeoutMs: 0 } },
      'n1 asks for PreVotes for term 2: the cluster is new, so there is no leader to wait for',
    ],
  ],
  becameCandidate: [
    [{}, 'n1 is a candidate in term 2 and votes for itself: n2 would vote for it'],
    [
      { reason: { type: 'preVotesGranted', granted: [n1, n2, n3], refused: [], silent: [] } },
      'n1 is a candidate in term 2 and votes for itself: n2 and n3 would vote for it',
    ],
    [
      { reason: { type: 'preVotesGranted', granted: [n1], refused: [], silent: [] } },
      'n1 is a candidate in term 2 and votes for itself: it is the only voter',
    ],
    [
      { reason: { type: 'askedByLeader', leader: n3 } },
      'n1 is a candidate in term 2 and votes for itself: n3 hands its leadership over',
    ],
    [
      { reason: { type: 'timerForced' } },
      'n1 is a candidate in term 2 and votes for itself: its election timer was made to expire',
    ],
  ],
  becameLeader: [
    [{}, 'n1 won the election of term 2: n1 and n2 voted for it, 2 of 3'],
    [
      { reason: { type: 'majority', granted: [n1], refused: [], silent: [], needed: 1 } },
      'n1 won the election of term 2: n1 voted for it, 1 of 1',
    ],
  ],
  electionFailed: [
    [
      {},
      'n1 did not win term 2 in time: it got 1 vote of 3 and needs 2 (n2 refused, no vote came from n3)',
    ],
  ],
  entryCommitted: [
    [{}, 'n1 committed entry 9 of term 2: n1 and n2 store it, 2 of 3'],
    [
      { reason: { type: 'stored', storedBy: [n1], voters: 1 } },
      'n1 committed entry 9 of term 2: n1 stores it, 1 of 1',
    ],
  ],
  clientAnswered: [
    [
      {},
      'n1 answered UNCERTAIN to the writes at 7 to 9: the node lost its leadership, and the next leader may keep or drop them',
    ],
    [
      { to: 7, reason: { type: 'noQuorum', waitedMs: 5000 } },
      'n1 answered UNCERTAIN to the write at 7: no majority stored it for 5000 ms, and may still do so',
    ],
  ],
  snapshotTaken: [
    [{}, 'n1 took a snapshot of its state at index 9: the log up to there is no longer needed'],
  ],
  snapshotInstalled: [
    [{}, "n1 installed n2's snapshot up to index 9: n2 no longer has the entries that n1 missed"],
  ],
  configurationChanged: [
    [{}, 'n1 now uses the configuration at log index 9: voters n1, n2'],
    [
      { voters: [n1], learners: [n2] },
      'n1 now uses the configuration at log index 9: voters n1; learners n2',
    ],
  ],
  followerLostEntries: [
    [
      { reason: { type: 'acknowledgedBefore', matchIndex: 21 } },
      'n1 repairs the log of n2: n2 had confirmed the entries up to 21 as stored, but its disk has lost some of them',
    ],
  ],
  transferStarted: [[{}, 'n1 starts transferring leadership to n2']],
  transferFailed: [[{}, 'n1 remains the leader of term 2: n2 did not take over in time']],
  removed: [[{}, 'n1 was removed from the cluster; its data stays on disk, so it can rejoin']],
  steppedDown: [
    [
      {},
      'n1 stepped down as leader of term 2: it heard no majority for 600 ms, so another node may lead',
    ],
    [
      { reason: { type: 'higherTerm', term: 5, from: n3 } },
      'n1 stepped down as leader of term 2: n3 is in the higher term 5',
    ],
    [
      { reason: { type: 'removed' } },
      'n1 stepped down as leader of term 2: it is no longer a member',
    ],
    [
      { reason: { type: 'transferred', to: n3 } },
      'n1 stepped down as leader of term 2: it handed over to n3',
    ],
  ],
  becameFollower: [
    [
      { leader: null, reason: { type: 'noMajority', silentMs: 600 } },
      'n1 is a follower in term 2 and knows no leader yet',
    ],
    [{}, 'n1 follows n2 in term 2'],
    [
      { leader: null, reason: { type: 'electionLost' } },
      'n1 is a follower in term 2 and knows no leader yet: too many voters refused it',
    ],
    [
      { leader: null, reason: { type: 'connectionLost', leader: n2 } },
      'n1 is a follower in term 2 and knows no leader yet: its connection to n2 broke',
    ],
  ],
  votedFor: [
    [{}, "n1 voted for n2 in term 2: n2's log ends at 9, its own at 7"],
    [
      { reason: { type: 'logUpToDate', ...logEnds, candidateLastLogTerm: 3 } },
      "n1 voted for n2 in term 2: n2's last entry is of term 3, its own of term 2",
    ],
    [
      { reason: { ...logEnds, lastLogIndex: 4, lastLogTerm: 1 } },
      'n1 voted for n2 in term 2: both logs end at 4',
    ],
    [{ reason: emptyEnds }, 'n1 voted for n2 in term 2: both logs are empty'],
  ],
  voteRefused: [
    [{}, 'n1 refused n2 its vote in term 2: it voted for itself, and has one vote per term'],
    [
      { reason: { type: 'votedAlready', votedFor: n3 } },
      'n1 refused n2 its vote in term 2: it voted for n3, and has one vote per term',
    ],
    [
      { reason: { type: 'staleTerm', currentTerm: 4 } },
      'n1 refused n2 its vote in term 2: it is in term 4 already',
    ],
    [
      { reason: { type: 'logBehind', ...logEnds } },
      "n1 refused n2 its vote in term 2: n2's last entry is of term 1, its own of term 2",
    ],
  ],
  preVoteRefused: [
    [{}, 'n1 refused n2 a PreVote for term 2: it heard n3 40 ms ago, less than 300 ms'],
    [
      { reason: { type: 'leaderAlive', leader: n1, heardMsAgo: 40, protectedMs: 300 } },
      'n1 refused n2 a PreVote for term 2: it leads, and heard a majority 40 ms ago, less than 300 ms',
    ],
    [
      { reason: { type: 'leaderAlive', leader: null, heardMsAgo: 40, protectedMs: 300 } },
      'n1 refused n2 a PreVote for term 2: it heard a leader 40 ms ago, less than 300 ms',
    ],
  ],
  truncated: [
    [
      {},
      "n1 dropped entries 7 to 9 (term 1, 2): n2, leader of term 3, has others there, and the leader's log wins",
    ],
    [
      { to: 7 },
      "n1 dropped entry 7 (term 1, 2): n2, leader of term 3, has others there, and the leader's log wins",
    ],
  ],
};

for (const [type, examples] of Object.entries(cases)) {
  for (const [details, text] of examples) {
    test(`the "${type}" event is described as: ${text}`, () => {
      const event = exampleEvent(type as RawEvent['type'], details);
      const { reason, text: described } = toClusterEvent(place, event);
      assert.equal(described, text);
      assert.equal(typeof reason, 'object', 'it has a reason');
    });
  }
}

test('an event serializes to one flat JSON object with its fields in a fixed order', () => {
  const event = exampleEvent('becameLeader');
  const { text } = toClusterEvent(place, event);
  const { term, reason } = event;
  assert.equal(
    JSON.stringify(toClusterEvent(place, event)),
    JSON.stringify({ at, node: 'n1', event: 'becameLeader', term, reason, order: 5, text }),
  );
});

test('an event that concerns the whole cluster has null in its node field', () => {
  const event = toClusterEvent({ ...place, node: null }, { type: 'stopped' });
  const [reason, text] = [{ type: 'requested' }, 'cluster stopped'];
  assert.deepEqual(event, { at, node: null, event: 'stopped', reason, order: 5, text });
});
