/** Tests the work limit of glob matching, which takes seconds to reach. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MachineClient, show } from './transcript.ts';

test('KEYS and SCAN return an error for a pattern that is too expensive to match against thousands of keys', () => {
  const client = new MachineClient();
  const keys = Array.from({ length: 2000 }, (_, at) => 'a'.repeat(300) + at);
  client.run(['mset', ...keys.flatMap((key) => [key, 'v'])]);
  client.run(['sadd', 's', ...keys]);
  const almost = `*${'[a-z]'.repeat(150)}b*`;
  const longSet = `*[${'b'.repeat(100_000)}]`;
  for (const pattern of [almost, longSet])
    for (const words of [
      ['keys', pattern],
      ['scan', '0', 'match', pattern, 'count', '5000'],
      ['sscan', 's', '0', 'match', pattern, 'count', '5000'],
    ])
      assert.equal(show(client.run(words)), '(error) ERR the pattern takes too long to compare');
  assert.match(show(client.run(['keys', '*a*a*1999'])), /a1999/);
});
