/** Tests the report that `stress` prints when the nodes agree, when they differ, and when the run fails. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StressPhase, StressRun } from '../../../src/programs/check/index.ts';
import {
  stressText,
  toStressReport,
} from '../../../src/programs/cli/cluster/measure/stress-report.ts';

const options = { entries: 5000, clients: 4, batch: 50 };

function phase(after: string, change: Partial<StressPhase> = {}): StressPhase {
  return {
    after,
    nodes: ['n1', 'n2', 'n3'],
    commitIndex: 5001,
    term: 1,
    log: { from: 1, to: 5001 },
    keys: 5000,
    differences: [],
    ...change,
  };
}

function report(change: Partial<StressRun> = {}) {
  const stages = [phase('the inserts'), phase('a restart'), phase('the loss of a disk')];
  const insertion = { insertMs: 1250, resent: 0 };
  return toStressReport({ insertion, stages, failures: [], ...change }, options);
}

test('when all nodes agree, the stress test report lists what was compared and ends with "ok"', () => {
  const equal = report();
  assert.equal(equal.ok, true);
  const lines = stressText(equal).split('\n');
  assert.deepEqual(lines.slice(0, 2), [
    'after the inserts: all committed up to 5001 in term 1',
    '  equal on n1, n2 and n3: entries 1 to 5001 of the log; 5000 keys with their values',
  ]);
  assert.deepEqual(lines.slice(-2), ['5000 entries in 1.25 s: 4000 entries/s', 'ok']);
});

test('the stress test report says when it could not compare log entries because they had been evicted from memory', () => {
  const stages = [phase('a', { log: { from: 4000, to: 5001 } }), phase('b', { log: null })];
  const text = stressText(report({ stages }));
  assert.match(text, /entries 4000 to 5001 of the log \(earlier ones have left the memory\)/);
  assert.match(text, /no entries of the log, since all have left the memory/);
});

test('when nodes differ, the stress test report lists the differences and ends with "NOT ok"', () => {
  const stages = [phase('the inserts', { differences: ['n2: key entry:3 is missing'] })];
  const differing = report({ stages });
  assert.equal(differing.ok, false);
  assert.deepEqual(stressText(differing).split('\n'), [
    'after the inserts the nodes differ:',
    '  n2: key entry:3 is missing',
    '5000 entries in 1.25 s: 4000 entries/s',
    'NOT ok',
  ]);
});

test('a stress test is reported as failed if a node crashed or the test ended early', () => {
  const failed = report({ failures: ['n3 crashed: it is broken'] });
  assert.equal(failed.ok, false);
  assert.match(stressText(failed), /\nn3 crashed: it is broken\n/);
  assert.equal(report({ stages: [phase('the inserts')] }).ok, false);
  const early = report({ stages: [], insertion: null, failures: ['no leader'] });
  assert.equal(stressText(early), 'no leader\nNOT ok');
});
