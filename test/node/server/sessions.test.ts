import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { startElected } from './test-cluster.ts';
import { startLeader } from './test-node.ts';

test('a command runs only once if it is resent with the same session id and serial number (Raft dissertation, 6.3)', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (let sent = 0; sent < 3; sent += 1) {
    assert.equal(await client.ask('raft session c 1'), '+OK');
    assert.equal(await client.ask('incr n'), 1);
  }
  assert.equal(await client.ask('raft session c 2'), '+OK');
  assert.equal(await client.ask('incr n'), 2);
});

test('RAFT SESSION deduplicates only the next command, not later ones', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('raft session c 1', 'incr n', 'incr n', 'incr n');
  assert.deepEqual(await client.values(4), ['+OK', 1, 2, 3]);
});

test('RAFT SESSION tags the next write, whatever reads come before it', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const [at, between] of [
    'get n',
    'ping',
    'select 0',
    'watch other',
    'info server',
    'acl whoami',
    'raft leader',
  ].entries())
    for (const _attempt of ['first', 'retry']) {
      client.send(`raft session c ${at + 1}`, between, 'incr n');
      assert.equal((await client.values(3))[2], at + 1, between);
    }
});

test('RAFT SESSION does not affect commands sent on other connections', async (t) => {
  const node = await startLeader(t);
  const [one, other] = [await node.connect(t), await node.connect(t)];
  await one.ask('raft session c 1');
  assert.equal(await other.ask('incr n'), 1);
  assert.equal(await one.ask('incr n'), 2);
  await other.ask('raft session c 1');
  assert.equal(await other.ask('incr n'), 2, 'the retry may come on another connection');
});

test('pipelined commands are deduplicated by the RAFT SESSION serial number sent before each one', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const lines = [1, 2, 2, 3].flatMap((serial) => [`raft session c ${serial}`, 'incr n']);
  client.send(...lines);
  const answers = await client.values(8);
  assert.deepEqual(
    answers.filter((answer) => typeof answer === 'number'),
    [1, 2, 2, 3],
  );
});

test('a command is rejected as stale if its client session has already used a higher serial number (Raft dissertation, 6.3)', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('raft session c 5', 'incr n', 'raft session c 4', 'incr n', 'get n');
  const [, , , stale, value] = await client.values(5);
  assert.equal(stale, '-ERR stale session serial');
  assert.equal(value, '1');
});

const wrong = [
  ['raft', 'session'],
  ['raft', 'session', 'c'],
  ['raft', 'session', 'c', '1', '2'],
  ['raft', 'session', '', '1'],
  ['raft', 'session', 'c', '-1'],
  ['raft', 'session', 'c', '1.5'],
  ['raft', 'session', 'c', 'x'],
  ['raft', 'session', 'c', '9'.repeat(16)],
  ['raft', 'session', 'x'.repeat(257), '1'],
];

for (const words of wrong) {
  test(`the malformed "${words.join(' ').slice(0, 40)}" is rejected, and the next command fails rather than run without deduplication`, async (t) => {
    const client = await (await startLeader(t)).connect(t);
    const error =
      '-ERR RAFT SESSION takes an id and a serial number that increases with each command';
    for (const expected of [1, 2]) {
      client.write(encodeRequest(words));
      assert.equal(await client.line(), error);
      assert.match(String(await client.ask('incr n')), /^-ERR RAFT SESSION was refused/);
      assert.equal(await client.ask('incr n'), expected);
    }
  });
}

test('the RAFT SESSION command accepts a 256-byte session id and a 15-digit serial number', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (let sent = 0; sent < 2; sent += 1) {
    client.write(encodeRequest(['raft', 'session', '\xff'.repeat(256), '9'.repeat(15)]));
    assert.equal(await client.line(), '+OK');
    assert.equal(await client.ask('incr n'), 1);
  }
});

test('a command runs only once if several nodes receive it with the same session id and serial number (Raft dissertation, 6.3)', async (t) => {
  const { nodes } = await startElected(t, { settings: { follower: 'proxy' } });
  for (const node of [nodes[1], nodes[2], nodes[0]]) {
    const client = await node.connect(t);
    client.send('raft session c 1', 'incr n');
    assert.deepEqual(await client.values(2), ['+OK', 1]);
  }
});

test('a RAFT SESSION serial number does not carry over from a rejected command to the next command', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  for (const refused of ['incr', 'nonsense', 'set a b never']) {
    assert.equal(await client.ask('raft session c 7'), '+OK');
    assert.match(String(await client.ask(refused)), /^-ERR/);
    await client.ask('incr n');
  }
  assert.equal(await client.ask('get n'), '3');
});

test('a malformed RAFT SESSION command does not affect a valid one that follows it', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  client.send('raft session c x', 'raft session c 1', 'incr n');
  assert.deepEqual((await client.values(3)).slice(1), ['+OK', 1]);
});
