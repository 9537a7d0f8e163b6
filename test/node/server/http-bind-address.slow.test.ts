/** Tests an HTTP server on a loopback address other than 127.0.0.1. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HttpNode } from './http-node.ts';
import { startLeader } from './test-node.ts';

const addresses = { skip: process.platform !== 'linux' && 'loopback has one address here' };

test('the HTTP server accepts its bind address in the Host header', addresses, async (t) => {
  const node = await startLeader(t, { settings: { httpHost: '127.0.0.2' } });
  const http = await HttpNode.start(t, node);
  const client = await http.connect('127.0.0.2');
  client.write('GET /healthz HTTP/1.1\r\nHost: 127.0.0.2\r\nConnection: close\r\n\r\n');
  assert.match(await client.closed(), /^HTTP\/1.1 200 OK\r\n/);
});
