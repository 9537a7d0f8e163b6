/** Looks for a stored value in all that a node's own commands send. kv/write-only-users.slow.test.ts has the other commands. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { commandTable } from '../../../src/node/server/commands/server-commands.ts';
import { startLeader } from './test-node.ts';

const secret = 'hidden-treasure';

/** Returns those of the commands that show the secret to a user with these key patterns. */
async function leakingCommands(
  t: TestContext,
  patterns: string,
  names: readonly string[],
): Promise<string[]> {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.check(
    [`acl setuser ann on nopass ${patterns} &* +@all`, '+OK'],
    ['config set slowlog-log-slower-than 0', '+OK'],
    [`set k ${secret}`, '+OK'],
    ['snapshot', '+OK'],
  );
  const leaking = new Set<string>();
  for (const name of names)
    for (const args of ['', ' k', ' 0', ` ${node.replica.raftState.snapshot.index} 0`]) {
      const client = await node.connect(t);
      await client.ask('auth ann x');
      await admin.ask(`set k ${secret}`);
      const reply = await client.ask(name + args);
      await admin.ask(`set k ${secret}`);
      client.socket.end();
      if (`${reply}${await client.closed()}`.includes(secret)) leaking.add(name);
    }
  return [...leaking].sort();
}

test('no command of a node shows a value to a user who may only write it', async (t) => {
  const names = commandTable
    .listed()
    // WAIT would wait for followers forever.
    .filter(({ kind, name }) => kind === null && name !== 'wait')
    .flatMap(({ name, subcommands = { '': null } }) =>
      Object.keys(subcommands).map((word) => `${name} ${word}`.trim()),
    );
  assert.deepEqual(await leakingCommands(t, '%W~*', names), []);
});

test('admin commands show values to a user who may read all keys', async (t) => {
  const showing = ['monitor', 'raft chunk', 'raft log', 'slowlog get'];
  assert.deepEqual(await leakingCommands(t, '%W~k %R~*', showing), showing);
});

test('a user who may only write can claim an entry by its ID, but gets no entry and no score', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.check(
    ['acl setuser ann on nopass %W~* +@all', '+OK'],
    ['auth ann x', '+OK'],
    ['xadd s 1 f v', '1-0'],
    ['xgroup create s g 0', '+OK'],
    ['xclaim s g c 0 1 force justid', ['1-0']],
    ['zadd z 5 incr', 1],
  );
  for (const line of ['xclaim s g justid 0 1', 'xautoclaim s g c 0 0 justid', 'zadd z incr 0 incr'])
    await client.check(
      [line, /^-NOPERM/],
      ['multi', '+OK'],
      [line, /^-NOPERM/],
      ['exec', /^-EXECABORT/],
      [`eval return(redis.call(unpack(ARGV))) 0 ${line}`, /^-(ERR|NOPERM) .*(can't|permission)/],
    );
});
