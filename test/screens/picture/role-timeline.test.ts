/** Tests the timeline of roles, by measuring the drawing of a made-up run. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Figure, roleHistoryOf, roleTimeline } from '../../../src/screens/picture/index.ts';
import { textWidth } from '../../../src/screens/picture/svg-part.ts';
import { eventsOf, type Happening, nodeWith, viewOf } from './made-up.ts';
import { baseline, partsOf, pathOf, rowAt } from './read-figure.ts';

const run: Happening[] = [
  [1000, 'n1', 'becameLeader', { term: 1 }],
  [1000, 'n2', 'becameFollower', { term: 1 }],
  [2000, 'n1', 'entryCommitted', { term: 1, index: 3 }],
  [3000, 'n1', 'snapshotTaken'],
  [4000, 'n1', 'killed'],
  [4500, 'n2', 'becamePreCandidate', { term: 2 }],
  [5000, 'n2', 'becameCandidate', { term: 2 }],
  [5002, 'n2', 'becameLeader', { term: 2 }],
  [6000, 'n2', 'entryCommitted', { term: 2, index: 4 }],
  [7000, null, 'linkChanged'],
  [8000, null, 'linkChanged', { cut: false, oneWay: true }],
  [8200, 'n1', 'removed'],
  [9000, 'n2', 'entryCommitted', { term: 2, index: 7 }],
  [10_990, 'n2', 'paused'],
];

const historyOf = (happenings: Happening[], toMs = 11_000) =>
  roleHistoryOf(
    viewOf([nodeWith(2, '|'), nodeWith(3, '|')], { events: eventsOf(happenings) }),
    toMs,
  );

/** The names take 56 pixels and each margin 8, which leaves 1000 pixels for the time. */
function draw(happenings: Happening[], toMs = 11_000, timeText: (ms: number) => string = String) {
  return roleTimeline(historyOf(happenings, toMs), { fromMs: 1000, toMs, width: 1072, timeText });
}

const msAt = (x: unknown) => Math.round(1000 + (Number(x) - 8) * 10);
const textsOf = (figure: Figure, kind: RegExp) => partsOf(figure, kind).map(({ text }) => text);
const figure = draw(run);

test('the timeline has a bar to scale for each role and link fault, and widens only a candidacy and the latest role', () => {
  const bars = partsOf(figure, /^bar/).map(
    ({ kind, term, attributes: { x, y, width, height } }) => [
      rowAt(figure, Number(y) + Number(height) / 2),
      kind,
      term,
      msAt(x),
      msAt(Number(x) + Number(width)),
    ],
  );
  assert.deepEqual(bars, [
    ['n1', 'bar as-leader', 1, 1000, 4000],
    ['n1', 'bar as-dead', 1, 4000, 8200],
    ['n2', 'bar as-follower', 1, 1000, 4500],
    ['n2', 'bar as-preCandidate', 1, 4500, 5002],
    ['n2', 'bar as-leader', 2, 5002, 10_990],
    ['n2', 'bar as-paused', 2, 10_960, 11_000],
    ['n2', 'bar as-candidate', 2, 4962, 5002],
    ['n3', 'bar as-follower', 2, 1000, 11_000],
    ['links', 'bar faulty', undefined, 7000, 8000],
    ['links', 'bar faulty', undefined, 8000, 8200],
  ]);
  assert.deepEqual(
    partsOf(figure, /faulty/).map(({ title }) => title),
    [
      '2 faulty, counting each direction, 7000 to 8000',
      '1 faulty, counting each direction, 8000 to 8200',
    ],
  );
});

test('a bar of the timeline is named if it has room, and hatched while its node campaigns or is paused', () => {
  const names = partsOf(figure, /^in-bar/).map(
    ({ text, attributes: { x, y } }) => `${rowAt(figure, Number(y) - baseline)} ${text} ${msAt(x)}`,
  );
  assert.deepEqual(names, [
    'n1 ★ leader 1050',
    'n1 dead 4050',
    'n2 follower 1050',
    'n2 ★ leader 5052',
    'n3 follower 1050',
    'links faulty 7050',
  ]);
  const hatched = partsOf(figure, /^hatching/)
    .map(pathOf)
    .map(([from, y, to]) => `${rowAt(figure, y)} ${msAt(from)}-${msAt(to)}`);
  assert.deepEqual(hatched, ['n2 4500-5002', 'n2 10960-11000', 'n2 4962-5002']);
});

