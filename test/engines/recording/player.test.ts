import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Player } from '../../../src/engines/recording/index.ts';
import { playbackSpeeds } from '../../../src/engines/recording/player.ts';
import { eventLine, firstView, recordingOf, startedAt } from './fixtures.ts';

const lines = [
  { t: 5, view: firstView() },
  eventLine(34_000, 'n2', 'killed'),
  eventLine(60_000, 'n2', 'restarted'),
  eventLine(130_000, null, 'stopped'),
];

function play(context: Parameters<typeof recordingOf>[0], t = 0): Player {
  return new Player(recordingOf(context, lines), t);
}

test('playback runs at the recorded pace and stops at the end', (context) => {
  const player = play(context);
  player.advance(33_000);
  assert.equal(player.statusText(), 'REPLAY 0:33 / 2:10');
  assert.equal(player.view().events.length, 3);
  player.advance(1000);
  assert.equal(player.view().events.at(-1)?.event, 'killed');
  player.advance(1_000_000);
  assert.equal(player.statusText(), 'REPLAY 2:10 / 2:10 ended');
});

test('playback can be paused, and pressing play at the end of the recording starts it over', (context) => {
  const player = play(context, 10_000);
  player.control('playOrPause');
  player.advance(5000);
  assert.equal(player.statusText(), 'REPLAY 0:10 / 2:10 paused');
  player.control('playOrPause');
  player.advance(5000);
  assert.equal(player.statusText(), 'REPLAY 0:15 / 2:10');
  player.control('toEnd');
  player.control('playOrPause');
  assert.equal(player.statusText(), 'REPLAY 0:00 / 2:10');
});

test('playback speed ranges from 0.1x to 16x', (context) => {
  const player = play(context);
  for (const _ of playbackSpeeds) player.control('playFaster');
  player.advance(1000);
  assert.equal(player.statusText(), 'REPLAY 0:16 / 2:10 16x');
  for (const _ of playbackSpeeds) player.control('playSlower');
  player.advance(10_000);
  assert.equal(player.statusText(), 'REPLAY 0:17 / 2:10 0.1x');
});

test('playback seeks by time, to the next event, and to either end', (context) => {
  const player = play(context, 40_000);
  player.control('backTenSeconds');
  assert.equal(player.view().events.length, 3);
  const moves = ['nextEvent', 'nextEvent', 'nextEvent', 'nextEvent', 'toStart'] as const;
  const texts = moves.map((move) => {
    player.control(move);
    return player.statusText();
  });
  assert.deepEqual(texts, [
    'REPLAY 0:34 / 2:10',
    'REPLAY 1:00 / 2:10',
    'REPLAY 2:10 / 2:10 ended',
    'REPLAY 2:10 / 2:10 ended',
    'REPLAY 0:00 / 2:10',
  ]);
  player.control('backSecond');
  assert.equal(player.statusText(), 'REPLAY 0:00 / 2:10');
});

test('playback seeks by one second and by ten, in both directions', (context) => {
  const player = play(context, 40_000);
  const moves = ['forwardSecond', 'forwardTenSeconds', 'backSecond', 'backTenSeconds'] as const;
  const positions = moves.map((move) => {
    player.control(move);
    return player.positionMs;
  });
  assert.deepEqual(positions, [41_000, 51_000, 50_000, 40_000]);
});

test('advancing playback notifies subscribers, and makes view() return a new object', (context) => {
  const player = play(context);
  let calls = 0;
  const stop = player.subscribe(() => {
    calls += 1;
  });
  const before = player.view();
  player.advance(100);
  assert.equal(calls, 1);
  assert.notEqual(player.view(), before);
  stop();
  player.advance(100);
  assert.equal(calls, 1);
});

test('a started player follows the real clock until it is stopped', (context) => {
  let nowMs = 5000;
  context.mock.method(performance, 'now', () => nowMs);
  context.mock.timers.enable({ apis: ['setInterval'] });
  const player = play(context);
  const positionAfter = (ms: number) => {
    nowMs += ms;
    context.mock.timers.tick(100);
    return player.positionMs;
  };
  player.start();
  assert.deepEqual([100, 130].map(positionAfter), [100, 230]);
  player.stop();
  assert.equal(positionAfter(100), 230);
  player.start();
  assert.equal(positionAfter(100), 330);
  player.stop();
});

test('a player that is paused at a moment shows its date, and refuses what needs a live cluster', async (context) => {
  const player = play(context);
  player.pauseAt(34_000);
  const dateMs = Date.parse(startedAt) + 34_000;
  assert.deepEqual([player.isPlaying, player.dateMs(), player.nowMs()], [false, dateMs, dateMs]);
  assert.equal((await player.ask({ type: 'why', index: 3, node: null })).index, 3);
  await assert.rejects(player.ask({ type: 'lines', node: 'n1' }), /this is a recording/);
  await assert.rejects(player.dispatch(), /this is a recording/);
});
