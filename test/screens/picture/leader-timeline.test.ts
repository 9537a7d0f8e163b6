import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, leaderOf } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import {
  type LeaderTimeline,
  leaderChangesIn,
  noWrites,
  TimelineSampler,
} from '../../../src/screens/picture/index.ts';
import { WriteRates } from '../../../src/screens/picture/write-rates.ts';
import { healthy } from '../tui/fixtures.ts';
import { eventsOf, nodeWith, viewOf } from './made-up.ts';

const columns = 70;
const draw = (view: ClusterView, nowMs: number, sampler = new TimelineSampler()) =>
  sampler.leaderTimeline(view, nowMs, columns, noWrites);
const shapeOf = ({ runs }: LeaderTimeline) =>
  runs.map(({ leader }) => (leader ? 'L' : '_')).join('');

/**
 * Starts a simulated cluster. The returned `run` writes five times a second, and draws frames at a
 * different rate.
 */
function start(shown = (view: ClusterView) => view) {
  const world = createWorld({ nodes: 3, seed: 1 });
  const sampler = new TimelineSampler();
  world.advance(1000);
  const frame = () => draw(shown(world.view), world.nowMs, sampler);
  const run = (ms: number, isWriting = true) => {
    for (let passed = 0; passed < ms; passed += 40) {
      if (isWriting && world.nowMs % 200 < 40 && leaderOf(world.view))
        world.request('leader', 'INCR x');
      world.advance(40);
      if (passed % 120 !== 0) continue;
      const { runs, rates } = frame();
      assert.equal(
        runs.reduce((sum, one) => sum + one.columns, 0),
        rates.length,
      );
      assert.ok(rates.length <= columns);
    }
    return frame();
  };
  return { world, sampler, run };
}

for (const type of ['kill', 'pause', 'isolate'] as const) {
  test(`after the user runs "${type} leader", the timeline shows no leader and no writes until the next election`, () => {
    const { world, run } = start();
    run(4000);
    const faultMs = world.nowMs;
    world.act({ type, target: 'leader' });
    const timeline = run(4000);
    const elected = world.view.events.findLast(({ event }) => event === 'becameLeader');
    const [gap, next] = timeline.runs.slice(-2);
    assert.equal(shapeOf(timeline), 'L_L');
    const gapMs = Date.parse(elected?.at ?? '') - faultMs;
    assert.ok(gap && Math.abs(gap.columns - (gapMs / timeline.spanMs) * columns) <= 1);
    assert.equal(timeline.rates.at(-1 - (next?.columns ?? 0)), 0);
    assert.ok(timeline.rates.slice(-15).every((rate) => rate === 5));
  });
}

test('a short gap between two leaders stays visible when the timeline grows to cover two minutes', () => {
  const { world, sampler, run } = start();
  assert.equal(run(2000, false).spanMs, 10_000);
  world.act({ type: 'transfer', target: leaderOf(world.view)?.id === 'n1' ? 'n2' : 'n1' });
  const transferMs = world.nowMs;
  run(2000, false);
  const at = (seconds: number) => draw(world.view, transferMs + 1000 * seconds, sampler);
  const spans = [9, 9.1, 18, 18.1, 27, 27.1, 54].map((seconds) => at(seconds).spanMs / 1000);
  assert.deepEqual(spans, [10, 20, 20, 30, 30, 60, 60]);
  const timeline = at(70);
  assert.deepEqual([timeline.spanMs, shapeOf(timeline)], [120_000, 'L_L']);
  assert.ok(timeline.rates.every((rate) => !rate));
  assert.deepEqual([at(119).spanMs, at(121).spanMs], [120_000, 10_000]);
});

test('the timeline draws a constant write rate as a flat line, regardless of when it samples the cluster', () => {
  const { world, sampler, run } = start();
  run(8000);
  const { view, nowMs } = world;
  const timelines = [
    run(12_000),
    draw(world.view, world.nowMs),
    draw(view, nowMs, sampler),
    draw(world.view, world.nowMs, sampler),
    draw({ ...world.view, events: world.view.events.slice(-25) }, world.nowMs),
  ];
  for (const { rates } of timelines) assert.deepEqual(new Set(rates.slice(-35)), new Set([5]));
  assert.equal(run(2000, false).perSecond, 0);
});

test('the timeline shows leader changes and write rates even for a cluster that emits no events', () => {
  const { world, run } = start((view) => ({ ...view, events: [] }));
  run(3000);
  world.act({ type: 'isolate', target: 'leader' });
  const timeline = run(5000);
  assert.deepEqual([shapeOf(timeline), timeline.perSecond], ['L_L', 5]);
});

test('the timeline still shows how long a node has been leader after the computer wakes from sleep', () => {
  const { world, run } = start();
  const awake = run(5000);
  const slept = draw(world.view, world.nowMs - 3000);
  const ledMs = ({ runs, spanMs }: LeaderTimeline) =>
    ((runs.at(-1)?.columns ?? 0) * spanMs) / columns;
  assert.ok(ledMs(slept) >= ledMs(awake) - 1200);
});

test('the leader timeline of an idle cluster stops changing, so it needs no redraw', () => {
  const { run } = start();
  assert.deepEqual(run(15_000, false), run(20_000, false));
});

