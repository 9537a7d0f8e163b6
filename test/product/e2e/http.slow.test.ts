/** The HTTP ports of `leto-cluster up --http-port`, tested with curl and fetch. */

import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { curl, type HttpReply } from '../../helpers/http.ts';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { fileAppears, Program } from '../../helpers/program.ts';
import { fileScope } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';

const program = Program.create(fileScope());

type Ask = (method: string, url: string, body?: string) => Promise<HttpReply>;

/** Sends the request with `curl -L`, as a user would. The status is 0 if there is no response. */
const askByCurl: Ask = (method, url, body) => {
  const data = body === undefined ? [] : ['--data-binary', body];
  return curl('-L', '-X', method, ...data, url);
};

const askByFetch: Ask = async (method, url, body) => {
  try {
    const reply = await fetch(url, { method, body: body ?? null });
    return { status: reply.status, body: await reply.text() };
  } catch {
    return { status: 0, body: '' };
  }
};

const asks: readonly (readonly [name: string, ask: Ask, skip: string | false])[] = [
  ['fetch', askByFetch, false],
  ['curl', askByCurl, missing('curl')],
];

async function status(): Promise<Status> {
  return JSON.parse((await program.run('status', '--json')).stdout) as Status;
}

for (const [name, ask, skip] of asks) {
  test(`${name}: an HTTP write to a follower can be read on all nodes, also after the leader is killed`, {
    skip,
  }, async (t) => {
    const readyFile = join(program.home, `ready-${name}.json`);
    const ports = await reservePorts(6);
    const up = program.start(
      ...['up', '--headless', '-p', `${ports}`, '--http-port', `${ports + 3}`],
      ...['--ready-file', readyFile, ...steadyFlags],
    );
    t.after(() => program.run('down', '--all'));
    await fileAppears(readyFile);
    const { nodes, leader } = JSON.parse(await readFile(readyFile, 'utf8')) as Status;
    const urls = new Map(nodes.map(({ id, httpPort }) => [id, `http://localhost:${httpPort}`]));
    assert.deepEqual(
      nodes.map(({ httpPort }) => httpPort),
      [ports + 3, ports + 4, ports + 5],
    );

    const follower = nodes.find(({ id }) => id !== leader)?.id ?? '';
    assert.equal((await ask('POST', `${urls.get(follower)}/db/a`, 'one')).status, 200);
    for (const url of urls.values()) {
      assert.deepEqual(await ask('GET', `${url}/db/a`), { status: 200, body: 'one' });
    }

    const old = leader ?? '';
    assert.equal((await program.run('kill', old)).code, 0);
    assert.equal((await ask('GET', `${urls.get(old)}/healthz`)).status, 0);
    // Until the next leader is elected, the answer is 503 or a redirection to the dead leader.
    await until(async () => (await ask('PUT', `${urls.get(follower)}/db/a`, 'two')).status === 200);
    assert.equal((await program.run('restart', old)).code, 0);
    await until(async () => (await ask('GET', `${urls.get(old)}/healthz`)).status === 200);
    assert.deepEqual(await ask('GET', `${urls.get(old)}/db/a`), { status: 200, body: 'two' });
    const response = JSON.parse((await ask('GET', `${urls.get(old)}/status`)).body);
    assert.deepEqual([response.id, response.state], [old, 'running']);
    assert.equal((await ask('PUT', `${urls.get(old)}/db/a`, 'three')).status, 200);
    assert.equal((await ask('DELETE', `${urls.get(old)}/db/a`)).status, 200);
    for (const url of urls.values()) assert.equal((await ask('GET', `${url}/db/a`)).status, 404);

    up.kill('SIGTERM');
    assert.deepEqual(await program.ended(up), 0);
  });
}

test('a follower answers an HTTP write with a 307 redirect to the leader', async (t) => {
  t.after(() => program.run('down', '--all'));
  const ports = await reservePorts(6);
  const passwordFile = join(program.home, 'password');
  await writeFile(passwordFile, 'sesame\n', { mode: 0o600 });
  const flags = ['-p', `${ports}`, '--http-port', `${ports + 3}`, '--password-file', passwordFile];
  const { code, stderr } = await program.run('up', '-d', ...flags, ...steadyFlags);
  assert.equal(code, 0, stderr);
  const { nodes, leader } = await status();
  const follower = nodes.find(({ id }) => id !== leader);
  const leading = nodes.find(({ id }) => id === leader);
  const url = `http://127.0.0.1:${follower?.httpPort}/db/a`;
  const request = { method: 'POST', body: 'x', redirect: 'manual' } as const;
  assert.equal((await fetch(url, request)).status, 401);
  const headers = { authorization: 'Bearer sesame' };
  const reply = await fetch(url, { ...request, headers });
  assert.equal(reply.status, 307);
  assert.equal(await reply.text(), 'raft.Server: Not current leader');
  const location = reply.headers.get('location') ?? '';
  assert.equal(location, `http://127.0.0.1:${leading?.httpPort}/db/a`);
  assert.equal((await fetch(location, { ...request, headers })).status, 200);
});

test('starting a cluster fails with a one-line error if the HTTP port is in use or overlaps the Redis ports', async (t) => {
  t.after(() => program.run('down', '--all'));
  const ports = await reservePorts(3);
  const same = ['-n', '1', '-p', `${ports}`, '--http-port', `${ports}`];
  const overlap = await program.run('up', '--headless', ...same);
  assert.equal(overlap.code, 2);
  assert.match(overlap.stderr, /RESP ports from [0-9]+ and HTTP ports from [0-9]+ overlap\n$/);
  const up = ['up', '-d', '-n', '1', '-p', `${ports}`, '--http-port', `${ports + 1}`];
  assert.equal((await program.run(...up)).code, 0);
  const flags = ['--name', 'other', '-n', '1', '-p', `${ports + 2}`, '--http-port', `${ports + 1}`];
  const { code, stderr } = await program.run('up', '--headless', ...flags);
  assert.equal(code, 1);
  const reason = `port ${ports + 1} is in use by another program; choose another --http-port`;
  assert.equal(stderr, `leto-cluster: ${reason}\n`);
});
