/** The Redis client behind the terminal UI's `:` prompt, tested against a fake node. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type TestContext, test } from 'node:test';
import { type ClusterHandle, nodeId } from '../../../src/core/control/index.ts';
import { withClient } from '../../../src/programs/cli/cluster/show/web-page.ts';
import { endWithTest } from '../../helpers/resources.ts';

/** A cluster of one node, whose RESP port answers each request with the next of `replies`, and then closes. */
async function nodeThatReplies(t: TestContext, ...replies: string[]) {
  const received: string[] = [];
  const server = createServer((socket) => {
    socket.on('data', (data) => {
      received.push(data.toString());
      socket.write(replies.shift() ?? '');
      if (replies.length === 0) socket.end();
    });
  });
  endWithTest(t, server).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return { cluster: clusterOf(port), received };
}

function clusterOf(respPort: number | null) {
  const node = { id: 'n1', host: '127.0.0.1', respPort };
  return { view: () => ({ nodes: [node], speed: 1 }) } as unknown as ClusterHandle;
}

const get = { node: nodeId('n1'), text: 'n1> get a', commands: [['get', 'a']] };

test('a command is sent to the RESP port of the node, and its reply is returned', async (t) => {
  const node = await nodeThatReplies(t, '$1\r\nb\r\n');
  const shown = await withClient(node.cluster, {}).sendCommand(get);
  assert.deepEqual(shown, { lines: ['"b"'], isFailure: false });
  assert.deepEqual(node.received, ['*2\r\n$3\r\nget\r\n$1\r\na\r\n']);
});

test("with a password, AUTH is sent first, and only the command's reply is returned", async (t) => {
  const node = await nodeThatReplies(t, '+OK\r\n', '-ERR no\r\n');
  const shown = await withClient(node.cluster, {
    password: 'sécret',
  }).sendCommand(get);
  assert.deepEqual(shown, { lines: ['(error) ERR no'], isFailure: true });
  assert.match(node.received.join(''), /^\*2\r\n\$4\r\nauth\r\n\$7\r\nsécret\r\n/);
});

test('nothing is sent after a named user was refused, because it could run as the default user', async (t) => {
  const node = await nodeThatReplies(t, '-WRONGPASS no\r\n');
  const sent = withClient(node.cluster, { user: 'ann', password: 'x' }).sendCommand(get);
  await assert.rejects(sent, /WRONGPASS no; the user "ann" was refused; .* --password-file$/);
  assert.deepEqual(node.received, ['*3\r\n$4\r\nauth\r\n$3\r\nann\r\n$1\r\nx\r\n']);
});

test('sending a command to a node that disconnects or has no port fails with an error that names the node', async (t) => {
  const node = await nodeThatReplies(t, '');
  const failure = { code: 'LETO_NODE_STATE', message: /^n1 does not answer: / };
  await assert.rejects(withClient(node.cluster, {}).sendCommand(get), failure);
  await assert.rejects(withClient(clusterOf(null), {}).sendCommand(get), failure);
});
