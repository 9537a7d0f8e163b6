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

test('names that differ only in the middle differ at every width', () => {
  const names = ['Node 1 (follower)', 'Node 2 (follower)', 'Node 12 (follower)', 'Node 1 (leader)'];
  for (let ems = 3; ems < 14; ems += 0.5)
    assert.equal(new Set(shortened(names, ems)).size, names.length, `${shortened(names, ems)}`);
});