test('a leader counts on the timeline only while it reaches more than half of the voters of that time', () => {
  const events = eventsOf([
    [0, 'n3', 'started'],
    [1, 'n1', 'becameLeader'],
    [2, 'n4', 'killed'],
    [3, 'n3', 'paused'],
    [4, 'n2', 'configurationChanged'],
    [5, 'n1', 'configurationChanged'],
    [6, null, 'linkChanged', { cut: false, drop: 1, oneWay: true }],
    [7, null, 'linkChanged', { cut: false, drop: 0.9 }],
    [8, 'n2', 'becameLeader', { term: 3 }],
    [9, 'n1', 'entryCommitted'],
    [10, null, 'linkChanged', { oneWay: true }],
  ]);
  const changes = leaderChangesIn({ ...healthy(4), events }).map(
    ({ t, leader }) => `${t} ${leader?.id ?? 'none'}`,
  );
  assert.equal(changes.join(), '1 n1,3 none,5 n1,6 none,7 n1,8 none,8 n2,10 none');
});

test('the rate of writes is their mean over two seconds under one leader, and unknown where nobody watched', () => {
  const rates = new WriteRates();
  rates.breaksMs = [4600];
  const readings = [
    [1000, 10, null],
    [1500, 15, 4],
    [2000, 21, 10],
    [3000, 41, 15],
    [4000, 81, 30],
    [5000, 83, 2],
    [7000, 86, 3],
    [9001, 88, null],
    [12_000, 89, 1],
  ] as const;
  for (const [ms, count] of readings) rates.record(ms, count, [15]);
  assert.deepEqual(
    readings.map(([ms]) => rates.during(ms, ms, 0)),
    readings.map(([, , rate]) => rate),
  );
  assert.deepEqual(
    [999, 6250, 6251, 8500].map((ms) => rates.during(ms, ms, 0)),
    [null, 2, 0, null],
  );
  assert.equal(rates.during(4700, 4800, 4600), 0);
  rates.record(20_000, 500, []);
  rates.record(20_500, 502, []);
  assert.equal(rates.during(20_500, 20_500, 0), 2, 'unwatched writes are not part of a later mean');
});

const ledIn = (term: number, rest: Partial<ClusterView> = {}, log = '1|') =>
  viewOf([nodeWith(1, log, { role: 'leader', term })], rest);

test("the rate counts a Raft's commits without its own entries, and elsewhere the writer's acknowledged writes", () => {
  const cases: [Partial<ClusterView>, number][] = [
    [{}, 3],
    [{ events: eventsOf([[0, 'n1', 'configurationChanged', { index: 4 }]]) }, 2],
    // A student's Raft may begin its term with a write.
    [{ supports: ['raft'] }, 4],
    [{ supports: [] }, 7],
  ];
  for (const [rest, rate] of cases) {
    const sampler = new TimelineSampler();
    draw(ledIn(2, rest), 1000, sampler);
    const tally = { ...noWrites, acknowledged: 7 };
    assert.equal(
      sampler.leaderTimeline(ledIn(2, rest, '12222|'), 2000, columns, tally).perSecond,
      rate,
    );
  }
});

test('the rate of writes is never negative when their count starts again', () => {
  const rates = new WriteRates();
  rates.record(1000, 50, []);
  rates.record(2000, 0, []);
  assert.equal(rates.during(2000, 2000, 0), 0);
});

test('a leader that wins again has a new run, which follows a gap of one column only under Raft', () => {
  for (const [rest, expected] of [
    [
      {},
      [
        [1, 6],
        [undefined, 1],
        [2, 1],
      ],
    ],
    [
      { supports: [] },
      [
        [1, 7],
        [2, 1],
      ],
    ],
  ] as const) {
    const sampler = new TimelineSampler();
    draw(ledIn(1, rest), 1050, sampler);
    const { runs } = draw(ledIn(2, rest), 2050, sampler);
    assert.deepEqual(
      runs.map((run) => [run.leader?.term, run.columns]),
      expected,
    );
  }
});

test('the timeline forgets later leaders when a replay rewinds, and all for another cluster, but none for jitter', () => {
  const sampler = new TimelineSampler();
  const termsAt = (nowMs: number, term: number, startMs = 0) => {
    const view = ledIn(term, { supports: [], events: eventsOf([[startMs, 'n1', 'started']]) });
    return sampler
      .history(view, nowMs, noWrites)
      .changes.map(({ t, leader }) => `${leader?.term} at ${t}`);
  };
  termsAt(1000, 1);
  termsAt(2000, 2);
  assert.deepEqual(termsAt(1750, 3), ['1 at 1000', '2 at 2000', '3 at 2000']);
  assert.deepEqual(termsAt(1749, 1), ['1 at 1000']);
  assert.deepEqual(termsAt(3000, 1, 2900), ['1 at 3000']);
});

test('the history of leaders and rates does not grow without end', () => {
  const [sampler, rates] = [new TimelineSampler(), new WriteRates()];
  const view = viewOf([]);
  const views = [view, ledIn(1, { events: view.events })];
  for (let ms = 0; ms < 600; ms++) sampler.history(views[ms % 2] ?? view, ms, noWrites);
  assert.equal(sampler.history(view, 600, noWrites).changes.length, 500);
  for (let second = 0; second < 4100; second++) rates.record(1000 * second, second, []);
  assert.deepEqual(
    [99_000, 100_000].map((ms) => rates.during(ms, ms, 0)),
    [null, 1],
  );
});

test('a node counts towards a majority on the timeline from its start, or throughout if its start is forgotten', () => {
  const leadersIf = (type: 'started' | 'snapshotTaken') => {
    const events = eventsOf([
      [1, 'n1', 'becameLeader'],
      [2, 'n2', 'killed'],
      [3, 'n3', type],
    ]);
    return leaderChangesIn({ ...healthy(), events }).map(({ leader }) => leader?.id ?? 'none');
  };
  assert.deepEqual(leadersIf('started').slice(0, 2), ['n1', 'none']);
  assert.deepEqual(leadersIf('snapshotTaken'), ['n1']);
});
