/** The examples that drive the pure core run as they are, with the package by its own name. */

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

test('the example driver serves a client before and after the death of its leader', async () => {
  assert.deepEqual(await outputOf('own-driver'), [
    "{ type: 'simple', text: 'OK' }",
    'the leader is dead',
    "{ type: 'bulk', bytes: 'on' }",
  ]);
});

test("a state machine of one's own ends in the same state on all nodes", async () => {
  assert.deepEqual(await outputOf('own-machine'), [
    '60 from Ann to Bob: done',
    '60 from Ann to Bob: refused',
    ...['n1', 'n2', 'n3'].map((id) => `${id} { ann: 40, bob: 60 }`),
  ]);
});
