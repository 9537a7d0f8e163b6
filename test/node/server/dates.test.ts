/**
 * Tests commands that use absolute times, also through a forwarding follower. Their semantics are
 * tested in test/core/kv/expiry.test.ts.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Value } from './test-client.ts';
import { startElected } from './test-cluster.ts';
import { startLeader } from './test-node.ts';

/** A Unix time in the year 2096, in seconds. */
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

/**
 * Freezes `Date.now` to match the nodes' manual clocks. This works because the nodes run in this
 * thread.
 */
function freezeDate(t: TestContext): void {
  t.mock.method(Date, 'now', () => 1_700_000_000_000);
}

test('a client can set and read expiry timestamps (EXPIREAT, EXPIRETIME) through a follower, including in transactions and scripts', async (t) => {
  freezeDate(t);
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const client = await nodes[1].connect(t);
  for (const [line, reply] of conversation) assert.deepEqual(await client.ask(line), reply, line);
});

test('TIME in a script returns the wall-clock time', async (t) => {
  freezeDate(t);
  const client = await (await startLeader(t)).connect(t);
  const line = "eval return(redis.call('time')) 0";
  assert.deepEqual(await client.ask(line), ['1700000000', '0']);
  await client.ask('acl setuser ann on nopass ~* +@all -flushall');
  await client.ask('auth ann x');
  assert.deepEqual(await client.ask(line), ['1700000000', '0']);
});

for (const at of [0, 1] as const)
  test(`TIME, expiry times and stream IDs follow a jump of the system clock, on a ${at === 0 ? 'leader' : 'follower'}`, async (t) => {
    let nowS = 1_700_000_000;
    t.mock.method(Date, 'now', () => nowS * 1000);
    const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
    const client = await nodes[at].connect(t);
    const shows = async (line: string, text: string) =>
      assert.match(String(await client.ask(line)), new RegExp(text), line);
    const logStartMs = async () =>
      Number(/log_start_ms:(\d+)/.exec(`${await client.ask('info all')}`)?.[1]);
    await client.ask(`set old 1 exat ${nowS + 500}`);
    for (const byS of [3600, -7200]) {
      await client.ask('ttl old');
      const beforeMs = await logStartMs();
      nowS += byS;
      assert.equal(await logStartMs(), beforeMs + byS * 1000);
      await shows('time', `^${nowS},`);
      await shows('info server', `server_time_usec:${nowS}`);
      for (const name of ['eval', 'eval_ro'])
        await shows(`${name} return(redis.call('time')) 0`, `^${nowS},`);
      for (const line of ['multi', 'time', `set a 1 exat ${nowS + 100}`]) await client.ask(line);
      await shows('exec', `^${nowS},`);
      assert.equal(await client.ask('ttl a'), 100);
      assert.equal(await client.ask('expiretime a'), nowS + 100);
      assert.equal(await client.ask('ttl old'), 500);
      await shows(`xadd new${byS} * f v`, `^${nowS}000-0`);
      await client.ask(`xgroup create new${byS} g 0`);
      await client.ask(`xreadgroup group g c streams new${byS} >`);
      await shows(`xinfo stream new${byS} full`, `,c,${nowS}000,.*seen-time,${nowS}000,`);
      await shows(
        `eval return(redis.call('xinfo','stream','new${byS}','full')) 0`,
        `seen-time,${nowS}000,`,
      );
      // The IDs within one stream never decrease, even when the clock goes back.
      await shows('xadd kept * f v', '^1700003600000-');
    }
  });
