import assert from 'node:assert/strict';
import { getEventListeners, once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { test } from 'node:test';
import { ClientConnection } from '../../../src/node/client/index.js';
import { endWithTest } from '../../helpers/resources.js';

test('connections that share an abort signal add only one listener, and all close on abort', async (t) => {
  const server = endWithTest(
    t,
    createServer((socket) => socket.on('error', () => {}).resume()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const ending = new AbortController();
  const open = () => ClientConnection.open(address, 60_000, ending.signal);
  for (let count = 0; count < 12; count += 1) (await open()).close();
  const waiting = (await Promise.all([open(), open()])).map((one) => one.ask(['ping']));
  assert.equal(getEventListeners(ending.signal, 'abort').length, 1);
  ending.abort();
  await Promise.all(waiting.map((reply) => assert.rejects(reply, /the connection closed/)));
  await assert.rejects(open(), { name: 'AbortError' });
});

test('ClientConnection rejects every further command once the server has closed the connection', async (t) => {
  const server = endWithTest(
    t,
    createServer((socket) => socket.end()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const connection = await ClientConnection.open(address, 60_000);
  await assert.rejects(connection.ask(['ping']), /the connection closed/);
  await assert.rejects(connection.ask(['ping']), /the connection closed/);
});
