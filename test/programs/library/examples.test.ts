/** Tests that the examples built on the I/O-free Raft core run as they are, importing the package by its name. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const examples = fileURLToPath(new URL('../../../examples/', import.meta.url));

async function outputOf(example: string): Promise<string[]> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [`${examples}${example}`]);
  assert.equal(stderr, '', 'the example prints no warning');
  return stdout.trimEnd().split('\n');
}

test("the example examples/own-driver answers a client's commands before and after its leader dies", async () => {
  assert.deepEqual(await outputOf('own-driver'), [
    "{ type: 'simple', text: 'OK' }",
    'the leader is dead',
    "{ type: 'bulk', bytes: 'on' }",
  ]);
});

test('the example examples/own-machine, which replicates a custom state machine, reaches the same state on all nodes', async () => {
  assert.deepEqual(await outputOf('own-machine'), [
    '60 from Ann to Bob: done',
    '60 from Ann to Bob: refused',
    ...['n1', 'n2', 'n3'].map((id) => `${id} { ann: 40, bob: 60 }`),
  ]);
});
