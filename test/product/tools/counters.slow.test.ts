/**
 * Measures the cost of a write by counting disk syncs, bytes, messages, allocations and function calls, which do not
 * depend on the machine's speed. A change that exceeds a bound has made every write more expensive: lower the cost, or
 * explain in the commit why it is worth it.
 */

import assert from 'node:assert/strict';
import { before, describe, test } from 'node:test';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { sendLoad } from '../../../tools/peers/load.ts';
import type { Measurement, ThreadCounts } from '../../../tools/profile/probe.ts';
import { ProfiledProcess, type ThreadResults } from '../../../tools/profile/profiled-process.ts';
import { fileScope } from '../../helpers/resources.ts';
import { countRetry } from '../../helpers/retries.ts';

/** The cost of one write when a client waits for each before it sends the next. */
const alone = {
  syncsMax: 1.1,
  writtenBytesMax: 176,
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

/** The benchmark's pipelined SETs, over so many keys that the store keeps most of them outside V8's heap. */
const crowd = { op: 'set', valueBytes: 64, clients: 50, pipeline: 16, keys: 100_000 } as const;
type Costs = Readonly<Record<'leader' | 'follower' | 'disk', number>>;
/** The cost of one of those writes in each kind of thread. The bounds are close, so that small additions add up to a failure. */
const crowded = {
  allocatedBytesMax: { leader: 3300, follower: 1400, disk: 170 },
  functionCallsMax: { leader: 488, follower: 214, disk: 14.4 },
};
/** V8 allocates more until it has optimized the code, which takes more writes on a busy machine. */
const warmUpRoundsMax = 6;

/**
 * An allowance, per millisecond, for the messages and event loop iterations that an idle node spends on heartbeats and
 * status reports. It is subtracted from the counts, because a slower machine has more of them between two writes.
 */
const idleHopsPerMsMax = 0.1;
/** A similar allowance for function calls. A slower machine has more heartbeats, and splits the writes into more batches. */
const callsPerMsMax: Costs = { leader: 25, follower: 15, disk: 4 };
/** A similar allowance for a disk thread, which syncs the file `synced.mark` once a second. */
const markSyncsPerMsMax = 1 / 1000;

/** A clock mark has 45 bytes. A node stores one when a message is delayed, and one when a later message is 25 ms faster. */
const clockMarkBytesPerMsMax = (2 * 45) / 25;

const nodeIds = ['n1', 'n2', 'n3'];
const value = 'x'.repeat(64);
const replyTimeoutMs = 60_000;
const t = fileScope();
const cluster = await ProfiledProcess.start(t, {
  isLeto: false,
  nodes: nodeIds.length,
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

function logSyncsOf({ syncs, elapsedMs }: ThreadCounts): number {
  return syncs - elapsedMs * markSyncsPerMsMax;
}

/** Clock marks have a budget of their own, because their number follows the machine's delays and not the writes. */
function checkWrittenBytes(
  { writtenBytes, wholeFileBytes, elapsedMs }: ThreadCounts,
  bytesMax: number,
): void {
  assert.ok(writtenBytes - wholeFileBytes <= bytesMax, `${writtenBytes - wholeFileBytes} bytes`);
  assert.ok(
    wholeFileBytes <= elapsedMs * clockMarkBytesPerMsMax,
    `${wholeFileBytes} bytes of marks in ${elapsedMs} ms`,
  );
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
  return nodeIds.map((id) => countsOf(results, `${id}-disk`));
}

test('writes sent one at a time stay within their budgets for fsyncs, bytes written and messages', async () => {
  const writes = 200;
  const results = await measure('counts', writes, 1);
  const disks = disksIn(results);
  const syncs = disks.map((disk) => disk.syncs);
  // The nodes that form the majority may differ for each write.
  const sum = syncs.reduce((total, count) => total + count, 0);
  assert.ok(sum >= 2 * writes, `${writes} writes were acknowledged after ${syncs} syncs`);
  assert.ok(Math.max(...disks.map(logSyncsOf)) <= alone.syncsMax * writes, `${syncs} syncs`);
  for (const disk of disks) checkWrittenBytes(disk, alone.writtenBytesMax * writes);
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
  for (const disk of disksIn(results)) {
    const { syncs } = disk;
    assert.ok(logSyncsOf(disk) <= piped.syncsMax * writes, `${syncs} syncs`);
    checkWrittenBytes(disk, piped.writtenBytesMax * writes);
  }
  const { messages } = hopsOf(countsOf(results, cluster.leader), writes);
  assert.ok(messages <= piped.messagesOfLeaderMax, `${messages} messages`);
});

describe('many clients that pipeline writes over many keys', () => {
  before(async () => {
    // Otherwise the machine's speed would decide how many commands the slow log records.
    await connection.ask(['CONFIG', 'SET', 'slowlog-log-slower-than', '0']);
    await connection.ask(['CONFIG', 'SET', 'slowlog-max-len', `${crowd.clients * crowd.pipeline}`]);
    // So many writes take long enough for an overloaded machine to stall beyond a request's timeout.
    await writeInCrowd(crowd.keys).catch((error: Error) => {
      countRetry(error.message);
      return writeInCrowd(crowd.keys);
    });
  });

  test('the heap allocation per write stays within its budget in every thread', async () => {
    let excesses: string[] = [];
    for (let round = 0; round < warmUpRoundsMax; round += 1) {
      const bytes = await costsInCrowd('allocatedBytes', 25_000);
      excesses = excessesOf(bytes, crowded.allocatedBytesMax);
      if (excesses.length === 0) break;
    }
    assert.deepEqual(excesses, []);
  });

  test('the function calls per write stay within their budget in every thread', async () => {
    const calls = await costsInCrowd('functionCalls', 10_000, callsPerMsMax);
    assert.deepEqual(excessesOf(calls, crowded.functionCallsMax), []);
  });
});

/** Waits for both followers, because the work of one that lags would count towards the next measurement. */
async function writeInCrowd(writes: number): Promise<void> {
  await sendLoad(cluster.address, { ...crowd, count: writes });
  await write(1, 1);
  await connection.ask(['WAIT', '2', '0']);
}

/**
 * Returns the count per write for the leader, and the highest of the followers and of the disk threads. `allowedPerMs` is
 * subtracted for the time that the writes took.
 */
async function costsInCrowd(
  measurement: 'allocatedBytes' | 'functionCalls',
  writes: number,
  allowedPerMs?: Costs,
) {
  const end = await cluster.begin(measurement);
  const startMs = performance.now();
  await writeInCrowd(writes);
  const elapsedMs = performance.now() - startMs;
  const results = await end();
  const costOf = (kind: keyof Costs, threads: readonly string[]) => {
    const highest = Math.max(...threads.map((name) => Number(results.get(name))));
    return (highest - elapsedMs * (allowedPerMs?.[kind] ?? 0)) / writes;
  };
  const followers = nodeIds.filter((id) => id !== cluster.leader);
  const disks = nodeIds.map((id) => `${id}-disk`);
  const costs: Costs = {
    leader: costOf('leader', [cluster.leader]),
    follower: costOf('follower', followers),
    disk: costOf('disk', disks),
  };
  assert.ok(Math.min(...Object.values(costs)) > 1, `no ${measurement} were counted`);
  return costs;
}

function excessesOf(costs: Costs, limits: Costs): string[] {
  return (['leader', 'follower', 'disk'] as const)
    .filter((kind) => costs[kind] > limits[kind])
    .map((kind) => `${kind}: ${costs[kind].toFixed(1)} per write, at most ${limits[kind]}`);
}
