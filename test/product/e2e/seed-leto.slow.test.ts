/**
 * Runs the examples from the README of the original Leto project with our `leto`. Also checks that problems reported by
 * Leto's users do not occur.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type TestContext, test } from 'node:test';
import type { Redis } from 'ioredis';
import { LetoNodes, LetoProcess } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing, redisCli } from '../../helpers/tools.ts';

const cli = { skip: missing('redis-cli') };

test(
  'SET, GET, DELETE, JOIN, LEAVE and SNAPSHOT work from redis-cli, and the cluster survives stopping its leader',
  cli,
  async (t) => {
    const { nodes, first, second, third } = await LetoNodes.three(t);
    const cli = (number: number, ...words: string[]) => redisCli(nodes.respPort(number), ...words);
    const atLeader = async (...words: string[]) => cli(await nodes.leader(1), ...words);
    const get = (number: number) => cli(number, 'get', 'foo');
    assert.equal(await atLeader('set', 'foo', 'bar'), 'OK');
    for (const number of [1, 2, 3]) assert.equal(await get(number), 'bar');
    assert.equal(await atLeader('delete', 'foo'), '1');
    assert.equal(await get(3), '');
    const [leader, follower, other] = await nodes.roles();
    const hint = `not leader, leader is id${leader} at 127.0.0.1:${nodes.respPort(leader)}`;
    assert.equal(await cli(follower, 'set', 'foo', 'bar'), hint);
    assert.equal(await cli(1, 'snapshot'), 'OK');

    assert.equal(await cli(2, 'leave', 'id3'), 'OK');
    await third.waitForLog(/id3 has left the cluster/);
    assert.equal(await atLeader('set', 'foo', 'bar'), 'OK');
    const address = `:${nodes.raftPort(3)}`;
    assert.equal(await cli(2, 'join', address, 'id3'), 'OK');
    await nodes.waitForReply(3, 'bar', 'get', 'foo');

    const ending = [first, second, third][leader - 1] as LetoProcess;
    assert.equal(await ending.end('SIGTERM'), 0);
    assert.match(ending.log, /id\d starts transferring leadership to id\d/);
    const successor = await nodes.ready(follower, other);
    assert.equal(await cli(successor, 'set', 'foo', 'baz'), 'OK');
    nodes.run(leader);
    await nodes.waitForReply(leader, 'baz', 'get', 'foo');
  },
);

/** Sends bytes; resolves with all bytes received up to `end`, or until the node hangs up. */
async function sendRaw(
  t: TestContext,
  port: number,
  bytes: string,
  end: string | null,
): Promise<string> {
  const socket = endWithTest(t, connect(port, '127.0.0.1'));
  socket.write(bytes, 'latin1');
  let received = '';
  socket.on('data', (chunk) => {
    received += chunk.toString('latin1');
    if (end !== null && received.endsWith(end)) socket.destroy();
  });
  await once(socket, 'close');
  return received;
}

const anyBytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
const values = [anyBytes, Buffer.from('a\r\nb'), Buffer.from([0xff])];
const lines = ['nonsense', 'get', 'SNAPSHOT now', 'set a "b c"', 'GET a', 'PING hello'];
const replies = [
  "-ERR unknown command 'nonsense', with args beginning with: ",
  "-ERR wrong number of arguments for 'get' command",
  "-ERR wrong number of arguments for 'snapshot' command",
  '+OK',
  '$3\r\nb c',
  '$5\r\nhello',
];
const attack = '*2147483648\r\n';
const secret = 'sesame';

/** Connects to each node. */
async function connectToAll(t: TestContext, nodes: LetoNodes) {
  const clients = [1, 2, 3].map((number) => connectTo(t, nodes.respPort(number)));
  const [one] = clients as [Redis, Redis, Redis];
  await Promise.all(clients.map((client) => client.connect()));
  const leader = clients[(await nodes.leader(1)) - 1] as Redis;
  return { clients, one, leader };
}

