/** Tests how a prompt's text is edited and drawn, from the bytes that a terminal sends. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { widthOf } from '../../../src/screens/picture/index.ts';
import { statusLines } from '../../../src/screens/tui/bars/status-line.ts';
import { decide } from '../../../src/screens/tui/input/decide.ts';
import { decidePaste } from '../../../src/screens/tui/input/decide-prompt.ts';
import { initialUi, type UiState } from '../../../src/screens/tui/scene.ts';
import { InputParser } from '../../../src/screens/tui/terminal/input-parser.ts';
import { paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { healthy } from './fixtures.ts';
import { sceneOf } from './panel-fixtures.ts';

const [up, down, right, left] = ['\x1b[A', '\x1b[B', '\x1b[C', '\x1b[D'];
const [home, end, del] = ['\x1b[H', '\x1b[F', '\x1b[3~'];
const ctrl = (letter: string) => String.fromCharCode(letter.charCodeAt(0) - 64);
const pasted = (text: string) => `\x1b[200~${text}\x1b[201~`;

function uiAfter(bytes: string): UiState {
  let ui = initialUi;
  const parser = new InputParser();
  for (const input of [...bytes].flatMap((char) => parser.push(char))) {
    const [key = ''] = 'keys' in input ? input.keys : [];
    const decision =
      input.type === 'paste' ? decidePaste(input.text, ui) : decide(key, ui, healthy());
    assert.ok('ui' in decision);
    ui = decision.ui;
  }
  return ui;
}

/** Returns the text of the prompt, with `|` at the cursor. */
function lineAfter(bytes: string): string {
  const { prompt } = uiAfter(bytes);
  assert.ok(prompt && 'text' in prompt);
  return `${prompt.text.slice(0, prompt.cursor)}|${prompt.text.slice(prompt.cursor)}`;
}

/** Returns the status lines, with the character under the cursor in brackets. */
function shownAfter(bytes: string, columns = 80): string[] {
  return statusLines(sceneOf(healthy(), uiAfter(bytes)), columns).map((line) =>
    line.map(({ text, isCursor }) => (isCursor ? `[${text}]` : text)).join(''),
  );
}

for (const [what, bytes, expected] of [
  ['a letter is inserted at the cursor', `:gt key${left.repeat(5)}e`, 'ge|t key'],
  ['the cursor stops at both ends', `:a${right}${right}b${left.repeat(5)}c`, 'c|ab'],
  ['Home and End go to the ends', `:b${home}a${end}c`, 'abc|'],
  ['Ctrl-A and Ctrl-E go to the ends', `:b${ctrl('A')}a${ctrl('E')}c`, 'abc|'],
  ['Delete and Ctrl-D delete forwards', `:abc${home}${del}${ctrl('D')}`, '|c'],
  ['Ctrl-D leaves an empty prompt open', `:${ctrl('D')}`, '|'],
  ['Backspace at the start keeps the line', `:ab${home}\x7f`, '|ab'],
  ['Ctrl-W deletes back to a space', `:get user:Zoë  ${ctrl('W')}`, 'get |'],
  ['Alt-Backspace deletes a word of any alphabet', ':get user:Zoë\x1b\x7f', 'get user:|'],
  ['Alt-b and Alt-d move over and delete a word', ':set ключ 1\x1bb\x1bb\x1bd', 'set |1'],
  ['Ctrl with an arrow moves over a word', `:set a 1${home}\x1b[1;5C`, 'set |a 1'],
  ['Ctrl-U deletes to the start', `:abcd${left}${ctrl('U')}`, '|d'],
  ['Ctrl-K deletes to the end', `:abcd${left}${left}${ctrl('K')}`, 'ab|'],
  ['an accent and an emoji are one character', `:e\u0308👨‍👩‍👧🇩🇪${left}\x7f${left}`, '|e\u0308🇩🇪'],
  ['a paste goes in at the cursor', `:set  1${left}${left}${pasted('名前')}`, 'set 名前| 1'],
  ['Tab completes the word before the cursor', `:kill lea x${left}${left}\t`, 'kill leader | x'],
  ['a recalled command can be edited', `:get a\r:${up}${left}b`, 'get b|a'],
  ['the new line returns after a recalled one', `:get a\r:se${up}${left}${down}`, 'se|'],
  ['Ctrl-P and Ctrl-N recall', `:get a\r:get b\r:${ctrl('P').repeat(2)}${ctrl('N')}`, 'get b|'],
] as const) {
  test(`in a prompt, ${what}`, () => assert.equal(lineAfter(bytes), expected));
}

test('the filter follows an edit in the middle of its text', () => {
  assert.equal(uiAfter(`/vte${left}${left}o`).filter, 'vote');
});

test('the cursor is drawn on its character, even in a start that the label stands for', () => {
  assert.deepEqual(shownAfter(`:get 山田${left}`), ['n1> get 山[田]']);
  assert.deepEqual(shownAfter(`>ping${home}${right}`), ['n1> [p]ing']);
  assert.deepEqual(shownAfter(`>ping${home}`), [':[>]ping']);
  assert.deepEqual(shownAfter(`:leto-cluster kill n1${left}`), ['leto-cluster kill n[1]']);
});

test('the cursor is drawn in inverse video, with colours and without', () => {
  for (const paint of [paintPlain, paintFor(8, 'dark'), paintFor(4, 'mono')])
    assert.equal(paint([{ text: 'a' }, { text: 'b', isCursor: true }]), 'a\x1b[7mb\x1b[27m');
});

test('a line longer than the screen shows the cursor and its neighbours wherever it is', () => {
  const chars = Array.from({ length: 70 }, (_, at) => String.fromCharCode(0x4e00 + at));
  for (const [at, char] of chars.entries()) {
    const [line = ''] = shownAfter(`:${pasted(chars.join(''))}${home}${right.repeat(at)}`, 58);
    assert.ok(line.includes(`${chars[at - 1] ?? ''}[${char}]${chars[at + 1] ?? ''}`), line);
    assert.ok(widthOf(line) - '[]'.length <= 58, line);
  }
});

test('a prompt says when it does not take all of a paste, and never takes half a line', () => {
  assert.deepEqual(shownAfter(pasted(':multi\nincr a\nexec\n')), [
    'only the first of the pasted lines was taken',
    'n1> multi_',
  ]);
  assert.deepEqual(shownAfter(`:${pasted(`set a ${'x'.repeat(20_000)}`)}`), [
    'a line holds at most 4096 characters',
    'n1> _',
  ]);
});
