/**
 * Runs the examples from raftd's README with `leto` in its place. Also checks that problems reported by raftd's users
 * do not occur.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { curl } from '../../helpers/http.ts';
import { LetoNodes } from '../../helpers/leto.ts';
import { missing } from '../../helpers/tools.ts';

const skip = missing('curl');

function urlOf(nodes: LetoNodes, number: number): string {
  return `http://localhost:${nodes.httpPort(number)}`;
}

/** Starts three nodes with HTTP; the third joins through the second, a follower. */
async function three(t: TestContext) {
  const nodes = await LetoNodes.create(t);
  const run = (number: number, ...more: string[]) =>
    nodes.run(number, '-http', `:${nodes.httpPort(number)}`, ...more);
  const processes = [run(1)];
  await nodes.leader(1);
  for (const number of [2, 3]) {
    const joiner = run(number, '-join', `:${nodes.respPort(number - 1)}`);
    processes.push(joiner);
    await joiner.waitForLog(/has joined/);
  }
  await nodes.serveHttp(1, 2, 3);
  return { nodes, run, processes, urls: [1, 2, 3].map((number) => urlOf(nodes, number)) };
}

const written = { status: 200, body: '' };

test('the HTTP API runs the README examples of raftd, a Go key-value server, including killing and restarting the leader', {
  skip,
}, async (t) => {
  const { nodes, run, urls, processes } = await three(t);
  const [leader, follower] = (await nodes.roles()).map((number) => urlOf(nodes, number));
  assert.deepEqual(await curl('-XPOST', `${leader}/db/foo`, '-d', 'bar'), written);
  for (const url of urls) {
    assert.deepEqual(await curl(`${url}/db/foo`), { status: 200, body: 'bar' });
  }
  const redirected = { status: 307, body: 'raft.Server: Not current leader' };
  assert.deepEqual(await curl('-XPOST', `${follower}/db/foo`, '-d', 'baz'), redirected);
  assert.deepEqual(await curl('-L', `${urls[1]}/db/foo`, '-d', 'baz'), written);
  for (const url of urls) assert.equal((await curl(`${url}/db/foo`)).body, 'baz');

  const [killed, ...others] = await nodes.roles();
  await processes[killed - 1]?.end('SIGKILL');
  await nodes.serveHttp(...others);
  for (const number of others) {
    const expected = { status: 200, body: 'baz' };
    assert.deepEqual(await curl(`${urlOf(nodes, number)}/db/foo`), expected);
  }
  for (const number of others) {
    const url = `${urlOf(nodes, number)}/db/foo`;
    assert.deepEqual(await curl('-L', url, '-d', 'qux'), written);
  }
  run(killed);
  await nodes.serveHttp(killed);
  const expected = { status: 200, body: 'qux' };
  assert.deepEqual(await curl(`${urlOf(nodes, killed)}/db/foo`), expected);
});

test('a three-node cluster serves reads, writes and deletes over HTTP, and keeps its data when a node restarts', {
  skip,
}, async (t) => {
  const { nodes, processes, run, urls } = await three(t);
  const [one, two, three_] = urls as [string, string, string];

  await t.test('GET /db/<key> returns 404 for a missing key, not an empty value', async () => {
    assert.equal((await curl(`${two}/db/missing`)).status, 404);
    assert.deepEqual(await curl('-L', '-XPOST', `${one}/db/empty`), written);
    assert.deepEqual(await curl(`${two}/db/empty`), { status: 200, body: '' });
  });

  await t.test('DELETE /db/<key> removes the key', async () => {
    assert.deepEqual(await curl('-L', '-XPOST', `${one}/db/empty`), written);
    assert.deepEqual(await curl('-L', '-XDELETE', `${three_}/db/empty`), written);
    assert.equal((await curl(`${two}/db/empty`)).status, 404);
  });

  await t.test(
    'a node can join through a follower, and every node serves its own status at /status',
    async () => {
      for (const [at, url] of urls.entries()) {
        const status = JSON.parse((await curl(`${url}/status`)).body);
        assert.deepEqual([status.id, status.voter], [`id${at + 1}`, true]);
      }
    },
  );

  await t.test('GET /db/<key> returns the last written value on every node', async () => {
    for (let count = 0; count < 10; count += 1) {
      assert.deepEqual(await curl('-L', `${one}/db/count`, '-d', `${count}`), written);
      for (const url of urls) assert.equal((await curl(`${url}/db/count`)).body, `${count}`);
    }
  });

  await t.test('a killed node restarts from its snapshot', async () => {
    assert.equal(await nodes.ask(1, 'snapshot'), 'OK');
    await processes[0]?.end('SIGKILL');
    const again = run(1, '-join', `:${nodes.respPort(2)}`);
    await nodes.serveHttp(1);
    assert.deepEqual(await curl(`${one}/db/count`), { status: 200, body: '9' });
    assert.doesNotMatch(again.log, /^leto: /m);
  });
});
