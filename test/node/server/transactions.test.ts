/**
 * Tests MULTI, EXEC and DISCARD over a client connection. The expected replies are those of Redis
 * 7.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { watchedKeysMax } from '../../../src/node/server/client/watch.ts';
import { startElected } from './test-cluster.ts';
import { startLeader } from './test-node.ts';

/** Sends each command in turn and compares its reply with the expected one. */
async function checkReplies(
  ask: (line: string) => Promise<unknown>,
  conversation: readonly (readonly [line: string, reply: unknown])[],
): Promise<void> {
  for (const [line, reply] of conversation) assert.deepEqual(await ask(line), reply, line);
}

const aborted = '-EXECABORT Transaction discarded because of previous errors.';

test('EXEC runs the commands since MULTI, and returns their replies', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await checkReplies(
    (line) => client.ask(line),
    [
      ['multi', '+OK'],
      ['set a 1', '+QUEUED'],
      ['incrby a 4', '+QUEUED'],
      ['ping', '+QUEUED'],
      ['get a', '+QUEUED'],
      ['incr a b', "-ERR wrong number of arguments for 'incr' command"],
      ['discard', '+OK'],
      ['multi', '+OK'],
      ['set a 1', '+QUEUED'],
      ['incrby a 4', '+QUEUED'],
      ['ping', '+QUEUED'],
      ['get a', '+QUEUED'],
      ['exec', ['+OK', 5, '+PONG', '5']],
      ['get a', '5'],
    ],
  );
});

test('queued commands do not run before EXEC or after DISCARD', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  assert.equal(await client.ask('multi'), '+OK');
  assert.equal(await client.ask('set a 1'), '+QUEUED');
  assert.equal(await other.ask('get a'), null);
  assert.equal(await client.ask('discard'), '+OK');
  assert.equal(await client.ask('get a'), null);
});

const refusals: readonly [line: string, reply: RegExp][] = [
  ['nonsense', /^-ERR unknown command/],
  ['set a', /^-ERR wrong number of arguments for 'set' command/],
  ['client kill', /^-ERR wrong number of arguments for 'client\|kill' command/],
  ['config foo', /^-ERR unknown subcommand 'foo'\. Try CONFIG HELP\./],
  ['object encoding', /^-ERR wrong number of arguments for 'object\|encoding' command/],
  ['xgroup create s', /^-ERR wrong number of arguments for 'xgroup\|create' command/],
  ['xinfo foo', /^-ERR unknown subcommand 'foo'\. Try XINFO HELP\./],
  ['script foo', /^-ERR unknown subcommand 'foo'\. Try SCRIPT HELP\./],
  ['function load', /^-ERR wrong number of arguments for 'function\|load' command/],
  ['select 16', /^-ERR DB index is out of range/],
  ['raft leader', /^-ERR Command not allowed inside a transaction/],
  ['join 127.0.0.1:1 n9', /^-ERR Command not allowed inside a transaction/],
];

for (const [line, reply] of refusals) {
  test(`"${line}" is rejected inside MULTI, and EXEC then aborts the whole transaction`, async (t) => {
    const client = await (await startLeader(t)).connect(t);
    await client.ask('multi');
    await client.ask('set a 1');
    assert.match(String(await client.ask(line)), reply);
    assert.equal(await client.ask('set b 1'), '+QUEUED');
    assert.equal(await client.ask('exec'), aborted);
    assert.deepEqual(await client.ask('mget a b'), [null, null]);
  });
}

test('after a failed SELECT, data commands are rejected until a valid SELECT', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await checkReplies(
    (line) => client.ask(line),
    [
      ['set a 0', '+OK'],
      ['select 16', '-ERR DB index is out of range'],
      [
        'set a 1',
        '-ERR no database is selected, because SELECT was refused; there are 16, from 0 on',
      ],
      ['ping', '+PONG'],
      ['select 0', '+OK'],
      ['get a', '0'],
    ],
  );
});

test('EXEC or DISCARD without MULTI, and nested MULTI, are errors', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await checkReplies(
    (line) => client.ask(line),
    [
      ['exec', '-ERR EXEC without MULTI'],
      ['discard', '-ERR DISCARD without MULTI'],
      ['multi', '+OK'],
      ['multi', '-ERR MULTI calls can not be nested'],
      ['exec', []],
      ['multi', '+OK'],
      ['ping', '+QUEUED'],
      ['exec', ['+PONG']],
    ],
  );
});

test('a pipeline of transactions and reads keeps its order', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const lines = ['set a 1', 'get a', 'multi', 'incr a', 'get a', 'exec', 'get a', 'incr a'];
  for (const line of lines) client.send(line);
  const text =
    '+OK\r\n$1\r\n1\r\n+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n:2\r\n$1\r\n2\r\n$1\r\n2\r\n:3\r\n';
  assert.equal(await client.take(text.length), text);
});

