/** What pages are sent. The sockets are false ones, so that a slow page needs no slow network. */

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

test('a page that reads too slowly misses changes, and then gets a full view', async () => {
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

test('a cluster is watched only while there is a page', async () => {
  const source = new FakeSource();
  const broadcast = new Broadcast(source);
  assert.equal(source.isWatched, false);
  const page = join(broadcast);
  assert.equal(source.isWatched, true);
  page.emit('close');
  assert.equal(source.isWatched, false);
});
