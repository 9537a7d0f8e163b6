import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { test } from 'node:test';
import {
  askShellForLimit,
  parseDescriptorsMax,
  readDescriptorsMax,
} from '../../../src/node/platform/descriptor-limit.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import {
  admit,
  clientsWithin,
  keepReserve,
  reservedDescriptors,
} from '../../../src/node/server/sockets/descriptors.ts';
import { endWithTest } from '../../helpers/resources.ts';

test('parseDescriptorsMax reads the soft limit on open files', () => {
  const head = 'Limit                     Soft Limit           Hard Limit           Units     \n';
  const line = 'Max open files            4096                 524288               files     \n';
  assert.equal(parseDescriptorsMax(head + line), 4096);
  assert.equal(parseDescriptorsMax(line.replace('4096', 'unlimited')), Number.POSITIVE_INFINITY);
  assert.equal(parseDescriptorsMax(head), 256);
});

test('new clients are refused when the process nears its open file limit', () => {
  assert.equal(reservedDescriptors(128), 32);
  assert.equal(reservedDescriptors(20_000), 256);
  const admissions = [95, 96, 111, 112].map((descriptor) => admit(descriptor, 128));
  assert.deepEqual(admissions, ['accept', 'refuse', 'refuse', 'hangUp']);
  assert.equal(admit(-1, 128), 'accept');
  assert.equal(admit(50_000, Number.POSITIVE_INFINITY), 'accept');
});

test('the client limit is derived from the open file limit and capped at 10,000', () => {
  assert.equal(clientsWithin(256, 59), 256 - 64 - 60);
  assert.equal(clientsWithin(64, 60), 0);
  assert.equal(clientsWithin(Number.POSITIVE_INFINITY, 59), 10_000);
});

test('the open file limit that the server detects equals the limit that a shell reports', () => {
  // Windows has neither the limit nor the shell.
  assert.equal(readDescriptorsMax(), isWindows ? Number.POSITIVE_INFINITY : askShellForLimit());
});

test('a server closes a new connection if only the file descriptors reserved for storage and peers are left', async (t) => {
  const server = endWithTest(t, createServer());
  keepReserve(server, 1);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const client = endWithTest(t, connect(port, '127.0.0.1')).resume();
  // On Windows, a socket takes no file descriptor, so it stays open.
  if (isWindows) assert.equal((await once(server, 'connection'))[0].destroyed, false);
  else await once(client, 'close');
});
