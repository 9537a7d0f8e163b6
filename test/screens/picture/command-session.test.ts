/** A command line's session, with nodes that the test plays. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorReply, okReply, type Reply } from '../../../src/core/base/index.ts';
import type { Connect, ConnectionListener } from '../../../src/core/control/index.ts';
import { healthy } from '../tui/fixtures.ts';
import { Typist } from './typist.ts';

/** Nodes that refuse what has the word `bad`, keep silent from `blpop` on, and otherwise say OK. */
function setUp() {
  const received: string[] = [];
  const listeners = new Map<string, ConnectionListener>();
  const refused = ['bad'];
  const replyTo = (words: readonly string[]): Reply => {
    if (words.some((word) => refused.includes(word))) return errorReply('ERR no');
    return words[0] === 'exec' ? { type: 'array', items: [okReply] } : okReply;
  };
  const connect: Connect = (node, listener) => {
    let isSilent = false;
    listeners.set(node, listener);
    received.push(`${node} opens`);
    return {
      close: () => {
        isSilent = true;
      },
      send: ({ commands }) => {
        for (const words of commands) {
          received.push(`${node} ${words.join(' ')}`);
          isSilent ||= words[0] === 'blpop';
          const arrivals = [{ kind: 'answer', reply: replyTo(words) }] as const;
          if (!isSilent) queueMicrotask(() => listener.onArrivals(arrivals));
        }
      },
    };
  };
  return {
    user: new Typist(healthy, connect),
    connect,
    refused,
    take: () => received.splice(0).join(', '),
    lose: (node: string) => listeners.get(node)?.onLost('gone', true),
  };
}

const lostText = 'the transaction at n1 was lost with its connection; type DISCARD to go on';

test('lines share one connection for each node, and the prompt shows its database and transaction', async () => {
  const { user, take } = setUp();
  await user.type('auth sesame', 'select 3', 'multi', 'incr a', 'discard', 'select 0', 'get a');
  assert.equal(take().match(/opens/g)?.length, 1);
  assert.deepEqual(
    user.shown.map((text) => text.split('\n')[0]),
    [
      'n1> auth (hidden)',
      'n1> select 3',
      'n1[3]> multi',
      'n1[3](TX)> incr a',
      'n1[3](TX)> discard',
      'n1[3]> select 0',
      'n1> get a',
    ],
  );
});

for (const start of ['multi', 'watch a', 'watch a; multi']) {
  test(`after "${start}" and a lost connection, no node gets the rest of the transaction`, async () => {
    const { user, take, lose } = setUp();
    await user.type(start);
    lose('n1');
    assert.equal(user.shown.at(-1), lostText);
    take();
    user.selected = 'n2';
    assert.deepEqual(await user.type('n1> incr a', 'incr a', 'multi', 'exec'), [
      ...Array(3).fill(`not sent: ${lostText}`),
      'not sent: the transaction at n1 was lost, and none of it ran',
    ]);
    assert.equal(take(), '');
    await user.type('incr a');
    assert.equal(take(), 'n2 opens, n2 incr a');
  });
}

test('during a transaction, a line reaches another node only if it names that node', async () => {
  const { user, take } = setUp();
  await user.type('n2> multi');
  const refusal =
    'not sent: a transaction is open at n2; end it with "n2> discard", or begin this line with "n1>"';
  assert.deepEqual(await user.type('incr a', 'leader> incr a'), [refusal, refusal]);
  await user.type('n1> get a', 'n2> discard', 'incr a');
  assert.equal(take(), 'n2 opens, n2 multi, n1 opens, n1 get a, n2 discard, n1 incr a');
});

test('a new connection gets the login and the database first, and at the same node its modes too', async () => {
  const { user, take, lose } = setUp();
  await user.type('select 1', 'hello 3 auth ann pw', 'raft reads local', 'select bad', 'auth bad');
  lose('n1');
  assert.equal(user.shown.at(-1), 'the connection to n1 was lost (gone)');
  take();
  await user.type('get a', 'n2> get a');
  const shared = (node: string) =>
    `${node} opens, ${node} auth ann pw, ${node} hello 3, ${node} select 1`;
  assert.equal(take(), `${shared('n1')}, n1 raft reads local, n1 get a, ${shared('n2')}, n2 get a`);
  await user.type('multi; select 2; exec', 'n2> get a', 'reset', 'n2> get a');
  assert.match(take(), /n2 select 2, n2 get a, n1 reset, n2 opens, n2 get a$/);
});

test('a line is not sent if the login is refused on its new connection, and AUTH is the way out', async () => {
  const { user, take, lose, refused } = setUp();
  await user.type('auth old', 'select 1');
  lose('n1');
  refused.push('old');
  take();
  assert.match((await user.type('incr a')).join(), /^not sent: n1 refused your earlier AUTH/);
  assert.doesNotMatch(take(), /incr/);
  await user.type('auth new', 'incr a');
  assert.equal(take(), 'n1 opens, n1 auth new, n1 select 1, n1 incr a');
});

test('a SELECT whose reply never came still holds, and a used RAFT SESSION is not sent again', async () => {
  const { user, take, lose } = setUp();
  const typed = user.type('raft session s 1; incr a; blpop q 0; select 4');
  await user.untilShown('OK');
  lose('n1');
  assert.deepEqual(await typed, [
    'OK (2 times)\nthe connection to n1 was lost (gone); a write may still take effect',
  ]);
  take();
  await user.type('incr a');
  assert.equal(take(), 'n1 opens, n1 select 4, n1 incr a');
});

test("a lesson's next step neither waits behind an earlier line nor inherits its read mode", async () => {
  const { user, take } = setUp();
  await user.type('select 1; raft reads local');
  const waiting = user.type('blpop q 0');
  user.session.startAfresh();
  assert.equal(user.shown.at(-1), 'new connection: RAFT READS at n1 no longer holds');
  take();
  assert.deepEqual(await user.type('get a'), ['OK']);
  assert.equal(take(), 'n1 opens, n1 select 1, n1 get a');
  user.session.cancel();
  assert.match((await waiting).join(), /^cancelled/);
});

test('a session after a reload keeps the database, refuses the open transaction, and has no password', async () => {
  const { user, connect, take } = setUp();
  await user.type('auth sesame', 'select 2', 'multi');
  const held = JSON.stringify(user.session.held);
  assert.doesNotMatch(held, /sesame/);
  const next = new Typist(healthy, connect);
  next.session.resume(JSON.parse(held));
  assert.deepEqual(next.shown, [
    lostText,
    'the login has ended with its connection; type AUTH again',
  ]);
  take();
  await next.type('incr a', 'discard', 'incr b');
  assert.equal(take(), 'n1 opens, n1 select 2, n1 incr b');
});

test('a line that is too long, would get no replies, or follows a hundred unanswered ones is not sent', async () => {
  const { user, take } = setUp();
  const replies = await user.type(`set a ${'é'.repeat(31 * 1024)}`, 'client reply off');
  assert.match(replies.join(), /^not sent: a line has at most 60 KiB.*,not sent: .* needs a reply/);
  assert.equal(take(), '');
  for (let count = 0; count < 100; count += 1) void user.type('blpop q 0');
  assert.deepEqual(await user.type('get a'), ['not sent: 100 lines are waiting for an answer']);
});
