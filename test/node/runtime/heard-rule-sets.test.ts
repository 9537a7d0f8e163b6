/** A node remembers its peers' rule sets across a restart. */

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { HeardRuleSets } from '../../../src/node/runtime/heard-rule-sets.ts';
import { n2, n3 } from '../../core/raft/node.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

async function loaded(folder: string): Promise<HeardRuleSets> {
  mkdirSync(join(folder, 'raft-log'), { recursive: true });
  const heard = new HeardRuleSets(folder);
  await heard.load();
  return heard;
}

test('the rule set that each peer announced last is known after a restart', async (t) => {
  const folder = temporaryFolder(t);
  const heard = await loaded(folder);
  heard.note(n2, 8);
  heard.note(n3, 8);
  heard.note(n2, 7);
  await heard.written;
  assert.deepEqual(Object.fromEntries((await loaded(folder)).byPeer), { n2: 7, n3: 8 });
});

for (const [text, expected] of [
  ['{"formatVersion":1,"ruleSets":{"n2":8}}\n', { n2: 8 }],
  ['{"formatVersion":1,"ruleSets":{"n2":"8"}}', {}],
  ['{"formatVersion":2,"ruleSets":{"n2":8}}', {}],
  ['{"formatVersion":1,"rule', {}],
] as const)
  test(`${text.trim()} gives ${JSON.stringify(expected)}`, async (t) => {
    const folder = temporaryFolder(t);
    await loaded(folder);
    writeFileSync(join(folder, 'raft-log/peers.json'), text);
    assert.deepEqual(Object.fromEntries((await loaded(folder)).byPeer), expected);
  });
