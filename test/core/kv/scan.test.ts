/** Tests that SCAN follows COUNT and keeps its guarantees, in each form in which a database stores its keys. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore, sameHashKeys, slicesOf } from './machine-state.ts';
import { passTime, plain, run, show } from './transcript.ts';

function scan(machine: StateMachine, cursor: string, count = 10): [next: string, keys: string[]] {
  return JSON.parse(show(run(machine, ['scan', cursor, 'count', `${count}`])));
}

/** Returns the pages of a whole scan. `machineFor` gives the node for each call. */
function pagesOf(machineFor: (call: number) => StateMachine, count = 10): string[][] {
  const pages: string[][] = [];
  for (let cursor = '0'; pages.length === 0 || cursor !== '0';) {
    const [next, keys] = scan(machineFor(pages.length), cursor, count);
    pages.push(keys);
    cursor = next;
  }
  return pages;
}

const names = (count: number) => Array.from({ length: count }, (_, at) => `key:${at}`);
const copyOf = (machine: StateMachine) => restore(slicesOf(machine.beginSnapshot(), 65_536));

/** Some values are too long to be packed, so that a shard uses both of its tables. */
function filled(keys: readonly string[], ruleSet?: number): StateMachine {
  const machine = newMachine({ ruleSet });
  for (const [at, key] of keys.entries()) machine.store.set(key, 'v'.repeat(at % 3 ? 1 : 200));
  return machine;
}

for (const size of [10, 11, 4000, 5000, 40_000]) {
  test(`SCAN returns each of ${size} keys once, COUNT at a time, and the same on a restored node`, () => {
    const machine = filled(names(size + 2000));
    for (const key of names(size + 2000).slice(size)) machine.store.delete(key);
    const pages = pagesOf(() => machine);
    assert.deepEqual(pages.flat().sort(), names(size).sort());
    assert.equal(pages.length, Math.ceil(size / 10));
    const copy = copyOf(machine);
    assert.deepEqual(
      pagesOf(() => copy),
      pages,
    );
  });
}

test('SCAN neither misses nor repeats a key while the database changes and outgrows its single map', () => {
  const machine = filled(names(3000));
  const pages = pagesOf((call) => {
    for (let at = 0; at < 20; at += 1) machine.store.set(`new:${call}:${at}`, 'v');
    for (let at = 0; at < 10; at += 1) machine.store.delete(`new:${call - 1}:${at}`);
    return machine;
  });
  assert.ok(machine.store.isSpread);
  const stayed = pages.flat().filter((key) => key.startsWith('key:'));
  assert.deepEqual(stayed.sort(), names(3000).sort());
});

test('earlier scans and rollbacks leave no trace in what SCAN returns', () => {
  const machine = newMachine();
  const prng = new Prng(1);
  for (let round = 0; round < 200; round += 1) {
    machine.keyspace.beginUndo();
    for (let count = prng.pick([3, 3, 5000]); count > 0; count -= 1) {
      const key = `key:${prng.below(60)}`;
      if (prng.chance(0.5)) machine.store.set(key, 'v');
      else machine.store.delete(key);
    }
    scan(machine, '0');
    machine.keyspace.endUndo(prng.pick(['keep', 'undo'] as const));
    assert.deepEqual(scan(machine, '0', 20), scan(copyOf(machine), '0', 20));
  }
});

test('keys with the same hash come on one page', () => {
  for (const size of [50, 5000]) {
    const keys = [...sameHashKeys(100), ...names(size)];
    const machine = filled(keys);
    assert.deepEqual(
      pagesOf(() => machine)
        .flat()
        .sort(),
      keys.sort(),
    );
  }
});

test('until the switch to rule set 8, cursors are those of 0.7.0, and a scan survives the switch', () => {
  const [old, upgraded] = [filled(names(5000), 7), filled(names(5000), 7)];
  run(upgraded, ['del', 'none'], { ...plain, ruleSet: 8 });
  assert.ok(Number(scan(old, '0')[0]) < 1024);
  // The node that has not applied the switch yet also gets cursors from the one that has.
  const pages = pagesOf((call) => (call < 50 || call % 2 === 0 ? old : upgraded));
  assert.deepEqual(pages.flat().sort(), names(5000).sort());
});

test('SCAN and RANDOMKEY skip keys that have expired but are still stored', () => {
  const machine = filled(['stays']);
  for (const key of names(1000)) machine.store.set(key, 'v', 5);
  passTime(machine, 5);
  assert.deepEqual(pagesOf(() => machine).flat(), ['stays']);
  assert.equal(show(run(machine, ['randomkey'])), '"stays"');
});

test('RANDOMKEY reaches every key, also within one millisecond', () => {
  for (const extra of [0, 5000]) {
    const machine = filled(names(30 + extra));
    for (const key of names(30 + extra).slice(30)) machine.store.delete(key);
    const picked = new Set(Array.from({ length: 1000 }, () => show(run(machine, ['randomkey']))));
    assert.equal(picked.size, 30);
  }
});
