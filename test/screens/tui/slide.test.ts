/** Tests a lesson's slides in the terminal, and the text below them. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import type { Direction } from '../../../src/screens/picture/index.ts';
import { noGuide } from '../../../src/screens/tui/panels/guide.ts';
import { inAscii } from '../../../src/screens/tui/terminal/ascii.ts';
import { paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { healthy } from './fixtures.ts';
import { checkGolden } from './golden.ts';
import { show } from './harness.ts';
import { type Still, slideScreen, stillsOf } from './lesson-stills.ts';

const prose = (length: number) =>
  `${'The leader sends entries. '.repeat(10).slice(0, length - 1)}.`;

const source = `# Slides

All that a slide draws.

- version: 3
- nodes: 5
- cluster: --no-pre-vote --no-check-quorum

## Bare

Five nodes.

## Write

n1 writes alone.

- look: logs
- reveal: roles, terms, client, commands, commits
- do: isolate n1
- do: n1> set a 1
- late reply: UNCERTAIN
- until: \`SET a 1\` is in the log of n1
- then point: entry 2 of n1: only here
- answer: It waits.

## Vote

${prose(150)}

- hide: client, commands
- question: ${prose(69)}?
- right choice: ${prose(50)}
- choice: A${prose(49)}
- why not: ${prose(100)}
- choice: B${prose(49)}
- do: timeout n2
- until: n2 is the leader
- then point: vote for n2
- answer: ${prose(230)}

## Repair

n1 is back.

- reveal: nextIndex
- do: heal
- until: all logs are equal
- until: no message is on its way
- then point: check of n1
- then point: entry 2: replaced
- answer: It has lost an entry.
`;

const usual = { columns: 80, rows: 24 };
let played: Promise<Still[]> | undefined;

async function stillOf(title: string, phase = 'answered'): Promise<Still> {
  played ??= stillsOf(parseLesson(source, 'slides.md', 'slides'));
  const still = (await played).find(
    ({ card }) => card.step.endsWith(title) && card.phase === phase,
  );
  assert.ok(still);
  return still;
}

/** Omits the line of key hints, which changes over time. */
function linesOf(still: Still, size = usual, paint = paintPlain): string[] {
  return slideScreen(still, size)
    .slice(0, -1)
    .map((line) => paint(line).trimEnd());
}

test('a lesson slide draws no nodes while the cluster is being set up, and only their names until the lesson reveals more', async () => {
  const still = await stillOf('Bare', 'asking');
  const pictureOf = (one: Still) => linesOf(one).slice(0, 12).join('');
  assert.equal(pictureOf(still), '│n1││n2││n3││n4││n5│');
  assert.equal(pictureOf({ ...still, text: { ...still.text, direction: null } }), '');
});

test('the slides of a pending write, a vote and a log repair match their golden files', async () => {
  const stills = await Promise.all(['Write', 'Vote', 'Repair'].map((title) => stillOf(title)));
  for (const size of [{ columns: 60, rows: 15 }, usual, { columns: 120, rows: 35 }]) {
    const screens = stills.map((still) => linesOf(still, size).join('\n'));
    checkGolden(`slides-${size.columns}x${size.rows}`, screens.join('\n\n'));
  }
  for (const still of stills)
    assert.match(linesOf(still, usual, inAscii(paintPlain)).join(''), /^[ -~]+$/);
});

/** Returns a copy of a captured lesson screen with changes to what it highlights (`pointers`) or reveals (`layers`). */
function directed(still: Still, change: Partial<Direction>): Still {
  assert.ok(still.text.direction);
  return { ...still, text: { ...still.text, direction: { ...still.text.direction, ...change } } };
}

