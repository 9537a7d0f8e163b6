/** Compares Raft with real Redis in failovers, for as many scenes as can share one fault. The nightly tier has them all. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { compareEngines } from './failover-comparison.ts';
import { keptDifferences } from './failover-differences.ts';
import { allScenes, deletionIn } from './failover-scenes.ts';

const scenes = allScenes().filter((scene) => deletionIn(scene) === -1);
const calls = [...new Set(scenes.map(({ call }) => call))];
const forms = [...new Set(scenes.map(({ form }) => form))];

// Each call is sent in two or three of its forms.
compareEngines(
  scenes.filter(
    ({ call, form, after }) =>
      after.length === 0 || (calls.indexOf(call) + forms.indexOf(form)) % 5 === 0,
  ),
);

test('each difference that the comparison accepts has a row in the table of failovers', () => {
  const page = readFileSync('docs/reference/compatibility.md', 'utf8');
  const [, table = ''] = /### Failovers\n(.*?)\n#/s.exec(page) ?? [];
  for (const row of Object.keys(keptDifferences)) assert.ok(table.includes(`\n| ${row} |`), row);
});
