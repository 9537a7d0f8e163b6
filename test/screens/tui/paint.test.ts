import assert from 'node:assert/strict';
import { test } from 'node:test';
import { paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.js';

test('plain text stays plain on any terminal', () => {
  for (const depth of [1, 4, 8, 24]) assert.equal(paintFor(depth, 'dark')([{ text: 'a' }]), 'a');
});

test('without colours there is no escape sequence', () => {
  const line = [{ text: 'a', tone: 'alert', term: 3, isHighlighted: true }, { text: 'b' }] as const;
  assert.equal(paintPlain(line), 'ab');
  assert.equal(paintFor(1, 'dark')(line), 'ab');
});

test('neighbouring terms differ, with 16 colours and with 256', () => {
  for (const depth of [4, 8]) {
    const painted = [1, 2, 3, 4].map((term) => paintFor(depth, 'dark')([{ text: 'term', term }]));
    assert.equal(new Set(painted).size, painted.length);
    assert.ok(painted.every((text) => text.includes('\x1b[')));
  }
});

test('term 0 has no colour', () => {
  assert.equal(paintFor(8, 'dark')([{ text: 'term', term: 0 }]), 'term');
});

test('styles combine, and end with their span', () => {
  const chosen = { text: 'a', tone: 'strong', term: 4, isHighlighted: true } as const;
  assert.equal(paintFor(8, 'dark')([chosen, { text: 'b' }]), '\x1b[1;38;5;219;7ma\x1b[22;39;27mb');
  assert.equal(paintFor(4, 'dark')([{ text: 'a', tone: 'alert' }]), '\x1b[1;91ma\x1b[22;39m');
  assert.equal(paintFor(8, 'dark')([{ text: 'a', tone: 'quiet' }]), '\x1b[38;5;246ma\x1b[39m');
});

test('a style that the next span keeps is not written again', () => {
  const cell = [
    { text: '▐', term: 4 },
    { text: '4', term: 4, isHighlighted: true },
    { text: '▌', term: 4 },
  ];
  assert.equal(paintFor(8, 'dark')(cell), '\x1b[38;5;219m▐\x1b[7m4\x1b[27m▌\x1b[39m');
});

test('without colours text is still bold or inverse', () => {
  const chosen = { text: 'a', tone: 'alert', term: 4, isHighlighted: true } as const;
  assert.equal(paintFor(8, 'mono')([chosen]), '\x1b[1;7ma\x1b[22;27m');
  assert.equal(paintFor(8, 'mono')([{ text: 'a', term: 4 }]), 'a');
});
