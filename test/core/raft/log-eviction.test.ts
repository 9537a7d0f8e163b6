/**
 * Tests how entries are evicted from memory before a snapshot covers them, and what happens to
 * peers that still need them.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Entry, entryBytes } from '../../../src/core/raft/index.ts';
import { clusterWith } from './cluster.ts';
import { appendEntries, appendEntriesReply, ofType } from './messages.ts';
import { entriesOf, makeLeader, Node, n1, n2, n3 } from './node.ts';
import { progressOf } from './snapshot-leader.ts';

const bytes = entryBytes(entriesOf([1])[0] as Entry);
/**
 * With these options, a node evicts entries from memory once it has more than four, or more than two that all members
 * hold. It always keeps the last entry.
 */
const options = { evictLogBytesMin: 4 * bytes, trailingBytesMax: bytes, shownBytesMin: bytes };

test('applied entries are evicted from memory once the log exceeds evictLogBytesMin, but stay on disk (chapter 5)', () => {
  const node = new Node({ options });
  const follow = (index: number) => {
    const entries = entriesOf([1], index);
    node.step(
      appendEntries(n2, n1, 1, { prev: [index - 1, index > 1 ? 1 : 0], entries, commit: index }),
    );
    node.run();
  };
  for (const index of [1, 2, 3, 4]) follow(index);
  assert.equal(node.state.log.base.index, 0);
  follow(5);
  follow(6);
  assert.equal(node.state.log.base.index, 4);
  assert.equal(node.state.snapshot.index, 0);
  assert.equal(node.store.state.base.index, 0, 'the next life begins with the whole log');
  node.restart();
  assert.deepEqual(node.log, [1, 1, 1, 1, 1, 1]);
});

test('a leader keeps log entries in memory until every peer has acknowledged them (chapter 5)', () => {
  const node = new Node({ options });
  makeLeader(node);
  for (const peer of [n2, n3]) node.step(appendEntriesReply(peer, n1, 1, { match: 1 }));
  for (let write = 0; write < 9; write += 1) node.raft.propose('a write of some length');
  node.run();
  node.step(appendEntriesReply(n2, n1, 1, { match: 10 }));
  node.run();
  assert.deepEqual([node.state.lastApplied, node.state.log.base.index], [10, 0]);
  node.step(appendEntriesReply(n3, n1, 1, { match: 10 }));
  node.run();
  assert.ok(node.state.log.base.index >= 8);
});

test('entries that all members hold are evicted from memory without waiting for a snapshot (chapter 5)', () => {
  const early = { options: { shownBytesMin: bytes, evictLogBytesMin: 20 * bytes } };
  const cluster = clusterWith([early, early, early]);
  const writeTen = () => {
    for (let write = 0; write < 10; write += 1)
      cluster.leader.raft.propose('a write of some length');
    cluster.advance(200);
    return [n1, n2].map((id) => cluster.member(id).state.log.base.index);
  };
  cluster.elect(n1);
  assert.deepEqual(writeTen(), [0, 0], 'a short log stays whole');
  assert.deepEqual(writeTen(), [21, 21]);
  assert.deepEqual(writeTen(), [31, 31]);
  cluster.isolate(n3);
  assert.deepEqual(writeTen(), [31, 31]);
  cluster.heal();
  cluster.isolate(n1);
  cluster.elect(n2);
  cluster.advance(200);
  const { state, restored } = cluster.member(n3);
  assert.deepEqual([state.lastApplied, restored], [42, []], 'n3 has caught up from the log');
});

test('a node that applies a long log evicts the applied entries from memory in a few large batches (chapter 5)', () => {
  const node = new Node({ options: { ...options, applyEntriesMax: 4 } });
  const entries = entriesOf(Array.from({ length: 2000 }, () => 1));
  node.step(appendEntries(n2, n1, 1, { entries }));
  node.run();
  node.step(appendEntries(n2, n1, 1, { prev: [2000, 1], commit: 2000 }));
  const bases = new Set<number>();
  while (node.state.lastApplied < 2000) {
    node.raft.drainReady();
    bases.add(node.state.log.base.index);
  }
  assert.ok(bases.size > 1 && bases.size < 40, `${bases.size} steps`);
});

test('a lagging follower catches up from a new snapshot if the leader has evicted the missing entries from memory (chapter 5)', () => {
  const cluster = clusterWith(Array.from({ length: 3 }, () => ({ options })));
  cluster.elect(n1);
  cluster.isolate(n3);
  for (let write = 0; write < 10; write += 1) cluster.leader.raft.propose('a write of some length');
  cluster.advance(100);
  // n2 becomes the next leader. It does not know which entries n3 lacks, and has evicted most of
  // them.
  cluster.heal();
  cluster.isolate(n1);
  cluster.elect(n2);
  const second = cluster.member(n2);
  assert.ok(second.state.log.base.index > 1);
  cluster.advance(200);
  assert.equal(second.raft.needsSnapshot, true);
  assert.notEqual(progressOf(second, n3).mode, 'snapshot');
  assert.deepEqual(ofType(second.run(), 'InstallSnapshot'), []);
  second.snapshot('all');
  cluster.advance(500);
  assert.deepEqual(cluster.member(n3).restored, ['all']);
  assert.equal(second.raft.needsSnapshot, false);
});
