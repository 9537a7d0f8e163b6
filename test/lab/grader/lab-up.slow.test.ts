/**
 * Tests `lab up` as a student runs it: with real processes, a Redis client and a second terminal.
 */

import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { until } from '../../helpers/leto.ts';
import { holdPort, reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

/**
 * A wrapper around the node that records its process id in a file, and crashes on the key "poison".
 */
const wrapper = `
import { writeFileSync } from 'node:fs';
writeFileSync(new URL('pid-' + process.pid, import.meta.url), '');
const { parse } = JSON;
JSON.parse = (line) => {
  if (/ClientRequest.*poison/.test(line)) throw new TypeError('poisoned');
  return parse(line);
};
await import('./raft.mjs');`;

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test("`lab up` runs the lab's reference Raft as a cluster that keeps its data when nodes are killed or crash", async (t) => {
  const [program, folder, port] = [Program.create(t), temporaryFolder(t), await reservePorts(3)];
  await program.run('lab', 'init', folder, '--solution');
  writeFileSync(join(folder, 'node.mjs'), wrapper);
  const labUp = (first: number, file: string) =>
    ['lab', 'up', '-p', String(first), '--', process.execPath, join(folder, file)] as const;
  const raw = (bytes: string, at = port) =>
    text(endWithTest(t, connect(at, '127.0.0.1')).end(bytes));

  assert.match((await program.run(...labUp(port, 'missing.mjs'))).stderr, /n1 exited with code 1/);
  assert.match(
    (await program.run(...labUp(await holdPort(t), 'node.mjs'))).stderr,
    /another --port/,
  );

  const lab = program.start(...labUp(port, 'node.mjs'));
  lab.stdout?.resume();
  await until(async () => /leader n\d/.test((await program.run('status')).stdout));
  const client = endWithTest(t, new Redis(port, '127.0.0.1', { retryStrategy: () => null }));
  assert.equal(await client.set('a', 'é'), 'OK');
  client.disconnect();
  assert.equal(
    await raw('set b 1\r\nping\r\nget b\r\nquit\r\nset b 2\r\n'),
    '+OK\r\n+PONG\r\n$1\r\n1\r\n+OK\r\n',
  );
  assert.equal(await raw('POST / HTTP/1.1\r\nHost: a\r\n\r\nset b 3\r\n'), '');

  await program.run('kill', 'all');
  await assert.rejects(raw('ping\r\n'), { code: 'ECONNREFUSED' });
  await program.run('restart', 'all');
  assert.equal(await raw('get a\r\nget b\r\n', port + 1), '$2\r\né\r\n$1\r\n1\r\n');

  await raw('set poison 1\r\n').catch(() => {});
  const status = JSON.parse((await program.run('status', '--json')).stdout);
  const crashed = status.nodes.find(({ state }: { state: string }) => state === 'dead');
  assert.match(crashed.error, /exited with code 1.*TypeError: poisoned/);
  assert.match((await program.run('logs', crashed.id)).stdout, /Z TypeError: poisoned/);
  assert.equal((await program.run('restart', crashed.id)).code, 0);
  assert.equal(await raw('get b\r\n', crashed.respPort), '$1\r\n1\r\n');

  await program.run('down');
  assert.equal(await program.ended(lab), 0);
  const pids = readdirSync(folder).flatMap((name) => /^pid-(\d+)/.exec(name)?.[1] ?? []);
  assert.equal(pids.length, 7);
  assert.deepEqual(pids.map(Number).filter(isRunning), []);
});

test('`lab up` starts --nodes nodes at --speed, and with --no-proxy leaves a request to the follower that got it', async (t) => {
  const [program, folder, port] = [Program.create(t), temporaryFolder(t), await reservePorts(2)];
  await program.run('lab', 'init', folder, '--solution');
  const flags = `--nodes 2 --speed 0.5 --no-proxy --port ${port}`.split(' ');
  const node = [process.execPath, join(folder, 'raft.mjs')];
  const lab = program.start('lab', 'up', ...flags, '--', ...node);
  lab.stdout?.resume();
  await until(async () => /leader n\d/.test((await program.run('status')).stdout));
  const { nodes, speed, leader } = JSON.parse((await program.run('status', '--json')).stdout);
  assert.deepEqual([nodes.length, speed], [2, 0.5]);
  const follower = endWithTest(t, connect(leader === 'n1' ? port + 1 : port, '127.0.0.1'));
  assert.match(await text(follower.end('set a 1\r\n')), /^-UNCERTAIN .* ok: false/);
  await program.run('down');
  await program.ended(lab);
});
