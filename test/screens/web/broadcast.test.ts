/**
 * Tests the messages sent to web pages. The sockets are fakes, so a slow page needs no slow
 * network.
 */

import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { test } from 'node:test';
import type { WebSocket } from 'ws';
import { Broadcast } from '../../../src/screens/web/broadcast.js';
import type { ServerMessage } from '../../../src/screens/web/protocol.js';
import { FakeSource } from './fake-source.js';

class FakeSocket extends EventEmitter {
  bufferedAmount = 0;
  readonly sent: ServerMessage['type'][] = [];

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
