import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { nodeId } from '../../../src/core/raft/index.ts';
import { Controls } from '../../../src/screens/tui/input/controls.ts';
import { inspectorPanel } from '../../../src/screens/tui/panels/inspector-panel.ts';
import type { Inspection } from '../../../src/screens/tui/scene.ts';
import { change, crash, FakeCluster, healthy, makeReport } from './fixtures.ts';
import {
  checkFits,
  checkPanelGolden,
  linesOf,
  nowMs,
  partitioned,
  sceneOf,
  textOf,
} from './panel-fixtures.ts';

const inspection: Inspection = {
  node: nodeId('n2'),
  lines: Array.from(
    { length: 20 },
    (_, at) =>
      `2026-01-02T03:04:${10 + at}.000Z info what happened in the node's own words, line ${at}`,
  ),
  keys: {
    count: 120,
    pairs: Array.from({ length: 20 }, (_, at) => ({
      key: `user:${at}`,
      value: `value ${at} `.repeat(at),
    })),
  },
  prefix: 'user:',
};

const selected = nodeId('n2');

test("the inspector shows a leader's peers, stored keys and log output", () => {
  const scene = sceneOf(partitioned(), { selected, inspection, focus: 'inspector' });
  checkPanelGolden('inspector-leader', inspectorPanel, scene, 22);
});

test('the node inspector fits node details, keys and log output into 11 rows', () => {
  const scene = sceneOf(partitioned(), { selected, inspection });
  checkPanelGolden('inspector-low', inspectorPanel, scene, 11);
});

test("an eight-row node inspector shows the node's log output, but shows matching keys instead during a key search", () => {
  const textWith = (prefix: string) => {
    const filtered = { ...inspection, prefix };
    return textOf(
      linesOf(inspectorPanel, sceneOf(partitioned(), { selected, inspection: filtered }), 80, 8),
    );
  };
  assert.match(textWith(''), /logs n2/);
  assert.doesNotMatch(textWith(''), /keys ─/);
  assert.match(textWith('user:'), /user:0/);
  assert.doesNotMatch(textWith('user:'), /logs n2/);
});

test('the inspector shows why a dead node died and its last reported state', () => {
  const scene = sceneOf(crash(), { selected: nodeId('n3') });
  checkPanelGolden('inspector-dead', inspectorPanel, scene, 16);
});

test("the inspector shows a follower's election timer and disk sync latency", () => {
  const report = makeReport({
    electionTimer: { leftMs: 120.4, timeoutMs: 431.7 },
    syncMsP99: 1.25,
  });
  const view = change(healthy(), 'n2', { report, startedAtMs: nowMs - 3_725_000, raftPort: 15380 });
  const text = textOf(linesOf(inspectorPanel, sceneOf(view, { selected }), 80, 20));
  assert.match(text, /^state {4}running, ● follower, up 1 h 2 min$/m);
  assert.match(text, /^ports {4}RESP 127\.0\.0\.1:5380, Raft 15380, HTTP -$/m);
  assert.match(text, /^election term 2, voted for n1, leader n1$/m);
  assert.match(text, /^timer {4}120 of 432 ms left on the election timer$/m);
  assert.match(
    text,
    /^data {5}42 keys, 4\.0 KiB; 3 clients, 0 sessions; syncs take 1\.3 ms \(p99\)$/m,
  );
  assert.match(text, /^n2 has not answered yet$/m);
});

test('keys and log output fetched from one node are not shown when another node is selected', () => {
  const scene = sceneOf(healthy(), { selected: nodeId('n1'), inspection });
  assert.doesNotMatch(
    textOf(linesOf(inspectorPanel, scene, 80, 30)),
    /user:|in the node's own words/,
  );
});

test('a key search without matches shows "0 keys" and "none"', () => {
  const none = { ...inspection, keys: { count: 0, pairs: [] } };
  const text = textOf(
    linesOf(inspectorPanel, sceneOf(healthy(), { selected, inspection: none }), 80, 30),
  );
  assert.match(text, /^0 keys with prefix user: ─+\nnone\n/m);
});

test('scrolling the node inspector up by three lines shows older log output and "3 lines back"', () => {
  const scene = sceneOf(healthy(), { selected, inspection, scroll: { inspector: 3 } });
  const text = textOf(linesOf(inspectorPanel, scene, 80, 20));
  assert.match(text, /^Inspector: n2, 3 lines back\n/);
  assert.match(text, /, line 16$/);
});

test('control characters in keys, values and log lines do not corrupt the screen', () => {
  const evil = 'a\n\x1b[2Jb';
  const keys = { count: 1, pairs: [{ key: evil, value: evil }] };
  const scene = sceneOf(healthy(), {
    selected,
    inspection: { node: selected, lines: [evil], keys, prefix: evil },
  });
  for (const columns of [60, 120]) {
    const lines = linesOf(inspectorPanel, scene, columns, 20);
    checkFits(lines, columns, 20);
    assert.match(textOf(lines), /a \[2Jb = a \[2Jb/);
  }
});

test('in a cluster without nodes, the inspector shows "no node"', () => {
  const text = textOf(linesOf(inspectorPanel, sceneOf({ ...healthy(), nodes: [] }), 60, 5));
  assert.match(text, /^Inspector: no node$/);
});

test('with only four rows, the inspector still shows one line of log output below its heading', () => {
  const scene = sceneOf(healthy(), { selected, inspection: { ...inspection, prefix: '' } });
  assert.match(textOf(inspectorPanel.draw(scene, 56, 4).lines), /log lines.*\n2026/);
});

test('the inspector asks a newly selected node immediately, but skips one that was selected only while another answered', async (t) => {
  const cluster = new FakeCluster(healthy());
  const options = { cluster, sendCommand: cluster.sendCommand, quitMode: 'stop' } as const;
  const controls = new Controls(options, { redraw() {}, suspend() {}, quit() {} });
  t.mock.method(globalThis, 'setInterval', () => ({ unref: () => null }));
  t.after(() => controls.stop());
  controls.inspect(true);
  for (const keys of [['j', 'j'], ['k']]) {
    controls.press(keys);
    await setImmediate();
  }
  const asked = cluster.questions.filter(({ type }) => type === 'lines').map(({ node }) => node);
  assert.deepEqual([asked, controls.current().inspection?.node], [['n1', 'n3', 'n2'], 'n2']);
});
