/** Tests how a lesson passes time: its pauses for the class, its limits, and its timers. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { HeldEvent } from '../../../src/core/control/index.ts';
import { LessonPace } from '../../../src/screens/lesson/index.ts';
import type { Play } from '../../../src/screens/lesson/lesson.ts';
import { StepPlayback } from '../../../src/screens/lesson/playback.ts';
import { PressGuard } from '../../../src/screens/lesson/press-guard.ts';
import type { Layer } from '../../../src/screens/picture/index.ts';
import { heldOf, nodeWith, viewOf } from '../picture/made-up.ts';
import { noteOf, timerOf } from '../tui/panel-fixtures.ts';
import { FakeCluster } from './fake-cluster.ts';

const beat = heldOf(1, noteOf('n1', 'n2', 'AppendEntries', 'heartbeat'));
const vote = heldOf(2, noteOf('n1', 'n2', 'RequestVote', ''));

/** `release` lets the given events wait, plays them, and returns the pauses and the milliseconds that this took. */
function start(play: Play, layers: Layer[], isHurried = false) {
  const taken = { pauses: 0, ms: 0 };
  const cluster: FakeCluster = Object.assign(new FakeCluster(), {
    untilChange: async () => {
      taken.pauses += 1;
    },
    passTime: async (ms = 0) => {
      taken.ms += ms;
      cluster.currentView = { ...cluster.currentView, held: cluster.currentView.held.slice(1) };
    },
  });
  const watcher = {
    onBegin() {},
    async onWait() {},
    isHurried: () => isHurried,
    shows: (layer: Layer) => layers.includes(layer),
  };
  const playback = new StepPlayback(cluster, play, new AbortController().signal, watcher);
  const release = async (held: HeldEvent[], report = {}) => {
    Object.assign(taken, { pauses: 0, ms: 0 });
    cluster.currentView = viewOf([nodeWith(1, '|', report)], { speed: 0, held });
    do await playback.advance();
    while (cluster.currentView.held.length > 0);
    return { ...taken };
  };
  return { cluster, playback, release };
}

test('a slow step pauses long for its first three waves of messages and for news, briefly for heartbeats, and not after sixty of them', async () => {
  const { release } = start('slow', ['messages']);
  const pauses = [];
  for (const wave of [...Array(62).fill([beat]), [beat, vote], [beat], [timerOf('n1', 5)]])
    pauses.push((await release(wave)).pauses);
  assert.deepEqual(pauses, [18, 18, 18, ...Array(58).fill(2), 0, 18, 2, 0]);
  const others = [start('loop', []), start('fast', []), start('slow', [], true)];
  assert.deepEqual(
    await Promise.all(others.map(async (one) => (await one.release([vote])).pauses)),
    [18, 0, 0],
  );
});

test('a step pauses for a change of a node only if the picture shows it', async () => {
  const changes = [
    ['roles', { role: 'leader' }],
    ['terms', { term: 3 }],
    ['votes', { votedFor: 'n2' }],
    ['logs', { commitIndex: 1 }],
    ['keys', { lastApplied: 1 }],
  ] as const;
  for (const [shown] of changes) {
    for (const [layer, change] of changes) {
      const { release } = start('slow', [shown]);
      await release([vote]);
      assert.equal(
        (await release([vote], change)).pauses,
        layer === shown ? 18 : 0,
        `${shown}, ${layer}`,
      );
    }
  }
});

test('a step approaches a distant timer in slices, which are smaller and slower where the timers are drawn', async () => {
  for (const [layer, inMs, pauses, ms, steps] of [
    ['logs', 61, 0, 30, 0],
    ['leases', 60, 2, 4, 1],
    ['timers', 16, 2, 15, 0],
    ['timers', 15, 2, 4, 1],
  ] as const) {
    const { cluster, release } = start('slow', [layer]);
    await release([beat]);
    assert.deepEqual(
      [await release([timerOf('n1', inMs)]), cluster.dispatched.length - 1],
      [{ pauses, ms }, steps],
    );
  }
});

test("a step gives up after twelve seconds of the cluster's time, or 1.5 once the student has strayed", async () => {
  const cases: [HeldEvent[], boolean, number][] = [
    [[timerOf('n1', 60)], false, 200],
    [[timerOf('n1', 99)], true, 50],
    [[], true, 300],
  ];
  for (const [held, hasStrayed, rounds] of cases) {
    const { playback, release } = start('fast', []);
    if (hasStrayed) playback.shorten();
    for (let round = 1; round <= rounds; round += 1) {
      await release(held);
      assert.equal(playback.isExhausted, round === rounds);
    }
    await assert.rejects(playback.during(new Promise(() => {})), { code: 'LETO_TIMED_OUT' });
  }
});

test('Next is ignored for 1.5 s after a question appears, 0.8 s after a result, and 0.2 s after an ignored press', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const onReady = t.mock.fn();
  const guard = new PressGuard(onReady);
  const pressAfter = (ms: number) => {
    t.mock.timers.tick(ms);
    return guard.admit();
  };
  for (const [shown, ms] of [
    ['question', 1500],
    ['result', 800],
  ] as const) {
    guard.protect(shown);
    assert.deepEqual([ms - 1, 199, 199, 200, 0].map(pressAfter), [false, false, false, true, true]);
    guard.protect(shown);
    assert.ok(pressAfter(ms));
  }
  assert.equal(onReady.mock.callCount(), 4);
});

test('the pause of an automatic lesson starts again with each new text', (t) => {
  let nowMs = 5000;
  t.mock.method(performance, 'now', () => nowMs);
  for (const type of ['step', 'evidence', 'end', 'reply']) {
    const pace = new LessonPace(100);
    nowMs += 1;
    pace.follow({ type } as never);
    nowMs += 99;
    assert.equal(pace.isOver(), type === 'reply', type);
  }
});
