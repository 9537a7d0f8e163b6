/**
 * Runs the examples from raftd's README with `leto` in its place. Also checks that problems reported by raftd's users
 * do not occur.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { curl, type HttpReply } from '../../helpers/http.js';
import { LetoNodes, retryUntil } from '../../helpers/leto.js';
import { missing } from '../../helpers/tools.js';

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
  return { nodes, run, processes, urls: [1, 2, 3].map((number) => urlOf(nodes, number)) };
}

/** Retries a request that fails during an election, as a user would. */
async function curlWithRetry(...words: string[]): Promise<HttpReply> {
  let reply: HttpReply = { status: 0, body: '' };
  await retryUntil('an HTTP request was refused', async () => {
    reply = await curl(...words);
    return ![0, 503, 504].includes(reply.status);
  });
  return reply;
}

const written = { status: 200, body: '' };

test('the HTTP API runs the README examples of raftd, a Go key-value server, including killing and restarting the leader', {
  skip,
}, async (t) => {
  const { nodes, run, urls, processes } = await three(t);
  const urlsByRole = async () => (await nodes.roles()).map((number) => urlOf(nodes, number));
  await retryUntil('the leader changed', async () => {
    const [leader] = await urlsByRole();
    return (
      (await curlWithRetry('-XPOST', `${leader}/db/foo`, '-d', 'bar')).status === written.status
    );
  });
  for (const url of urls) {
    assert.deepEqual(await curlWithRetry(`${url}/db/foo`), { status: 200, body: 'bar' });
  }
  await retryUntil('the leader changed', async () => {
    const [, follower] = await urlsByRole();
    const { status, body } = await curlWithRetry('-XPOST', `${follower}/db/foo`, '-d', 'baz');
    return status === 307 && body === 'raft.Server: Not current leader';
  });
  assert.deepEqual(await curlWithRetry('-L', `${urls[1]}/db/foo`, '-d', 'baz'), written);
  for (const url of urls) assert.equal((await curlWithRetry(`${url}/db/foo`)).body, 'baz');

  const [killed, ...others] = await nodes.roles();
  await processes[killed - 1]?.end('SIGKILL');
  await nodes.serveHttp(...others);
  for (const number of others) {
    const expected = { status: 200, body: 'baz' };
    assert.deepEqual(await curlWithRetry(`${urlOf(nodes, number)}/db/foo`), expected);
  }
  for (const number of others) {
    const url = `${urlOf(nodes, number)}/db/foo`;
    assert.deepEqual(await curlWithRetry('-L', url, '-d', 'qux'), written);
  }
  run(killed);
  await nodes.serveHttp(killed);
  const expected = { status: 200, body: 'qux' };
  assert.deepEqual(await curlWithRetry(`${urlOf(nodes, killed)}/db/foo`), expected);
});

test('a three-node cluster serves reads, writes and deletes over HTTP, and keeps its data when a node restarts', {
  skip,
}, async (t) => {
  const { nodes, processes, run, urls } = await three(t);
  const [one, two, three_] = urls as [string, string, string];

  await t.test('GET /db/<key> returns 404 for a missing key, not an empty value', async () => {
    assert.equal((await curlWithRetry(`${two}/db/missing`)).status, 404);
    assert.deepEqual(await curlWithRetry('-L', '-XPOST', `${one}/db/empty`), written);
    assert.deepEqual(await curlWithRetry(`${two}/db/empty`), { status: 200, body: '' });
  });

  await t.test('DELETE /db/<key> removes the key', async () => {
    // Retry the write and the DELETE together. If an election interferes, the key may already be gone when DELETE is
    // repeated.
    await retryUntil('the leader changed', async () => {
      await curlWithRetry('-L', '-XPOST', `${one}/db/empty`);
      return (await curlWithRetry('-L', '-XDELETE', `${three_}/db/empty`)).status === 200;
    });
    assert.equal((await curlWithRetry(`${two}/db/empty`)).status, 404);
  });

  await t.test(
    'a node can join through a follower, and every node serves its own status at /status',
    async () => {
      for (const [at, url] of urls.entries()) {
        const status = JSON.parse((await curlWithRetry(`${url}/status`)).body);
        assert.deepEqual([status.id, status.voter], [`id${at + 1}`, true]);
      }
    },
  );

  await t.test('GET /db/<key> returns the last written value on every node', async () => {
    for (let count = 0; count < 10; count += 1) {
      await curlWithRetry('-L', `${one}/db/count`, '-d', `${count}`);
      for (const url of urls)
        assert.equal((await curlWithRetry(`${url}/db/count`)).body, `${count}`);
    }
  });

  await t.test('a killed node restarts from its snapshot', async () => {
    assert.equal(await nodes.ask(1, 'snapshot'), 'OK');
    await processes[0]?.end('SIGKILL');
    const again = run(1, '-join', `:${nodes.respPort(2)}`);
    await nodes.serveHttp(1);
    assert.deepEqual(await curlWithRetry(`${one}/db/count`), { status: 200, body: '9' });
    assert.doesNotMatch(again.log, /^leto: /m);
  });
});
