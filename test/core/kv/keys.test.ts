/**
 * Transcripts of the commands that rename, copy and find keys; the replies are those of Redis 7.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { matchesGlob } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { play, run } from './transcript.ts';

test('RENAME keeps the TTL, and RENAMENX does not overwrite an existing key', () => {
  play(`
    > set a 1 px 500
    OK
    > rename a b
    OK
    > pttl b
    (integer) 500
    > exists a
    (integer) 0
    > rename a b
    (error) ERR no such key
    > set a 2
    OK
    > renamenx a b
    (integer) 0
    > renamenx a c
    (integer) 1
    > rename c c
    OK
    > mget a b c
    [(nil), "1", "2"]
  `);
});

test('COPY overwrites an existing key only with REPLACE', () => {
  play(`
    > set a 1 px 500
    OK
    > copy a b
    (integer) 1
    > pttl b
    (integer) 500
    > set a 2
    OK
    > copy a b
    (integer) 0
    > copy a b replace
    (integer) 1
    > copy a b db 16
    (error) ERR DB index is out of range
    > copy a b now
    (error) ERR syntax error
    > copy a a
    (error) ERR source and destination objects are the same
    > copy x y
    (integer) 0
    > mget a b
    ["2", "2"]
  `);
});

test('KEYS and SCAN filter keys by pattern, and TYPE, TOUCH and UNLINK tell existing keys from missing ones', () => {
  play(`
    > mset one 1 two 2 three 3
    OK
    > keys t*
    ["three", "two"]
    > scan 0 match *e count 100
    ["0", ["one", "three"]]
    > scan 0 type hash
    ["0", []]
    > scan x
    (error) ERR invalid cursor
    > scan 0 count 0
    (error) ERR syntax error
    > scan 0 count x
    (error) ERR value is not an integer or out of range
    > type one
    string
    > type four
    none
    > touch one four
    (integer) 1
    > unlink one four
    (integer) 1
    > del two
    (integer) 1
    > randomkey
    "three"
    > flushall
    OK
    > randomkey
    (nil)
  `);
});

test('SCAN returns every key that exists throughout the scan, while others are added and removed', () => {
  const machine = newMachine({ keysInOneMapMax: 50 });
  for (let at = 0; at < 40; at += 1) run(machine, ['set', `stays${at}`, 'x']);
  const seen = new Set<string>();
  let cursor = '0';
  for (let call = 0; call === 0 || cursor !== '0'; call += 1) {
    const reply = run(machine, ['scan', cursor, 'count', '3']);
    assert.ok(reply.type === 'array');
    const [next, keys] = reply.items;
    assert.ok(next?.type === 'bulk' && keys?.type === 'array');
    for (const key of keys.items) if (key.type === 'bulk') seen.add(key.bytes);
    cursor = next.bytes;
    for (let at = 0; at < 20; at += 1) run(machine, ['set', `comes${call}:${at}`, 'x']);
    run(machine, ['del', `comes${call}:0`]);
    assert.ok(call < 2000);
  }
  for (let at = 0; at < 40; at += 1) assert.ok(seen.has(`stays${at}`), String(at));
});

test('pickKey picks the same random key for a given seed, whatever the order in which the keys were inserted', () => {
  const names = Array.from({ length: 100 }, (_, at) => `key${at}`);
  const [one, other] = [newMachine().store, newMachine().store];
  for (const name of names) one.set(name, '');
  for (const name of names.toReversed()) other.set(name, '');
  const picked = names.map((_, seed) => one.pickKey(seed));
  assert.deepEqual(
    names.map((_, seed) => other.pickKey(seed)),
    picked,
  );
  assert.ok(new Set(picked).size > 30);
});

const globs: readonly [pattern: string, text: string, matches: boolean][] = [
  ['', '', true],
  ['*', '', true],
  ['a*c', 'abcbc', true],
  ['a*c', 'abcb', false],
  ['h?llo', 'hallo', true],
  ['h[ae]llo', 'hello', true],
  ['h[ae]llo', 'hillo', false],
  ['h[^e]llo', 'hello', false],
  ['h[^e]llo', 'hallo', true],
  ['h[a-c]llo', 'hbllo', true],
  ['h[c-a]llo', 'hbllo', true],
  ['a\\*', 'a*', true],
  ['a\\*', 'ab', false],
  ['[\\]]', ']', true],
  ['[ab', 'b', true],
  ['*a*a*a*a*b', 'a'.repeat(5000), false],
];

for (const [pattern, text, matches] of globs) {
  test(`the glob pattern "${pattern}" ${matches ? 'matches' : 'does not match'} "${text.slice(0, 9)}"`, () => {
    assert.equal(matchesGlob(pattern, text), matches);
  });
}
