/** Compares the report of a recorded simulation with what happened in it, and with the timeline. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Intent, Telemetry } from '../../../src/core/control/index.ts';
import { linesOfText, Recorder, Recording } from '../../../src/engines/recording/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { leaderChangesIn } from '../../../src/screens/picture/index.ts';
import { reportPage, summarize } from '../../../src/screens/report/index.ts';
import { runStatisticsOf } from '../../../src/screens/report/run-statistics.ts';

type Step = Intent | string;

/** Records the steps `during`, in a cluster that has been through those `before`. A text is a Redis command. */
async function recorded(seed: number, before: readonly Step[], during: readonly Step[]) {
  const world = createWorld({ nodes: 5, seed });
  let listener = (_: Telemetry) => {};
  const run = (ms: number) => {
    for (let passed = 0; passed < ms; passed++) {
      world.advance(1);
      for (const change of world.takeChanges()) if (change.type !== 'traffic') listener(change);
    }
  };
  const play = (steps: readonly Step[]) => {
    for (const step of steps) {
      if (typeof step === 'string') world.request('leader', step);
      else world.act(step);
      run(typeof step === 'string' ? 20 : step.type === 'isolate' ? 20 : 1500);
    }
  };
  run(1500);
  play(before);
  const written: string[] = [];
  const sink = { write: async (lines: string) => void written.push(lines), close: async () => {} };
  const recorder = new Recorder(sink, assert.fail, () => world.nowMs);
  const watch = (next: typeof listener) => {
    listener = next;
    return () => {};
  };
  const startMs = Math.ceil(world.nowMs) + 1;
  run(1);
  recorder.begin({ view: () => world.view, nowMs: () => world.nowMs, watch }, startMs, startMs);
  play(during);
  run(1500);
  await recorder.close();
  const summary = summarize(new Recording(linesOfText('run', written.join(''))));
  const changes = leaderChangesIn(world.view);
  const gapsMs = changes.flatMap(({ t, leader }, at) => {
    const toMs = changes[at + 1]?.t ?? world.nowMs;
    return leader || toMs <= startMs ? [] : toMs - Math.max(t, startMs);
  });
  return { summary, statistics: runStatisticsOf(summary), gapsMs };
}

const kill = { type: 'kill', target: 'leader' } as const;
const restart = { type: 'restart', target: 'all' } as const;
const isolate = { type: 'isolate', target: 'leader' } as const;
const heal = { type: 'heal' } as const;
const pause = { type: 'pause', target: 'leader' } as const;

test('the report of a quiet recording has nothing of the faults before it', async () => {
  const before = [
    kill,
    restart,
    isolate,
    'SET lost 1',
    { type: 'speed', factor: 1 },
    heal,
  ] as const;
  const { summary, statistics } = await recorded(1, before, []);
  const { campaigns, electionsWon, leaderlessMs, commits, leaders } = statistics;
  assert.deepEqual([campaigns, electionsWon, leaderlessMs, commits], [0, 0, 0, 0]);
  assert.equal(leaders.length, 1);
  assert.deepEqual([summary.events, summary.dropped], [[], []]);
  assert.doesNotMatch(reportPage(summary), /killed|first leader after/);
});

test('an entry that was appended before the recording and dropped during it has no time of 0', async () => {
  const before = [isolate, 'SET lost 1', { type: 'speed', factor: 1 }] as const;
  const page = reportPage((await recorded(1, before, [heal])).summary);
  assert.match(page, /<td>earlier<\/td><td>[^<]*appended/);
});

for (const [name, before, during] of [
  ['a kill', [], [kill]],
  ['a pause', [], [pause]],
  ['an isolated leader', [], [isolate]],
  ['a leader that was isolated just before', [isolate], []],
  ['two faults', [kill, restart], [kill, isolate]],
] as const) {
  test(`after ${name}, the report's time without a leader is the gap on the timeline`, async () => {
    for (const seed of [1, 2, 3]) {
      const { statistics, gapsMs } = await recorded(seed, before, during);
      const longestMs = Math.max(...gapsMs);
      assert.ok(longestMs > 50);
      // The recorder rounds its times.
      assert.ok(Math.abs(statistics.leaderlessMsMax - longestMs) <= 2, `seed ${seed}`);
    }
  });
}
