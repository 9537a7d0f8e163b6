import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, toStatus, verbCompletions } from '../../../src/core/control/index.ts';
import { withExactNames } from '../../../src/core/control/planner/targets.ts';
import { statusTable } from '../../../src/programs/cli/cluster/verbs/status-table.ts';
import { keyLine } from '../../../src/screens/tui/bars/key-line.ts';
import { titleLines } from '../../../src/screens/tui/bars/title-line.ts';
import { arrange } from '../../../src/screens/tui/layout/arrange.ts';
import { helpPanel } from '../../../src/screens/tui/panels/help.ts';
import { inspectorPanel } from '../../../src/screens/tui/panels/inspector-panel.ts';
import { nodeCard } from '../../../src/screens/tui/panels/node-card.ts';
import { nodeTable } from '../../../src/screens/tui/panels/node-table.ts';
import { change, healthy, makeReport } from './fixtures.ts';
import { cutLink, linesOf, nowMs, sceneOf, textOf } from './panel-fixtures.ts';

const redis: ClusterView = {
  ...healthy(),
  nodes: healthy().nodes.map((node) => ({
    ...node,
    report: makeReport({ ...node.report, electionTimer: null }),
  })),
  events: [],
  supports: ['kill', 'transfer', 'isolate', 'heal', 'lines'],
};
const remote: ClusterView = { ...healthy(), supports: ['raft', 'guarantees', 'log', 'transfer'] };

function screenTexts(view: ClusterView): string {
  const scene = sceneOf(view);
  return textOf([
    ...titleLines(scene, 200),
    ...linesOf(nodeTable, scene, 200, 4),
    ...view.nodes.flatMap((node) => linesOf(nodeCard(node, 44), scene, 40, 7)),
    ...linesOf(inspectorPanel, scene, 200, 20),
    ...linesOf(helpPanel, scene, 200, 60),
    keyLine(scene, undefined, 200),
  ]);
}

test('for a Redis Sentinel cluster, the screen and status table say "master" and "epoch", and use no Raft vocabulary', () => {
  const ends = ['n2', 'n3'].flatMap((id) => [cutLink('n1', id), cutLink(id, 'n1')]);
  const view = { ...redis, links: ends };
  for (const text of [screenTexts(view), statusTable(toStatus(view, nowMs))]) {
    assert.match(text, /master n1 in epoch 2.*reaches 1 of 3 nodes/);
    assert.match(text, /offset/i);
    const words = text.replace('such as kill leader', '');
    assert.doesNotMatch(words, /leader|follower|\bterm\b|vote|commit|quorum|timer/i);
  }
});

test("a Redis Sentinel node's status has the same fields as a Raft node's, with null in those that apply only to Raft", () => {
  const [own, other] = [healthy(), redis].map((view) => toStatus(view, nowMs).nodes[0]);
  const unknown = {
    votedFor: null,
    lastLogTerm: null,
    commitIndex: null,
    lastApplied: null,
    snapshotIndex: null,
  };
  assert.deepEqual(other, { ...own, ...unknown, peers: [] });
});

test('terminal UI commands such as `kill` accept "master" for "leader" in a Redis Sentinel cluster', () => {
  assert.deepEqual(verbCompletions('kill m', redis), ['master']);
  const intent = { type: 'kill', target: 'Master' } as const;
  assert.deepEqual(withExactNames(redis, intent), { type: 'kill', target: 'leader' });
  assert.deepEqual(withExactNames(healthy(), intent), intent);
});

test('for a Redis Sentinel cluster, the log and messages panels are hidden, also during a lesson', () => {
  for (const size of [
    { columns: 80, rows: 24 },
    { columns: 160, rows: 50 },
  ]) {
    for (const isGuided of [false, true]) {
      const bands = arrange({ ...sceneOf(redis), isGuided }, size);
      const names = bands.flat().map(({ name }) => name);
      assert.ok(names.includes('nodes') && names.includes('events'), names.join());
      assert.ok(!names.includes('log') && !names.includes('messages'), names.join());
    }
  }
});

test('an unreachable remote leader is shown as unreachable, not as dead or as a lost quorum', () => {
  const text = screenTexts(change(remote, 'n1', { state: 'unreachable', error: 'no reply' }));
  assert.match(text, /leader n1 \(unreachable\) in term 2 +✗ 2 of 3 nodes reachable/);
  assert.doesNotMatch(text, /dead|crashed|quorum|writes/);
});
