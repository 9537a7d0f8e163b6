import assert from 'node:assert/strict';
import { test } from 'node:test';
import { predictEvent, type RawEvent } from '../../../src/core/control/index.ts';
import { exampleClusterEvent } from './example-events.ts';

const turningPoints: readonly RawEvent['type'][] = [
  'becamePreCandidate',
  'becameCandidate',
  'becameLeader',
  'electionFailed',
  'steppedDown',
  'votedFor',
  'voteRefused',
  'preVoteRefused',
  'truncated',
  'followerLostEntries',
  'snapshotInstalled',
  'entryCommitted',
];

test('predictEvent describes a Raft event in the future tense ("n1 will ..."), and returns null for events not worth announcing', () => {
  for (const type of turningPoints) {
    assert.match(predictEvent(exampleClusterEvent(1, 'n1', type)) ?? type, /^n1 will [^:]+: ./);
  }
  assert.equal(predictEvent(exampleClusterEvent(1, 'n1', 'killed')), null);
  assert.equal(predictEvent(exampleClusterEvent(1, 'n1', 'becameFollower')), null);
});
