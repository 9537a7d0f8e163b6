/** Tests commands with dates at the port of a follower that forwards them. What they do is in test/core/kv/expiry.test.ts. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Value } from './test-client.js';
import { startElected } from './test-cluster.js';
import { startLeader } from './test-node.js';

/** A date in the year 2096, and one that has passed. */
const dueS = 4_000_000_000;
const conversation: readonly [line: string, reply: Value][] = [
  [`set a 1 exat ${dueS}`, '+OK'],
  ['expiretime a', dueS],
  [`getex a pxat ${dueS}500`, '1'],
  ['pexpiretime a', dueS * 1000 + 500],
  ['set a 1 exat 0', "-ERR invalid expire time in 'set' command"],
  ['expireat a x', '-ERR value is not an integer or out of range'],
  ['expireat a 1', 1],
  ['exists a', 0],
  ['multi', '+OK'],
  ['set a 1', '+QUEUED'],
  [`expireat a ${dueS}`, '+QUEUED'],
  ['expiretime a', '+QUEUED'],
  [`eval return(redis.call('expireat',KEYS[1],ARGV[1],'gt')) 1 a ${dueS + 1}`, '+QUEUED'],
  ['expiretime a', '+QUEUED'],
  ['set b 1 exat 1', '+QUEUED'],
  ['exec', ['+OK', 1, dueS, 1, dueS + 1, '+OK']],
  ['multi', '+OK'],
  ['expiretime a', '+QUEUED'],
  ['expiretime b', '+QUEUED'],
  ['exec', [dueS + 1, -2]],
  ["eval_ro return(redis.call('expiretime',KEYS[1])) 1 a", dueS + 1],
];

/** The nodes run in this thread, and their clocks stand still. */
function stopCalendar(t: TestContext): void {
  t.mock.method(Date, 'now', () => 1_700_000_000_000);
}

test('a follower forwards dates, alone, in transactions and in scripts', async (t) => {
  stopCalendar(t);
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const client = await nodes[1].connect(t);
  for (const [line, reply] of conversation) assert.deepEqual(await client.ask(line), reply, line);
});

test('TIME of a script is the date', async (t) => {
  stopCalendar(t);
  const client = await (await startLeader(t)).connect(t);
  const line = "eval return(redis.call('time')) 0";
  assert.deepEqual(await client.ask(line), ['1700000000', '0']);
  await client.ask('acl setuser ann on nopass ~* +@all -flushall');
  await client.ask('auth ann x');
  assert.deepEqual(await client.ask(line), ['1700000000', '0']);
});
