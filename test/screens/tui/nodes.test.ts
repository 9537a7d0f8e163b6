import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { type LogIndex, nodeId } from '../../../src/core/raft/index.ts';
import { compose } from '../../../src/screens/tui/layout/compose.ts';
import type { Size } from '../../../src/screens/tui/layout/layout.ts';
import { faultLine } from '../../../src/screens/tui/panels/node-faults.ts';
import { nodeTable } from '../../../src/screens/tui/panels/node-table.ts';
import type { Scene } from '../../../src/screens/tui/scene.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { cutLine } from '../../../src/screens/tui/text/format.ts';
import { type Frame, frameColumns, frameRows } from '../../../src/screens/tui/text/frame.ts';
import { change, crash, election, healthy, makeNode, makeReport } from './fixtures.ts';
import { show } from './harness.ts';
import { cutLink, frameText, linkOf, partitioned, sceneOf } from './panel-fixtures.ts';

const small = { columns: 80, rows: 24 };
const sizes = [small, { columns: 120, rows: 35 }, { columns: 200, rows: 50 }];

/** Returns the node cards, or the node table, with lines truncated as on the screen. */
function framesOf(given: Scene, size: Size = small): Frame[] {
  const { scene, bands } = compose(given, null, size);
  return bands
    .flat()
    .filter(({ name }) => name === 'nodes')
    .map(({ panel, columns, rows }) => {
      const frame = panel.draw(scene, columns - frameColumns, rows - frameRows);
      const lines = frame.lines.slice(0, rows - frameRows);
      return { ...frame, lines: lines.map((line) => cutLine(line, columns - frameColumns)) };
    });
}

/** Returns the text of each node's card or row. */
function textsOf(scene: Scene, size: Size = small): string[] {
  return framesOf(scene, size).flatMap((frame) =>
    frame.border ? frameText(frame) : frame.lines.map(paintPlain),
  );
}

/** n1 is isolated, n2 has crashed, n3 is paused, and every disk lies. */
function withFaults(view: ClusterView): ClusterView {
  const links = view.nodes.slice(1).flatMap(({ id }) => [cutLink('n1', id), cutLink(id, 'n1')]);
  const disks = view.nodes.map(({ id }) => ({ node: id, type: 'lying' as const }));
  const down = change(change(view, 'n2', { state: 'dead', error: 'no space' }), 'n3', {
    state: 'paused',
  });
  return { ...down, links, faults: { ...view.faults, disks } };
}

for (let count = 1; count <= 9; count += 1) {
  test(`in a ${count}-node cluster, each node shows its role, term, indexes and port, with or without faults`, () => {
    for (const [view, roles] of [
      [healthy(count), ['LEADER']],
      [withFaults(healthy(count)), ['LEADER', 'CRASHED', 'PAUSED']],
    ] as const) {
      for (const size of [...sizes, { columns: 60, rows: 15 }]) {
        const texts = textsOf(sceneOf(view), size);
        assert.equal(texts.length, count);
        for (const [at, text] of texts.entries()) {
          assert.match(text, /term 2\b|\s2 +1207/);
          assert.match(text, /last +1207\s+commit +1206|1207 +1206/);
          for (const fact of [`n${at + 1}`, roles[at] ?? 'follower', `:${5379 + at}`])
            assert.ok(text.includes(fact), text);
        }
      }
    }
  });
}

test('the port of a node with a long name is still visible', async (t) => {
  const nodes = [1, 2, 3, 4, 5].map((number) => makeNode(number, { id: nodeId(`leto-${number}`) }));
  const shown = await show({ ...healthy(), nodes }, small);
  t.after(shown.close);
  for (const { respPort } of nodes)
    assert.ok(shown.screen().includes(`:${respPort}`), shown.screen());
});

test('nodes are shown in a table only when their cards do not fit', () => {
  const countsOf = (nodes: number) =>
    sizes.map((size) => framesOf(sceneOf(healthy(nodes)), size).length);
  assert.deepEqual(countsOf(5), [5, 5, 5]);
  assert.deepEqual(countsOf(9), [1, 1, 9]);
});

test('when not all nodes fit in the table, the selected node stays visible and a line says how many are hidden', () => {
  const scene = sceneOf(healthy(9), { selected: nodeId('n8') });
  assert.match(frameText(nodeTable.draw(scene, 76, 4)), /\n▸n8 .*\n and 6 more nodes/);
});

test("the terminal UI draws a thick border only around the latest term's leader, and a dashed border around a dead node", () => {
  const scene = sceneOf(partitioned());
  assert.deepEqual(
    framesOf(scene).map(({ border }) => border?.shape),
    ['thin', 'heavy', 'thin', 'dashed', 'thin'],
  );
  assert.match(textsOf(scene)[0] ?? '', /old leader/);
});

