/** The HTTP ports of `leto` processes (-http). */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { curl } from '../../helpers/http.ts';
import { LetoNodes } from '../../helpers/leto.ts';
import { missing } from '../../helpers/tools.ts';
import { ask } from '../../node/server/http-node.ts';

function http(nodes: LetoNodes, number: number): string[] {
  return ['-http', `:${nodes.httpPort(number)}`];
}

test('an HTTP write at a follower is redirected to the leader, and reaches every node', async (t) => {
  const nodes = await LetoNodes.create(t);
  const first = nodes.run(1, ...http(nodes, 1));
  await nodes.leader(1);
  for (const number of [2, 3]) {
    const joiner = nodes.run(number, '-join', `:${nodes.respPort(1)}`, ...http(nodes, number));
    await joiner.waitForLog(/has joined/);
  }
  await first.waitForLog(new RegExp(`HTTP at 127\\.0\\.0\\.1:${nodes.httpPort(1)}, peers at`));
  const request = { method: 'POST', body: 'one' };
  const text = 'raft.Server: Not current leader';
  const [leader, follower] = await nodes.roles();
  const response = await nodes.http(follower, '/db/a', { ...request, redirect: 'manual' });
  const location = `http://127.0.0.1:${nodes.httpPort(leader)}/db/a`;
  assert.deepEqual(response, { status: 307, text, location });
  assert.equal((await nodes.http(3, '/db/a', request)).status, 200);
  for (const number of [1, 2, 3]) assert.equal((await nodes.http(number, '/db/a')).text, 'one');
  const status = JSON.parse((await nodes.http(2, '/status')).text);
  assert.deepEqual([status.id, status.httpPort], ['id2', nodes.httpPort(2)]);
  const foreign = { host: 'example.com' };
  const refused = await ask(nodes.httpPort(1), 'GET /db/a', undefined, foreign);
  assert.equal(refused.status, 403);

  await t.test(
    'curl -L follows the redirect to the leader',
    { skip: missing('curl') },
    async () => {
      const url = `http://localhost:${nodes.httpPort(3)}/db/a`;
      const written = await curl('-L', '-X', 'PUT', '--data-binary', 'two', url);
      assert.deepEqual(written, { status: 200, body: '' });
      assert.deepEqual(await curl('-L', url), { status: 200, body: 'two' });
    },
  );
  await t.test('the error for an HTTP port in use names the -http flag', async () => {
    const port = nodes.httpPort(1);
    const node = nodes.run(4, '-http', `:${port}`);
    assert.equal(await node.ended(), 1);
    const message = `leto: port ${port} is in use by another program; choose another -http\n`;
    assert.ok(node.log.endsWith(message), node.log);
  });
});

test('a follower answers HTTP writes with 503 while the leader has no HTTP port, and redirects once it has one', async (t) => {
  const nodes = await LetoNodes.create(t);
  const first = nodes.run(1);
  await nodes.leader(1);
  const second = nodes.run(2, '-join', `:${nodes.respPort(1)}`, ...http(nodes, 2));
  await second.waitForLog(/has joined/);
  const text =
    'raft.Server: Not current leader: the leader id1 serves no HTTP; start it with -http';
  const put = () => nodes.http(2, '/db/a', { method: 'PUT', body: 'x' });
  await nodes.ready(1, 2);
  assert.deepEqual(await put(), { status: 503, text, location: null });
  assert.equal((await nodes.http(2, '/db/a')).status, 404);

  await first.end('SIGKILL');
  nodes.run(1, ...http(nodes, 1));
  await nodes.serveHttp(1, 2);
  assert.deepEqual(await put(), { status: 200, text: '', location: null });
  assert.equal((await nodes.http(1, '/db/a')).text, 'x');
});
