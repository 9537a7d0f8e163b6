/**
 * Tests the Redis 7.2 behavior that version 3 of the command rules (rule set 3) adds, and that earlier versions are
 * unchanged. The expected replies are those of Redis 7.2.11.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeCommand, findCommand } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { dated, play, run, show } from './transcript.ts';

test('ZRANK and ZREVRANK with WITHSCORE also return the score', () => {
  play(`
    > zadd z 1.5 a 2 b
    (integer) 2
    > zrank z a withscore
    [(integer) 0, "1.5"]
    > zrevrank z a WITHSCORE
    [(integer) 1, "1.5"]
    > zrank z x withscore
    (nil)
    > zrank z a withscores
    (error) ERR syntax error
    > zrank z a withscore withscore
    (error) ERR wrong number of arguments for 'zrank' command
  `);
});

/** Commands, each with its expected reply under version 2 and under version 3 of the command rules. */
const changes: readonly (readonly [readonly string[], RegExp, RegExp])[] = [
  [
    script('return {redis.REDIS_VERSION, redis.REDIS_VERSION_NUM}'),
    /7.0.0.*458752/,
    /7.2.0.*459264/,
  ],
  [['fcall', 'version', '0'], /7.0.0/, /7.2.0/],
  [script("return redis.call('zrank', 'z', 'a', 'withscore')"), /Wrong number of args/, /0, "1.5"/],
  [script("return redis.call('xinfo', 'consumers', 's', 'g')"), /"idle", [^"]*$/, /"inactive"/],
  [
    script("return redis.call('xinfo', 'stream', 's', 'full')"),
    /"seen-time", [^"]*"pel/,
    /"active-time"/,
  ],
  [
    'transaction 0 2 incr n 4 zrank z a withscore'.split(' '),
    /ERR a transaction is/,
    /^\[\(integer\) 1, \[/,
  ],
];

function script(text: string): readonly string[] {
  return ['eval', text, '0'];
}

test("a log entry's version number determines whether its command replies like Redis 7.0 or Redis 7.2", () => {
  const machine = newMachine({ ruleSet: 1 });
  const library =
    "#!lua name=l\nlocal v = redis.REDIS_VERSION redis.register_function('version', function() return v end)";
  for (const words of [
    ['function', 'load', library],
    ['zadd', 'z', '1.5', 'a'],
    ['xgroup', 'create', 's', 'g', '0', 'mkstream'],
    ['xgroup', 'createconsumer', 's', 'g', 'c'],
  ])
    run(machine, words, dated);
  for (const ruleSet of [2, 3])
    for (const [words, before, after] of changes)
      assert.match(
        show(run(machine, words, { ...dated, ruleSet })),
        ruleSet === 2 ? before : after,
      );
});

test('log replay rejects ZRANK WITHSCORE in a transaction as malformed if the entry has version 2, but not version 3', () => {
  const spec = findCommand('transaction') ?? assert.fail();
  const args = '0 2 incr n 4 zrank z a withscore'.split(' ');
  const replyUnder = (ruleSet: number) =>
    show(
      newMachine({ ruleSet: 1 }).apply(
        encodeCommand({ spec, args }, { ...dated, ruleSet, usedBytesMax: 0 }),
      ),
    );
  assert.match(replyUnder(2), /ERR a transaction is/);
  assert.match(replyUnder(3), /OOM/);
});
