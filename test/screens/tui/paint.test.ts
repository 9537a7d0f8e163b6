import assert from 'node:assert/strict';
import { test } from 'node:test';
import { renderToString } from 'ink';
import { createElement } from 'react';
import { type Line, paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import '../../helpers/load-tsx.ts';

const { Lines, PaintContext } = await import('../../../src/screens/tui/text/lines.tsx');

test('unstyled text gets no escape sequences at any colour depth', () => {
  for (const depth of [1, 4, 8, 24]) assert.equal(paintFor(depth, 'dark')([{ text: 'a' }]), 'a');
});

test('a terminal without colours gets no escape sequences for styled text', () => {
  const line = [{ text: 'a', tone: 'alert', term: 3, fill: 'solid' }, { text: 'b' }] as const;
  assert.equal(paintPlain(line), 'ab');
  assert.equal(paintFor(1, 'dark')(line), 'ab');
});

test('consecutive terms get different colours on 16-colour and 256-colour terminals', () => {
  for (const depth of [4, 8]) {
    const painted = [1, 2, 3, 4].map((term) => paintFor(depth, 'dark')([{ text: 'term', term }]));
    assert.equal(new Set(painted).size, painted.length);
    assert.ok(painted.every((text) => text.includes('\x1b[')));
  }
});

test('the terminal UI assigns no colour to Raft term 0', () => {
  assert.equal(paintFor(8, 'dark')([{ text: 'term', term: 0 }]), 'term');
});

const paint = paintFor(8, 'dark');

test('in the terminal UI, bold text keeps the colour of its Raft term, but alerts turn red and dimmed text grey', () => {
  assert.equal(
    paint([{ text: 'a', tone: 'strong', term: 1 }, { text: 'b' }]),
    '\x1b[1;38;5;75ma\x1b[22;39mb',
  );
  assert.equal(paint([{ text: 'a', tone: 'alert', term: 1 }]), '\x1b[38;5;203ma\x1b[39m');
  assert.equal(paint([{ text: 'a', tone: 'quiet', term: 1 }]), '\x1b[38;5;246ma\x1b[39m');
});

test('two words of the same colour with a space between them share one colour escape sequence', () => {
  const word = { text: 'a', term: 1 };
  assert.equal(paint([word, { text: ' ' }, word]), '\x1b[38;5;75ma a\x1b[39m');
});

const cell: Line = [
  { text: '[', term: 1, fill: 'solid', standsForFill: true },
  { text: '1', term: 1, fill: 'solid', tone: 'strong' },
  { text: 'x', term: 1, fill: 'solid' },
  { text: ']', term: 1, fill: 'solid', standsForFill: true },
];

test('highlighted text uses inverse video on terminals with few colours, and brackets in plain text', () => {
  assert.equal(paint(cell), '\x1b[48;5;75m \x1b[1;38;5;233m1\x1b[22mx \x1b[39;49m');
  assert.equal(paintFor(4, 'dark')(cell), '\x1b[94;7m \x1b[1m1\x1b[22mx \x1b[39;27m');
  assert.equal(paintFor(24, 'mono')(cell), '\x1b[7m \x1b[1m1\x1b[22mx \x1b[27m');
  assert.equal(paintPlain(cell), '[1x]');
});

test('the "quiet" text style dims a solid background colour', () => {
  assert.equal(
    paint([{ text: 'a', term: 1, fill: 'solid', tone: 'quiet' }]),
    '\x1b[38;5;233;48;5;67ma\x1b[39;49m',
  );
});

test('highlighted text gets a pale background only in the light theme, and only if the text is not faint', () => {
  const span = { text: 'a', term: 1, fill: 'tint' } as const;
  const light = paintFor(8, 'light');
  assert.equal(paint([span]), '\x1b[38;5;75ma\x1b[39m');
  assert.equal(light([span]), '\x1b[38;5;26;48;5;195ma\x1b[39;49m');
  assert.equal(light([{ ...span, tone: 'faint' }]), '\x1b[38;5;75ma\x1b[39m');
});

const badge: Line = [
  { text: '│', fill: 'soft', standsForFill: true },
  { text: 'a', fill: 'soft' },
];

test('a badge gets a grey background in a 256-colour terminal, and a leading │ in a 16-colour terminal', () => {
  assert.equal(paint(badge), '\x1b[48;5;238m \x1b[38;5;254ma\x1b[39;49m');
  assert.equal(paintFor(4, 'dark')(badge), '│a');
});

/** Returns each character with the weight, colour, background and inversion that a terminal would give it. */
function styledCharacters(painted: string): string[] {
  const kinds = [/^(1|22)$/, /^[39]\d/, /^4\d/, /^2?7$/];
  const style = ['22', '39', '49', '27'];
  return painted.split('\x1b[').flatMap((piece) => {
    const end = piece.indexOf('m');
    for (const [code] of piece.slice(0, end).matchAll(/[34]8;(5;\d+|2(;\d+){3})|\d+/g)) {
      style[kinds.findIndex((kind) => kind.test(code))] = code;
    }
    return [...piece.slice(end + 1)].map((character) => `${character} ${style}`);
  });
}

test('text keeps its styles at every colour depth when the Ink library renders it', () => {
  const line: Line = [...badge, { text: '─', tone: 'faint' }, ...cell, { text: ' ' }, ...cell];
  const lines = createElement(Lines, { lines: [line], columns: 40, rows: 1 });
  for (const depth of [4, 8, 24]) {
    const value = paintFor(depth, 'dark');
    const drawn = renderToString(createElement(PaintContext, { value }, lines));
    assert.deepEqual(styledCharacters(drawn), styledCharacters(value(line)));
  }
});
