/** Sends the calls of core/kv/key-uses.ts to a node, by each way that a client has. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findCommand } from '../../../src/core/kv/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { describeWords, type Words } from '../../core/fuzz/fuzz-target.ts';
import { keyedNames, observedCalls, rulesWithout } from '../../core/kv/key-uses.ts';
import type { TestClient } from './test-client.ts';
import { startLeader } from './test-node.ts';

function ask(client: TestClient, ...words: Words) {
  client.write(encodeRequest(words));
  return client.value();
}

test('a node checks every key that a call uses, also in MULTI, and COMMAND GETKEYS and ACL DRYRUN agree', async (t) => {
  const node = await startLeader(t);
  const [admin, ann] = [await node.connect(t), await node.connect(t)];
  await admin.check(['acl setuser ann on nopass', '+OK']);
  await ann.check(['auth ann any', '+OK']);
  const calls = keyedNames.flatMap((name) => [
    ...observedCalls(name, findCommand(name)?.hasMovableKeys ? 300 : 6),
  ]);
  for (const { words, uses } of calls)
    for (const use of uses) {
      const about = `${describeWords(words)}: ${use.key} (${use.needs})`;
      assert.equal(await ask(admin, 'acl', 'setuser', 'ann', ...rulesWithout(use, words)), '+OK');
      assert.match(`${await ask(ann, ...words)}`, /^-NOPERM.* key$/, about);
      await ann.check(['multi', '+OK']);
      assert.match(`${await ask(ann, ...words)}`, /^-NOPERM.* key$/, about);
      await ann.check(['exec', /^-EXECABORT/]);
      assert.match(
        `${await ask(admin, 'acl', 'dryrun', 'ann', ...words)}`,
        /no permissions.* key/s,
        about,
      );
      // The keys that a pattern of SORT leads to are not among the arguments.
      if (/^sort.*\*/s.test(words.join())) continue;
      const listed = await ask(admin, 'command', 'getkeys', ...words);
      assert.ok(Array.isArray(listed) && listed.includes(use.key), about);
    }
});
