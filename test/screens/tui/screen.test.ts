import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  acquireScreen,
  changesBetween,
  FrameStream,
  restoreScreen,
} from '../../../src/screens/tui/terminal/screen.ts';
import { FakeTerminal } from './fake-terminal.ts';

const acquire = ({ stdin, stdout }: FakeTerminal, hasMouse = false) =>
  acquireScreen({ stdin, stdout, hasMouse });

test('a screen update rewrites only the terminal rows that changed', () => {
  assert.equal(changesBetween(['a', 'b', 'c'], ['a', 'B', 'c']), '\x1b[2;1H\x1b[2KB');
  assert.equal(changesBetween(['a', 'b'], ['a', 'b']), '');
});

test('a screen update erases the terminal rows that were removed and draws the rows that were added', () => {
  assert.equal(changesBetween(['a', 'b'], ['a']), '\x1b[2;1H\x1b[2K');
  assert.equal(changesBetween(['a'], ['a', 'b']), '\x1b[2;1H\x1b[2Kb');
});

test("the terminal UI's first draw clears the screen and writes only the non-empty lines", () => {
  assert.equal(changesBetween(null, ['a', '', 'b']), '\x1b[2J\x1b[1;1H\x1b[2Ka\x1b[3;1H\x1b[2Kb');
});

test('acquireScreen enables raw mode and bracketed paste, and restoreScreen undoes both', () => {
  const terminal = new FakeTerminal();
  acquire(terminal);
  assert.equal(terminal.take(), '\x1b[?1049h\x1b[?7l\x1b[?25l\x1b[?2004h');
  assert.equal(terminal.isRaw, true);
  restoreScreen(terminal.stdout);
  assert.equal(
    terminal.take(),
    '\x1b[0m\x1b[?1006l\x1b[?1000l\x1b[?2004l\x1b[?25h\x1b[?7h\x1b[?1049l',
  );
  assert.equal(terminal.isRaw, false);
});

test('mouse reporting is enabled when hasMouse is set', () => {
  const terminal = new FakeTerminal();
  acquire(terminal, true);
  assert.ok(terminal.take().endsWith('\x1b[?1000h\x1b[?1006h'));
  restoreScreen(terminal.stdout);
});

test('restoreScreen writes nothing to the terminal when called before acquireScreen or a second time', () => {
  const terminal = new FakeTerminal();
  restoreScreen(terminal.stdout);
  assert.equal(terminal.take(), '');
  acquire(terminal);
  restoreScreen(terminal.stdout);
  terminal.take();
  restoreScreen(terminal.stdout);
  assert.equal(terminal.take(), '');
});

test('the terminal UI draws a new frame immediately, and skips a frame identical to the previous one', () => {
  const terminal = new FakeTerminal();
  const frames = new FrameStream(terminal.stdout);
  acquire(terminal);
  terminal.take();
  frames.write('a\nb');
  assert.equal(terminal.take(), `\x1b[?2026h${changesBetween(null, ['a', 'b'])}\x1b[?2026l`);
  frames.write('a\nb');
  assert.equal(terminal.take(), '');
  restoreScreen(terminal.stdout);
});

test('everything is redrawn after a resize and on request', () => {
  const terminal = new FakeTerminal();
  const frames = new FrameStream(terminal.stdout);
  acquire(terminal);
  frames.write('a\nb');
  const whole = changesBetween(null, ['a', 'b']);
  terminal.take();
  terminal.resize(90, 20);
  frames.write('a\nb');
  assert.ok(terminal.take().includes(whole));
  frames.redraw();
  assert.ok(terminal.take().includes(whole));
  restoreScreen(terminal.stdout);
});

test('nothing is drawn after restoreScreen', () => {
  const terminal = new FakeTerminal();
  const frames = new FrameStream(terminal.stdout);
  acquire(terminal);
  restoreScreen(terminal.stdout);
  terminal.take();
  frames.write('late');
  frames.redraw();
  assert.equal(terminal.take(), '');
});

test('ink is given both dimensions even if the terminal reports none, so it does not open /dev/tty', () => {
  const terminal = new FakeTerminal();
  const frames = new FrameStream(terminal.stdout);
  terminal.resize(0, 0);
  assert.deepEqual([frames.columns, frames.rows], [80, 24]);
  terminal.resize(100, 30);
  assert.deepEqual([frames.columns, frames.rows], [100, 30]);
  frames.destroy();
});