test('a three-node cluster returns null for missing keys, preserves binary values, serves no stale reads and survives bad input', async (t) => {
  const { nodes, first } = await LetoNodes.three(t, '-trace');
  const { clients, one, leader } = await connectToAll(t, nodes);
  await t.test('GET returns null for a missing key, not an empty string', async () => {
    assert.equal(await leader.get('missing'), null);
    assert.equal(await leader.set('empty', ''), 'OK');
    assert.equal(await leader.get('empty'), '');
  });

  await t.test('DEL and DELETE return how many keys they removed', async () => {
    assert.equal(await leader.del('missing'), 0);
    assert.equal(await leader.set('empty', ''), 'OK');
    assert.equal(await leader.call('delete', 'empty'), 1);
  });

  await t.test('non-UTF-8 values are read back intact on every node', async () => {
    for (const value of values) {
      assert.equal(await leader.set(value, value), 'OK');
      for (const client of clients) {
        assert.deepEqual(await client.getBuffer(value), value);
      }
    }
  });

  await t.test('GET returns the last written value on every node', async () => {
    for (let count = 0; count < 50; count += 1) {
      assert.equal(await leader.set('count', count), 'OK');
      for (const client of clients) {
        assert.equal(await client.get('count'), String(count));
      }
    }
  });

  await t.test('a huge multibulk length gets a protocol error, not a crash', async () => {
    assert.equal(attack.length, 13);
    const error = '-ERR Protocol error: invalid multibulk length\r\n';
    assert.equal(await sendRaw(t, nodes.respPort(1), attack, null), error);
    assert.equal(await one.ping(), 'PONG');
  });

  await t.test('a connection still accepts inline commands after an error', async () => {
    const bytes = lines.map((line) => `${line}\r\n`).join('');
    const received = await sendRaw(t, nodes.respPort(await nodes.leader(1)), bytes, 'hello\r\n');
    assert.equal(received, `${replies.join('\r\n')}\r\n`);
  });

  await t.test(
    "stored values never appear in a node's log output, not even with -trace or during a snapshot",
    async () => {
      assert.equal(await leader.set('door', secret), 'OK');
      assert.equal(await one.get('door'), secret);
      assert.equal(await one.call('snapshot'), 'OK');
      await assert.rejects(one.set('door', secret, 'nonsense' as 'NX'), /syntax error/);
      await assert.rejects(one.call('nonsense', secret), /unknown command/);
      await first.end('SIGTERM');
      const again = nodes.run(1, '-trace');
      await nodes.waitForReply(1, secret, 'get', 'door');
      for (const client of clients) client.disconnect();
      await again.end('SIGTERM');
      for (const { log, stdout } of [first, again]) {
        assert.match(log, /get door"\}$/m);
        assert.doesNotMatch(log + stdout, new RegExp(secret));
      }
    },
  );
});

test('a deleted key stays deleted on a node that catches up from a snapshot', async (t) => {
  const { nodes, third } = await LetoNodes.three(t);
  await nodes.command(1, 'set', 'deleted', 'old');
  await nodes.waitForReply(3, 'old', 'get', 'deleted');
  await third.end('SIGKILL');
  assert.equal(await nodes.ask(await nodes.leader(1), 'del', 'deleted'), 1);
  // A leader keeps some entries from before its snapshot for lagging nodes. Write more than that, so the third node
  // must be sent the snapshot.
  for (let part = 0; part < 9; part += 1) {
    await nodes.command(1, 'set', `large${part}`, 'x'.repeat(1024 * 1024));
  }
  // Either node may be the leader when the third comes back, so both need a snapshot.
  for (const number of [1, 2]) {
    await nodes.waitForReply(number, 9, 'dbsize');
    // After this many writes, the node may already have taken a snapshot automatically.
    assert.match(`${await nodes.ask(number, 'snapshot')}`, /^(OK|nothing new to snapshot)$/);
  }
  const back = nodes.run(3, '-debug');
  await back.waitForLog(/id3 installed id[12]'s snapshot/);
  await nodes.waitForReply(3, 1024 * 1024, 'strlen', 'large8');
  assert.equal(await nodes.ask(3, 'get', 'deleted'), null);
  assert.equal(await nodes.ask(3, 'dbsize'), 9);
});

test('SIGTERM and SIGINT stop leto gracefully without losing data', async (t) => {
  const nodes = await LetoNodes.create(t);
  const signals = ['SIGTERM', 'SIGINT'] as const;
  for (const [before, signal] of signals.entries()) {
    const node = nodes.run(1);
    await nodes.leader(1);
    assert.equal(await nodes.ask(1, 'dbsize'), before);
    assert.equal(await nodes.ask(1, 'set', signal, 'sent'), 'OK');
    assert.equal(await node.end(signal), 0);
    assert.match(node.log, /"msg":"id1 is stopping"}\n$/);
  }
});

test('leto without -id exits with code 2 and a one-line error', async (t) => {
  const node = new LetoProcess(t, []);
  assert.equal(await node.ended(), 2);
  assert.match(
    node.log,
    /^leto: -id is needed: 1 to 64 letters, .*as in -id id1, unless you give -p\n$/,
  );
});
