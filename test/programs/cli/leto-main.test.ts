/** The actions of `leto`, from its command line to its exit code. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { okReply } from '../../../src/core/base/index.ts';
import { ClientConnection } from '../../../src/node/client/index.ts';
import { LetoNode } from '../../../src/programs/cli/leto/leto-node.ts';
import { LetoLog } from '../../../src/programs/cli/leto/log.ts';
import { leto } from '../../../src/programs/cli/leto/main.ts';
import { planLeto } from '../../../src/programs/cli/leto/plan.ts';
import { eventually, fakeRedis } from '../../engines/cluster/fakes.ts';
import { connectTo } from '../../helpers/load.ts';
import { holdPort, reservePorts } from '../../helpers/ports.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { capture } from './in-process.ts';

/** Returns functions that run `leto` on free ports, with its files in a temporary folder. */
async function letoIn(t: TestContext) {
  const folder = temporaryFolder(t);
  const port = await reservePorts(2);
  const start = (line: string) => {
    const words = `-listen :${port} -raftbind :${port + 1} -raftdir ./data ${line}`.split(' ');
    const placed = words.map((word) => (word.startsWith('./') ? join(folder, word) : word));
    return capture(() => leto(['node', 'leto', ...placed]));
  };
  const run = async (line: string, code: number, says: RegExp) => {
    const outcome = await start(line).ended;
    assert.match(code === 0 ? outcome.stdout : outcome.stderr, says, `${line}: ${outcome.stderr}`);
    assert.equal(outcome.code, code, line);
    return outcome.stdout.trim();
  };
  return { folder, port, start, run };
}

test('`leto` creates a cluster once, runs it until Ctrl-C, and restores its backup as another cluster', async (t) => {
  const { port, start, run } = await letoIn(t);
  const clusterId = await run('-id a -init', 0, /^[\da-f-]{36}\n$/);
  await run('-id a -init', 0, new RegExp(clusterId));
  await run('-id a -cluster-id other', 1, /but -cluster-id is other/);
  await run(`-node a -cluster a,:${port + 1}`, 1, /data of another cluster than --cluster/);
  const stranger = await fakeRedis(t, () => ({ clusterId: 'other' }));
  await run(`-id a -join :${stranger.port}`, 1, /data of another cluster than 127/);

  const node = start(`-id a -cluster-id ${clusterId} -v`);
  atEnd(t, node.interrupt);
  await eventually(() => node.output.stderr.includes('becameLeader'));
  const client = connectTo(t, port);
  await client.connect();
  await client.set('k', 'v');
  client.disconnect();
  const { code, stderr } = await node.interrupt();
  assert.equal(code, 0);
  assert.ok(
    stderr.includes(`a is running: clients at 127.0.0.1:${port}, peers at 127.0.0.1:${port + 1},`),
  );
  assert.match(stderr, /a is stopping/);

  await run('-backup ./early -before-index 2', 0, /the state at index 1 /);
  await run('-backup ./all', 0, /^wrote /);
  await run('-id b -raftdir ./new -restore ./all -verify', 0, /^restored 1 key from .*\n./);
  assert.notEqual(await run('-id b -raftdir ./new -init', 0, /./), clusterId);
});

test('`leto` creates no data if its flags contradict each other, or if the cluster will not have it', async (t) => {
  const { folder, port, run } = await letoIn(t);
  const status = { clusterId: 'c1', voters: ['old'] };
  const member = await fakeRedis(t, (line) =>
    line.startsWith('join') ? new Error('ERR full') : status,
  );
  const joining = `-join :${member.port}`;
  await run('-id a -init -verify', 2, /-init does not go with -verify/);
  await run('-id a -before-index 3', 2, /-before-index needs -backup/);
  await run(`-backup ./b -before-index 3 ${joining}`, 2, /-before-index needs -backup/);
  await run('-backup ./b -before-index 0', 2, /-before-index is "0"/);
  await run(`-id a -restore ./b ${joining}`, 2, /does not go with -join/);
  await run('-id a -restore ./b -cluster-id c1', 2, /does not go with -cluster-id/);
  await run('-id a -cluster-id c?', 2, /must be the id that/);
  await run('-id a -cluster-id c1', 1, /creates no cluster/);
  await run('-id a -init -cluster-id c1', 1, /second cluster: this node belongs to/);
  await run(`-id a -init ${joining}`, 1, /second cluster: the cluster c1 runs at/);
  await run(`-id old ${joining}`, 1, /old is already a member/);
  await run(
    `-node a -cluster a,:${port + 1} ${joining}`,
    1,
    /belongs to another cluster than --cluster/,
  );
  await run(`-id a ${joining}`, 1, /refused the join: ERR full/);
  assert.ok(member.asked.includes(`join 127.0.0.1:${port + 1} a`));
  assert.equal(existsSync(join(folder, 'data', 'node.json')), false);
  await holdPort(t, port);
  await run('-id a', 1, /-listen/);
  assert.equal(existsSync(join(folder, 'data', 'node.json')), false);
});

test('a node that joins becomes a voter, and takes over when the leader is stopped', async (t) => {
  const lines: string[] = [];
  const start = async (id: string, more = {}) => {
    const port = await reservePorts(2);
    const flags = { id, raftdir: temporaryFolder(t), listen: `:${port}`, raftbind: `:${port + 1}` };
    const plan = planLeto(
      new Map(Object.entries({ ...flags, 'election-timeout': '5-10s', ...more })),
    );
    const node = new LetoNode(
      plan,
      new LetoLog(plan.id, 'v', (line) => lines.push(line)),
      t.signal,
    );
    atEnd(t, () => node.close({ force: true }));
    await node.start();
    return { node, port };
  };
  const first = await start('a');
  const second = await start('b', { join: `:${first.port}` });
  assert.match(lines.join(''), /b has joined the cluster/);
  await first.node.close({ force: false });
  await eventually(() => /"node":"b","event":"becameLeader"/.test(lines.join('')));
  second.node.protect({ ...second.node.protection, password: 'sesame' });
  const client = endWithTest(
    t,
    await ClientConnection.open({ host: '127.0.0.1', port: second.port }, 30_000),
  );
  assert.deepEqual(await client.ask(['auth', 'sesame']), okReply);
});

test('`leto -init` and -restore refuse an unprotected public address even if the folder has data', async (t) => {
  const { port, run } = await letoIn(t);
  await run('-id a -init', 0, /./);
  for (const action of ['-init', '-restore ./backup'])
    await run(`-id a ${action} -http 0.0.0.0:${port}`, 2, /can be reached from other machines/);
});
