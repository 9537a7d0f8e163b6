/**
 * Tests that the data folders and backups written by the latest release load completely in this build.
 * earlier-data.slow.test.ts covers older builds.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startCluster } from '../../../src/programs/library/index.ts';
import { quickElections } from '../../helpers/timing.ts';
import { dataFixtures } from './data-fixture.ts';
import { latestRelease } from './format-fixtures.ts';
import { restoreFixture, testDataFixtures, unpack } from './open-fixtures.ts';
import { withConnection } from './stored-state.ts';
import { knownVersions, versionsIn } from './stored-versions.ts';

testDataFixtures((commit) => commit === latestRelease);

test("the keys in the latest release's backup have been expiring since its date", async (t) => {
  const fixture =
    dataFixtures().find(({ commit, hasBackup }) => commit === latestRelease && hasBackup) ??
    assert.fail();
  const { dataDir, takenMs } = await restoreFixture(t, fixture);
  await using cluster = await startCluster({ ...quickElections, dataDir });
  const { port } = await cluster.leader();
  const leftSeconds = (await withConnection(port, (ask) => ask('ttl', 's:expire'))) as number;
  const expected = 400 * 86_400 - (Date.now() - takenMs) / 1000;
  assert.ok(Math.abs(Math.max(leftSeconds, 0) - Math.max(expected, 0)) < 600, `${leftSeconds} s`);
});

test('every storage format version that this build can read has a fixture', async (t) => {
  const found = new Set<string>();
  for (const fixture of dataFixtures()) {
    for (const version of await versionsIn(unpack(t, fixture))) found.add(version);
  }
  const advice = 'a new version needs a fixture: see run-write-fixtures.ts';
  assert.deepEqual([...found].sort(), knownVersions().sort(), advice);
});
