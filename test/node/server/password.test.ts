import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { allCommands } from '../../../src/core/kv/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { connectionCommands } from '../../../src/node/server/commands/connection-commands.ts';
import { startLeader } from './test-node.ts';

const password = 'sesame';
const noAuth = '-NOAUTH Authentication required.';
const wrong = '-WRONGPASS invalid username-password pair or user is disabled.';

function withPassword(t: TestContext, given = password) {
  return startLeader(t, { settings: { password: given } });
}

test('before AUTH every command but AUTH, HELLO, QUIT and RESET is refused', async (t) => {
  const client = await (await withPassword(t)).connect(t);
  const names = [...allCommands(), ...connectionCommands].map(({ name }) => name);
  for (const name of [...names, 'info', 'config', 'command', 'raft', 'nonsense']) {
    if (['auth', 'hello', 'quit', 'reset'].includes(name)) continue;
    assert.equal(await client.ask(`${name} a b`), noAuth, name);
  }
});

const ways: readonly [line: string, reply: string | RegExp, isIn: boolean][] = [
  ['auth sesame', '+OK', true],
  ['auth default sesame', '+OK', true],
  ['auth Sesame', wrong, false],
  ['auth sesame1', wrong, false],
  ['auth default open', wrong, false],
  ['auth admin sesame', wrong, false],
  ['auth default sesame x', '-ERR syntax error', false],
  ['hello 3 auth default open', wrong, false],
  ['hello 3 auth admin sesame', wrong, false],
  ['hello 4 auth default sesame', '-NOPROTO unsupported protocol version', false],
];

for (const [line, reply, isIn] of ways) {
  test(`with the password "sesame" configured, "${line}" ${isIn ? 'authenticates the client' : 'is refused'}`, async (t) => {
    const client = await (await withPassword(t)).connect(t);
    assert.equal(await client.ask(line), reply);
    assert.equal(await client.ask('ping'), isIn ? '+PONG' : noAuth);
  });
}

test('HELLO with AUTH authenticates the client and sets the protocol', async (t) => {
  const client = await (await withPassword(t)).connect(t);
  const hello = await client.ask('hello 3 AUTH default sesame SETNAME bob');
  assert.ok(hello instanceof Map);
  assert.equal(hello.get('proto'), 3);
  assert.equal(await client.ask('client getname'), 'bob');
});

test('HELLO without AUTH is refused with a hint', async (t) => {
  const client = await (await withPassword(t)).connect(t);
  assert.match(String(await client.ask('hello 3')), /^-NOAUTH HELLO must be called with/);
  assert.match(String(await client.ask('hello')), /^-NOAUTH HELLO must be called with/);
});

for (const line of [
  'auth',
  'auth open',
  'auth bob sesame',
  'auth default sesame x',
  'hello 3 auth bob x',
  'hello 3 setname a auth bob x',
  'hello 3 auth default sesame auth bob x',
]) {
  test(`a failed attempt to log in again ("${line}") logs out an authenticated client`, async (t) => {
    const client = await (await withPassword(t)).connect(t);
    await client.ask('auth sesame');
    assert.match(String(await client.ask(line)), /^-/);
    assert.equal(await client.ask('set a b'), noAuth);
    assert.equal(await client.ask('auth sesame'), '+OK');
    assert.equal(await client.ask('get a'), null);
  });
}

test('a subscriber that may not send AUTH stays logged in when it does', async (t) => {
  const client = await (await withPassword(t)).connect(t);
  await client.ask('auth sesame');
  await client.ask('subscribe news');
  await client.check(['auth sesame', /^-ERR Can't execute 'auth'/]);
  await client.ask('unsubscribe');
  await client.check(['set a b', '+OK']);
});

test('an authenticated client is logged out when its next AUTH is refused with "too many wrong passwords"', async (t) => {
  const node = await withPassword(t);
  const client = await node.connect(t);
  await client.ask('auth sesame');
  t.mock.method(node.service.access.logins.guesses, 'turnOf', () => 'never');
  assert.match(String(await client.ask('auth bob x')), /^-ERR too many wrong passwords/);
  assert.equal(await client.ask('set a b'), noAuth);
});

test('a password may contain spaces and non-ASCII characters', async (t) => {
  const client = await (await withPassword(t, 'pässwörd ☃')).connect(t);
  client.write(encodeRequest(['auth', Buffer.from('pässwörd ☃').toString('latin1')]));
  assert.equal(await client.line(), '+OK');
});

test('QUIT works before AUTH', async (t) => {
  const client = await (await withPassword(t)).connect(t);
  client.send('quit');
  assert.equal(await client.closed(), '+OK\r\n');
});

const large = 'x'.repeat(16 * 1024 + 1);
const tooMany = Array.from({ length: 11 }, () => 'x');

const excesses: readonly [what: string, words: readonly string[], error: string][] = [
  ['a command of more than 10 arguments', tooMany, 'unauthenticated multibulk length'],
  ['an argument of more than 16 KiB', ['echo', large], 'unauthenticated bulk length'],
];

for (const [what, words, error] of excesses) {
  test(`before AUTH, ${what} is a protocol error`, async (t) => {
    const node = await withPassword(t);
    const client = await node.connect(t);
    client.write(encodeRequest(words) + encodeRequest(['auth', password]));
    assert.equal(await client.closed(), `-ERR Protocol error: ${error}\r\n`);
  });

  test(`the limits for unauthenticated clients still apply after a failed AUTH: ${what} is a protocol error`, async (t) => {
    const client = await (await withPassword(t)).connect(t);
    client.write(encodeRequest(['auth', 'open']) + encodeRequest(words));
    assert.equal(await client.closed(), `${wrong}\r\n-ERR Protocol error: ${error}\r\n`);
  });

  test(`${what} is accepted when it is pipelined directly after AUTH`, async (t) => {
    const client = await (await withPassword(t)).connect(t);
    client.write(
      encodeRequest(['auth', password]) + encodeRequest(words) + encodeRequest(['ping']),
    );
    assert.equal(await client.line(), '+OK');
    await client.value();
    assert.equal(await client.line(), '+PONG');
  });
}

test('a 1 MiB command is accepted even if the client starts sending it before AUTH is answered', async (t) => {
  const client = await (await withPassword(t)).connect(t);
  const value = 'x'.repeat(1024 * 1024);
  client.write(
    encodeRequest(['auth', password]) + encodeRequest(['set', 'a', value]).slice(0, 40_000),
  );
  assert.equal(await client.line(), '+OK');
  client.write(encodeRequest(['set', 'a', value]).slice(40_000));
  assert.equal(await client.line(), '+OK');
});

test('a node caches the AUTH command for logging in to the leader, and rebuilds the command when the password changes', async (t) => {
  const { access, settings } = (await startLeader(t, { settings: { password: 'first' } })).service;
  const before = access.peers.words();
  assert.deepEqual(before, ['auth', 'first']);
  assert.equal(access.peers.words(), before);
  Object.assign(settings, { password: 'second' });
  assert.deepEqual(access.peers.words(), ['auth', 'second']);
});
