/**
 * Released rule sets must not change. replay-logs.ts says what to do when a log replays
 * differently.
 */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.js';
import { version } from '../../../src/programs/cli/own-files.js';
import { restore } from '../../core/kv/machine-state.js';
import { root } from '../style/source-files.js';
import { latestRelease } from './format-fixtures.js';
import { logsByCommit, testReplay } from './replay-logs.js';

testReplay(latestRelease);

test("every released version of the state machine's rules has a log fixture to replay", () => {
  // Until this version is released, its rule set may still change.
  const isReleased = existsSync(join(root, 'test/product/releases/surface', version));
  const released = isReleased ? allRuleSets : allRuleSets.slice(0, -1);
  const snapshots = [...logsByCommit.values()].map(([log]) => log?.snapshot ?? '');
  const applied = new Set(snapshots.map((snapshot) => restore([snapshot]).keyspace.rules));
  assert.deepEqual(
    released.filter((rules) => !applied.has(rules)),
    [],
  );
  allRuleSets.forEach(({ number }, at) => {
    assert.equal(number, at + 1);
  });
});

test('the 128 MiB limits of released rule sets, which no log fixture reaches, are unchanged', () => {
  assert.deepEqual(
    allRuleSets.slice(0, 2).map((rules) => [rules.grownBytesMax, rules.publishedBytesMax]),
    [
      [134_217_728, Number.POSITIVE_INFINITY],
      [134_217_728, 134_217_728],
    ],
  );
});
