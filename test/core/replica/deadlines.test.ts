/** Tests `nextDeadlineMs`, the time at which a replica needs its next tick. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { appendEntries, ofType, readIndexReply, theOnly } from '../raft/messages.js';
import { n1, n2 } from '../raft/node.js';
import { connection, notLeader, oneReplica, ReplicaNode, threeReplicas } from './replica-node.js';

/** Moves the node's clock to its next deadline and runs its timers. */
function waitForNextDeadline(node: ReplicaNode): void {
  node.setClock(node.replica.nextDeadlineMs);
  node.tick();
}

test("without pending requests, a replica's next deadline is its election timeout", () => {
  const node = new ReplicaNode();
  assert.equal(node.replica.nextDeadlineMs, node.state.electionDeadlineMs);
});

test('an uncommitted write is answered as uncertain when it times out', () => {
  const { leader } = threeReplicas({ requestTimeoutMs: 20 });
  const write = leader.send(connection(), 'set a b');
  assert.equal(leader.replica.nextDeadlineMs, leader.state.nowMs + 20);
  waitForNextDeadline(leader);
  leader.run();
  assert.equal(leader.outcome(write)?.type, 'uncertain');
  const reason = { type: 'noQuorum', waitedMs: 20 };
  assert.deepEqual(leader.uncertain, [{ from: 2, to: 2, reason }]);
});

test('an unanswered ReadIndex is resent at its deadline, and the read fails at the request timeout', () => {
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

test('a read that waits for its read index to be applied keeps a deadline until it times out', () => {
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

test('a pending admin command is answered by its deadline', () => {
  const { leader } = threeReplicas({ adminTimeoutMs: 20 });
  const request = leader.sendAdmin({ type: 'addLearner', id: n1 });
  const other = leader.sendAdmin({ type: 'addLearner', id: n2 });
  assert.equal(leader.replica.nextDeadlineMs, leader.state.nowMs + 20);
  leader.run();
  waitForNextDeadline(leader);
  leader.run();
  for (const each of [request, other]) assert.ok(leader.adminOutcome(each));
});

test('an idle leader schedules a tick for the next key expiry', () => {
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
