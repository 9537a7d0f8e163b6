import assert from 'node:assert/strict';
import { constants } from 'node:buffer';
import { test } from 'node:test';
import { InputParser, type TerminalInput } from '../../../src/screens/tui/terminal/input-parser.ts';

/** Feeds the given chunks of input to one parser, in order. */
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

test('a bracketed paste is parsed as one paste, however it is split across reads', () => {
  const pasted = '\x1b[200~kill -9 1\r\nexit\x1b[31m\r\x1b[201~';
  const paste = { type: 'paste', text: 'kill -9 1\r\nexit\x1b[31m\r' };
  assert.deepEqual(inputsOf(`j${pasted}k`), [keys('j'), paste, keys('k')]);
  assert.deepEqual(inputsOf(...pasted), [paste]);
});

test('a paste is truncated to 8192 characters', () => {
  const [paste] = inputsOf('\x1b[200~', 'x'.repeat(100_000), 'x'.repeat(100_000), '\x1b[201~');
  assert.equal(paste?.type === 'paste' && paste.text.length, 8192);
});

test('a paste is truncated while it arrives, so one without an end marker does not keep growing', () => {
  const parser = new InputParser();
  parser.push('\x1b[200~');
  // A parser that kept everything would throw, because no string can hold this much.
  const read = 'x'.repeat(1024 * 1024);
  for (let sent = 0; sent <= constants.MAX_STRING_LENGTH; sent += read.length)
    assert.deepEqual(parser.push(read), []);
  assert.deepEqual(parser.push('\x03'), [keys('Ctrl-C')]);
});

test('Ctrl-C cancels a bracketed paste that has no end marker', () => {
  assert.deepEqual(inputsOf('\x1b[200~xxx', '\x03', 'q'), [keys('Ctrl-C'), keys('q')]);
});

test('more than 32 characters in one read are treated as a paste even without paste markers', () => {
  assert.deepEqual(inputsOf('x'.repeat(33)), [{ type: 'paste', text: 'x'.repeat(33) }]);
  assert.equal(inputsOf('x'.repeat(32))[0]?.type, 'burst');
  assert.deepEqual(inputsOf('x'.repeat(2)), [{ type: 'burst', keys: ['x', 'x'] }]);
});

test('a lone escape byte becomes the Esc key only if no sequence follows it', () => {
  const parser = new InputParser();
  assert.deepEqual(parser.push('\x1b'), []);
  assert.ok(parser.mayBeEsc);
  assert.deepEqual(parser.finish(), [keys('Esc')]);
  assert.deepEqual(parser.push('\x1b'), []);
  assert.deepEqual(parser.push('[A'), [keys('↑')]);
  assert.deepEqual(parser.finish(), []);
  assert.deepEqual(parser.push('\x1bq'), [keys('Esc', 'q')]);
  assert.deepEqual([parser.push('\x1b['), parser.finish()], [[], [keys('Esc', '[')]]);
  assert.deepEqual([parser.push('\x1b[200~a\x1b'), parser.finish()], [[], []]);
});

test('an escape sequence split across two reads is not parsed as separate keys', () => {
  const parser = new InputParser();
  assert.deepEqual(parser.push('\x1b[<0;1'), []);
  assert.ok(!parser.mayBeEsc);
  assert.deepEqual(parser.push('2;3M'), [{ type: 'click', column: 11, row: 2 }]);
});

test('a left button press is parsed as a click, and wheel events as wheelUp or wheelDown', () => {
  assert.deepEqual(inputsOf('\x1b[<0;1;1M\x1b[<0;1;1m\x1b[<2;1;1M'), [
    { type: 'click', column: 0, row: 0 },
  ]);
  assert.deepEqual(inputsOf('\x1b[<64;5;6M\x1b[<65;5;6M'), [
    { type: 'wheelUp', column: 4, row: 5 },
    { type: 'wheelDown', column: 4, row: 5 },
  ]);
});

test("the terminal's replies to colour and attribute queries are not parsed as keys", () => {
  assert.deepEqual(inputsOf('\x1b]11;rgb:ffff/8080/0000\x1b\\\x1b[?62;4c'), [
    { type: 'background', rgb: [1, 0x8080 / 0xffff, 0] },
    { type: 'attributes' },
  ]);
  assert.deepEqual(inputsOf('\x1b]11;rgb:ff/ff/ff\x07'), [{ type: 'background', rgb: [1, 1, 1] }]);
});

test('unknown escape sequences are ignored', () => {
  assert.deepEqual(inputsOf('\x1b[15~\x1b[?1;2u\x1b[[A\x1b]52;c;eHh4\x07'), []);
});
