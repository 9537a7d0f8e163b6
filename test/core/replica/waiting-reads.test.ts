/** Tests reads at a single follower that wait until their index is applied. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runInNewContext } from 'node:vm';
import type { Entry } from '../../../src/core/raft/index.ts';
import type { Request } from '../../../src/core/replica/index.ts';
import { appendEntries, readIndexReply, theOnly } from '../raft/messages.ts';
import { entriesOf, n1, n2 } from '../raft/node.ts';
import { connection, missing, notLeader, ReplicaNode } from './replica-node.ts';

/** Runs a function with a timeout, so that an endless loop fails the test instead of hanging it. */
function runWithTimeout(run: () => void): void {
  runInNewContext('run()', { run }, { timeout: 5000 });
}

/** Returns n1, which follows n2 with an empty log. Its reads time out after a second. */
function follower(): ReplicaNode {
  const node = new ReplicaNode({ options: { requestTimeoutMs: 1000 } });
  node.step(appendEntries(n2, n1, 1));
  node.run();
  return node;
}

/** Sends a read for which the leader returns `index`. */
function readAt(node: ReplicaNode, index: number): Request {
  const read = node.send(connection(), 'get k');
  const { readId } = theOnly(node.run(), 'ReadIndex');
  node.step(readIndexReply(n2, n1, 1, readId, index));
  node.run();
  return read;
}

/** Delivers the leader's entries up to `last`, and its commit index. */
function applyThrough(node: ReplicaNode, last: number, commit = last): void {
  const entries = entriesOf(Array(last).fill(1)).map((entry): Entry => {
    return { ...entry, kind: 'noop', data: '' };
  });
  node.step(appendEntries(n2, n1, 1, { entries, commit }));
  node.run();
}

test('a follower answers a read once it has applied the log up to the read index (6.4)', () => {
  const node = follower();
  const reads = [3, 5, 3].map((index) => readAt(node, index));
  const outcomes = () => reads.map((read) => node.outcome(read));
  applyThrough(node, 2);
  assert.deepEqual(outcomes(), [undefined, undefined, undefined]);
  applyThrough(node, 4);
  assert.deepEqual(outcomes(), [missing, undefined, missing]);
  applyThrough(node, 5);
  assert.deepEqual(outcomes(), [missing, missing, missing]);
});

test('a follower answers a read immediately if it has already applied the log up to the read index (6.4)', () => {
  const node = follower();
  applyThrough(node, 5);
  assert.deepEqual(node.outcome(readAt(node, 4)), missing);
});

test('reads that wait on a lagging follower time out independently of each other', () => {
  const node = follower();
  const early = readAt(node, 5);
  node.setClock(200);
  const late = readAt(node, 5);
  const other = readAt(node, 6);
  node.setClock(1000);
  runWithTimeout(() => node.tick());
  node.run();
  assert.deepEqual(node.outcome(early), notLeader(null));
  assert.equal(node.outcome(late), undefined);
  assert.equal(node.outcome(other), undefined);
  node.step(appendEntries(n2, n1, 1));
  applyThrough(node, 5);
  assert.deepEqual(node.outcome(late), missing);
  node.setClock(1200);
  runWithTimeout(() => node.tick());
  node.run();
  assert.deepEqual(node.outcome(other), notLeader(null));
});

test('300,000 waiting reads can time out in the same tick', () => {
  const node = follower();
  const client = connection();
  const reads = Array.from({ length: 300_000 }, () => node.send(client, 'get k'));
  const { readId } = theOnly(node.run(), 'ReadIndex');
  node.step(readIndexReply(n2, n1, 1, readId, 5));
  node.run();
  node.setClock(1000);
  node.tick();
  node.run();
  assert.deepEqual(node.outcome(reads.at(-1) as Request), notLeader(null));
});

test('a follower that makes no progress for four election timeouts redirects reads to the leader', () => {
  const node = follower();
  const heartbeat = appendEntries(n2, n1, 1, { commit: 300 });
  node.step(heartbeat);
  node.setClock(2000);
  const waiting = readAt(node, 300);
  node.setClock(2400);
  node.step(heartbeat);
  node.tick();
  const later = node.send(connection(), 'get k');
  node.run();
  assert.deepEqual([node.outcome(waiting), node.outcome(later)], [notLeader(n2), notLeader(n2)]);
});

/** Returns a follower that lacks 300 committed entries, and has had 3 s in which it applied one entry per second. */
function slowFollower(): ReplicaNode {
  const node = follower();
  for (const last of [0, 1, 2, 3]) {
    node.setClock(1000 * last);
    applyThrough(node, last, 300);
  }
  return node;
}

test('a follower that is far behind lets a read wait while it makes progress', () => {
  const node = slowFollower();
  const read = readAt(node, 300);
  applyThrough(node, 300);
  assert.deepEqual(node.outcome(read), missing);
});

test('a read that times out on a follower that is still catching up is redirected to the leader', () => {
  const node = slowFollower();
  const read = readAt(node, 300);
  node.setClock(4000);
  node.step(appendEntries(n2, n1, 1, { commit: 300 }));
  node.tick();
  node.run();
  assert.deepEqual(node.outcome(read), notLeader(n2));
});

test('a follower that is far behind does not delay a read that can be forwarded to the leader', () => {
  const node = slowFollower();
  const read = node.send({ ...connection(), isProxied: true }, 'get k');
  node.run();
  assert.deepEqual(node.outcome(read), notLeader(n2));
});

test('an unanswered ReadIndex is resent with exponential backoff', () => {
  const node = follower();
  node.send(connection(), 'get k');
  const sentAtMs = [];
  for (let nowMs = 0; nowMs < 1000; nowMs += 50) {
    node.setClock(nowMs);
    node.step(appendEntries(n2, n1, 1));
    node.tick();
    if (node.run().some(({ type }) => type === 'ReadIndex')) sentAtMs.push(nowMs);
  }
  assert.deepEqual(sentAtMs, [0, 100, 300, 700]);
});
