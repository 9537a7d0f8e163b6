/** An example of each event type, for tests that need a complete event with its text. */

import { noFault } from '../../../src/core/control/events/link-fault.ts';
import {
  type ClusterEvent,
  nodeId,
  type RawEvent,
  toClusterEvent,
} from '../../../src/core/control/index.ts';
import type { LogIndex, Term, VoteTally } from '../../../src/core/raft/index.ts';

const [n1, n2, n3] = [nodeId('n1'), nodeId('n2'), nodeId('n3')];
const term = 2 as Term;
const [from, to] = [7 as LogIndex, 9 as LogIndex];

const tally: VoteTally = { granted: [n1, n2], refused: [], silent: [n3], needed: 2 };
const lostTally: VoteTally = { granted: [n1], refused: [n2], silent: [n3], needed: 2 };
const logEnds = {
  lastLogIndex: 7 as LogIndex,
  lastLogTerm: 1 as Term,
  candidateLastLogIndex: 9 as LogIndex,
  candidateLastLogTerm: 1 as Term,
};

const examples: { readonly [T in RawEvent['type']]: Extract<RawEvent, { readonly type: T }> } = {
  started: { type: 'started' },
  ready: { type: 'ready' },
  killed: { type: 'killed' },
  crashed: {
    type: 'crashed',
    reason: { type: 'error', code: 'LETO_UNEXPECTED', message: 'out of memory' },
  },
  restarted: { type: 'restarted' },
  removed: { type: 'removed' },
  paused: { type: 'paused' },
  resumed: { type: 'resumed' },
  linkChanged: { type: 'linkChanged', from: n1, to: n2, oneWay: false, ...noFault, cut: true },
  diskChanged: { type: 'diskChanged', fault: 'ok', delayMs: 0 },
  speedChanged: { type: 'speedChanged', speed: 0 },
  timersAligned: { type: 'timersAligned' },
  recordingStarted: { type: 'recordingStarted', file: '/a.jsonl' },
  recordingStopped: { type: 'recordingStopped', file: '/a.jsonl' },
  stopped: { type: 'stopped' },
  observed: { type: 'observed', reason: { type: 'observation', message: 'n1 is the master' } },
  warned: { type: 'warned', reason: { type: 'warning', message: 'HTTP' } },
  becamePreCandidate: {
    type: 'becamePreCandidate',
    term,
    reason: { type: 'electionTimeout', timeoutMs: 431 },
  },
  becameCandidate: {
    type: 'becameCandidate',
    term,
    reason: { type: 'preVotesGranted', ...tally },
  },
  becameLeader: { type: 'becameLeader', term, reason: { type: 'majority', ...tally } },
  electionFailed: { type: 'electionFailed', term, reason: { type: 'tooFewVotes', ...lostTally } },
  steppedDown: { type: 'steppedDown', term, reason: { type: 'noMajority', silentMs: 600 } },
  becameFollower: {
    type: 'becameFollower',
    term,
    leader: n2,
    reason: { type: 'leaderHeard', leader: n2 },
  },
  votedFor: { type: 'votedFor', term, candidate: n2, reason: { type: 'logUpToDate', ...logEnds } },
  voteRefused: {
    type: 'voteRefused',
    term,
    candidate: n2,
    reason: { type: 'votedAlready', votedFor: n1 },
  },
  preVoteRefused: {
    type: 'preVoteRefused',
    term,
    candidate: n2,
    reason: { type: 'leaderAlive', leader: n3, heardMsAgo: 40, protectedMs: 300 },
  },
  truncated: {
    type: 'truncated',
    from,
    to,
    reason: {
      type: 'conflict',
      leader: n2,
      leaderTerm: 3 as Term,
      droppedTerms: [1 as Term, term],
      newTerm: 3 as Term,
    },
  },
  entryCommitted: {
    type: 'entryCommitted',
    index: to,
    term,
    reason: { type: 'stored', storedBy: [n1, n2], voters: 3 },
  },
  clientAnswered: {
    type: 'clientAnswered',
    answer: 'UNCERTAIN',
    from,
    to,
    reason: { type: 'leadershipLost' },
  },
  snapshotTaken: { type: 'snapshotTaken', index: to },
  followerLostEntries: {
    type: 'followerLostEntries',
    term,
    follower: n2,
    reason: { type: 'acknowledgedBefore', matchIndex: to },
  },
  snapshotInstalled: { type: 'snapshotInstalled', index: to, leader: n2 },
  configurationChanged: { type: 'configurationChanged', index: to, voters: [n1, n2], learners: [] },
  transferStarted: { type: 'transferStarted', term, target: n2 },
  transferFailed: { type: 'transferFailed', term, target: n2 },
};

/** Returns the example of a type, with some of its fields changed. */
export function exampleEvent<Type extends RawEvent['type']>(
  type: Type,
  details: object = {},
): Extract<RawEvent, { readonly type: Type }> {
  return { ...examples[type], ...details } as never;
}

/**
 * Returns the example of a type as `events --json` shows it. `atMs` is its Unix time in
 * milliseconds.
 */
export function exampleClusterEvent(
  atMs: number,
  node: string | null,
  type: RawEvent['type'],
  details: object = {},
): ClusterEvent {
  const place = {
    at: new Date(atMs).toISOString(),
    node: node === null ? null : nodeId(node),
    order: atMs,
  };
  return toClusterEvent(place, exampleEvent(type, details));
}