test("a running follower's card shows its election timer, and a candidate's card shows its votes", () => {
  for (const count of [3, 5, 9]) {
    const texts = textsOf(sceneOf(change(healthy(count), 'n3', { state: 'dead' })));
    assert.deepEqual(
      texts.slice(0, 3).map((text) => /timer ━+─+/.test(text)),
      [false, true, false],
    );
  }
  const [, n2 = '', n3 = ''] = textsOf(sceneOf(election()));
  assert.match(n2, /votes ●○ needs 2/);
  assert.match(n3, /PreVotes ●○ needs 2/);
});

test('selecting a node changes only the title of its card', () => {
  const cardOf = (id: string) => ({
    ...framesOf(sceneOf(healthy(), { selected: nodeId(id) }))[1],
    title: [],
  });
  assert.deepEqual(cardOf('n2'), cardOf('n1'));
});

test("a dead or paused node's card shows which keys to press to restart or resume it", () => {
  const view = change(crash(), 'n5', { state: 'dead' });
  const hintsOf = (scene: Scene) =>
    textsOf(scene).flatMap((text) => /select, .|. res\w+/.exec(text) ?? []);
  const hintsAt = (id: string) => hintsOf(sceneOf(view, { selected: nodeId(id) }));
  assert.deepEqual(hintsAt('n1'), ['r restarts', 'select, p', 'select, r']);
  assert.deepEqual(hintsAt('n4'), ['r restarts', 'p resumes', 'select, r']);
  assert.deepEqual(hintsAt('n5'), ['select, r', 'select, p', 'r restarts']);
  assert.deepEqual(hintsOf({ ...sceneOf(view), isReadOnly: true }), []);
  assert.deepEqual(hintsOf({ ...sceneOf(view, { picked: 'nodes' }), isGuided: true }), []);
  assert.deepEqual(hintsOf(sceneOf({ ...view, supports: ['raft'] })), []);
});

test('a lagging node is labelled "catching up" only if it lacks committed entries', () => {
  const lineWith = (missing: number) => {
    const view = healthy();
    const nodes = view.nodes.map((node) => {
      if (node.report?.role !== 'follower') return node;
      const lastLogIndex = (node.report.commitIndex - missing) as LogIndex;
      return { ...node, report: { ...node.report, lastLogIndex, unhealthy: 'behind' as const } };
    });
    return nodes.map((node) => paintPlain(faultLine({ ...view, nodes }, node, 80))).sort();
  };
  assert.deepEqual(lineWith(0), ['', '', '']);
  assert.deepEqual(lineWith(1), ['', 'catching up', 'catching up']);
});

test('a node that reports itself unhealthy because of its disk is labelled "slow disk"', () => {
  const view = healthy();
  const nodes = view.nodes.map((node) =>
    node.report ? { ...node, report: { ...node.report, unhealthy: 'slowDisk' as const } } : node,
  );
  assert.deepEqual(
    nodes.map((node) => paintPlain(faultLine({ ...view, nodes }, node, 80))),
    ['slow disk', 'slow disk', 'slow disk'],
  );
});

test('the terminal UI shows each disk or network fault only on the nodes that it affects', () => {
  const links = [cutLink('n1', 'n2'), linkOf('n2', 'n3', { drop: 0.1, delayMs: 5 })];
  const disks = [{ node: nodeId('n1'), type: 'lying' as const }];
  const view = { ...healthy(4), links, faults: { ...healthy().faults, disks } };
  assert.deepEqual(
    view.nodes.map((node) => paintPlain(faultLine(view, node, 80))),
    ['lying disk, ✂ n1→n2', '✂ n1→n2, lossy to n3, slow to n3', 'lossy to n2, slow to n2', ''],
  );
  for (const size of sizes) {
    for (const count of [3, 5, 9]) {
      assert.match(textsOf(sceneOf(withFaults(healthy(count))), size)[0] ?? '', /lying disk/);
    }
  }
});

test('in a partition, cut links are shown in red only for nodes that cannot reach a majority', () => {
  const links = ['n2', 'n3'].flatMap((id) => [cutLink('n1', id), cutLink(id, 'n1')]);
  const parted = { ...healthy(), links };
  const faultsOf = (view: ClusterView) => view.nodes.flatMap((node) => faultLine(view, node, 80));
  assert.deepEqual(faultsOf(parted).slice(0, 2), [
    { text: '✂ isolated', tone: 'alert' },
    { text: '✂ cut from n1', tone: 'quiet' },
  ]);
  assert.equal(faultsOf(change(parted, 'n3', { state: 'dead' }))[1]?.tone, 'alert');
});

test("a follower's card shows its vote while the election is undecided", () => {
  const term = election().nodes[1]?.report?.term;
  assert.ok(term);
  const report = makeReport({ role: 'follower', term, leader: null, votedFor: nodeId('n2') });
  assert.match(textsOf(sceneOf(change(election(), 'n3', { report })))[2] ?? '', /voted for n2/);
});
