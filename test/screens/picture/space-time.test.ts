/** Tests the space-time diagram, by following the lines in the drawing of a made-up run. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Figure, spaceTimeFigure } from '../../../src/screens/picture/index.ts';
import { textWidth } from '../../../src/screens/picture/svg-part.ts';
import { eventsOf, type Happening } from './made-up.ts';
import { partsOf, pathOf, rowAt } from './read-figure.ts';

const run: Happening[] = [
  [1, 'n1', 'becamePreCandidate'],
  [1, 'n3', 'preVoteRefused', { candidate: 'n1' }],
  [2, 'n1', 'becameCandidate'],
  [2, 'n2', 'votedFor', { candidate: 'n1' }],
  [2, 'n3', 'voteRefused', { candidate: 'n1' }],
  [3, 'n1', 'becameLeader'],
  [3, 'n2', 'becameFollower', { leader: 'n1' }],
  [3, 'n1', 'entryCommitted'],
  [4, null, 'linkChanged'],
  [4, 'n3', 'snapshotInstalled', { leader: 'n1' }],
  [5, 'n1', 'steppedDown', { reason: { type: 'higherTerm', term: 3, from: 'n3' } }],
  [5, 'n2', 'killed'],
  [6, 'n3', 'warned'],
];

function draw(happenings: Happening[], columnsMax = 100, first = -1): Figure {
  const events = eventsOf(happenings);
  const from = events[first];
  const timeText = (at: string) => String(Date.parse(at));
  return spaceTimeFigure(['n1', 'n2', 'n3'], events, {
    columnsMax,
    timeText,
    ...(from && { from }),
  });
}

const labelsOf = (figure: Figure) => partsOf(figure, /^event-name/).map(({ text }) => text);
const figure = draw(run);
const columns = [
  ...partsOf(figure, /^event-name/).map(({ attributes }) => Number(attributes.x)),
  figure.drawing.width,
];

/** Names a point by its node and by the position of its event in the run. That is -1 between two events. */
function placeOf(x: unknown, y: unknown, play = 0): string {
  return `${rowAt(figure, y, play)}@${columns.findIndex((one) => Math.abs(one - Number(x)) <= play)}`;
}

test("the space-time diagram marks each event on its node's line, under a label that names any new term", () => {
  assert.deepEqual(labelsOf(figure), [
    'pre-candidate, term 1',
    'refuses n1',
    'candidate, term 2',
    'votes for n1, term 2',
    'refuses n1',
    '★ leader, term 2',
    'follows n1',
    'commits entry 9',
    'n1–n2 cut',
    'installed a snapshot',
    'steps down',
    'killed',
  ]);
  const drawn = eventsOf(run.slice(0, -1));
  assert.deepEqual(
    partsOf(figure, /^event /).flatMap(({ title, attributes: { cx, cy } }) =>
      title ? `${placeOf(cx, cy)} ${title}` : [],
    ),
    drawn.flatMap(({ node, text }, at) => (node ? `${node}@${at} ${text}` : [])),
  );
  assert.deepEqual(
    partsOf(figure, /^event-name/).map(
      ({ attributes }) => rowAt(figure, Number(attributes.y) + 9) ?? null,
    ),
    drawn.map(({ node }) => node),
  );
  assert.deepEqual(
    partsOf(figure, /term-name/).map(({ term }) => term),
    [1, 2, 2, 2],
  );
  assert.ok(columns.every((x, at) => x - (columns[at - 1] ?? 0) >= 40));
});

test('an arrow leads from the event that sent a message to the event that it caused, unless a link changed in between', () => {
  const arrows = partsOf(figure, /^(message|refusal)$/).map((arrow) => {
    const [x = 0, y = 0, tipX = 0, tipY = 0, ...head] = pathOf(arrow);
    const length = Math.hypot(tipX - x, tipY - y);
    const [aheadX, aheadY] = [(tipX - x) / length, (tipY - y) / length];
    const wings = [head.slice(2), head.slice(6)].map(([wingX = 0, wingY = 0]) => {
      const [dx, dy] = [wingX - tipX, wingY - tipY];
      return [dx * aheadX + dy * aheadY, dx * aheadY - dy * aheadX].map(
        (one) => Math.round(2 * one) / 2,
      );
    });
    assert.deepEqual(wings, [
      [-6, 3.5],
      [-6, -3.5],
    ]);
    assert.ok(aheadX > 0, 'a message never travels back in time');
    return `${arrow.kind} ${placeOf(x, y)} ${placeOf(tipX + 6.5 * aheadX, tipY + 6.5 * aheadY, 0.2)} ${arrow.term}`;
  });
  assert.deepEqual(arrows, [
    'refusal n1@0 n3@1 undefined',
    'message n1@2 n2@3 2',
    'refusal n1@2 n3@4 2',
    'message n2@3 n1@5 2',
    'message n1@5 n2@6 2',
    'message n1@-1 n3@9 undefined',
    'message n3@-1 n1@10 3',
  ]);
  for (const between of ['snapshotTaken', 'linkChanged', 'started', 'restarted'] as const) {
    const later = draw([
      [1, 'n1', 'becameLeader'],
      [2, 'n3', between],
      [3, 'n3', 'becameFollower', { leader: 'n1' }],
    ]);
    const [startX] = pathOf(partsOf(later, /^message$/).at(-1));
    const electionX = partsOf(later, /^event becameLeader/)[0]?.attributes.cx;
    assert.equal(startX === electionX, between === 'snapshotTaken', between);
  }
});

