/**
 * Measures the cost of a write by counting disk syncs, bytes, messages and allocations, which do not depend on the
 * machine's speed. A change that exceeds a bound has made every write more expensive: lower the cost, or explain in the
 * commit why it is worth it.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ClientConnection } from '../../../src/node/client/index.js';
import { allocationTree, totalOf } from '../../../tools/profile/call-tree.js';
import type { Measurement, ThreadCounts } from '../../../tools/profile/probe.js';
import { ProfiledProcess, type ThreadResults } from '../../../tools/profile/profiled-process.js';
import { fileScope } from '../../helpers/resources.js';

/** The cost of one write when a client waits for each before it sends the next. */
const alone = {
  syncsMax: 1.1,
  writtenBytesMax: 160,
  /** For each write, a node sends one message to each peer that it talks to, and one to its disk thread. */
  messagesOfLeaderMax: 3.2,
  messagesOfFollowerMax: 2.2,
  messagesOfDiskMax: 1.1,
  immediatesOfLeaderMax: 2.5,
};

const pipeline = 16;
/** The cost of one write in a pipeline, whose writes are synced and sent to the peers together. */
const piped = {
  syncsMax: 1.1 / pipeline,
  writtenBytesMax: 100,
  messagesOfLeaderMax: 3.2 / pipeline,
};

/** The cost of one write in a pipeline so deep that the overhead per batch is negligible. */
const crowded = { pipeline: 500, allocatedBytesOfLeaderMax: 4000 };

/**
 * An allowance, per millisecond, for the messages and event loop iterations that an idle node spends on heartbeats and
 * status reports. It is subtracted from the counts, because a slower machine has more of them between two writes.
 */
const idleHopsPerMsMax = 0.1;

const value = 'x'.repeat(64);
const replyTimeoutMs = 60_000;
const t = fileScope();
const cluster = await ProfiledProcess.start(t, {
  isLeto: false,
  nodes: 3,
  transport: 'message-port',
});
const connection = await ClientConnection.open(cluster.address, replyTimeoutMs);
t.after(async () => connection.close());

async function write(writes: number, atOnce: number): Promise<void> {
  const commands = Array.from({ length: atOnce }, (_, at) => ['SET', `key:${at}`, value]);
  for (let written = 0; written < writes; written += atOnce) {
    for (const { type } of await connection.askAll(commands)) assert.notEqual(type, 'error');
  }
}

async function readInfo(): Promise<ReadonlyMap<string, string>> {
  const reply = await connection.ask(['INFO', 'raft']);
  assert.equal(reply.type, 'bulk');
  const lines = reply.bytes.split('\r\n').map((line) => line.split(':', 2));
  return new Map(lines.map(([field = '', value = '']) => [field, value]));
}

async function measure<M extends Measurement>(measurement: M, writes: number, atOnce: number) {
  const end = await cluster.begin(measurement);
  await write(writes, atOnce);
  return end();
}

/**
 * Returns how many messages a thread sent to other threads, and how many event loop iterations it ran, per write and
 * excluding its idle activity.
 */
function hopsOf({ messages, immediates, elapsedMs }: ThreadCounts, writes: number) {
  const idleHops = elapsedMs * idleHopsPerMsMax;
  return { messages: (messages - idleHops) / writes, immediates: (immediates - idleHops) / writes };
}

function countsOf(results: ThreadResults<'counts'>, name: string): ThreadCounts {
  const counts = results.get(name);
  assert.ok(counts, `${name} has counts`);
  return counts;
}

function nodesIn(results: ThreadResults<'counts'>, except = ''): ThreadCounts[] {
  const nodes = [...results].filter(([name]) => /^n\d$/.test(name) && name !== except);
  assert.ok(nodes.length > 0);
  return nodes.map(([, counts]) => counts);
}

function disksIn(results: ThreadResults<'counts'>): ThreadCounts[] {
  return ['n1', 'n2', 'n3'].map((id) => countsOf(results, `${id}-disk`));
}

test('writes sent one at a time stay within their budgets for fsyncs, bytes written and messages', async () => {
  const writes = 200;
  const results = await measure('counts', writes, 1);
  const disks = disksIn(results);
  const syncs = disks.map((disk) => disk.syncs);
  // The nodes that form the majority may differ for each write.
  const sum = syncs.reduce((total, count) => total + count, 0);
  assert.ok(sum >= 2 * writes, `${writes} writes were acknowledged after ${syncs} syncs`);
  assert.ok(Math.max(...syncs) <= alone.syncsMax * writes, `${syncs} syncs`);
  for (const { writtenBytes } of disks) assert.ok(writtenBytes <= alone.writtenBytesMax * writes);
  for (const { messages } of disks) assert.ok(messages <= alone.messagesOfDiskMax * writes);
  for (const node of nodesIn(results)) assert.deepEqual([node.syncs, node.writtenBytes], [0, 0]);
  const leader = hopsOf(countsOf(results, cluster.leader), writes);
  assert.ok(leader.messages <= alone.messagesOfLeaderMax, `${leader.messages} messages`);
  assert.ok(leader.immediates <= alone.immediatesOfLeaderMax, `${leader.immediates} immediates`);
  for (const follower of nodesIn(results, cluster.leader)) {
    const { messages } = hopsOf(follower, writes);
    assert.ok(messages <= alone.messagesOfFollowerMax, `${messages} messages of a follower`);
  }
});

test("INFO raft counts a node's disk syncs and its sent and received messages", async () => {
  const writes = 20;
  const before = await readInfo();
  await write(writes, 1);
  const after = await readInfo();
  const grown = (field: string) => Number(after.get(field)) - Number(before.get(field));
  assert.ok(grown('raft_synced_writes') > 0);
  // Each write needs a majority, so this node must have sent and received at least one message per write.
  assert.ok(grown('raft_messages_sent') >= writes);
  assert.ok(grown('raft_messages_received') >= writes);
});

test('pipelined writes are batched into shared disk syncs and peer messages', async () => {
  const writes = 200 * pipeline;
  const results = await measure('counts', writes, pipeline);
  for (const { syncs, writtenBytes } of disksIn(results)) {
    assert.ok(syncs <= piped.syncsMax * writes, `${syncs} syncs`);
    assert.ok(writtenBytes <= piped.writtenBytesMax * writes, `${writtenBytes} bytes`);
  }
  const { messages } = hopsOf(countsOf(results, cluster.leader), writes);
  assert.ok(messages <= piped.messagesOfLeaderMax, `${messages} messages`);
});

test("the leader's heap allocation per write stays within its budget", async () => {
  const writes = 40 * crowded.pipeline;
  // V8 allocates more before it has optimized the code.
  await write(writes, crowded.pipeline);
  const results = await measure('allocations', writes, crowded.pipeline);
  const allocations = results.get(cluster.leader);
  assert.ok(allocations);
  const bytes = totalOf(allocationTree(allocations)) / writes;
  assert.ok(bytes > value.length && bytes <= crowded.allocatedBytesOfLeaderMax, `${bytes} bytes`);
});
