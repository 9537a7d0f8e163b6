/**
 * Tests that the data folders and backups written by the latest release load completely in this build.
 * earlier-data.slow.test.ts covers older builds.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataFixtures } from './data-fixture.ts';
import { latestRelease } from './format-fixtures.ts';
import { testDataFixtures, unpack } from './open-fixtures.ts';
import { knownVersions, versionsIn } from './stored-versions.ts';

testDataFixtures((commit) => commit === latestRelease);

test('every storage format version that this build can read has a fixture', async (t) => {
  const found = new Set<string>();
  for (const fixture of dataFixtures()) {
    for (const version of await versionsIn(unpack(t, fixture))) found.add(version);
  }
  const advice = 'a new version needs a fixture: see run-write-fixtures.ts';
  assert.deepEqual([...found].sort(), knownVersions().sort(), advice);
});
