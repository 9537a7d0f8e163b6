/**
 * Tests which Node.js options are passed to worker threads and to the process of `up -d`.
 * test/programs/library/host-options.slow.test.ts tests them end to end.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  processOptions,
  threadOptions,
} from '../../../src/engines/cluster/threads/node-options.ts';

test("a worker thread does not inherit the parent process's preloads, loaders or flags such as --test and --inspect", () => {
  const host = '--import ./a.mjs -r b --loader=tsx --input-type=module --test --inspect -e code';
  const env = { NODE_OPTIONS: '--require c --title=x', WATCH_REPORT_DEPENDENCIES: '1', TZ: 'UTC' };
  assert.deepEqual(threadOptions(host.split(' '), env), { execArgv: [], env: { TZ: 'UTC' } });
});

test('a worker thread inherits Yarn PnP hooks, even from a Windows path with spaces', () => {
  const loader = 'file:///C:/my%20app/.pnp.loader.mjs';
  const NODE_OPTIONS = `--require "C:\\\\my app\\\\.pnp.cjs"  -r a --experimental-loader ${loader}`;
  assert.deepEqual(threadOptions(['--require=./.pnp.js'], { NODE_OPTIONS }).execArgv, [
    ...['--require', 'C:\\my app\\.pnp.cjs', '--experimental-loader', loader],
    ...['--require', './.pnp.js'],
  ]);
});

test("a worker thread gets its parent's warning and permission flags, plus the flags in the LETO_THREAD_OPTIONS environment variable", () => {
  const host = ['--no_warnings', '--allow-fs-read=/a=b', '--disable-warning', 'X', '--expose-gc'];
  assert.deepEqual(threadOptions(host, { LETO_THREAD_OPTIONS: '-r "a b"' }).execArgv, [
    ...['--no-warnings', '--allow-fs-read', '/a=b', '--disable-warning', 'X'],
    ...['-r', 'a b'],
  ]);
});

test("a cluster's background process inherits the heap size and NODE_OPTIONS of its parent, but not --inspect-brk", () => {
  const host = ['--inspect-brk', '--max-old-space-size=8000', '-r', './.pnp.cjs'];
  assert.deepEqual(processOptions(host, { NODE_OPTIONS: '-r a', WATCH_REPORT_DEPENDENCIES: '1' }), {
    execArgv: ['-r', './.pnp.cjs', '--max-old-space-size=8000'],
    env: { NODE_OPTIONS: '-r a' },
  });
});
