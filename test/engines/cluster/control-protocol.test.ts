/**
 * Tests the message connection that both the client and the server of a cluster's control socket use.
 * control-client.slow.test.ts tests the rest of that socket.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { test } from 'node:test';
import { toMessageConnection } from '../../../src/engines/cluster/socket/control-protocol.ts';
import { endWithTest } from '../../helpers/resources.ts';

function timerCount(): number {
  return process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;
}

test('a control socket that closes in the middle of a message leaves no timer that keeps the process alive', async (t) => {
  const server = endWithTest(
    t,
    createServer((socket) => socket.end('Content-Length: 9\r\n\r\n{')),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const before = timerCount();
  const { port } = server.address() as AddressInfo;
  const socket = endWithTest(t, connect(port, '127.0.0.1'));
  const connection = toMessageConnection(socket);
  connection.listen();
  await once(socket, 'close');
  connection.dispose();
  assert.equal(timerCount(), before);
});