test('a MULTI/EXEC transaction that is repeated with the same RAFT SESSION id and serial runs only once', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (let tries = 0; tries < 2; tries += 1) {
    await checkReplies(
      (line) => client.ask(line),
      [
        ['raft session s 1', '+OK'],
        ['multi', '+OK'],
        ['incr a', '+QUEUED'],
        ['exec', [1]],
      ],
    );
  }
  assert.equal(await client.ask('get a'), '1');
});

test('a transaction may queue at most 64 server commands such as INFO or PING', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.ask('multi');
  for (let count = 0; count < 64; count += 1) assert.equal(await client.ask('info'), '+QUEUED');
  assert.match(String(await client.ask('ping')), /^-ERR the transaction is too long/);
  assert.equal(await client.ask('exec'), aborted);
});

test('a transaction above the size limit is aborted entirely', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.ask('multi');
  const keys = Array.from({ length: 40_000 }, () => 'k').join(' ');
  assert.equal(await client.ask(`del ${keys}`), '+QUEUED');
  assert.match(String(await client.ask(`del ${keys}`)), /^-ERR the transaction is too long/);
  assert.equal(await client.ask('exec'), aborted);
});

test('EXEC runs nothing when a watched key has changed', async (t) => {
  const node = await startLeader(t);
  const [client, other] = [await node.connect(t), await node.connect(t)];
  await checkReplies(
    (line) => client.ask(line),
    [
      ['set a 30', '+OK'],
      ['watch a b', '+OK'],
    ],
  );
  assert.equal(await other.ask('set b 1'), '+OK');
  await checkReplies(
    (line) => client.ask(line),
    [
      ['multi', '+OK'],
      ['ping', '+QUEUED'],
      ['exec', null],
      ['multi', '+OK'],
      ['ping', '+QUEUED'],
      ['exec', ['+PONG']],
    ],
  );
});

test('EXEC aborts if the client read a changed value of a watched key, even if the key was changed back', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  const other = await nodes[0].connect(t);
  for (const node of nodes) {
    const client = await node.connect(t);
    for (const read of ['get a', 'mget b a', 'strlen a']) {
      await other.ask('set a 1');
      assert.equal(await client.ask('watch b'), '+OK');
      client.send('watch a', 'get a');
      assert.deepEqual(await client.values(2), ['+OK', '1']);
      await other.ask('set a 20');
      assert.deepEqual(await client.ask(read), await other.ask(read));
      await other.ask('set a 1');
      client.send('multi', 'set a 21', 'exec', 'get a');
      assert.deepEqual(await client.values(4), ['+OK', '+QUEUED', null, '1'], read);
    }
  }
});

test('EXEC runs when the watched keys are unchanged or no longer watched', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await checkReplies(
    (line) => client.ask(line),
    [
      ['watch a', '+OK'],
      ['multi', '+OK'],
      ['watch b', '-ERR WATCH inside MULTI is not allowed'],
      ['incr a', '+QUEUED'],
      ['exec', [1]],
      ['watch a', '+OK'],
      ['incr a', 2],
      ['unwatch', '+OK'],
      ['multi', '+OK'],
      ['incr a', '+QUEUED'],
      ['exec', [3]],
      ['watch a', '+OK'],
      ['incr a', 4],
      ['multi', '+OK'],
      ['discard', '+OK'],
      ['multi', '+OK'],
      ['incr a', '+QUEUED'],
      ['exec', [5]],
    ],
  );
});

test('EXEC aborted by WATCH returns a null array in RESP2', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const line of ['set a 1', 'watch a', 'set a 2', 'multi', 'get a', 'exec']) client.send(line);
  const text = '+OK\r\n+OK\r\n+OK\r\n+OK\r\n+QUEUED\r\n*-1\r\n';
  assert.equal(await client.take(text.length), text);
});

test('EXEC runs nothing when WATCH was refused', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const keys = Array.from({ length: watchedKeysMax + 1 }, (_, at) => at);
  const lines = Array.from(
    Map.groupBy(keys, (at) => at >> 10).values(),
    (some) => `watch ${some.join(' ')}`,
  );
  client.send(...lines);
  assert.match(
    String((await client.values(lines.length)).at(-1)),
    /^-ERR too many keys are watched/,
  );
  await checkReplies(
    (line) => client.ask(line),
    [
      ['multi', '+OK'],
      ['set large 1', '+QUEUED'],
      ['exec', aborted],
      ['exists large', 0],
    ],
  );
});

