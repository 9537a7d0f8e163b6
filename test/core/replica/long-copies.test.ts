/**
 * Tests that a replica warns its peers that it will be busy (a LongTurn message) before it copies a large value, but
 * not before other commands on that value.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { longCopyBytesMin, longCopyUs } from '../../../src/core/kv/index.ts';
import { defaultReplicaOptions } from '../../../src/core/replica/index.ts';
import { describeEnd } from '../../../src/core/telemetry/client-requests.ts';
import { shownPairOf } from '../../../src/core/telemetry/find-keys.ts';
import { bulk, connection, oneReplica, type ReplicaNode } from './replica-node.ts';

const value = 'x'.repeat(longCopyBytesMin);
const options = { maxMemoryBytes: 1_000_000_000 };

/** Runs a command to its end, and returns how many times the node warned its peers meanwhile that it would be busy. */
function announcementsFor(node: ReplicaNode, line: string): number {
  const before = node.state.announcementCount;
  const request = node.send(connection(), line);
  node.run();
  assert.notEqual(node.outcome(request)?.type ?? 'error', 'error', line.slice(0, 20));
  return node.state.announcementCount - before;
}

test('copying a large value counts as slow enough for a node to warn its peers of a delay', () => {
  assert.ok(longCopyUs(longCopyBytesMin) > defaultReplicaOptions.estimatedUsMax);
});

test('after SET of a large string, the first GETRANGE or GETBIT warns peers of a delay, and the second does not', () => {
  const node = oneReplica(options);
  for (const line of ['getrange a 1 2', 'getbit a 1', 'transaction_ro 0 4 getrange a 1 2']) {
    assert.equal(announcementsFor(node, `set a ${value}`), 1);
    for (const quick of ['strlen a', 'get a', 'rename a b', 'rename b a'])
      assert.equal(announcementsFor(node, quick), 0, quick);
    assert.equal(announcementsFor(node, line), 1, line);
    assert.equal(announcementsFor(node, line), 0, line);
  }
});

test('only the first change to a part of a large string warns peers of a delay', () => {
  const node = oneReplica(options);
  const changes = ['append a y', 'setrange a 1 z', 'setbit a 0 1'];
  for (const first of changes) {
    announcementsFor(node, `set a ${value}`);
    assert.equal(announcementsFor(node, first), 1, first);
    for (const quick of [...changes, 'getrange a 1 2', 'bitcount a 1 2', 'bitpos a 1'])
      assert.equal(announcementsFor(node, quick), 0, quick);
  }
});

test('a node running a 30,000-key MSET warns its peers exactly once that it will be busy', () => {
  const node = oneReplica(options);
  const pairs = Array.from(
    { length: 30_000 },
    (_, at) => `${`${at}`.padEnd(150, 'k')} ${'v'.repeat(150)}`,
  );
  assert.equal(announcementsFor(node, `mset ${pairs.join(' ')}`), 1);
});

test('before copying each large value into a snapshot, a node warns its peers that it will be busy', () => {
  const node = oneReplica(options);
  for (const line of [`set a ${value}`, 'set b 1', `rpush c ${'y'.repeat(value.length)}`])
    announcementsFor(node, line);
  node.sendAdmin({ type: 'snapshot' });
  const firstBytes: string[] = [];
  for (let wasAnnounced = false, hasMore = true; hasMore;) {
    const { announcementCount } = node.state;
    const effects = node.turn();
    const first = effects.persist?.snapshot?.chunks.at(-1)?.data[0];
    if (wasAnnounced && first) firstBytes.push(first);
    wasAnnounced = node.state.announcementCount > announcementCount;
    hasMore = effects.hasMore || effects.persist !== null;
  }
  assert.deepEqual(firstBytes, ['x', 'y']);
  node.restart();
  assert.ok(node.value('a') === value);
});

test('a node gives the UI the size of a very large value instead of its contents', () => {
  const node = oneReplica(options);
  announcementsFor(node, `set a ${value}`);
  const size = `(${value.length} bytes)`;
  const shown = shownPairOf(node.replica.machine.store, 'a', { key: 10, value: 10 });
  assert.deepEqual(shown, [{ key: 'a', value: size }]);
  assert.deepEqual(describeEnd(bulk(value), false), ['done', size]);
});
