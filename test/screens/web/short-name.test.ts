/** Tests how the picture shortens the names of nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shortName } from '../../../src/screens/web/page/stage/short-name.ts';

function shortened(names: readonly string[], ems: number): string[] {
  const nodes = names.map((id) => ({ id }));
  return names.map((name) => shortName(name, nodes, ems));
}

test('a name that fits stays whole, and a longer one keeps what tells it from the others', () => {
  assert.deepEqual(shortened(['n1', 'Frankfurt', 'follower 1', 'follower 2'], 4), [
    'n1',
    'Fran…',
    'fol…1',
    'fol…2',
  ]);
});

test('names that differ only in the middle are shown from there', () => {
  assert.deepEqual(shortened(['Node 1 (follower)', 'Node 2 (follower)'], 5), ['…1 (f…', '…2 (f…']);
});
