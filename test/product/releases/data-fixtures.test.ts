/** The data and the backups of the latest release open whole. earlier-data.slow.test.ts opens those of other builds. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dataFixtures } from './data-fixture.js';
import { latestRelease } from './format-fixtures.js';
import { testDataFixtures, unpack } from './open-fixtures.js';
import { knownVersions, versionsIn } from './stored-versions.js';

testDataFixtures((commit) => commit === latestRelease);

test('the fixtures hold every version of every format that this build reads', async (t) => {
  const found = new Set<string>();
  for (const fixture of dataFixtures()) {
    for (const version of await versionsIn(unpack(t, fixture))) found.add(version);
  }
  const advice = 'a new version needs a fixture: see run-write-fixtures.ts';
  assert.deepEqual([...found].sort(), knownVersions().sort(), advice);
});
