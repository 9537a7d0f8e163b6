import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  PasswordGuesses,
  triesMax,
  tryIntervalMs,
  waitingMax,
} from '../../../src/node/server/access/password-guesses.ts';
import { HttpNode } from './http-node.ts';
import { startLeader } from './test-node.ts';

const other = '10.0.0.2';

/** Sets up an address that has just used all of its password attempts, with a manual clock. */
function throttledAddress(
  context: { readonly mock: typeof import('node:test').mock },
  from = '10.0.0.1',
) {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  let nowMs = 1000;
  const guesses = new PasswordGuesses(() => nowMs);
  for (let count = 0; count < triesMax; count += 1) {
    assert.equal(guesses.turnOf(from), 'now');
    guesses.wrongFrom(from);
  }
  const seen: string[] = [];
  const wait = (name: string, isRight = false, isGone = false) =>
    guesses.wait(from, {
      check: () => {
        seen.push(name);
        if (!isRight) guesses.wrongFrom(from);
      },
      isGone: () => isGone,
    });
  const pass = (ms: number) => {
    nowMs += ms;
    context.mock.timers.tick(ms);
  };
  return { guesses, seen, wait, pass };
}

test('after many wrong passwords, further attempts from that address are throttled but other addresses are not', (t) => {
  const { guesses, seen, wait, pass } = throttledAddress(t);
  assert.equal(guesses.turnOf('10.0.0.1'), 'later');
  assert.equal(guesses.turnOf(other), 'now');
  for (const name of ['a', 'b', 'c']) wait(name);
  pass(tryIntervalMs - 1);
  assert.deepEqual(seen, []);
  pass(1);
  assert.deepEqual(seen, ['a']);
  pass(tryIntervalMs);
  assert.deepEqual(seen, ['a', 'b']);
});

test('while logins are throttled, a wrong password delays the next attempt, but a correct password does not', (t) => {
  const { seen, wait, pass } = throttledAddress(t);
  wait('gone', false, true);
  wait('right', true);
  wait('wrong');
  wait('late');
  pass(tryIntervalMs);
  assert.deepEqual(seen, ['right', 'wrong']);
});

test('the queue of throttled password attempts is limited per address', (t) => {
  const { guesses, wait } = throttledAddress(t);
  for (let count = 0; count < waitingMax; count += 1) {
    assert.equal(guesses.turnOf('10.0.0.1'), 'later');
    wait('x');
  }
  assert.equal(guesses.turnOf('10.0.0.1'), 'never');
  assert.equal(guesses.turnOf(other), 'now');
});

test('IPv6 addresses in the same /64 share one limit on password attempts', (t) => {
  const { guesses } = throttledAddress(t, '2001:db8::1');
  assert.equal(guesses.turnOf('2001:db8:0:0:7::2'), 'later');
  assert.equal(guesses.turnOf('2001:db8:0:1::1'), 'now');
  assert.equal(guesses.turnOf('2001:db8::1:2:3:4:5'), 'now');
  // IPv4 clients of a port that also serves IPv6 all have the same prefix.
  for (let count = 0; count < triesMax; count += 1) guesses.wrongFrom('::ffff:10.0.0.1');
  assert.equal(guesses.turnOf('::ffff:10.0.0.2'), 'now');
  for (const address of ['2001:db8::', '2001:db8:0:0:1:2:3:4'])
    assert.equal(guesses.turnOf(address), 'later');
});

test('a client can still log in after being throttled for wrong passwords, and gets its replies in order', async (t) => {
  const node = await startLeader(t, { settings: { password: 'sesame' } });
  const client = await node.connect(t);
  const wrong = 'AUTH open\r\n'.repeat(triesMax + 1);
  client.write(`${wrong}AUTH sesame\r\nECHO ${'x'.repeat(17_000)}\r\nPING\r\n`);
  for (let count = 0; count <= triesMax; count += 1) {
    assert.match(String(await client.line()), /^-WRONGPASS /);
  }
  assert.equal(await client.line(), '+OK');
  assert.equal(String(await client.value()).length, 17_000);
  assert.equal(await client.line(), '+PONG');
});

test('wrong passwords sent over HTTP count towards the per-address limit on password attempts', async (t) => {
  const node = await startLeader(t, { settings: { password: 'sesame' } });
  const http = await HttpNode.start(t, node);
  const { guesses } = node.service.access.logins;
  const wrongFrom = t.mock.method(guesses, 'wrongFrom');
  const get = async (password: string) => {
    const headers = { authorization: `Bearer ${password}` };
    return (await http.ask('GET /db/a', undefined, headers)).status;
  };
  assert.equal(await get('open'), 401);
  assert.equal(wrongFrom.mock.callCount(), 1);
  assert.deepEqual(wrongFrom.mock.calls[0]?.arguments, ['127.0.0.1']);
  let turn = 'later';
  t.mock.method(guesses, 'turnOf', () => turn);
  const wait = t.mock.method(guesses, 'wait');
  assert.equal(await get('sesame'), 404);
  assert.equal(wait.mock.callCount(), 1);
  turn = 'never';
  assert.equal(await get('sesame'), 429);
});

test('a throttled HELLO is answered in the protocol that it chooses', async (t) => {
  const node = await startLeader(t, { settings: { password: 'sesame' } });
  const client = await node.connect(t);
  t.mock.method(node.service.access.logins.guesses, 'turnOf', () => 'later');
  assert.ok((await client.ask('hello 3 auth default sesame')) instanceof Map);
  assert.ok(Array.isArray(await client.ask('hello 2 auth default sesame')));
});

test('a throttled address is remembered until 10,000 others have sent a wrong password', (t) => {
  const { guesses } = throttledAddress(t, '::1');
  for (let count = 1; count < 10_000; count += 1) guesses.wrongFrom(`address ${count}`);
  assert.equal(guesses.turnOf('0:0:0:0:0:0:0:2'), 'later');
  guesses.wrongFrom(other);
  assert.equal(guesses.turnOf('::1'), 'now');
});

test('a new password attempt does not overtake one that is queued, even if the timer is late', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  let nowMs = 0;
  const guesses = new PasswordGuesses(() => nowMs);
  for (let count = 0; count < triesMax; count += 1) guesses.wrongFrom(other);
  guesses.wait(other, { check: () => {}, isGone: () => false });
  nowMs += tryIntervalMs;
  assert.equal(guesses.turnOf(other), 'later');
});
