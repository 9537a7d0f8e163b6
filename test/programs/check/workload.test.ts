/** Tests the random operations and keys that the `check` subcommand generates. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.ts';
import { defaultRaftOptions } from '../../../src/core/raft/index.ts';
import { toSentValue } from '../../../src/programs/check/large-values.ts';
import { Workload } from '../../../src/programs/check/workload.ts';

function draw(count: number, keyCount: number, prefix = '') {
  const workload = new Workload(keyCount, prefix);
  const prng = new Prng(7);
  return { workload, plans: Array.from({ length: count }, () => workload.draw(prng)) };
}

test('the workload uses only the operations that suit each kind of key: register, counter, appended string or lock', () => {
  const { plans } = draw(9000, 4);
  const kinds = new Map<string, Set<string>>();
  for (const { op, key } of plans) {
    const letter = key.charAt(0);
    kinds.set(letter, (kinds.get(letter) ?? new Set()).add(op));
  }
  assert.deepEqual([...(kinds.get('r') ?? [])].sort(), ['cas', 'del', 'get', 'set']);
  assert.deepEqual([...(kinds.get('c') ?? [])].sort(), ['del', 'get', 'incr']);
  assert.deepEqual([...(kinds.get('a') ?? [])].sort(), ['append', 'del', 'get']);
  assert.deepEqual([...(kinds.get('l') ?? [])].sort(), ['cas', 'del', 'get', 'set']);
});

test('the workload never writes the same value twice', () => {
  const values = draw(3000, 5).plans.flatMap(({ value }) => (value === null ? [] : [value]));
  assert.ok(values.length > 500);
  assert.equal(new Set(values).size, values.length);
});

test('in the linearizability workload, only the writes that acquire a lock set a TTL', () => {
  const { plans } = draw(9000, 4);
  for (const { op, key, ttlMs } of plans)
    assert.equal(ttlMs !== undefined, op === 'cas' && key.startsWith('l'));
});

test('the linearizability workload includes a few values that are too large for one log entry', () => {
  const values = draw(9000, 4).plans.map(({ value }) => toSentValue(value ?? '').length);
  const large = values.filter((bytes) => bytes > defaultRaftOptions.commandBytesPerEntryMax);
  assert.ok(large.length > 0 && large.length < 0.01 * values.length, `${large.length}`);
});

test('the linearizability workload runs at most 400 operations per key, and lists every key that it used', () => {
  const { workload, plans } = draw(5000, 3, 'run:');
  const counts = new Map<string, number>();
  for (const { key } of plans) counts.set(key, (counts.get(key) ?? 0) + 1);
  assert.deepEqual([...counts.keys()].sort(), [...workload.keys].sort());
  assert.ok(workload.keys.every((key) => /^run:[rca]0\.\d$/.test(key)));
  assert.equal(Math.max(...counts.values()), 400);
});
