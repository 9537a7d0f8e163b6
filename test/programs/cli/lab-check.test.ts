/** What `lab check` prints, and its exit code. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LabGrade } from '../../../src/lab/grader/index.ts';
import { CheckDisplay } from '../../../src/programs/cli/cluster/lab/check-display.ts';
import { stub } from '../../engines/cluster/fakes.ts';
import { capture, linesOf, programInProcess } from './in-process.ts';

async function shown(
  passed: readonly string[],
  change: { [Name in keyof LabGrade]?: unknown } = {},
) {
  const stages = passed.map((stage) => ({ stage, status: 'passed' }));
  const grade = stub<LabGrade>({ stages, failure: null, file: null, departures: [], ...change });
  const show = () => new CheckDisplay(false).showGrade(grade, (stage) => `again ${stage}`);
  return linesOf((await capture(show).ended).stdout);
}

const departures = ['a', 'b', 'c', 'd'].map((rule) => ({ rule, lines: [`broke ${rule}`] }));

test('a check that passes names the next stage, and says why it left out the stages with snapshots', async () => {
  assert.deepEqual(await shown(['election']), ['Next: --stage replication']);
  assert.deepEqual(await shown(['kv']), ['Next: --stage retries']);
  assert.deepEqual(await shown(['election', 'snapshots']), ['All stages passed.']);
  assert.match(
    (await shown(['election', 'kv'])).join(),
    /passed\.,To go further: --stage retries,.* were not checked/,
  );
  assert.match(
    (await shown(['snapshots'], { wholeMessages: true })).join(),
    /With --whole-messages, the lab cut no message short/,
  );
});

test('a check shows three warnings at most, and does not repeat the cause of its failure among them', async () => {
  assert.deepEqual(await shown(['snapshots'], { departures }), [
    ...['broke a', 'broke b', 'broke c', '--json lists all 4 warnings.'],
    'A warning did no harm in these runs, but may in others. --strict fails on it.',
  ]);
  const stages = [
    { stage: 'election', status: 'passed' },
    { stage: 'kv', status: 'failed' },
  ];
  const failure = { cause: { rule: 'b' }, lines: ['the steps'] };
  assert.deepEqual(await shown([], { departures, stages, failure, file: process.cwd() }), [
    ...['broke a', 'broke c', 'broke d', 'kv FAILED', 'the steps'],
    ...['To watch it, open this file in a browser:', process.cwd()],
    ...['To replay it, or to test your fix, run:', 'again kv'],
  ]);
});

test('a node that exits at once fails the check, which prints the command to repeat it with the same options', async (t) => {
  const flags = '--stage replication --seed 0 --strict --whole-messages --timeout 60 --no-save --';
  const { code, stdout } = await programInProcess(t).run(
    'lab',
    'check',
    ...flags.split(' '),
    process.execPath,
    '--version',
  );
  assert.equal(code, 1);
  assert.match(
    stdout,
    /^Checking .*, with seed 0\.\nWith --whole-messages, .*\nreplication +FAILED\n/,
  );
  assert.doesNotMatch(stdout, /time limit|To watch it/);
  assert.ok(stdout.includes(` lab check ${flags} `), stdout);
});
