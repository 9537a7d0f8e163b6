import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isChar, keyNames, keyOfSequence } from '../../../src/screens/tui/terminal/keys.ts';

for (const [sequences, name] of [
  [['\x1b[A', '\x1bOA', '\x1b[1;5A'], '↑'],
  [['\x1b[B', '\x1bOB'], '↓'],
  [['\x1b[C'], '→'],
  [['\x1b[D'], '←'],
  [['\x1b[5~', '\x1b[5;5~'], 'PageUp'],
  [['\x1b[6~'], 'PageDown'],
  [['\x1b[H', '\x1bOH', '\x1b[1~', '\x1b[7~'], 'Home'],
  [['\x1b[F', '\x1b[4~', '\x1b[8~'], 'End'],
  [['\x1bOM'], 'Enter'],
  [['\x1b[Z'], 'Shift-Tab'],
  [['\x1b[3~'], 'Delete'],
  [['\x1b[1;5D', '\x1b[1;3D'], 'Ctrl-←'],
  [['\x1b[1;5C', '\x1b[1;3C'], 'Ctrl-→'],
  [['\x1bb'], 'Alt-b'],
  [['\x1b\x7f'], 'Alt-Backspace'],
  [['\x1b[15~', '\x1b[I', '\x1b[?1;2u'], null],
] as const) {
  test(`terminal escape sequences for ${name ? `the ${name} key are recognized` : 'unsupported keys are not mapped to any key'}`, () => {
    for (const sequence of sequences) assert.equal(keyOfSequence(sequence), name, sequence);
  });
}

test('keyNames returns printable characters unchanged, and names such as Enter for control characters', () => {
  assert.deepEqual(keyNames('jX? 😀'), ['j', 'X', '?', ' ', '😀']);
  assert.deepEqual(keyNames('\r\t\x7f\x03\x1a'), ['Enter', 'Tab', 'Backspace', 'Ctrl-C', 'Ctrl-Z']);
});

test('isChar is true for characters of any alphabet, and false for arrows and named keys', () => {
  for (const key of ['a', ' ', 'ä', '猫', '😀']) assert.ok(isChar(key), key);
  for (const key of ['↑', 'Enter', 'Ctrl-L', 'Esc', '']) assert.ok(!isChar(key), key);
});
