import assert from 'node:assert/strict';
import { Console } from 'node:console';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { holdErrors } from '../../../src/screens/tui/terminal/held-errors.ts';

test('stderr output is buffered while the UI is running and written afterwards, up to 64 KiB', () => {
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
