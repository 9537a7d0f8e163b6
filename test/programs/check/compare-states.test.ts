/** Tests of the comparison of keys and values, and of the list of differences. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stressEntries } from '../../../src/programs/check/stress-entries.ts';
import { compareSizes, compareValues, Differences } from '../../../src/programs/check/verify.ts';

const entries = stressEntries(7, 10);
const values = entries.map(({ value }) => value);

test('the keys and values that a stress run writes are unique and deterministic', () => {
  const many = stressEntries(0, 2000);
  assert.equal(new Set(many.map(({ key }) => key)).size, 2000);
  assert.equal(new Set(many.map(({ value }) => value)).size, 2000);
  assert.deepEqual(many.slice(7, 10), entries);
});

test('the consistency check passes for a node that holds every expected value', () => {
  assert.deepEqual(compareValues('n2', values, entries), []);
});

test('the consistency check names the node and the key when a value is missing or wrong', () => {
  assert.deepEqual(compareValues('n2', values.with(1, null as never), entries), [
    'n2: key entry:8 is missing',
  ]);
  assert.deepEqual(compareValues('n2', values.slice(0, 2), entries), [
    'n2: key entry:9 is missing',
  ]);
  const [difference] = compareValues('n2', values.with(0, 'a\r'), entries);
  assert.match(difference ?? '', /^n2: key entry:7 holds "a\.", not "value of entry:7 \.+"$/);
});

test('the consistency check reports a node that holds an unexpected number of keys', () => {
  assert.deepEqual(compareSizes('n3', 10, 10), []);
  assert.deepEqual(compareSizes('n3', 11, 10), ['n3: 11 keys, not 10']);
});

test('the consistency check lists the first 20 differences between nodes and only counts the rest', () => {
  const differences = new Differences();
  differences.add(...Array.from({ length: 15 }, (_, at) => `a${at}`));
  assert.equal(differences.summary.length, 15);
  differences.add(...Array.from({ length: 15 }, (_, at) => `b${at}`));
  assert.equal(differences.summary.length, 21);
  assert.deepEqual(differences.summary.slice(-2), ['b4', 'and 10 more']);
});
