/**
 * Runs the examples from goraft's README with `leto` in place of goraft's example server, kvapi. Also checks that
 * problems reported by goraft's users do not occur.
 */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { readdir, readFile, readlink } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { LetoNodes, type LetoProcess, until } from '../../helpers/leto.ts';

/** Starts a static cluster of these nodes; resolves when there is a leader. */
async function start(t: TestContext, ...members: [number, ...number[]]) {
  const nodes = await LetoNodes.create(t);
  const list = members.map((member) => `${member},:${nodes.raftPort(member)}`).join(';');
  const run = (number: number): LetoProcess =>
    nodes.runStatic(number, '--cluster', list, '--listen', `:${nodes.respPort(number)}`);
  const processes = new Map(members.map((member) => [member, run(member)]));
  await nodes.serveHttp(...members);
  const leader = await nodes.leader(members[0]);
  const followers = members.filter((member) => member !== leader);
  const get = (number: number) => processes.get(number) as LetoProcess;
  return { nodes, run, get, leader, followers };
}

test('with one of two nodes dead, writes fail instead of hanging, and succeed once the node is back', async (t) => {
  const { nodes, run, get } = await start(t, 1, 2);
  assert.equal((await nodes.http(1, '/set?key=a&value=1')).status, 200);
  const leader = await nodes.leader(1);
  const other = 3 - leader;
  await get(other).end('SIGKILL');

  const url = `http://127.0.0.1:${nodes.httpPort(leader)}`;
  const [byResp, byHttp] = await Promise.all([
    nodes.ask(leader, 'set', 'a', '2'),
    fetch(`${url}/set?key=b&value=2`, { redirect: 'manual' }),
  ]);
  // The writes are uncertain if they arrive before the leader steps down, and refused if they arrive later.
  assert.match(String(byResp), /^(UNCERTAIN|not leader)/);
  assert.ok([503, 504].includes(byHttp.status), String(byHttp.status));
  await nodes.waitForReply(leader, null, 'raft', 'leader');
  assert.equal(await nodes.ask(leader, 'set', 'a', '3'), 'not leader');
  assert.equal((await fetch(`${url}/set?key=a&value=3`)).status, 503);
  assert.equal((await fetch(`${url}/get?key=a`)).status, 503);
  assert.equal((await fetch(`${url}/get?key=a&relaxed=true`)).status, 200);

  run(other);
  await nodes.serveHttp(1, 2);
  assert.equal((await nodes.http(leader, '/set?key=a&value=4')).status, 200);
  assert.equal((await nodes.http(other, '/get?key=a')).text, '4');
});

const noProcesses = existsSync('/proc/self/stat') ? false : 'there is no /proc';

/** The CPU time of a process so far; Linux counts it in hundredths of a second. */
async function cpuMs(pid: number): Promise<number> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return 10 * (Number(fields[11]) + Number(fields[12]));
}

async function socketCount(pid: number): Promise<number> {
  const folder = `/proc/${pid}/fd`;
  const links = (await readdir(folder)).map((name) => readlink(join(folder, name)).catch(() => ''));
  return (await Promise.all(links)).filter((link) => link.startsWith('socket:')).length;
}

const idleMs = 2000;
/**
 * The most sockets that a node may have open: three listening sockets, two connections per peer, and a few that clients
 * left open.
 */
const socketsMax = 20;

test('a three-node leto cluster is free of the bugs reported against goraft, a Raft implementation in Go', async (t) => {
  // The ids start at 0, as in goraft's README. goraft's own program rejects that id.
  const { nodes, get, leader, followers } = await start(t, 0, 1, 2);
  const [one] = followers as [number, number];
  const all = [leader, ...followers];

  await t.test('leto accepts 0 as a node id', async () => {
    const { id } = JSON.parse((await nodes.http(0, '/status')).text);
    assert.equal(id, '0');
  });

  await t.test(
    'HTTP /get returns 404 for a missing key, whether or not stale reads are allowed',
    async () => {
      for (const number of all) {
        assert.equal((await nodes.http(number, '/get?key=missing')).status, 404);
        assert.equal((await nodes.http(number, '/get?key=missing&relaxed=true')).status, 404);
      }
    },
  );

  await t.test('a follower answers HTTP /get, and redirects /set to the leader', async () => {
    const { status, text } = await nodes.http(one, '/set?key=a&value=1', { redirect: 'manual' });
    assert.deepEqual([status, text], [307, 'raft.Server: Not current leader']);
    assert.equal((await nodes.http(one, '/set?key=a&value=1')).status, 200);
    for (const number of all) assert.equal((await nodes.http(number, '/get?key=a')).text, '1');
  });

  await t.test('values of 113 bytes to 2 MiB can be written and read back over HTTP', async () => {
    for (const bytes of [113, 1025, 2 * 1024 * 1024]) {
      const body = 'x'.repeat(bytes);
      assert.equal((await nodes.http(one, `/db/${bytes}`, { method: 'POST', body })).status, 200);
      const { status, text } = await nodes.http(one, `/get?key=${bytes}`);
      assert.deepEqual([status, text], [200, body]);
    }
  });

  await t.test('100 writes do not leak sockets between peers', { skip: noProcesses }, async () => {
    const { pid } = get(one);
    for (let count = 0; count < 100; count += 1) await nodes.command(one, 'set', 'a', `${count}`);
    await until(async () => (await socketCount(pid)) <= socketsMax);
  });

  await t.test(
    'an idle node uses less than half of a CPU core',
    { skip: noProcesses },
    async () => {
      const pids = all.map((number) => get(number).pid);
      const before = await Promise.all(pids.map(cpuMs));
      // A busy machine gives the nodes less CPU time, so load can cause a false pass but never a
      // false failure.
      await setTimeout(idleMs);
      const after = await Promise.all(pids.map(cpuMs));
      for (const [at, pid] of pids.entries()) {
        const usedMs = (after[at] as number) - (before[at] as number);
        assert.ok(usedMs < idleMs / 2, `${pid} took ${usedMs} ms of ${idleMs}`);
      }
    },
  );
});

test('a value of the maximum size, 64 MiB, survives a restart', async (t) => {
  const { nodes, run, get } = await start(t, 1);
  const body = Buffer.alloc(64 * 1024 * 1024, 'leto').toString();
  // On a busy machine the write may time out with 504, and still be applied afterwards.
  const url = `http://127.0.0.1:${nodes.httpPort(1)}/db/large`;
  const { status } = await fetch(url, { method: 'POST', body });
  assert.ok([200, 504].includes(status), String(status));
  await nodes.httpAnswers(1, [200, body], '/get?key=large');
  assert.equal(await get(1).end('SIGTERM'), 0);
  run(1);
  await nodes.httpAnswers(1, [200, body], '/get?key=large');
});
