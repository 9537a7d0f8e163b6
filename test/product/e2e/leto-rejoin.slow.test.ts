/** Tests a `leto` process whose log disagrees with the cluster about its own membership. */

import assert from 'node:assert/strict';
import { rm, writeFile } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { listen } from '../../../src/node/platform/index.ts';
import { LetoNodes, type LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { retryUntil } from '../../helpers/retries.ts';

const host = '127.0.0.1';
/** A log so long that the proxy of `startGate` stalls its transfer before the learner can catch up and be promoted. */
const longLog = { entries: 3000, valueBytes: 2000 };
const gateBytesMax = 2_000_000;
/** Few enough that no write times out behind the others on a busy machine. */
const openWritesMax = 100;

async function fieldOf(nodes: LetoNodes, number: number, name: string): Promise<unknown> {
  const status = (await nodes.ask(number, 'raft', 'status').catch(() => [])) as unknown[];
  return status[status.indexOf(name) + 1];
}

function untilListed(nodes: LetoNodes, number: number, role: string, id: string): Promise<void> {
  return until(async () => `${await fieldOf(nodes, number, role)}`.split(',').includes(id));
}

async function startVoters(t: TestContext, count: number, flags: readonly string[] = []) {
  const nodes = await LetoNodes.create(t, { flags });
  const processes = [nodes.run(1, '-http', `:${nodes.httpPort(1)}`)];
  await nodes.leader(1);
  for (let number = 2; number <= count; number += 1) processes.push(await nodes.join(number, 1));
  await nodes.ready(...processes.map((_, at) => at + 1));
  const get = (number: number) => processes[number - 1] as LetoProcess;
  return { nodes, get, viaFirst: ['-join', `:${nodes.respPort(1)}`] };
}

async function fillLog(t: TestContext, nodes: LetoNodes, log = longLog): Promise<void> {
  const client = connectTo(t, nodes.respPort(await nodes.leader(1)));
  await client.connect();
  const value = 'x'.repeat(log.valueBytes);
  for (let left = log.entries; left > 0; left -= openWritesMax) {
    const length = Math.min(left, openWritesMax);
    await Promise.all(Array.from({ length }, () => client.set('a', value)));
  }
  client.disconnect();
}

/**
 * Starts a proxy in front of a node's Raft port. It forwards only the first part of the log until
 * `open` is called.
 */
async function startGate(t: TestContext, port: number) {
  let bytesLeft = gateBytesMax;
  const stalled = new Set<Socket>();
  const server = createServer((outer) => {
    const inner = endWithTest(t, connect(port, host));
    for (const socket of [outer, inner]) {
      socket.on('error', () => {});
      socket.on('close', () => [outer, inner].map((each) => each.destroy()));
    }
    inner.pipe(outer);
    outer.on('data', (chunk) => {
      bytesLeft -= chunk.length;
      if (bytesLeft < 0) stalled.add(outer);
      else inner.write(chunk);
    });
  });
  const address = `:${await listen(endWithTest(t, server), { host, port: 0, flag: '' })}`;
  const open = () => {
    bytesLeft = Number.POSITIVE_INFINITY;
    for (const socket of stalled) socket.destroy();
  };
  return { flags: ['-advertise', address], open };
}

/** Starts a node that joins, and resolves when it has some of the log, but not the entry that adds it. */
async function beginJoin(t: TestContext, nodes: LetoNodes, number: number, ...flags: string[]) {
  await fillLog(t, nodes);
  const gate = await startGate(t, nodes.raftPort(number));
  const joiner = nodes.run(number, ...flags, ...gate.flags);
  await untilListed(nodes, number, 'voters', 'id1');
  return { joiner, gate };
}

/**
 * Leaves id3 as a stopped learner. Also kills the voters, because their leader would keep trying to
 * promote id3 for a minute.
 */
async function interruptJoin(t: TestContext) {
  const { nodes, get, viaFirst } = await startVoters(t, 2);
  const { joiner, gate } = await beginJoin(t, nodes, 3, ...viaFirst);
  assert.equal(await joiner.end('SIGINT'), 0);
  assert.doesNotMatch(joiner.log, /has left/);
  for (const number of [1, 2]) await untilListed(nodes, number, 'learners', 'id3');
  await Promise.all([1, 2].map((number) => get(number).end('SIGKILL')));
  const runVoters = async () => {
    nodes.run(1, '-http', `:${nodes.httpPort(1)}`);
    nodes.run(2);
    await nodes.ready(1, 2);
  };
  return { nodes, gate, viaFirst, runVoters };
}

async function assertJoins(nodes: LetoNodes, number: number, process: LetoProcess): Promise<void> {
  await process.waitForLog(/has joined/);
  await untilListed(nodes, number, 'voters', `id${number}`);
  assert.doesNotMatch(process.log, /has left/);
}

const starts: Record<string, (nodes: LetoNodes) => Promise<string[]>> = {
  'with -join': async (nodes) => ['-join', `:${nodes.respPort(1)}`],
  'with -join and an HTTP address': async (nodes) => ['-join', `:${nodes.httpPort(1)}`],
  'without -join': async () => [],
  'with -cluster-id': async (nodes) => ['-cluster-id', `${await fieldOf(nodes, 1, 'clusterId')}`],
};

for (const [how, flagsFor] of Object.entries(starts)) {
  test(`a node finishes an interrupted join when it is restarted ${how}`, async (t) => {
    const { nodes, runVoters } = await interruptJoin(t);
    await runVoters();
    await assertJoins(nodes, 3, nodes.run(3, ...(await flagsFor(nodes))));
  });
}

test('a node finishes an interrupted join once the other members are back up', async (t) => {
  const { nodes, viaFirst, runVoters } = await interruptJoin(t);
  const alone = nodes.run(3);
  await alone.waitForLog(/reaches no member: start it again with -join/);
  await alone.end('SIGINT');
  const again = nodes.run(3, ...viaFirst);
  await again.waitForLog(
    /cannot confirm its membership, and keeps asking \S+ nothing listens there/,
  );
  await runVoters();
  await assertJoins(nodes, 3, again);
});

test('a node that was interrupted while joining one cluster refuses to join a different one', async (t) => {
  const { nodes } = await interruptJoin(t);
  const again = nodes.run(3, '-join', `:${nodes.respPort(4)}`);
  await again.waitForLog(/is running/);
  nodes.run(4);
  await again.waitForLog(/it belongs to another cluster/);
  assert.deepEqual(await fieldOf(nodes, 4, 'learners'), []);
});

test('a node can join again after its first join was interrupted and LEAVE removed it', async (t) => {
  const { nodes, viaFirst, runVoters } = await interruptJoin(t);
  await runVoters();
  await nodes.command(1, 'leave', 'id3');
  await assertJoins(nodes, 3, nodes.run(3, ...viaFirst));
});

test('LEAVE cancels the join of a node that is still catching up', async (t) => {
  const { nodes, gate, viaFirst, runVoters } = await interruptJoin(t);
  await runVoters();
  const again = nodes.run(3, ...viaFirst, ...gate.flags);
  await again.waitForLog(/is not a voter yet/);
  // The node logs that line before it sends JOIN, and nothing shows when the leader has received it.
  await retryUntil('the JOIN came after the LEAVE', async () => {
    await nodes.command(1, 'leave', 'id3');
    const isAdded = async () =>
      `${await fieldOf(nodes, await nodes.leader(1), 'learners')}` === 'id3';
    await until(async () => /has left/.test(again.log) || (await isAdded()));
    return /has left/.test(again.log);
  });
  assert.deepEqual(await fieldOf(nodes, await nodes.leader(1), 'learners'), []);
});

test('a join completes through another member when the leader given in -join is killed', async (t) => {
  const { nodes, get } = await startVoters(t, 3);
  const leader = await nodes.leader(1);
  const { joiner, gate } = await beginJoin(t, nodes, 4, '-join', `:${nodes.respPort(leader)}`);
  await untilListed(nodes, (leader % 3) + 1, 'learners', 'id4');
  await get(leader).end('SIGKILL');
  gate.open();
  await assertJoins(nodes, 4, joiner);
});

test('a learner catches up and becomes a voter even if it restarts before receiving the entry that promotes it', async (t) => {
  const { nodes, viaFirst } = await startVoters(t, 2);
  // Write a few large entries. The leader measures a learner's lag in entries, so it promotes the node while they are
  // still in transit.
  await fillLog(t, nodes, { entries: 10, valueBytes: 500_000 });
  const gate = await startGate(t, nodes.raftPort(3));
  const joiner = await nodes.join(3, 1, ...gate.flags);
  await untilListed(nodes, 3, 'voters', 'id1');
  assert.deepEqual(await fieldOf(nodes, 3, 'voters'), ['id1', 'id2']);
  await joiner.end('SIGINT');
  gate.open();
  await assertJoins(nodes, 3, nodes.run(3, ...viaFirst));
  assert.doesNotMatch(joiner.log, /has left/);
});

test('a node joins even though the Raft log contains the removal of an earlier node with the same id', async (t) => {
  const { nodes, get, viaFirst } = await startVoters(t, 2);
  await nodes.command(1, 'leave', 'id2');
  await get(2).end('SIGKILL');
  await rm(join(nodes.folder, 'id2'), { recursive: true });
  const { joiner, gate } = await beginJoin(t, nodes, 2, ...viaFirst);
  await joiner.end('SIGKILL');
  await get(1).end('SIGKILL');
  nodes.run(1);
  gate.open();
  await assertJoins(nodes, 2, nodes.run(2, ...viaFirst));
  assert.doesNotMatch(joiner.log, /has left/);
});

test('a node that was removed while it was down logs its removal, and JOIN adds it back', async (t) => {
  const { nodes, get, viaFirst } = await startVoters(t, 3);
  await get(3).end('SIGTERM');
  await nodes.command(1, 'leave', 'id3');
  const advice = new RegExp(`has left the cluster.* JOIN ${host}:${nodes.raftPort(3)} id3 `);
  const withFlag = nodes.run(3, ...viaFirst);
  await withFlag.waitForLog(advice);
  await withFlag.end('SIGTERM');
  const again = nodes.run(3);
  await again.waitForLog(advice);
  assert.deepEqual(await fieldOf(nodes, 1, 'voters'), ['id1', 'id2']);
  await nodes.command(1, 'join', `:${nodes.raftPort(3)}`, 'id3');
  await again.waitForLog(/has joined/);
  assert.equal(again.log.match(/has left/g)?.length, 1);
});

test("a node that knows it was removed ignores -join on restart, unless it is also given the cluster's id", async (t) => {
  const { nodes, get, viaFirst } = await startVoters(t, 2);
  await nodes.command(1, 'leave', 'id2');
  await get(2).waitForLog(/has left/);
  await get(2).end('SIGTERM');
  const again = nodes.run(2, ...viaFirst);
  await again.waitForLog(/has left/);
  await again.end('SIGTERM');
  const clusterId = `${await fieldOf(nodes, 1, 'clusterId')}`;
  const named = nodes.run(2, ...viaFirst, '-cluster-id', clusterId);
  await assertJoins(nodes, 2, named);
  await nodes.command(1, 'leave', 'id2');
  await named.waitForLog(/has left/);
});

test('a node that was removed and added again while it was down becomes a voter', async (t) => {
  const { nodes, get } = await startVoters(t, 3);
  await get(3).end('SIGTERM');
  await nodes.command(1, 'leave', 'id3');
  await fillLog(t, nodes);
  const leader = await nodes.leader(1);
  nodes.ask(leader, 'join', `:${nodes.raftPort(3)}`, 'id3').catch(() => {});
  for (const number of [1, 2]) await untilListed(nodes, number, 'learners', 'id3');
  await get(leader).end('SIGKILL');
  nodes.run(leader);
  await assertJoins(nodes, 3, nodes.run(3));
});

test('a node restarted with the wrong password logs "cannot confirm its membership" with the AUTH error', async (t) => {
  const { nodes, get } = await startVoters(t, 3, secretFlags(t));
  await get(3).end('SIGTERM');
  await nodes.command(1, 'leave', 'id3');
  const file = join(nodes.folder, 'password');
  await writeFile(file, 'not that of the others', { mode: 0o600 });
  await nodes.run(3, '-password-file', file).waitForLog(/cannot confirm its membership.*AUTH/);
  // The password of a node that has left does not close the cluster.
  for (const number of [1, 2]) assert.equal(await nodes.ask(number, 'exists', 'a'), 0);
});

test('a node of a statically configured cluster logs "has left the cluster" on restart if it was removed while down', async (t) => {
  const nodes = await LetoNodes.create(t);
  const run = (number: number) => nodes.runStatic(number, '-listen', `:${nodes.respPort(number)}`);
  const [, , third] = [run(1), run(2), run(3)];
  await nodes.serveHttp(1, 2, 3);
  await third.end('SIGTERM');
  await nodes.ready(1, 2);
  assert.equal(await nodes.ask(1, 'leave', '3'), 'OK');
  await run(3).waitForLog(/3 has left the cluster/);
});
