/** Tests the election timer of a node whose disk has delayed its vote. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { requestVote, requestVoteReply } from './messages.ts';
import { Node, n1, n2, n3 } from './node.ts';

/** Returns the longest election timeout that 50 voters draw after each of their votes has taken `writeMs`. */
function timeoutMsMaxAfter(writeMs: number, voteCount = 1): number {
  const timeoutsMs = Array.from({ length: 50 }, (_, prngSeed) => {
    const node = new Node({ options: { preVote: false, prngSeed } });
    for (let term = 1; term <= voteCount; term += 1) {
      node.step(requestVote(n2, n1, term, [0, 0]));
      node.take();
      node.raft.diskWaited(writeMs);
      node.sync();
    }
    return node.state.electionTimeoutMs;
  });
  return Math.max(...timeoutsMs);
}

test('a slow vote widens the range of the next election timeout by the time that it took', () => {
  const timeoutMs = timeoutMsMaxAfter(2000);
  assert.ok(timeoutMs > 2000 && timeoutMs < 2600, `${timeoutMs}`);
});

test('a vote that hung widens that range by at most ten election timeouts', () => {
  assert.ok(timeoutMsMaxAfter(60_000) < 6600);
});

test('repeated slow votes widen that range up to twice the time of a vote', () => {
  const timeoutMs = timeoutMsMaxAfter(9000, 5);
  assert.ok(timeoutMs > 15_000 && timeoutMs < 18_600, `${timeoutMs}`);
});

test('a candidate whose vote was slow keeps its wider timeout when it loses', () => {
  const node = new Node({ options: { preVote: false } });
  node.raft.forceElectionTimeout();
  node.take();
  node.raft.diskWaited(2000);
  node.sync();
  const { currentTerm, electionDeadlineMs } = node.state;
  node.step(...[n2, n3].map((voter) => requestVoteReply(voter, n1, currentTerm, false)));
  assert.equal(node.state.role, 'follower');
  assert.equal(node.state.electionDeadlineMs, electionDeadlineMs);
});
