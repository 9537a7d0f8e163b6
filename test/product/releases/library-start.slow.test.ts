/** Release 7d4de23 started a cluster however slowly its time ran: see library-helpers.ts. */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../helpers/resources.ts';
import { startCluster } from './library-helpers.ts';

test('a cluster starts although its next election is more than half a minute away', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  // Only a new cluster elects its leader at once.
  await (await startCluster({ port: 0, dataDir })).close();
  await using cluster = await startCluster({
    port: 0,
    dataDir,
    speed: 0.01,
    electionTimeoutMs: [310, 400],
  });
  assert.equal(cluster.status().speed, 0.01);
});