test("a message is named once, beside its first arrow and next to its sender's line", () => {
  for (const [name, happenings] of [
    ['PreVote', run.slice(0, 2)],
    ['RequestVote', run.slice(2, 5)],
    ['vote', run.slice(5, 6)],
    ['AppendEntries', run.slice(6, 7)],
    ['InstallSnapshot', run.slice(9, 10)],
    ['term 3', run.slice(10, 11)],
  ] as const) {
    const alone = draw([[0, 'n3', 'resumed'], ...happenings]);
    const [label, ...others] = partsOf(alone, /^message-name/);
    assert.deepEqual([label?.text, others], [name, []]);
    const [x = 0, y = 0, tipX = 0, tipY = 0] = pathOf(partsOf(alone, /^(message|refusal)$/)[0]);
    const [left, middle] = [Number(label?.attributes.x), Number(label?.attributes.y) - 4];
    const share = (middle - y) / (tipY - y);
    const arrowX = x + share * (tipX - x);
    const gap = Math.max(left - arrowX, arrowX - left - textWidth(name));
    assert.ok(
      share > 0 && Math.abs(middle - y) < 38 && gap > 5 && gap < 9,
      `${name}: ${share}, ${gap}`,
    );
  }
});

test("a node's line changes with its role, and a commit is joined to the nodes that store the entry", () => {
  const lines = partsOf(figure, /^lifeline|^stored/).map((line) => {
    const [x, y, toX, toY] = pathOf(line);
    return `${placeOf(x, y)} ${placeOf(toX, toY)} ${line.kind} ${line.term}`;
  });
  assert.deepEqual(
    new Set(lines),
    new Set([
      'n1@0 n1@2 lifeline as-preCandidate 1',
      'n1@2 n1@5 lifeline as-candidate 2',
      'n1@5 n1@10 lifeline as-leader 2',
      'n1@10 n1@12 lifeline as-follower 2',
      'n2@3 n2@11 lifeline as-follower 2',
      'n2@11 n2@12 lifeline as-dead 2',
      'n1@7 n2@7 stored 2',
    ]),
  );
  assert.equal(
    figure.legend.map(({ text }) => text).join(),
    'leader,follower,candidate,pre-candidate,dead,message,refused,stored on,colour = term,time not to scale',
  );
});

test('each new time, and each event of the whole cluster, has a line across all nodes', () => {
  const across = partsOf(figure, /^tick|^everywhere is-fault/).map(pathOf);
  assert.deepEqual(
    across.map(([x, , , bottom = 0]) => placeOf(x, bottom - 10)),
    ['n3@0', 'n3@2', 'n3@5', 'n3@8', 'n3@8', 'n3@10'],
  );
  assert.deepEqual(
    partsOf(figure, /^clock/).map(
      ({ text = '', attributes: { x, y } }) =>
        `${text} ${placeOf(Number(x) + textWidth(text) / 2, Number(y) - 4, 0.1)}`,
    ),
    ['1 time@0', '2 time@2', '3 time@5', '4 time@8', '5 time@10'],
  );
});

test('a limited diagram shows the latest events, or those from a given one with the roles of that time', () => {
  assert.deepEqual(labelsOf(draw(run, 2)), ['steps down', 'killed']);
  const commits: Happening[] = [
    [1, 'n1', 'entryCommitted', { index: 8 }],
    [2, 'n2', 'killed'],
    [3, 'n1', 'entryCommitted'],
  ];
  assert.deepEqual(labelsOf(draw(commits, 1)), ['commits entry 9']);
  const middle = draw(run, 2, 6);
  assert.deepEqual(labelsOf(middle), ['follows n1', 'commits entry 9']);
  assert.deepEqual(
    partsOf(middle, /^lifeline/).map(({ kind }) => kind),
    ['lifeline as-leader', 'lifeline as-follower'],
  );
});

test('each kind of event has a short label in the diagram, which is red for a fault or a loss', () => {
  const cases: [Happening[2], object, string, boolean][] = [
    ['truncated', {}, 'drops 7 to 9', true],
    ['truncated', { to: 7 }, 'drops entry 7', true],
    ['crashed', {}, 'crashed', true],
    ['diskChanged', { fault: 'full' }, 'disk fault', true],
    ['diskChanged', {}, 'disk repaired', false],
    ['linkChanged', { oneWay: true }, 'n1→n2 cut', true],
    ['linkChanged', { cut: false, drop: 0.5 }, 'n1–n2 faulty', true],
    ['linkChanged', { cut: false, delayMs: 5 }, 'n1–n2 faulty', true],
    ['linkChanged', { cut: false, jitterMs: 5 }, 'n1–n2 faulty', true],
    ['linkChanged', { cut: false }, 'n1–n2 healed', false],
    ['becameFollower', { leader: null }, 'follower, term 2', false],
    ['followerLostEntries', {}, 'repairs n2', false],
    ['transferStarted', {}, 'hands over to n2', false],
    ['electionFailed', {}, 'did not win', false],
  ];
  for (const [type, details, ...expected] of cases) {
    const [label] = partsOf(draw([[1, 'n1', type, details]]), /^event-name/);
    assert.deepEqual([label?.text, label?.kind.includes('is-fault')], expected);
  }
});

test('repeated events share a mark, and repeated commits are marked where the last one happened', () => {
  const repeats = draw([
    [1, 'n1', 'entryCommitted', { index: 8 }],
    [2, 'n2', 'preVoteRefused', { candidate: 'n3' }],
    [3, 'n2', 'preVoteRefused', { candidate: 'n3' }],
    [4, 'n1', 'entryCommitted'],
    [5, 'n2', 'electionFailed'],
    [5, 'n3', 'electionFailed'],
  ]);
  assert.deepEqual(labelsOf(repeats), ['refuses n3 ×2', 'commits entry 9', 'split vote']);
  assert.match(partsOf(repeats, /preVoteRefused/)[0]?.title ?? '', / \(2 times\)$/);
});
