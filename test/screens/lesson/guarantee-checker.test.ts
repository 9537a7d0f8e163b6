/** Tests GuaranteeChecker, which checks Raft's guarantees while a lesson runs. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LogEntryView } from '../../../src/core/control/index.ts';
import type { Term } from '../../../src/core/raft/index.ts';
import { GuaranteeChecker } from '../../../src/screens/lesson/guarantee-checker.ts';
import type { LessonScene } from '../../../src/screens/lesson/lesson-scene.ts';
import { clusterView, nodeView, report } from '../../core/control/fixtures.ts';
import { eventsOf } from '../picture/made-up.ts';

function entry(index: number, term: number, command: string, applied = true): LogEntryView {
  return { index, term, command, committed: applied, applied } as LogEntryView;
}

function sceneOf(
  view: LessonScene['view'],
  logs: Readonly<Record<string, LogEntryView[]>> = {},
): LessonScene {
  const all = Object.entries(logs).map(([id, entries]) => [id, { entries, values: {} }] as const);
  return { view, before: view, contents: new Map(all), replies: [], memory: {} };
}

function inTerm(term: number, startedAtMs = 1000): LessonScene['view'] {
  return clusterView(nodeView('n2', { startedAtMs, report: report({ term: term as Term }) }));
}

test('the Raft safety checker reports a node whose term decreases, unless the node restarted', () => {
  const checker = new GuaranteeChecker();
  assert.equal(checker.findViolation(sceneOf(inTerm(4))), null);
  assert.equal(checker.findViolation(sceneOf(inTerm(3, 2000))), null);
  assert.equal(
    checker.findViolation(sceneOf(inTerm(2, 2000))),
    'n2 went back from term 3 to term 2',
  );
});

test('two nodes applying different commands at the same index is a violation', () => {
  const checker = new GuaranteeChecker();
  const logs = { n1: [entry(1, 1, 'SET a 1')], n2: [entry(1, 2, 'SET a 2', false)] };
  assert.equal(checker.findViolation(sceneOf(clusterView(), logs)), null);
  const applied = { n2: [entry(1, 2, 'SET a 2')] };
  assert.match(
    checker.findViolation(sceneOf(clusterView(), applied)) ?? '',
    /^at index 1, n1 applied SET a 1 \(term 1\), but n2 applied SET a 2 \(term 2\)$/,
  );
});

test('the Raft safety checker does not blame Raft for conflicting entries once a disk has been set to fake fsync', () => {
  const events = [{ at: '', node: 'n1', event: 'diskChanged', fault: 'lying' } as never];
  const checker = new GuaranteeChecker();
  const logs = { n1: [entry(1, 1, 'SET a 1')], n2: [entry(1, 2, 'SET a 2')] };
  assert.equal(checker.findViolation(sceneOf({ ...clusterView(), events }, logs)), null);
  assert.equal(checker.heldGuarantees().length, 2);
});

test('heldGuarantees returns one sentence for each Raft guarantee that was checked and not violated', () => {
  const checker = new GuaranteeChecker();
  const leads = { at: '', node: 'n1', event: 'becameLeader', term: 2 } as never;
  checker.findViolation(
    sceneOf({ ...clusterView(), events: [leads] }, { n1: [entry(1, 1, 'no-op')] }),
  );
  assert.deepEqual(checker.heldGuarantees(), [
    'each term had at most one leader: n1 in term 2',
    'no node went back to a lower term while it ran',
    'no applied entry changed, and no two nodes applied different commands at the same index (indexes compared: 1)',
  ]);
});

test('two leaders of one term are a violation, and so is an applied entry that changes only its term or only its command', () => {
  const events = eventsOf([
    [1, 'n1', 'becameLeader'],
    [1, 'n1', 'becameLeader'],
    [2, 'n3', 'becameCandidate'],
    [3, 'n2', 'becameLeader'],
  ]);
  assert.equal(
    new GuaranteeChecker().findViolation(sceneOf({ ...clusterView(), events })),
    'n1 and n2 both led term 2',
  );
  for (const other of [entry(1, 2, 'SET a 1'), entry(1, 1, 'SET a 2')]) {
    const scene = sceneOf(clusterView(), { n1: [entry(1, 1, 'SET a 1')], n2: [other] });
    assert.match(new GuaranteeChecker().findViolation(scene) ?? '', /^at index 1/);
  }
});
