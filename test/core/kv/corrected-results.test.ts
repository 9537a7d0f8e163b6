/** The results that rule set 4 corrects to those of Redis 7.2.11. Rule set 3 keeps the old ones, for old logs. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.js';
import { MachineClient, show } from './transcript.js';

/** Runs commands, separated by commas, under a rule set. */
function clientAfter(ruleSet: number, commands: string): MachineClient {
  const client = new MachineClient(allRuleSets.slice(0, ruleSet));
  for (const command of commands.split(', ')) client.run(command.split(' '));
  return client;
}

/** Returns the reply to `question` after the commands, under rule sets 3 and 4. */
function repliesAfter(commands: string, question: string): string[] {
  return [3, 4].map((ruleSet) => show(clientAfter(ruleSet, commands).run(question.split(' '))));
}

for (const move of [
  'lmove k k left right',
  'lmove k k left left',
  'rpoplpush k k',
  'blmove k k right left 0',
  'brpoplpush k k 0',
])
  test(`${move} keeps the TTL of a list of one element`, () => {
    assert.deepEqual(repliesAfter(`rpush k a, expire k 600, ${move}`, 'ttl k'), [
      '(integer) -1',
      '(integer) 600',
    ]);
  });

test('LMOVE to the same list rotates it', () => {
  const rotated = '["b", "c", "a"]';
  assert.deepEqual(repliesAfter('rpush k a b c, lmove k k left right', 'lrange k 0 -1'), [
    rotated,
    rotated,
  ]);
});

test('RENAME to the same name is no change for WATCH', () => {
  const isChanged = (ruleSet: number) => {
    const client = clientAfter(ruleSet, 'rpush k a');
    const before = client.machine.digest();
    assert.equal(show(client.run(['rename', 'k', 'k'])), 'OK');
    return client.machine.digest() !== before;
  };
  assert.deepEqual([3, 4].map(isChanged), [true, false]);
});
