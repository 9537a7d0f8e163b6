/**
 * Tests when `leto -init` and `-cluster-id` let a node create or join a cluster, against a fake
 * member.
 */

import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { listen } from '../../../src/node/platform/index.ts';
import { encodeHelloAnswer } from '../../../src/node/transport/tcp-answers.ts';
import { encodeFrame } from '../../../src/node/transport/tcp-frames.ts';
import { parseFlags } from '../../../src/programs/cli/leto/flags.ts';
import { initCluster } from '../../../src/programs/cli/leto/init-cluster.ts';
import { checkOwnData, NamedCluster } from '../../../src/programs/cli/leto/named-cluster.ts';
import { checkInit, checkRestore, planLeto } from '../../../src/programs/cli/leto/plan.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

function flagsOf(line: string, ...more: string[]) {
  const flags = parseFlags([...line.split(' '), ...more]);
  assert.ok(flags);
  return flags;
}

function encode(value: unknown): string {
  if (typeof value === 'number') return `:${value}\r\n`;
  if (Array.isArray(value)) return `*${value.length}\r\n${value.map(encode).join('')}`;
  return `$${String(value).length}\r\n${value}\r\n`;
}

const host = '127.0.0.1';

/** Returns a Raft address for the node id1. A fake node answers the peer handshake there only if `isRunning` is true. */
async function raftAddress(t: TestContext, isRunning: boolean): Promise<string> {
  const refusal = encodeFrame(encodeHelloAnswer({ type: 'refusal', reason: 'version' }));
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.once('data', () => socket.end(isRunning ? refusal : ''));
  });
  return `${host}:${await listen(endWithTest(t, server), { host, port: 0, flag: '-raftbind' })}`;
}

const usual = { clusterId: 'c1', voters: ['id2'], term: 1, lastLogIndex: 5, commitIndex: 5 };

/**
 * Starts a fake cluster member. Each RAFT STATUS reply has the fields of `usual`, overridden by the next object in
 * `changes`.
 */
async function member(t: TestContext, ...changes: object[]) {
  const asked: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (chunk) => {
      const [name = 'read'] = /status|leave/.exec(chunk.toString()) ?? [];
      if (name !== 'read') asked.push(name);
      const status = () => encode(Object.entries({ ...usual, ...changes.shift() }).flat());
      socket.write(name === 'status' ? status() : '+OK\r\n');
    });
  });
  const port = await listen(endWithTest(t, server), { host, port: 0, flag: '-listen' });
  const [folder, own] = [temporaryFolder(t, 'named'), await reservePorts(2)];
  const untilNoMember = (raft: string, ...more: string[]) => {
    const addresses = `-join :${port} -listen :${own} -raftbind :${own + 1} -advertise ${raft}`;
    const plan = planLeto(flagsOf(`-id id1 -cluster-id c1 ${addresses} -raftdir`, folder, ...more));
    const endpoint = { host, port, password: null, tls: null };
    return new NamedCluster(plan, endpoint, t.signal, () => {}).untilNoMember();
  };
  return { asked, port, folder, untilNoMember };
}

test('a node that lost its data sends LEAVE for its old membership, and waits until that is committed', async (t) => {
  const raft = await raftAddress(t, false);
  const { asked, untilNoMember } = await member(
    t,
    { voters: ['id1', 'id2'], addresses: ['id1', raft] },
    { lastLogIndex: 6 },
    { term: 2, lastLogIndex: 8, commitIndex: 7 },
    { term: 2, lastLogIndex: 9, commitIndex: 8 },
  );
  await untilNoMember(raft);
  assert.deepEqual(asked, ['status', 'leave', 'status', 'status', 'status']);
});

test('a node with no data refuses to join if a member at another address has the same id', async (t) => {
  const addresses = ['id1', '127.0.0.1:16379'];
  const { asked, untilNoMember } = await member(t, { voters: ['id1'], addresses });
  await assert.rejects(untilNoMember(await raftAddress(t, false)), /already a member/);
  assert.deepEqual(asked, ['status']);
});