test("the timeline marks events above their node's bar, faults in red, and leaves out a mark that would cover another", () => {
  const signs = partsOf(figure, /^sign/).map(({ kind, text, attributes: { x, y } }) => [
    rowAt(figure, Number(y) + 10),
    text,
    msAt(x),
    kind.includes('is-fault'),
  ]);
  assert.deepEqual(signs, [
    ['n1', '◆', 3000, false],
    ['n1', '✗', 4000, true],
    ['n1', '−', 8200, false],
    ['n2', '‖', 10_990, true],
  ]);
  const crowded = draw([2000, 2060, 2070].map((ms) => [ms, 'n2', 'snapshotTaken']));
  assert.deepEqual(
    partsOf(crowded, /^sign/).map(({ attributes }) => msAt(attributes.x)),
    [2000, 2070],
  );
});

test('the timeline draws the commit index as stairs whose heights are to scale', () => {
  const [chart] = partsOf(figure, /^commits/);
  const [start, floor = 0, ...rest] = pathOf(chart);
  const stairs = rest.map((value, at) => (at % 2 === 0 ? msAt(value) : 3 + (floor - value) / 4));
  assert.deepEqual(
    [msAt(start), ...stairs.slice(0, 6), stairs.at(-1)],
    [2000, 2000, 3, 6000, 4, 9000, 7, 11_000],
  );
  assert.equal(rowAt(figure, floor - 8, 1), 'commit');
  assert.equal(chart?.title, 'commitIndex from 3 to 7');
  const [label] = partsOf(figure, /^at-end/);
  assert.equal(label?.text, 'index 7');
  assert.ok(Number(label?.attributes.y) < floor - 16);
});

test('each term begins with a line on the timeline, and of two names that would overlap the later one stays', () => {
  const starts = [1000, 5000, 5400, 10_900];
  const terms = draw([
    [500, 'n2', 'started'],
    ...starts.map((ms, at): Happening => [ms, 'n2', 'becameLeader', { term: at + 1 }]),
  ]);
  assert.deepEqual(
    partsOf(terms, /^term-start/).map((line) => msAt(pathOf(line)[0])),
    starts.toReversed(),
  );
  assert.deepEqual(textsOf(terms, /^term-name/), ['term 4', 'term 3', 'term 1']);
  const [last = 0, ...others] = partsOf(terms, /^term-name/).map(({ attributes }) =>
    Number(attributes.x),
  );
  assert.deepEqual(others.map(msAt), [5400, 1000]);
  assert.ok(last + textWidth('term 4') < terms.drawing.width);
});

test('the ticks of the timeline are at round times at least 80 pixels apart, with labels below them that stay inside', () => {
  const hourMs = 3_600_000;
  for (const [toMs, firstMs, stepMs, count] of [
    [2000, 1000, 100, 11],
    [13_700, 1000, 1000, 13],
    [13_701, 2000, 2000, 6],
    [20 * hourMs, 2 * hourMs, 2 * hourMs, 10],
  ] as const) {
    const times = Array.from({ length: count }, (_, at) => String(firstMs + at * stepMs));
    assert.deepEqual(textsOf(draw([], toMs), /^centred/), times);
  }
  const ticks = partsOf(figure, /^tick/).map(pathOf);
  for (const [at, { text = '', attributes }] of partsOf(figure, /^centred/).entries()) {
    const [x = 0, , , bottom = 0] = ticks[at] ?? [];
    const [middle, y, half] = [
      Number(attributes.x),
      Number(attributes.y),
      textWidth(text) / 2 - 0.1,
    ];
    assert.equal(String(msAt(x)), text);
    assert.ok(
      Math.abs(middle - x) < half && middle >= half && middle + half <= figure.drawing.width,
      text,
    );
    assert.ok(bottom < y && y < figure.drawing.height, text);
  }
  assert.deepEqual(
    textsOf(
      draw([], 3000, (ms) => `${Math.floor(ms / 1000)}.000 s`),
      /^centred/,
    ),
    ['1 s', '2 s', '3 s'],
  );
});

