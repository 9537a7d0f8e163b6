import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ConnectionTurns, turnMsMax } from '../../../src/node/server/sockets/connection-turns.ts';
import { PacedInput } from '../../../src/node/server/sockets/paced-input.ts';

class FakeSocket extends EventEmitter {
  readonly destroyed = false;
  isFlowing = true;
  readonly givenBack: Buffer[] = [];

  unshift(chunk: Buffer): void {
    assert.ok(!this.isFlowing, 'a flowing stream would emit the bytes at once');
    this.givenBack.push(chunk);
  }

  pause(): void {
    this.isFlowing = false;
  }

  resume(): void {
    this.isFlowing = true;
  }
}

test('a large block of socket input is parsed over several event loop turns before more is read', async () => {
  const socket = new FakeSocket();
  const parsed: Buffer[] = [];
  let nowMs = 0;
  socket.on('data', (chunk: Buffer) => {
    parsed.push(Buffer.from(chunk));
    nowMs += turnMsMax;
  });
  new PacedInput(socket as unknown as Socket, new ConnectionTurns(() => nowMs), 1024);
  const sent = Buffer.from(Array.from({ length: 10_000 }, (_, at) => at % 251));
  socket.emit('data', sent);
  for (let turns = 1; !socket.isFlowing; turns += 1) {
    assert.ok(parsed.length <= turns, `${parsed.length} pieces in ${turns} turns`);
    await nextTurn();
  }
  assert.deepEqual(Buffer.concat(parsed), sent);
  assert.equal(parsed.length, 10);
});

test('PacedInput pauses a socket and pushes new data back onto it while earlier input is still unparsed', () => {
  const socket = new FakeSocket();
  // Imitate Node's HTTP server, which resumes the socket for each piece of a body that it has parsed.
  socket.on('data', () => socket.resume());
  new PacedInput(socket as unknown as Socket, new ConnectionTurns(() => 0), 1024);
  socket.emit('data', Buffer.alloc(10_000));
  socket.resume();
  const second = Buffer.alloc(10_000);
  socket.emit('data', second);
  assert.deepEqual(socket.givenBack, [second]);
  assert.ok(!socket.isFlowing);
});

test('PacedInput.flush() immediately passes all queued socket input to the parser', () => {
  const socket = new FakeSocket();
  const parsed: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => parsed.push(chunk));
  const turns = new ConnectionTurns(() => 0);
  const input = new PacedInput(socket as unknown as Socket, turns, 1024);
  turns.yieldToNewClients();
  socket.emit('data', Buffer.alloc(3000));
  assert.equal(parsed.length, 0);
  input.flush();
  assert.equal(Buffer.concat(parsed).length, 3000);
});
