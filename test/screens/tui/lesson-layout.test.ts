/** Tests the panels shown above a lesson's text. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView, HeldEvent, RequestNote } from '../../../src/core/control/index.ts';
import type { Term } from '../../../src/core/raft/index.ts';
import { compose } from '../../../src/screens/tui/layout/compose.ts';
import { type GuideText, noGuide } from '../../../src/screens/tui/panels/guide.ts';
import type { GuideLook } from '../../../src/screens/tui/scene.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { healthy } from './fixtures.ts';
import { show } from './harness.ts';
import { sceneOf, timerOf } from './panel-fixtures.ts';

const looks = ['logs', 'messages', 'events', 'keys'] as const;

const card: GuideText = {
  heading: 'A lesson',
  paragraphs: [{ spans: [{ text: 'word '.repeat(130) }] }],
  pinned: [],
  evidence: [],
  page: 0,
  keys: ['Enter do it'],
};

const waiting: RequestNote = {
  ...{ number: 1, order: 1, command: 'SET a 2', subject: 'SET a', isWrite: true },
  ...{ state: 'waiting', reply: '' },
};

/** Five nodes that each hold one key. A write is pending on n1. */
function fiveNodes(): ClusterView {
  const view = healthy(5);
  const store = { pairs: [{ key: 'a', value: '1' }], count: 1 };
  const nodes = view.nodes.map((node, at) => {
    return { ...node, store, requests: at === 0 ? { notes: [waiting], waitingCount: 1 } : null };
  });
  return { ...view, nodes };
}

async function showLesson(look: GuideLook | null, text = card) {
  let step = { look };
  const lesson = { guide: { ...noGuide, current: () => text }, currentStep: () => step };
  const shown = await show(fiveNodes(), { columns: 80, rows: 24 }, paintPlain, lesson);
  await shown.sees('A lesson');
  const showNextStep = (next: GuideLook) => {
    step = { look: next };
    shown.cluster.become(fiveNodes());
  };
  return { ...shown, showNextStep };
}

test("at 80x24, a lesson shows the role, term and log of each of five nodes, and the client's pending request", async () => {
  const shown = await showLesson(null);
  assert.match(shown.screen(), /▸n1 ★ LEADER +2 .*\[2/);
  assert.match(shown.screen(), / n5 ● follower +2 .*\[2/);
  assert.match(shown.screen(), /client {2}n1> SET a 2 → waiting/);
  assert.doesNotMatch(shown.screen(), /Events|Next:|seconds|•match/);
  shown.close();
});

test("a lesson screen shows heartbeats in flight on the same line as the client's pending request", async () => {
  const shown = await showLesson('logs');
  const [leader, ...others] = fiveNodes().nodes.map(({ id }) => id);
  assert.ok(leader);
  const held = others.slice(0, 2).map((to, number): HeldEvent => {
    const note = {
      from: leader,
      to,
      term: 2 as Term,
      details: 'heartbeat',
      fields: { entryCount: 0 },
      isLost: false,
    };
    return { type: 'message', node: to, number, message: { type: 'AppendEntries', ...note } };
  });
  shown.cluster.become({ ...fiveNodes(), speed: 0, held });
  await shown.sees('n1→n2,n3 heartbeat');
  assert.match(shown.screen(), /SET a 2 → waiting … +n1→n2,n3 heartbeat$/m);
  shown.close();
});

test('each lesson step selects a panel, and the user can switch to another until the next step', async () => {
  const shown = await showLesson('keys');
  assert.match(shown.screen(), / n5 ● follower +2 +a = 1 /);
  shown.press('5');
  await shown.sees('▶ All events');
  shown.showNextStep('messages');
  await shown.sees('╭ Messages');
  assert.doesNotMatch(shown.screen(), /▶/);
  shown.close();
});

test('typing a Redis command during a lesson shows its reply without hiding the log panel', async () => {
  const shown = await showLesson('logs');
  shown.press(':n2> ping\r');
  await shown.sees('n2> ping → OK');
  assert.match(shown.screen(), /╭ Logs /);
  shown.close();
});

test("during a lesson, stopping the cluster's clock does not change the panel layout at any terminal height", () => {
  for (const nodes of [1, 3, 5, 9]) {
    const running = healthy(nodes);
    const stopped = { ...running, speed: 0, held: [timerOf('n1', 5)] };
    for (const look of looks) {
      for (let rows = 15; rows <= 60; rows += 1) {
        const [placed = [], frozen] = [running, stopped].map((view) => {
          const { bands } = compose({ ...sceneOf(view), isGuided: true, look }, card, {
            columns: 120,
            rows,
          });
          return bands.flat().map((one) => `${one.name} ${one.rows}`);
        });
        const where = `${nodes} nodes, ${look}, ${rows} rows`;
        assert.deepEqual(frozen, placed, where);
        assert.match(placed.join(), /nodes|log|keys/, where);
      }
    }
  }
});

test("the log panel shows nextIndex when the lesson's text mentions it", async () => {
  const shown = await showLesson('logs', {
    ...card,
    paragraphs: [{ spans: [{ text: 'Watch nextIndex.' }] }],
  });
  assert.match(shown.screen(), /•match\w* ▸next/);
  shown.close();
});
