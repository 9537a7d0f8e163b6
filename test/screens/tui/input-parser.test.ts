import assert from 'node:assert/strict';
import { test } from 'node:test';
import { InputParser, type TerminalInput } from '../../../src/screens/tui/terminal/input-parser.js';

/** Parses reads one after the other. */
function inputsOf(...reads: readonly string[]): TerminalInput[] {
  const parser = new InputParser();
  return reads.flatMap((read) => parser.push(read));
}

const keys = (...names: readonly string[]): TerminalInput => ({ type: 'keys', keys: names });

test('several keys in one read are separate keys, in order', () => {
  assert.deepEqual(inputsOf('jx\x1b[A\x1b[5~?'), [
    { type: 'burst', keys: ['j', 'x'] },
    keys('↑', 'PageUp', '?'),
  ]);
});

test('marked text is a paste however it is split, never keys', () => {
  const pasted = '\x1b[200~kill -9 1\r\nexit\x1b[31m\r\x1b[201~';
  const paste = { type: 'paste', text: 'kill -9 1\r\nexit\x1b[31m\r' };
  assert.deepEqual(inputsOf(`j${pasted}k`), [keys('j'), paste, keys('k')]);
  assert.deepEqual(inputsOf(...pasted), [paste]);
});

test('a paste is kept up to a limit, also one without an end', () => {
  const [paste] = inputsOf('\x1b[200~', 'x'.repeat(100_000), 'x'.repeat(100_000), '\x1b[201~');
  assert.equal(paste?.type === 'paste' && paste.text.length, 4096);
});

test('Ctrl-C ends a paste whose end never comes', () => {
  assert.deepEqual(inputsOf('\x1b[200~xxx', '\x03', 'q'), [keys('Ctrl-C'), keys('q')]);
});

test('more text in one read than anybody types is a paste, marked or not', () => {
  assert.deepEqual(inputsOf('x'.repeat(33)), [{ type: 'paste', text: 'x'.repeat(33) }]);
  assert.deepEqual(inputsOf('x'.repeat(2)), [{ type: 'burst', keys: ['x', 'x'] }]);
});

test('Esc alone is a key once nothing follows it', () => {
  const parser = new InputParser();
  assert.deepEqual(parser.push('\x1b'), []);
  assert.ok(parser.mayBeEsc);
  assert.deepEqual(parser.finish(), [keys('Esc')]);
  assert.deepEqual(parser.push('\x1b'), []);
  assert.deepEqual(parser.push('[A'), [keys('↑')]);
  assert.deepEqual(parser.finish(), []);
  assert.deepEqual(parser.push('\x1bq'), [keys('Esc', 'q')]);
});

test('a sequence in two reads is not taken for keys', () => {
  const parser = new InputParser();
  assert.deepEqual(parser.push('\x1b[<0;1'), []);
  assert.ok(!parser.mayBeEsc);
  assert.deepEqual(parser.push('2;3M'), [{ type: 'click', column: 11, row: 2 }]);
});

test('a click is where the button went down, and the wheel has two directions', () => {
  assert.deepEqual(inputsOf('\x1b[<0;1;1M\x1b[<0;1;1m\x1b[<2;1;1M'), [
    { type: 'click', column: 0, row: 0 },
  ]);
  assert.deepEqual(inputsOf('\x1b[<64;5;6M\x1b[<65;5;6M'), [
    { type: 'wheelUp', column: 4, row: 5 },
    { type: 'wheelDown', column: 4, row: 5 },
  ]);
});

test('answers of the terminal are not keys', () => {
  assert.deepEqual(inputsOf('\x1b]11;rgb:ffff/8080/0000\x1b\\\x1b[?62;4c'), [
    { type: 'background', rgb: [1, 0x8080 / 0xffff, 0] },
    { type: 'attributes' },
  ]);
  assert.deepEqual(inputsOf('\x1b]11;rgb:ff/ff/ff\x07'), [{ type: 'background', rgb: [1, 1, 1] }]);
});

test('unknown sequences do nothing', () => {
  assert.deepEqual(inputsOf('\x1b[15~\x1b[?1;2u\x1b[[A\x1b]52;c;eHh4\x07'), []);
});
