/** Data from older versions. The folder `leto-0.1.0` was written by `leto` version 0.1.0. */

import assert from 'node:assert/strict';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { LetoNodes } from '../../helpers/leto.ts';

const oldData = fileURLToPath(new URL('leto-0.1.0', import.meta.url));

test('a node starts from the snapshot, log and membership written by version 0.1.0', async (t) => {
  const nodes = await LetoNodes.create(t);
  await cp(oldData, join(nodes.folder, 'id1'), { recursive: true });
  const backup = nodes.run(1, '-backup', join(nodes.folder, 'backup'));
  assert.equal(await backup.ended(), 0, backup.log);
  const node = nodes.run(1);
  assert.equal(await nodes.leader(1), 1);
  const keys = ['greeting', 'counter', 'binary', 'temporary'] as const;
  assert.deepEqual(await nodes.ask(1, 'mget', ...keys), ['hello world', '2', null, 'x']);
  assert.ok(Number(await nodes.ask(1, 'ttl', 'temporary')) > 0);
  assert.equal(await nodes.ask(1, 'lpush', 'list', 'new'), 1);
  await nodes.join(2, 1);
  await nodes.waitForReply(2, 'hello world', 'get', 'greeting');
  await node.end('SIGTERM');

  const restored = nodes.run(3, '-restore', join(nodes.folder, 'backup'));
  await restored.waitForLog(/id3 is running/);
  await nodes.waitForReply(3, 'hello world', 'get', 'greeting');
});
