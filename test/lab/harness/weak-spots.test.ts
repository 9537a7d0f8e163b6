/** Tests that the search turns a state that only a wrong node reaches into a broken guarantee, without any luck. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labStages, powersOfStage } from '../../../src/lab/harness/index.ts';
import { Explorer } from '../../../src/lab/harness/search/explorer.ts';
import { goalOfPowers } from '../../../src/lab/harness/search/stages.ts';
import {
  attackOnWeakSpot,
  nodesUnsaved,
  restartUnsaved,
} from '../../../src/lab/harness/search/weak-spots.ts';
import { CountedNodes } from './counted-nodes.ts';
import {
  askVote,
  elected,
  electWith,
  getAt,
  heartbeatAt,
  replaced,
  sendAppend,
  setAt,
  timeoutAt,
  written,
} from './short-steps.ts';
import { entryOf, logFrom, play, type Scenario, slipping, withoutSlips } from './slips.ts';
import { SnapshotRaft } from './snapshot-raft.ts';

function explore(scenario: Scenario) {
  const nodes = new CountedNodes(SnapshotRaft);
  const explorer = new Explorer({ nodes: 3, seed: 1 }, powersOfStage('persistence'), () => true);
  play(scenario, explorer, nodes);
  return { nodes, explorer };
}

const otherLeaders = [
  ...replaced,
  setAt('n1', '1'),
  setAt('n2', '2'),
  sendAppend('n2', 'n3'),
  ...electWith('n3', 'n2'),
  setAt('n3', '3'),
  sendAppend('n3', 'n2'),
  heartbeatAt('n3'),
  sendAppend('n3', 'n2'),
];

const weakSpots: Record<string, readonly [Scenario, guarantee: string]> = {
  'a vote that is not on disk': [
    [timeoutAt('n1'), slipping(askVote('n1', 'n2'), { reports: { persist: ['currentTerm'] } })],
    'election-safety',
  ],
  'a confirmed entry that is not on disk': [
    [...elected, setAt('n1', '1'), slipping(sendAppend('n1', 'n2'), { reports: { persist: [] } })],
    'leader-completeness',
  ],
  'a write that was acknowledged too early': [
    [...elected, slipping(setAt('n1', '1'), { serves: ['c1'] })],
    'leader-completeness',
  ],
  'logs that agree in an entry but not before it': [
    [
      ...otherLeaders,
      slipping(sendAppend('n3', 'n1'), { sees: { prevLogTerm: 1, leaderCommit: 0 } }),
    ],
    'state-machine-safety',
  ],
};

function attacked(scenario: Scenario) {
  const { nodes, explorer } = explore(scenario);
  assert.equal(explorer.found, null);
  nodes.run(restartUnsaved(explorer));
  nodes.run(attackOnWeakSpot(explorer));
  return explorer.run;
}

for (const [what, [scenario, guarantee]] of Object.entries(weakSpots)) {
  test(`the search exposes ${what}, and takes no step if the nodes are correct`, () => {
    assert.equal(attacked(scenario).harms[0]?.guarantee, guarantee);
    assert.equal(attacked(withoutSlips(scenario)).trace.steps.length, scenario.length);
  });
}

test('the search notices a term, a vote or an entry that differs from the disk', () => {
  for (const reports of [
    { currentTerm: 2 },
    { votedFor: null },
    logFrom(1, entryOf(7)),
    logFrom(2, entryOf(1)),
  ]) {
    const { explorer } = explore([...written, slipping(getAt('n2'), { reports })]);
    assert.deepEqual(
      nodesUnsaved(explorer).map(({ id }) => id),
      ['n2'],
    );
  }
});

test('each stage adds one kind of action to the search, and asks for the progress that those actions allow', () => {
  const added = ['writes', 'restarts', 'reads', 'retries', 'snapshots'] as const;
  const powers = labStages.map(powersOfStage);
  for (const [count, power] of powers.entries())
    assert.deepEqual(
      added.filter((name) => power[name]),
      added.slice(0, count),
    );
  assert.deepEqual(powers.map(goalOfPowers), [
    'leader',
    'write',
    'write',
    'read',
    'retry',
    'retry',
  ]);
});
