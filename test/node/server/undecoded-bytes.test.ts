import assert from 'node:assert/strict';
import { Socket } from 'node:net';
import { test } from 'node:test';
import {
  UndecodedBytes,
  undecodedBytesMax,
} from '../../../src/node/server/sockets/undecoded-bytes.ts';

for (const [chunkBytes, count] of [
  [64, undecodedBytesMax / 64 + 1],
  [undecodedBytesMax, 2],
] as const) {
  test(`the server pauses a socket when ${count} chunks of ${chunkBytes} bytes await parsing, and resumes it as they drain`, () => {
    const socket = new Socket();
    const input = new UndecodedBytes(socket);
    const chunks = Array.from({ length: count }, (_, at) => Buffer.alloc(chunkBytes, at));
    for (const chunk of chunks) {
      assert.ok(!socket.isPaused());
      input.add(chunk);
    }
    const taken: Buffer[] = [];
    while (socket.isPaused()) taken.push(input.take());
    assert.ok(!input.isEmpty, 'the rest may wait for long, and a paused socket notices no reset');
    assert.ok(count * chunkBytes - Buffer.concat(taken).length <= undecodedBytesMax);
    while (!input.isEmpty) taken.push(input.take());
    assert.deepEqual(Buffer.concat(taken), Buffer.concat(chunks));
  });
}