test('the timeline has rows and a legend only for what happened, and its rows lie one below the other', () => {
  assert.equal(
    figure.legend.map(({ text }) => text).join(),
    '★ leader,follower,candidate,pre-candidate,paused,dead,◆ took a snapshot,✗ killed,− removed,‖ paused,colour = term',
  );
  assert.equal(
    figure.legend.findIndex(({ sample }) => sample === null),
    6,
  );
  assert.deepEqual(figure.legend[0]?.sample?.parts[0]?.attributes, {
    x: 1,
    y: 0.5,
    width: 22,
    height: 13,
  });
  assert.deepEqual(
    draw(run.slice(0, 2)).names.parts.map(({ text }) => text),
    ['n1', 'n2', 'n3', 'commit'],
  );
  const ys = [
    0,
    ...figure.names.parts.map(({ attributes }) => Number(attributes.y)),
    figure.drawing.height,
  ];
  const gaps = ys.slice(1).map((y, at) => y - (ys[at] ?? 0));
  assert.ok(
    gaps.every((gap) => gap > 20 && gap < 40),
    String(gaps),
  );
});

test("a node's role and term follow from its events, even from late ones and those of a buggy node", () => {
  const steps: [Happening[2], object, string][] = [
    ['started', {}, 'follower 0'],
    ['configurationChanged', { learners: ['n1'] }, 'learner 0'],
    ['configurationChanged', { learners: ['n2'] }, 'follower 0'],
    ['becameCandidate', { term: 1 }, 'candidate 1'],
    ['votedFor', { term: 1 }, 'candidate 1'],
    ['votedFor', { term: 2 }, 'follower 2'],
    ['becamePreCandidate', { term: 3 }, 'preCandidate 2'],
    ['paused', {}, 'paused 2'],
    ['becameLeader', { term: 3 }, 'paused 3'],
    ['resumed', {}, 'leader 3'],
    ['steppedDown', { term: 3 }, 'follower 3'],
    ['paused', {}, 'paused 3'],
    ['crashed', {}, 'dead 3'],
    ['becameLeader', { term: 4 }, 'dead 3'],
    ['restarted', {}, 'follower 3'],
    ['stopped', {}, 'dead 3'],
    ['started', {}, 'follower 3'],
  ];
  const { lanes } = historyOf(steps.map(([type, details], ms) => [ms, 'n1', type, details]));
  const standings = steps.map((_, ms) => lanes[0]?.intervals.find(({ toMs }) => ms < toMs)?.value);
  assert.deepEqual(
    standings.map((one) => `${one?.phase} ${one?.term}`),
    steps.map(([, , standing]) => standing),
  );
});

test('neither the time, the term nor the commit index of a history goes back after a late event', () => {
  const { events, terms, commits } = historyOf(
    [
      [50, 'n2', 'entryCommitted', { term: 3, index: 9 }],
      [40, 'n1', 'entryCommitted', { term: 2, index: 8 }],
    ],
    50,
  );
  assert.deepEqual(
    events.map(({ t }) => t),
    [50, 50],
  );
  assert.deepEqual(
    [...terms, ...commits],
    [3, 9].map((value) => ({ fromMs: 50, toMs: 51, value })),
  );
});

test('a role that lasted no time has no interval, and a timeline without time or room can still be drawn', () => {
  const history = historyOf([
    [1000, 'n1', 'started'],
    [1000, 'n1', 'becameLeader'],
  ]);
  assert.deepEqual(
    history.lanes[0]?.intervals.map(({ value }) => value.phase),
    ['leader'],
  );
  const { drawing } = roleTimeline(history, {
    fromMs: 1000,
    toMs: 1000,
    width: 0,
    timeText: String,
  });
  assert.ok(drawing.width > 0);
  assert.doesNotMatch(
    drawing.parts.flatMap(({ attributes }) => Object.values(attributes)).join(),
    /NaN|Infinity/,
  );
});
