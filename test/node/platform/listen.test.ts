/** Listening on systems that let two programs share a port. */

import assert from 'node:assert/strict';
import { createServer } from 'node:net';
import { test } from 'node:test';
import { startListening } from '../../../src/node/platform/index.ts';
import { holdPort, reservePorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';

test('where ports can be shared, a port that already answers is refused before it is bound', async (t) => {
  const port = await holdPort(t);
  const server = endWithTest(t, createServer());
  const bind = t.mock.method(server, 'listen');
  for (const host of ['127.0.0.1', 'localhost', '0.0.0.0'])
    await assert.rejects(startListening(server, { host, port }, true), { code: 'EADDRINUSE' });
  assert.equal(bind.mock.callCount(), 0);
});

test('where ports can be shared, a port that does not answer is bound', async (t) => {
  const server = endWithTest(t, createServer());
  await startListening(server, { host: '127.0.0.1', port: await reservePorts(1) }, true);
  assert.ok(server.listening);
});
