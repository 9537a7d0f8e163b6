/**
 * Tests that a server starts only a few TLS handshakes at a time, and only once their first message
 * is complete.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { createServer as createTlsServer } from 'node:tls';
import { listen } from '../../../src/node/platform/index.ts';
import { paceHandshakes } from '../../../src/node/transport/index.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { RawClient } from './raw-peer.ts';
import { host } from './tcp-network.ts';

const record = Buffer.from([0x16, 3, 1, 0, 2, 7, 8]);

const turn = () => new Promise(setImmediate);

test('at most four TLS handshakes start per event loop turn when many clients connect together', async (t) => {
  const begun: PassThrough[] = [];
  const own = endWithTest(
    t,
    createServer((socket) => begun.push(socket as never)),
  );
  const server = paceHandshakes(own);
  const sockets = Array.from({ length: 60 }, () => new PassThrough());
  for (const socket of sockets) {
    server.emit('connection', socket);
    socket.write(record);
  }
  while (begun.length < sockets.length) {
    const before = begun.length;
    await turn();
    assert.ok(begun.length - before <= 4, `${begun.length - before} began at once`);
  }
  assert.deepEqual(begun[0]?.read(), record);
});

test("the server does not start a TLS handshake until the client's first TLS record has fully arrived", async (t) => {
  const begun: PassThrough[] = [];
  const own = endWithTest(
    t,
    createServer((socket) => begun.push(socket as never)),
  );
  const server = paceHandshakes(own);
  const [slow, gone] = [new PassThrough(), new PassThrough()];
  for (const socket of [slow, gone]) server.emit('connection', socket);
  slow.write(record.subarray(0, 6));
  gone.end(record.subarray(0, 4));
  while (!gone.destroyed) await turn();
  assert.equal(begun.length, 0);
  slow.write(record.subarray(6));
  while (begun.length === 0) await turn();
  assert.deepEqual(begun, [slow]);
  assert.deepEqual(slow.read(), record);
});

test('a connection is closed when its TLS handshake times out after the first record', async (t) => {
  const server = paceHandshakes(endWithTest(t, createTlsServer({ handshakeTimeout: 1 })));
  const port = await listen(server, { host, port: 0, flag: '--port' });
  const failed = once(server, 'tlsClientError');
  (await RawClient.connect(t, port)).write(record);
  const [{ code }, socket] = await failed;
  assert.deepEqual([code, socket.destroyed], ['ERR_TLS_HANDSHAKE_TIMEOUT', true]);
});
