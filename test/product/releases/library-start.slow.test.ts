/**
 * In release 7d4de23, startCluster succeeded no matter how slow the cluster's clock was set, and it must still do so.
 * library-helpers.ts explains the rules for these tests.
 */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../helpers/resources.js';
import { startCluster } from './library-helpers.js';

test('startCluster resolves even if a slowed clock delays the first election by over 30 seconds', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  // Create the cluster's data in an earlier run, because a brand-new cluster elects its leader without waiting for an
  // election timeout.
  await (await startCluster({ port: 0, dataDir })).close();
  await using cluster = await startCluster({
    port: 0,
    dataDir,
    speed: 0.01,
    electionTimeoutMs: [310, 400],
  });
  assert.equal(cluster.status().speed, 0.01);
});
