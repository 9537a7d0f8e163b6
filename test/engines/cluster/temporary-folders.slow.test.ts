/**
 * Tests that a temporary cluster survives the OS job that deletes temporary files that have not
 * been read for days.
 */

import assert from 'node:assert/strict';
import { readdirSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { startCluster } from '../../../src/programs/library/index.ts';
import { until } from '../../helpers/leto.ts';

const dayMs = 24 * 60 * 60_000;

function filesIn(folder: string): string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return paths.map((path) => join(folder, path)).filter((path) => statSync(path).isFile());
}

/** Returns the files that the macOS cleanup job would delete at `atMs`, which are those not read for three days. */
function unreadFiles(folder: string, atMs: number): string[] {
  return filesIn(folder).filter((file) => statSync(file).atimeMs < atMs - 3 * dayMs);
}

test('a temporary cluster refreshes the access times of its files, and survives OS cleanup of temp files', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  const { dataDir } = cluster;
  await cluster.client().set('greeting', 'hello');
  for (let round = 0; round < 2; round += 1) {
    const old = new Date(Date.now() - 4 * dayMs);
    for (const file of filesIn(dataDir)) utimesSync(file, old, old);
    await until(() => unreadFiles(dataDir, Date.now()).length === 0);
  }
  // When a laptop wakes after two weeks, the cleanup runs before the cluster can refresh its files.
  for (const file of unreadFiles(dataDir, Date.now() + 14 * dayMs)) rmSync(file);
  await cluster.kill('n1');
  await cluster.restart('n1');
  assert.equal(await cluster.client().get('greeting'), 'hello');
});
