import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeId, type Term } from '../../../src/core/raft/index.ts';
import {
  type LeaderTimeline,
  noWrites,
  type WriteTally,
} from '../../../src/screens/picture/index.ts';
import { tallyLine, timelinePanel } from '../../../src/screens/tui/panels/timeline-panel.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { healthy } from './fixtures.ts';
import { frameText, sceneOf } from './panel-fixtures.ts';

const led = (id: string, term: number, columns: number) => ({
  columns,
  leader: { id: nodeId(id), term: term as Term },
});

function draw(timeline: Partial<LeaderTimeline>, rows: number, writes = noWrites) {
  const scene = sceneOf(healthy(), { writes });
  return timelinePanel.draw({ ...scene, timeline: { ...scene.timeline, ...timeline } }, 76, rows);
}

test('the timeline shows a failover as a period with no leader and no writes', () => {
  const runs = [led('n1', 1, 14), { columns: 2, leader: null }, led('n2', 2, 5)];
  const rates = [null, ...Array<number>(13).fill(8), 0, 0, 1, 4, 4, 4, 4];
  const frame = draw({ runs, rates, perSecond: 4 }, 2, { ...noWrites, acknowledged: 42 });
  assert.deepEqual(frameText(frame).split('\n'), [
    'Last 10 seconds ─ writes: 4/s',
    'leader  n1, term 1 ━━░░ n2 ━',
    'writes  ▆▆▆▆▆▆▆▆▆▆▆▆▆__▁▃▃▃▃',
    '42 writes acknowledged, all read back',
  ]);
  assert.deepEqual([...new Set(frame.lines[0]?.flatMap(({ term }) => term ?? []))], [1, 2]);
});

test("a leader's bar in the timeline panel keeps its width whether or not its label fits", () => {
  for (let columns = 1; columns < 20; columns += 1) {
    const { lines } = draw({ runs: [led('n1', 107, columns), { columns, leader: null }] }, 1);
    assert.deepEqual(
      lines.map((line) => paintPlain(line).length),
      ['leader '.length + 2 * columns],
    );
  }
});

test('the timeline panel highlights its write statistics as an alert only when writes were lost', () => {
  const lineOf = (writes: Partial<WriteTally>) =>
    tallyLine(sceneOf(healthy(), { writes: { ...noWrites, ...writes } }));
  assert.equal(paintPlain(lineOf({})), '');
  assert.deepEqual(lineOf({ acknowledged: 9, unread: 4, uncertain: 1 }), [
    { text: '9 writes acknowledged, 4 not read yet; 1 uncertain' },
  ]);
  assert.deepEqual(lineOf({ acknowledged: 9, lost: 2 }), [
    { text: '9 writes acknowledged, 2 LOST', tone: 'alert' },
  ]);
});
