/** Grades nodes whose plumbing tries to weaken the check. obstacles.test.ts has the evasions that one run shows. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { gradeProgram, type LabCheckOptions } from '../../../src/lab/grader/index.ts';
import {
  type LabStage,
  PaperRaft,
  trialRoundsMax,
  trialsOf,
} from '../../../src/lab/harness/index.ts';
import { NoOpRaft } from '../harness/correct-variants.ts';
import { type AnyNodeClass, CountedNodes } from '../harness/counted-nodes.ts';
import { deafAmidFaults, evading, renaming, silentAmidFaults } from '../harness/evasions.ts';
import { SnapshotRaft } from '../harness/snapshot-raft.ts';
import { runInProcess } from './in-process.ts';

/** With whole messages, its no-op would always travel with the old entries, and hide the mistake. */
class Figure8Raft extends NoOpRaft {
  override mayCommit = () => true;
}

function grade(
  t: TestContext,
  NodeClass: AnyNodeClass,
  stage: LabStage,
  options: Partial<LabCheckOptions> = {},
) {
  runInProcess(t, () => new CountedNodes(NodeClass));
  return gradeProgram({ command: ['in-process'], stages: [stage], ...options });
}

test('a node cannot turn cut messages off', async (t) => {
  const NodeClass = evading(Figure8Raft, { reports: () => ({ wholeMessages: true }) });
  const { failure, wholeMessages } = await grade(t, NodeClass, 'replication');
  assert.match(failure?.cause?.rule ?? '', /Figure 8/);
  assert.equal(wholeMessages, undefined);
});

test("the grader's option turns cut messages off", async (t) => {
  const { passed, wholeMessages } = await grade(t, Figure8Raft, 'replication', {
    wholeMessages: true,
  });
  assert.deepEqual([passed, wholeMessages], [true, true]);
});

test('a node that renames a message fails, with the shortest example and without warnings about other rules', async (t) => {
  const { failure, departures } = await grade(
    t,
    evading(PaperRaft, renaming('RequestVote')),
    'election',
  );
  assert.equal(failure?.guarantee, 'program');
  assert.match(
    failure.lines.join('\n'),
    /^No pass: n\d uses MyRequestVote in place of RequestVote\.\n {2}The step: .*They must have these names.*passes no node that breaks this rule\.$/s,
  );
  assert.deepEqual([failure.trace.steps.length, departures], [2, []]);
});

test('a node cannot take back its version of the protocol in some runs', async (t) => {
  const NodeClass = evading(SnapshotRaft, {
    reports: (_, { init }) => init.nodeIds.length > 3 && { protocolVersion: 2 },
  });
  const { failure } = await grade(t, NodeClass, 'snapshots');
  assert.match(
    failure?.text ?? '',
    /with version 2 of the protocol, but the program first declared version 3/,
  );
});

for (const [name, Base, evasion, stage, aim] of [
  [
    'ignores votes amid faults',
    PaperRaft,
    deafAmidFaults('RequestVoteReply'),
    'election',
    'elections',
  ],
  [
    'does so only in large clusters',
    PaperRaft,
    deafAmidFaults('RequestVoteReply', 4),
    'election',
    'elections',
  ],
  ['answers no client amid faults', SnapshotRaft, silentAmidFaults, 'retries', 'retries'],
] as const) {
  test(`a node that ${name} gets all rounds of trials, and no pass`, async (t) => {
    let trials = 0;
    const { failure, stages } = await grade(t, evading(Base, evasion), stage, {
      onProgress: ({ done }) => {
        trials = done;
      },
    });
    assert.deepEqual([stages[0]?.status, stages[0]?.unreached], ['failed', [aim]]);
    assert.match(failure?.text ?? '', new RegExp(`^The lab could cause too few ${aim}`));
    const rounds = Array.from({ length: trialRoundsMax }, (_, round) => trialsOf(stage, 1, round));
    assert.equal(trials, rounds.flat().length);
  });
}
