import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failureLines, type LabStage, stagesOfVersion } from '../../../src/lab/harness/index.ts';
import { independentNodes } from '../independent/sets.ts';
import { caught } from './counted-nodes.ts';
import { plantedBugs } from './planted-bugs.ts';
import { assertCaught, assertPassesCleanly } from './search-checks.ts';

const mistakes = {
  ...plantedBugs.replication,
  ...(await independentNodes('second', 'harmful')),
  ...(await independentNodes('first', 'harmful')),
};

const kinds: [needs: string, stage: LabStage, name: string][] = [
  ['an even number of nodes', 'election', 'half-elects'],
  ['a long log', 'replication', 'a batch of ten skips the entries before it'],
  ['a bare majority', 'replication', 'vote-needs-term-and-length'],
  ['a completed PreVote round', 'replication', 'log-checked-only-in-pre-vote'],
  ['a restart at one particular step', 'persistence', 'term-from-append-unsaved'],
  ['a very late reply', 'kv', 'read-takes-earlier-ack'],
];

for (const [needs, stage, name] of kinds) {
  test(`the grader finds a bug that appears only with ${needs}, shrinks the failing run and names the cause`, () => {
    const NodeClass = mistakes[name];
    assert.ok(NodeClass);
    assertCaught(NodeClass, stage, 1);
  });
}

test('the grader gives no failure or warning to a correct Raft with PreVote, ReadIndex, pipelining and other extensions', async () => {
  const NodeClass = (await independentNodes('first', 'correct'))['streaming-library'];
  assert.ok(NodeClass);
  for (const stage of stagesOfVersion(2)) assertPassesCleanly(NodeClass, stage);
});

test('the grader catches this bug in a Raft with PreVote: a vote is not persisted unless the term also changes', async () => {
  const NodeClass = (await independentNodes('second', 'harmful', ['pre-vote']))[
    'vote-saved-only-with-term'
  ];
  assert.ok(NodeClass);
  assertCaught(NodeClass, 'persistence', 1);
});

test("the grader lists the nodes' last inputs when a cluster stalls and it finds no broken Raft rule", () => {
  const NodeClass = mistakes['leader-never-forgotten'];
  const failure = NodeClass && caught(NodeClass, 'election', 1)?.failure;
  assert.ok(failure);
  assert.match(failureLines(failure).join('\n'), /The last inputs:.* gets n\d's PreVote/s);
});