test('on a slide, only committed log entries have a filled background, and a highlighted uncommitted entry gets an outline', async () => {
  const still = await stillOf('Write');
  assert.match(linesOf(still).join('\n'), /\[1 no-op\]┃\(1 a=1\)┃.*\n.*┗━+┛/);
  for (const one of [still, directed(still, { pointers: [] })]) {
    const [, line = []] = slideScreen(one, usual);
    const filled = line.filter(({ fill }) => fill === 'solid');
    assert.equal(paintPlain(filled), '[1 no-op]');
    assert.equal(line.find(({ text }) => text === '1 a=1')?.term, 1);
  }
});

test('a slide with hollow entries has their legend, and one that hides commitment draws all entries alike', async () => {
  const still = await stillOf('Write');
  const [heading = '', row = ''] = linesOf(directed(still, { layers: [] }));
  assert.match(heading, /\[ \] committed {2}\( \) maybe not yet$/);
  assert.match(row, /\[ 1 \].\( 1 \)/);
  const [bareHeading = '', bareRow = ''] = linesOf(
    directed(still, { layers: [], hidesCommitment: true }),
  );
  assert.doesNotMatch(bareHeading, /committed/);
  assert.match(bareRow, /\| 1 \|.\| 1 \|/);
});

test('a lesson slide strikes through an entry that a node has removed from its log', async () => {
  const screen = linesOf(await stillOf('Repair'), usual, paintFor(8, 'dark')).join('\n');
  assert.ok(screen.includes('\x1b[9m1\x1b[29m'));
});

test("a lesson slide keeps five nodes' logs at the same screen position when a long quiz answer appears", async () => {
  const [asked, answered] = [await stillOf('Vote', 'asking'), await stillOf('Vote')];
  const placesOf = (still: Still) =>
    linesOf(still)
      .slice(0, 12)
      .map((line) => line.search(/(?<=^.n\d.*)\[ 1 \]/));
  assert.equal(placesOf(asked).filter((at) => at > 0).length, 5);
  assert.deepEqual(placesOf(answered), placesOf(asked));
  assert.ok(linesOf(answered).join(' ').endsWith(prose(230)));
});

test('a slide with nine nodes fits 80x24, and at 60x15 it asks for a larger terminal', async () => {
  const bare = await stillOf('Bare', 'asking');
  const still = { ...bare, scene: { ...bare.scene, view: healthy(9) } };
  assert.match(linesOf(still).join('\n'), /n9/);
  assert.match(linesOf(still, { columns: 60, rows: 15 }).join('\n'), /larger terminal[\s\S]*n6/);
});

test('in the terminal UI, opening the dashboard, a panel or the help temporarily hides the lesson slide', async (t) => {
  const { scene, text } = await stillOf('Write');
  const shown = await show(scene.view, usual, paintPlain, {
    guide: { ...noGuide, current: () => text },
  });
  t.after(shown.close);
  for (const [there, sight, back] of [
    ['v', 'LEADER', 'v'],
    ['5', 'All events', 'v'],
    ['?', '? close', '?'],
  ] as const) {
    shown.press(there);
    await shown.sees(sight);
    assert.doesNotMatch(shown.screen(), /only here/);
    shown.press(back);
    await shown.sees('only here');
  }
});

test("a prompt takes a line of a slide's text and shows its own keys, and a title or the dashboard replaces the picture", async () => {
  const still = await stillOf('Vote');
  const ui = { ...still.scene.ui, prompt: { type: 'quit' } } as const;
  const lines = slideScreen({ ...still, scene: { ...still.scene, ui } }, usual).map((line) =>
    paintPlain(line).trimEnd(),
  );
  assert.deepEqual(lines.slice(0, 12), linesOf(still).slice(0, 12));
  assert.ok(lines.length <= usual.rows);
  assert.equal(lines.at(-1), 'y stop  n cancel');
  assert.match(linesOf(directed(still, { title: 'Why?' })).join(''), /^ {37}Why\?/);
  assert.match(linesOf(directed(still, { layers: ['dashboard'] }))[0] ?? '', /^leader n2/);
});
