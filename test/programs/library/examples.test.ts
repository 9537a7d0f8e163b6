/** The examples that use the pure core run unchanged, and import the package by name. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const examples = fileURLToPath(new URL('../../../../examples/', import.meta.url));

async function outputOf(example: string): Promise<string[]> {
  const { stdout } = await promisify(execFile)(process.execPath, [`${examples}${example}`]);
  return stdout.trimEnd().split('\n');
}

test('the own-driver example serves a client before and after its leader dies', async () => {
  assert.deepEqual(await outputOf('own-driver'), [
    "{ type: 'simple', text: 'OK' }",
    'the leader is dead',
    "{ type: 'bulk', bytes: 'on' }",
  ]);
});

test('the own-machine example reaches the same state on all nodes with a custom state machine', async () => {
  assert.deepEqual(await outputOf('own-machine'), [
    '60 from Ann to Bob: done',
    '60 from Ann to Bob: refused',
    ...['n1', 'n2', 'n3'].map((id) => `${id} { ann: 40, bob: 60 }`),
  ]);
});
