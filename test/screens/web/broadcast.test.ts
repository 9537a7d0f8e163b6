/**
 * Tests the messages sent to web pages. The sockets are fakes, so a slow page needs no slow
 * network.
 */

import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { WebSocket } from 'ws';
import { Broadcast } from '../../../src/screens/web/broadcast.ts';
import { Classroom } from '../../../src/screens/web/classroom.ts';
import { PageConnection } from '../../../src/screens/web/page-connection.ts';
import type { ServerMessage } from '../../../src/screens/web/protocol.ts';
import { WebTokens } from '../../../src/screens/web/web-tokens.ts';
import { FakeSource } from './fake-source.ts';

class FakeSocket extends EventEmitter {
  bufferedAmount = 0;
  readonly sent: string[] = [];
  readonly ping = () => this.sent.push('ping');
  readonly terminate = () => this.sent.push('terminate');

  close(code: number): void {
    this.sent.push(`close ${code}`);
    this.emit('close');
  }

  send(data: Buffer): void {
    this.sent.push((JSON.parse(String(data)) as ServerMessage).type);
    this.emit('sent');
  }
}

function join(broadcast: Broadcast): FakeSocket {
  const socket = new FakeSocket();
  broadcast.add(socket as unknown as WebSocket);
  return socket;
}

test('a page with a full send buffer is sent no updates, and gets the complete cluster state once the buffer drains', async () => {
  const source = new FakeSource();
  const broadcast = new Broadcast(source);
  const [slow, fast] = [join(broadcast), join(broadcast)];
  await once(fast, 'sent');
  slow.bufferedAmount = Number.MAX_SAFE_INTEGER;
  source.change({ type: 'speed', speed: 0.5 });
  await once(fast, 'sent');
  slow.bufferedAmount = 0;
  source.change({ type: 'speed', speed: 1 });
  await once(fast, 'sent');
  assert.deepEqual(fast.sent, ['view', 'changes', 'changes']);
  assert.deepEqual(slow.sent, ['view', 'view']);
});

test('the web server subscribes to cluster updates only while a page is connected', async () => {
  const source = new FakeSource();
  const broadcast = new Broadcast(source);
  assert.equal(source.isWatched, false);
  const page = join(broadcast);
  assert.equal(source.isWatched, true);
  page.emit('close');
  assert.equal(source.isWatched, false);
});

test('changes are sent together every 50 ms, and the whole state takes the place of 2000 of them or of a replaced cluster', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const source = new FakeSource();
  const broadcast = new Broadcast(source);
  const page = join(broadcast);
  const sentAfter = (changes: number, ms = 50) => {
    for (let count = 0; count < changes; count += 1) source.change({ type: 'speed', speed: 1 });
    t.mock.timers.tick(ms);
    return page.sent.splice(0).join();
  };
  assert.deepEqual(
    [sentAfter(1, 49), sentAfter(1, 1), sentAfter(1999), sentAfter(2000)],
    ['', 'view', 'changes', 'view'],
  );
  join(broadcast).emit('close');
  assert.deepEqual([sentAfter(0), sentAfter(1999)], ['', 'changes']);
  source.replace();
  assert.equal(sentAfter(0), 'view');
});

function connect(isGreeting: boolean): FakeSocket {
  const [socket, tokens] = [new FakeSocket(), new WebTokens()];
  new PageConnection(socket as unknown as WebSocket, {
    backend: new FakeSource(),
    tokens,
    classroom: null,
    onWelcome() {},
  });
  if (isGreeting)
    socket.emit('message', JSON.stringify({ type: 'hello', version: 2, token: tokens.presenter }));
  return socket;
}

test('a page is disconnected after five seconds without a token, or thirty without an answer to a ping', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  const [silent, page] = [connect(false), connect(true)];
  const sentAfter = (ms: number) => {
    t.mock.timers.tick(ms);
    return [silent, page].map(({ sent }) => sent.splice(0)).join('|');
  };
  assert.deepEqual([4999, 1, 24_999, 1].map(sentAfter), ['|welcome', 'close 4401|', '|', '|ping']);
  page.emit('pong');
  assert.deepEqual([30_000, 30_000].map(sentAfter), ['|ping', '|terminate']);
});

test('a page may have 32 requests of one kind under way at once', async (t) => {
  const page = connect(true);
  t.after(() => page.emit('close'));
  for (const count of [33, 32]) {
    page.sent.length = 0;
    for (let number = 0; number < count; number += 1)
      page.emit('message', JSON.stringify({ type: 'command', number, node: 'n1', line: 'ping' }));
    await setImmediate();
    assert.deepEqual(page.sent.sort(), [
      ...Array(32).fill('answer'),
      ...Array(count - 32).fill('failure'),
    ]);
  }
});

test('writes and actions that wait for stopped time do not lock out the action that resumes it', async (t) => {
  const page = connect(true);
  t.after(() => page.emit('close'));
  page.sent.length = 0;
  const say = (request: object) => page.emit('message', JSON.stringify({ number: 1, ...request }));
  for (let count = 0; count < 32; count += 1) {
    say({ type: 'command', node: 'n1', line: 'set a 1' });
    say({ type: 'act', line: 'snapshot n1' });
  }
  say({ type: 'act', line: 'speed 1' });
  await setImmediate();
  assert.deepEqual(page.sent, Array(65).fill('answer'));
});

test('a viewer may make twenty requests in ten seconds, and a page gets the state of the lesson only when it changes', (t) => {
  let nowMs = 5000;
  const due: (() => void)[] = [];
  t.mock.method(globalThis, 'setTimeout', (run: () => void) => ({ unref: () => due.push(run) }));
  t.mock.method(performance, 'now', () => nowMs);
  const classroom = new Classroom(new FakeSource().lessons, { addresses: [], isReachable: false });
  const [presenter, viewer, idle] = [new FakeSocket(), new FakeSocket(), new FakeSocket()];
  for (const page of [presenter, viewer, idle])
    classroom.add(page as unknown as WebSocket, page === presenter);
  const vote = () =>
    classroom.take(viewer as unknown as WebSocket, { type: 'vote', step: 1, choice: 0 });
  assert.throws(vote, /has not joined/);
  classroom.take(viewer as unknown as WebSocket, { type: 'join', voter: 'ann' });
  for (let count = 2; count < 20; count += 1) vote();
  nowMs += 9999;
  assert.throws(vote, /too many votes/);
  nowMs += 1;
  vote();
  due.shift()?.();
  presenter.bufferedAmount = 2 ** 20 + 1;
  viewer.emit('close');
  due.shift()?.();
  assert.deepEqual(
    [presenter, viewer, idle].map(({ sent }) => sent.join()),
    ['lessons,lessons,terminate', 'lessons,lessons', 'lessons'],
  );
});
