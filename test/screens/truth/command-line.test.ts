/** The page's command line, with a server that the test plays. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorReply, integerReply, okReply, type Reply } from '../../../src/core/base/index.ts';
import { endedCode, writeArrivals } from '../../../src/screens/web/protocol.ts';
import { healthy } from '../tui/fixtures.ts';
import { type User, withLivePage } from './live-page.ts';

const input = '.command-line input';

async function type(user: User, ...lines: string[]): Promise<void> {
  for (const line of lines) {
    await user.fill(input, line);
    await user.fire('.command-line', 'submit');
  }
}

function answers(connection: number, ...replies: Reply[]) {
  const arrivals = writeArrivals(replies.map((reply) => ({ kind: 'answer', reply })));
  return { type: 'arrivals', connection, arrivals } as const;
}

test('the command line sends commands and verbs, and shows each reply below its command', () =>
  withLivePage(healthy(), async (user, server) => {
    await user.press(':');
    await type(user, ' incr a ', 'n2> set a 1', '', 'nope');
    await server.say(answers(2, errorReply('UNCERTAIN')), answers(1, integerReply(2n ** 62n + 1n)));
    assert.deepEqual(user.texts('.exchanges b'), ['n1> incr a', 'n2> set a 1', 'n1> nope']);
    assert.deepEqual(user.texts('.exchanges span'), [
      '(integer) 4611686018427387905',
      '(error) UNCERTAIN',
      'waiting for an answer …',
    ]);
    await user.click('Cancel');
    const kinds = user.attributes('.exchanges span', 'class');
    assert.deepEqual(kinds, ['success', 'uncertain', 'failure']);
    assert.deepEqual(server.received.at(-1), { type: 'disconnect', connection: 1 });
    await user.fill(input, 'kill lea');
    assert.deepEqual(user.texts('.command-line label'), [':']);
    assert.ok(await user.fire(input, 'keydown', { key: 'Tab' }));
    await user.fire('.command-line', 'submit');
    await user.press('p');
    const sent = ['n1> incr a', 'n2> set a 1', 'n1> nope', 'kill leader', 'pause n1'];
    assert.deepEqual(server.take(), sent);
  }));

test('the arrows recall earlier lines, but no password, and return to the draft', () =>
  withLivePage(healthy(), async (user) => {
    await type(user, 'get a', 'auth sesame', 'get b');
    await user.fill(input, 'dra');
    const shown = [];
    for (const key of ['Up', 'Up', 'Up', 'Down', 'Down', 'Down']) {
      await user.fire(input, 'keydown', { key: `Arrow${key}` });
      shown.push(Reflect.get(user.find(input), 'value'));
    }
    assert.deepEqual(shown, ['get b', 'get a', 'get a', 'get b', 'dra', 'dra']);
  }));

test('pasted lines wait for Enter, run in turn, and stop where the connection is lost', () =>
  withLivePage(healthy(), async (user, server) => {
    const clipboardData = { getData: () => 'multi\r\nincr a\n\nexec\nkill n2\n' };
    assert.ok(await user.fire(input, 'paste', { clipboardData }));
    assert.deepEqual(server.take(), []);
    await user.fire('.command-line', 'submit');
    assert.deepEqual(server.take(), ['n1> multi']);
    await server.say(answers(1, okReply));
    assert.deepEqual(user.texts('.command-line label > span'), ['n1(TX)>']);
    await server.close(1006);
    await user.wait(1000);
    await server.show(healthy());
    await type(user, 'incr b');
    assert.deepEqual(server.take(), ['n1> incr a']);
    assert.deepEqual(user.texts('.exchanges span').slice(1), [
      'the connection to n1 was lost (this page lost its server); a write may still take effect',
      'the transaction at n1 was lost with its connection; type DISCARD to go on',
      'not sent: 2 more lines',
      'not sent: the transaction at n1 was lost with its connection; type DISCARD to go on',
    ]);
  }));

test('a command or a verb that is too long for the server is not sent', () =>
  withLivePage(healthy(), async (user, server) => {
    const long = 'a'.repeat(70_000);
    await type(user, `set a ${long}`, `kill ${long}`);
    assert.deepEqual(server.take(), []);
    assert.match(String(user.texts('.exchanges span')), /^not sent: a line has at most 60 KiB/);
    assert.match(String(user.texts('.note.failure')), /^not sent: .* at most 64 KiB/);
  }));

test('a page that is told of the end of its cluster says so, and stops connecting', () =>
  withLivePage(healthy(), async (user, server) => {
    await server.close(endedCode);
    await user.wait(5000);
    assert.match(String(user.texts('.trouble')), /^The cluster has ended\. /);
    assert.equal(server.sockets.length, 1);
  }));

test('after ":", the line keeps the keys until its transaction has ended', () =>
  withLivePage(healthy(), async (user) => {
    const hasKeys = () => user.find(input) === user.find(input).ownerDocument.activeElement;
    await user.press(':');
    const states = [];
    for (const line of ['multi', 'incr a', 'exec']) {
      await type(user, line);
      states.push(hasKeys());
    }
    assert.deepEqual(states, [true, true, false]);
  }));