test('a node with no data refuses to join if a member with the same id is still running', async (t) => {
  const raft = await raftAddress(t, true);
  const { asked, untilNoMember } = await member(t, { voters: ['id1'], addresses: ['id1', raft] });
  await assert.rejects(untilNoMember(raft), /a node already runs at its address/);
  assert.deepEqual(asked, ['status']);
});

test("a joining node asks again for the cluster's status if the reply has the wrong cluster id", async (t) => {
  const { asked, untilNoMember } = await member(t, { clusterId: 'c2' }, {});
  await untilNoMember(await raftAddress(t, false));
  assert.deepEqual(asked, ['status', 'status']);
});

test('-init refuses to create a cluster if -join or -cluster-id shows that one already exists', async (t) => {
  const folder = temporaryFolder(t, 'init');
  const init = (line: string) =>
    initCluster(planLeto(flagsOf(line, '-raftdir', folder)), undefined);
  const { port } = await member(t);
  await assert.rejects(init(`-id id1 -join :${port}`), /second cluster: the cluster c1 runs at/);
  await assert.rejects(init('-id id1 -cluster-id c1'), /second cluster: this node belongs to/);
  const id = await init('-id id1');
  assert.equal(await init(`-id id1 -cluster-id ${id}`), id);
  await assert.rejects(init('-id id1 -cluster-id c1'), { code: 'LETO_DATA_FOREIGN' });
});

test('a node refuses to create a new cluster if -cluster-id says that it belongs to an existing one', () => {
  const plan = planLeto(flagsOf('-id id1 -cluster-id c1'));
  assert.throws(() => checkOwnData(plan, null), /creates no cluster; give -join/);
  assert.throws(() => checkRestore(plan), /does not go with -cluster-id/);
  assert.throws(() => planLeto(flagsOf('-id id1 -cluster-id=')), /the id that leto -init prints/);
  const fixed = '-node 1 -cluster 1,:3031 -http :2021';
  assert.throws(() => planLeto(flagsOf(`${fixed} -cluster-id c1`)), /does not go with --cluster/);
  assert.throws(() => checkInit(flagsOf(`${fixed} -init`)), /does not go with -cluster/);
});

test('a node with no data refuses to take over the id of a hung member that still accepts connections', async (t) => {
  const server = createServer((socket) => socket.on('error', () => {}).resume());
  const raft = `${host}:${await listen(endWithTest(t, server), { host, port: 0, flag: '' })}`;
  const { asked, untilNoMember } = await member(t, { voters: ['id1'], addresses: ['id1', raft] });
  await assert.rejects(untilNoMember(raft), /a node already runs at its address/);
  assert.deepEqual(asked, ['status']);
  const plan = planLeto(flagsOf(`-id id1 -join ${raft} -raftdir`, temporaryFolder(t, 'init')));
  await assert.rejects(initCluster(plan, undefined), /second cluster: .* is silent/);
});

test('a wiped node does not send LEAVE in order to rejoin if its ports or data folder are unusable', async (t) => {
  const raft = await raftAddress(t, false);
  const statuses = Array(4).fill({ voters: ['id1'], addresses: ['id1', raft] });
  const { asked, port, folder, untilNoMember } = await member(t, ...statuses);
  for (const flag of ['-listen', '-http', '-raftbind']) {
    await assert.rejects(untilNoMember(raft, flag, `:${port}`), new RegExp(`another ${flag}`));
  }
  assert.deepEqual(readdirSync(folder), []);
  writeFileSync(join(folder, 'file'), '');
  await assert.rejects(untilNoMember(raft, '-raftdir', join(folder, 'file')), {
    code: 'LETO_DATA_UNWRITABLE',
  });
  assert.ok(!asked.includes('leave'));
});
