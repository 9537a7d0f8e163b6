/**
 * The rules for executing commands are versioned ("rule sets"), and a released version must never change.
 * replay-logs.ts says what to do when a saved log replays differently.
 */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { version } from '../../../src/programs/cli/own-files.ts';
import { restore } from '../../core/kv/machine-state.ts';
import { root } from '../style/source-files.ts';
import { latestRelease } from './format-fixtures.ts';
import { logsByCommit, testReplay } from './replay-logs.ts';

testReplay(latestRelease);

test("a Raft log fixture exists for every released version of the state machine's behavior", () => {
  // Until the current package version is released, the newest version of the command rules may still change, so it
  // needs no fixture yet.
  const isReleased = existsSync(join(root, 'test/product/releases/surface', version));
  const released = isReleased ? allRuleSets : allRuleSets.slice(0, -1);
  const snapshots = [...logsByCommit.values()].map(([log]) => log?.snapshot ?? '');
  const applied = new Set(snapshots.map((snapshot) => restore([snapshot]).keyspace.rules));
  const unrecorded = released.find((rules) => !applied.has(rules));
  const remedy = isReleased
    ? `Version ${version} is already released, so raise the package's version with "npm version minor --no-git-tag-version", ` +
      'as in step 2 of docs/internals/releasing.md. If you are making this release, record its fixtures in step 4.'
    : 'Only the newest rule set may be unreleased, so make your change in that one instead of adding another.';
  if (unrecorded)
    assert.fail(
      `Rule set ${unrecorded.number} needs a fixture if it is part of a release. ${remedy}`,
    );
  allRuleSets.forEach(({ number }, at) => {
    assert.equal(number, at + 1);
  });
});

test('the limits on how many bytes a Lua script may store or publish keep their released values', () => {
  assert.deepEqual(
    allRuleSets.slice(0, 2).map((rules) => [rules.grownBytesMax, rules.publishedBytesMax]),
    [
      [134_217_728, Number.POSITIVE_INFINITY],
      [134_217_728, 134_217_728],
    ],
  );
});
