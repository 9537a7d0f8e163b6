/**
 * Tests the command results that version 4 of the command rules (rule set 4) corrects to match Redis 7.2.11. Version 3
 * keeps the old results, so that old logs replay unchanged.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { eventsOf } from './keyspace-events.ts';
import { restore, slicesOf } from './machine-state.ts';
import { MachineClient, run, show } from './transcript.ts';

/** Runs comma-separated commands under the given version of the command rules, and returns the client. */
function clientAfter(ruleSet: number, commands: string): MachineClient {
  const client = new MachineClient(allRuleSets.slice(0, ruleSet));
  for (const command of commands.split(', ')) client.run(command.split(' '));
  return client;
}

/**
 * Runs `commands` and then the command `question`, once under version 3 of the command rules and once under version 4.
 * Returns the two replies to `question`.
 */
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
  test(`"${move}" keeps the TTL of a one-element list (since state machine version 4)`, () => {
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

test('RENAME of a list to its own name leaves the data checksum unchanged (since state machine version 4)', () => {
  const isChanged = (ruleSet: number) => {
    const client = clientAfter(ruleSet, 'rpush k a');
    const before = client.machine.digest();
    assert.equal(show(client.run(['rename', 'k', 'k'])), 'OK');
    return client.machine.digest() !== before;
  };
  assert.deepEqual([3, 4].map(isChanged), [true, false]);
});

const wide = `data ${'x'.repeat(200)}`;

/** Returns the commands that add entries with the IDs 1 to `count`. */
function additions(count: number, fields: string, options = ''): string {
  return Array.from({ length: count }, (_, at) => `xadd s ${options}${at + 1} ${fields}`).join(
    ', ',
  );
}

for (const [what, commands, before, after] of [
  ['XADD MAXLEN ~', additions(115, wide, 'maxlen ~ 20 '), 115, 20],
  ['XTRIM MINID ~', `${additions(115, wide)}, xtrim s minid ~ 50`, 115, 77],
  ['XTRIM MAXLEN ~', `${additions(115, wide)}, xtrim s maxlen ~ 30`, 115, 39],
  ['XTRIM LIMIT', `${additions(115, wide)}, xtrim s maxlen ~ 0 limit 40`, 115, 77],
  ['entries larger than a block', additions(9, `a ${'x'.repeat(5000)}`, 'maxlen ~ 2 '), 9, 2],
  ['small entries', additions(250, 'a 1', 'maxlen ~ 20 '), 50, 50],
] as const)
  test(`trimming a stream with ~ removes whole blocks of 100 entries or 4 KiB (since state machine version 4): ${what}`, () => {
    assert.deepEqual(repliesAfter(commands, 'xlen s'), [
      `(integer) ${before}`,
      `(integer) ${after}`,
    ]);
  });

test('a stream restored from a snapshot is trimmed exactly like the original', async () => {
  const small = fc.nat(40).map(String);
  const value = fc.constantFrom(0, 300, 1500, 5000).map((length) => 'x'.repeat(length));
  const command = fc.oneof(
    { weight: 6, arbitrary: value.map((text) => ['xadd', 's', '0-*', 'a', text]) },
    { weight: 2, arbitrary: small.map((serial) => ['xdel', 's', `0-${serial}`]) },
    { weight: 3, arbitrary: small.map((length) => ['xtrim', 's', 'maxlen', '~', length]) },
    { weight: 1, arbitrary: fc.constant(['xtrim', 's', 'maxlen', '~', '0', 'limit', '1']) },
    { weight: 1, arbitrary: small.map((length) => ['xtrim', 's', 'maxlen', length]) },
  );
  await fc.assert(
    fc.property(fc.array(command, { minLength: 60, maxLength: 80 }), (commands) => {
      const { machine } = new MachineClient();
      for (const words of commands) {
        if (words[0] !== 'xtrim') {
          run(machine, words);
          continue;
        }
        const restored = restore(slicesOf(machine.beginSnapshot(), 2 ** 20));
        assert.equal(show(run(restored, words)), show(run(machine, words)));
      }
    }),
    { numRuns: 30 },
  );
});

for (const command of [
  'xreadgroup group g c streams s >',
  'xreadgroup group g c block 0 streams s >',
  'xclaim s g c 0 1-1',
  'xautoclaim s g c 0 0',
])
  test(`"${command}" creates the consumer even if it delivers no entry (since state machine version 4)`, () => {
    const commands = `xgroup create s g 0 mkstream, ${command}`;
    assert.deepEqual(repliesAfter(commands, 'xgroup createconsumer s g c'), [
      '(integer) 1',
      '(integer) 0',
    ]);
    const client = clientAfter(4, 'xgroup create s g 0 mkstream');
    const words = command.split(' ');
    assert.deepEqual(eventsOf(client, [words, words]), ['t xgroup-createconsumer s']);
  });

test('XSETID rejects an ID below the highest deleted ID (since state machine version 4)', () => {
  assert.deepEqual(repliesAfter('xadd s 5 a 1, xdel s 5', 'xsetid s 4'), [
    'OK',
    '(error) ERR The ID specified in XSETID is smaller than current max_deleted_entry_id',
  ]);
});
