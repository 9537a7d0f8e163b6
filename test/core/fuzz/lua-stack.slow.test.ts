import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

/** Main threads of Node and Chrome have 984 KiB, and the threads of nodes 4 MiB. */
const halfStackKiB = 492;

test('the deepest scripts end by a count within half of the smallest stack, in unoptimized code', async () => {
  const program = fileURLToPath(new URL('run-deepest-scripts.js', import.meta.url));
  const flags = ['--jitless', `--stack-size=${halfStackKiB}`];
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, program]);
  const replies = stdout.trimEnd().split('\n');
  assert.ok(
    replies.includes('["C stack overflow", (integer) 197]'),
    'a recursion reached the limit',
  );
  assert.equal(replies.at(-1), '(integer) 200000');
});