test('RAFT LOG shows the commands of a transaction', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const line of ['watch a', 'multi', 'set a 1', 'get b', 'exec']) await client.ask(line);
  assert.match(String(await client.ask('raft log')), /MULTI SET a 1; GET b,applied$/);
});

test('after a rejected MULTI, the commands meant for the transaction do not run individually', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('multi now', 'set a 1', 'ping', 'exec', 'get a');
  const [refusal, set, ping, exec, value] = await client.values(5);
  assert.match(String(refusal), /^-ERR wrong number of arguments for 'multi'/);
  for (const reply of [set, ping]) assert.match(String(reply), /^-ERR MULTI was refused/);
  assert.deepEqual([exec, value], [aborted, null]);
  client.send('multi now', 'multi', 'set a 1', 'exec', 'multi now', 'discard', 'get a');
  assert.deepEqual((await client.values(7)).slice(1, 4), ['+OK', '+QUEUED', ['+OK']]);
  assert.equal(await client.ask('get a'), '1');
});

test('a transaction runs no commands if the ACL denies its WATCH or MULTI', async (t) => {
  const leader = await startLeader(t);
  const admin = await leader.connect(t);
  await admin.ask('acl setuser ann on nopass ~* +@all -watch');
  await admin.ask('acl setuser bob on nopass ~* +@all -multi -exec');
  const client = await leader.connect(t);
  client.send('auth ann x', 'watch a', 'multi', 'set a 1', 'exec', 'get a');
  assert.deepEqual((await client.values(6)).slice(2), ['+OK', '+QUEUED', aborted, null]);
  client.send('auth bob x', 'multi', 'set a 1', 'exec', 'get a');
  const replies = await client.values(5);
  assert.ok(replies.slice(1, 4).every((reply) => String(reply).startsWith('-')));
  assert.equal(replies[4], null);
});

test('a rejected EXEC discards the transaction and replies EXECABORT', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('multi', 'set a 1', 'exec now', 'exec', 'get a');
  assert.deepEqual((await client.values(5)).slice(2), [
    "-EXECABORT Transaction discarded because of: wrong number of arguments for 'exec' command",
    '-ERR EXEC without MULTI',
    null,
  ]);
});

test('a transaction may hold the quick commands of the server, but not CLIENT LIST or CLIENT REPLY', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const line of [
    'echo a',
    'time',
    'role',
    'lastsave',
    'lolwut',
    'unwatch',
    'config get save',
    'slowlog len',
    'client id',
    'client unblock 9',
    'spublish a b',
  ])
    await client.check(['multi', '+OK'], [line, '+QUEUED'], ['exec', /^[^-]/]);
  for (const line of ['client LIST', 'client reply off'])
    await client.check(
      ['multi', '+OK'],
      [line, '-ERR Command not allowed inside a transaction'],
      ['exec', /^-EXECABORT/],
    );
});

test('an EXEC that a follower refuses gets the error, not the null that means a changed key', async (t) => {
  const client = await (await startElected(t)).nodes[1].connect(t);
  await client.check(['multi', '+OK'], ['set a 1', '+QUEUED'], ['exec', /^-not leader/]);
});

test('WATCH tells existing keys that are unchanged from one that was deleted', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.check(['set a 1', '+OK'], ['rpush b 1', 1]);
  for (const [between, reply] of [
    ['get a', ['1']],
    ['del b', null],
  ] as const) {
    client.send('watch a missing b', between, 'multi', 'get a', 'exec');
    assert.deepEqual((await client.values(5)).at(-1), reply);
  }
});

test('a read after WATCH gets the error of a node that has lost its leader', async (t) => {
  const cluster = await startElected(t);
  const [leader] = cluster.nodes;
  const client = await leader.connect(t);
  await client.check(['watch a', '+OK']);
  cluster.isolate(leader.id);
  leader.clock.advance(1000);
  await leader.until(() => leader.replica.raftState.leaderId === null);
  await client.check(['get a', '-not leader']);
});

test('a key that is created and deleted aborts EXEC, and is observed only while it is watched', async (t) => {
  const leader = await startLeader(t);
  const client = await leader.connect(t);
  const { observedKeys } = leader.replica.machine.keyspace;
  client.send('watch a', 'set a 1', 'del a', 'watch a b', 'multi', 'exec');
  assert.equal((await client.values(6)).at(-1), null);
  assert.equal(observedKeys.size, 0);
  await client.check(['watch a b', '+OK'], ['unwatch', '+OK'], ['watch c', '+OK']);
  assert.equal(observedKeys.size, 1);
  await client.check(['quit', '+OK']);
  await leader.until(() => observedKeys.size === 0);
});
