import assert from 'node:assert/strict';
import { Console } from 'node:console';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { holdErrors } from '../../../src/screens/tui/terminal/held-errors.js';

test('what is written to a terminal during the UI appears after it, up to a limit', () => {
  const stderr = Object.assign(new PassThrough(), { isTTY: true });
  const release = holdErrors(stderr);
  new Console(stderr).error('Warning: a leak');
  stderr.write('x'.repeat(1_000_000));
  assert.equal(stderr.read(), null);
  release();
  const written = String(stderr.read());
  assert.match(written, /^Warning: a leak\nxxx/);
  assert.equal(written.length, 64 * 1024);
});
