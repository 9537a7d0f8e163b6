/** Tests `nextDeadlineMs`, the time at which a replica needs its next tick. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appendEntries, ofType, readIndexReply, theOnly } from '../raft/messages.ts';
import { n1, n2, n4 } from '../raft/node.ts';
import { connection, notLeader, oneReplica, ReplicaNode, threeReplicas } from './replica-node.ts';

/** Moves the node's clock to its next deadline and runs its timers. */
function waitForNextDeadline(node: ReplicaNode): void {
  node.setClock(node.replica.nextDeadlineMs);
  node.tick();
}

test("an idle follower's next timer is its election timeout", () => {
  const node = new ReplicaNode();
  assert.equal(node.replica.nextDeadlineMs, node.state.electionDeadlineMs);
});

test('a leader schedules a timeout for an uncommitted write, and replies UNCERTAIN when the timeout fires', () => {
  const { leader } = threeReplicas({ requestTimeoutMs: 20 });
  const write = leader.send(connection(), 'set a b');
  assert.equal(leader.replica.nextDeadlineMs, leader.state.nowMs + 20);
  waitForNextDeadline(leader);
  leader.run();
  assert.equal(leader.outcome(write)?.type, 'uncertain');
  const reason = { type: 'noQuorum', waitedMs: 20 };
  assert.deepEqual(leader.uncertain, [{ from: 2, to: 2, reason }]);
});

test('a follower resends an unanswered ReadIndex request, then fails the read when it times out', () => {
  const options = { requestTimeoutMs: 150, electionTimeoutMsMin: 1000, electionTimeoutMsMax: 2000 };
  const node = new ReplicaNode({ options });
  node.step(appendEntries(n2, n1, 1));
  node.run();
  const read = node.send(connection(), 'get a');
  assert.equal(ofType(node.run(), 'ReadIndex').length, 1);
  assert.equal(node.replica.nextDeadlineMs, 100);
  waitForNextDeadline(node);
  assert.equal(ofType(node.run(), 'ReadIndex').length, 1);
  assert.equal(node.replica.nextDeadlineMs, 150);
  waitForNextDeadline(node);
  node.run();
  assert.deepEqual(node.outcome(read), notLeader(null));
});

test('a follower schedules a timeout for a read that is waiting for entries to be applied', () => {
  const options = { requestTimeoutMs: 150, electionTimeoutMsMin: 1000, electionTimeoutMsMax: 2000 };
  const node = new ReplicaNode({ options });
  node.step(appendEntries(n2, n1, 1));
  node.run();
  node.send(connection(), 'get a');
  const { readId } = theOnly(node.run(), 'ReadIndex');
  node.step(readIndexReply(n2, n1, 1, readId, 5));
  node.run();
  assert.equal(node.replica.nextDeadlineMs, 150);
  waitForNextDeadline(node);
  assert.ok(node.replica.nextDeadlineMs > 150);
});

test('an unfinished admin command times out at its deadline', () => {
  const { leader } = threeReplicas({ adminTimeoutMs: 20 });
  // No message is delivered, so the change cannot commit.
  const request = leader.sendAdmin({ type: 'addLearner', id: n4 });
  leader.run();
  assert.equal(leader.adminOutcome(request), undefined);
  assert.equal(leader.replica.nextDeadlineMs, leader.state.nowMs + 20);
  waitForNextDeadline(leader);
  leader.run();
  assert.deepEqual(leader.adminOutcome(request), { type: 'timedOut' });
});

test('an idle leader wakes itself in time to expire a key', () => {
  const leader = oneReplica();
  leader.send(connection(), 'set a b px 20');
  leader.run();
  assert.equal(leader.value('a'), 'b');
  for (let timer = 0; timer < 3 && leader.value('a') !== undefined; timer += 1) {
    waitForNextDeadline(leader);
    leader.run();
  }
  assert.equal(leader.value('a'), undefined);
});
