/**
 * Tests how a follower handles commands that may write. test/product/redis compares this with a
 * Redis replica.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { n1 } from '../../core/raft/node.ts';
import { startElected } from './test-cluster.ts';

const reading = "return redis.call('get', 'k')";

test("a follower configured as a read-only replica enforces the caller's ACL rules in scripts, and rejects scripts that write", async (t) => {
  const [leader, follower] = (await startElected(t, { settings: { follower: 'readonly' } })).nodes;
  const [writer, client] = [await leader.connect(t), await follower.connect(t)];
  const ask = (...words: string[]) => {
    client.write(encodeRequest(words));
    return client.value();
  };
  await writer.ask('acl setuser ann on nopass ~k +eval +get');
  await writer.ask('set k 1');
  const sha = String(await ask('script', 'load', reading));
  assert.equal(await ask('evalsha', sha, '0'), '1');
  assert.match(String(await ask('eval', "redis.pcall('del', 'k') return 1", '0')), /^-READONLY/);
  assert.match(String(await ask('set', 'k', '2')), /^-READONLY/);
  await ask('auth', 'ann', 'any');
  assert.equal(await ask('eval', reading, '0'), '1');
  assert.match(
    String(await ask('eval', "return redis.call('get', 'x')", '0')),
    /No permissions to access a key/,
  );
  assert.match(String(await ask('script', 'flush')), /^-NOPERM/);
});

test('a follower runs a script that is flagged no-writes, and answers other scripts with "not leader"', async (t) => {
  const [, follower] = (await startElected(t)).nodes;
  const client = await follower.connect(t);
  for (const header of ['#!lua flags=no-writes\n', ''])
    client.write(encodeRequest(['eval', `${header}${reading}`, '0']));
  client.send('script exists a', 'set k 1');
  const refusal = `-not leader, leader is n1 at 127.0.0.1:${follower.service.addresses.get(n1)?.port}`;
  assert.deepEqual(await client.values(4), [null, refusal, [0], refusal]);
});

test('a read-only replica shows HELP and refuses a function that may write, and no follower passes on what was forwarded', async (t) => {
  const [leader, follower] = (await startElected(t, { settings: { follower: 'readonly' } })).nodes;
  const [writer, client] = [await leader.connect(t), await follower.connect(t)];
  const library = "#!lua name=a\nredis.register_function('f', function() return 1 end)";
  writer.write(encodeRequest(['function', 'load', library]));
  assert.equal(await writer.value(), 'a');
  await client.check(
    ['get k', null],
    ['fcall f 0', /^-READONLY/],
    ['xgroup HELP', /^\+XGROUP/],
    ['raft follower error forwarder', '+OK'],
    ['script exists a', /^-not leader/],
  );
});
