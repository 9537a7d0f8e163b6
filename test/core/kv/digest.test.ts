/**
 * Tests that different states have different digests. Every test that uses `stateOf` also checks
 * that equal states have equal digests.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf } from './machine-state.ts';
import { run } from './transcript.ts';

function machineAfter(commands: string): StateMachine {
  const machine = newMachine();
  for (const command of commands.split(';')) {
    const reply = run(machine, command.trim().split(' '));
    assert.notEqual(reply.type, 'error', command);
  }
  return machine;
}

const group = 'xadd x 1 f v; xadd x 2 f v; xgroup create x g 0';
const markedAt = (length: number, at: number) => `${'v'.repeat(at)}?`.padEnd(length, 'v');

/**
 * Each line is run twice, with `?` replaced by 1 and by 2. The two states have the same number of keys, bytes and
 * changes, so the digest can only tell them apart by their contents.
 */
const differences = [
  'set k ?',
  'set ? v',
  ...[0, 7, 8, 15].map((at) => `set k ${markedAt(16, at)}`),
  ...[3, 4996].map((at) => `set k ${markedAt(5000, at)}`),
  'set k v px 100?',
  'mset 1 a 2 a; set ? b',
  'set k v; move k ?',
  'hset h f ?',
  'hset h ? v',
  'hset h 1 a 2 a; hset h ? b',
  'rpush l a ?',
  'rpush l a b; lset l 0 ?',
  'sadd s ?',
  'sadd s 1 2; srem s ?',
  'zadd z ? m',
  'zadd z 0 ?',
  'zadd z 0 m; zincrby z 0.? m',
  'xadd x ? f v',
  'xadd x 1 f ?',
  `${group}; xreadgroup group g ? streams x >`,
  `${group}; xreadgroup group g c streams x >; xack x g ?`,
  `${group}; xgroup setid x g ?`,
  'setbit b 999999 1; setbit b 50000? 1',
];

for (const commands of differences) {
  test(`substituting 1 and 2 for "?" gives different database digests: ${commands.slice(0, 90)}`, () => {
    const digestWith = (digit: string) => machineAfter(commands.replace('?', digit)).digest();
    assert.equal(digestWith('1'), digestWith('1'));
    assert.notEqual(digestWith('1'), digestWith('2'));
  });
}

test('the digest of a database depends on its contents, not on the commands that produced them', () => {
  const direct = machineAfter('set a 1; hset h f v; zadd z 2 m');
  const roundabout = machineAfter(
    'zadd z 1 m 5 n; hset g f w e u; set a 0 px 50; rpush l x; hset g f v; hdel g e; rename g h; ' +
      'zincrby z 1 m; zpopmax z; incr a; persist a; lpop l',
  );
  assert.equal(roundabout.store.digest, direct.store.digest);
  run(roundabout, ['del', 'a', 'h', 'z']);
  assert.equal(roundabout.store.digest, 0);
});

test('the digest of a store with 80,000 keys changes when its values are overwritten, and is unchanged by a snapshot and restore', () => {
  const machine = newMachine();
  const setAll = (value: string) => {
    for (let number = 0; number < 80_000; number += 1) machine.store.set(`k${number}`, value);
  };
  setAll('a');
  const { digest } = machine.store;
  setAll('b');
  assert.notEqual(machine.store.digest, digest);
  setAll('a');
  assert.equal(machine.store.digest, digest);
  assert.equal(restore(slicesOf(machine.beginSnapshot(), 2 ** 20)).digest(), machine.digest());
});
