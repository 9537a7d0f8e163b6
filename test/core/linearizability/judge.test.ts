/** Tests the linearizability checker on fixed and small random histories. The slow tier also has large ones. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judge, type Operation } from '../../../src/core/linearizability/index.ts';
import { search } from '../../../src/core/linearizability/search.ts';
import { testAgainstBruteForce } from './brute-force-tests.ts';
import { append, cas, del, expiring, failed, get, incr, on, set, unknown } from './operations.ts';

const bounds = { configurationsMax: 100_000, isOverdue: () => false };
const notAnInteger = 'ERR value is not an integer or out of range';

const good: readonly (readonly [name: string, history: readonly Operation[]])[] = [
  ['an empty history', []],
  ['a read of an absent key', [get(null, 1, 2)]],
  ['a read of the last write', [set('a', 1, 2), set('b', 3, 4), get('b', 5, 6)]],
  [
    'a read of the first of two concurrent writes',
    [set('a', 1, 9), set('b', 1, 9), get('a', 10, 11)],
  ],
  [
    'a read of the second of two concurrent writes',
    [set('a', 1, 9), set('b', 1, 9), get('b', 10, 11)],
  ],
  [
    'reads that see two concurrent writes in a consistent order',
    [set('a', 1, 9), set('b', 1, 9), get('b', 2, 3), get('a', 4, 5), get('a', 10, 11)],
  ],
  ['a read of a write that is still in flight', [set('a', 1, 9), get('a', 2, 3)]],
  ['a read that overlaps a write and returns the old value', [set('a', 2, 3), get(null, 1, 9)]],
  [
    'a read that misses a write that ends at the instant the read starts',
    [set('a', 1, 2), get(null, 2, 3)],
  ],
  ['an unacknowledged write that a later read sees', [unknown(set('a', 1, 2)), get('a', 3, 4)]],
  ['an unacknowledged write that never takes effect', [unknown(set('a', 1, 2)), get(null, 3, 4)]],
  [
    'an unacknowledged write that takes effect late',
    [unknown(set('a', 1, 2)), set('b', 3, 4), get('b', 5, 6), get('a', 7, 8)],
  ],
  [
    'an unacknowledged DEL that takes effect late',
    [set('a', 1, 2), unknown(del('1', 3, 4)), get('a', 5, 6), get(null, 7, 8)],
  ],
  [
    'two unacknowledged increments that both take effect',
    [unknown(incr('', 1, 2)), unknown(incr('', 3, 4)), incr('2', 5, 6), incr('4', 7, 8)],
  ],
  [
    'an unacknowledged APPEND between two acknowledged ones',
    [
      append('a', '1', 1, 2),
      unknown(append('b', '', 3, 4)),
      append('c', '3', 5, 6),
      get('abc', 7, 8),
    ],
  ],
  ['a read that got no reply', [set('a', 1, 2), unknown(get('b', 3, 4)), get('a', 5, 6)]],
  ['a failed write that is not seen', [failed(set('a', 1, 2)), get(null, 3, 4)]],
  [
    'DEL of an existing key, then of a missing key',
    [set('a', 1, 2), del('1', 3, 4), del('0', 5, 6)],
  ],
  [
    'a read just before an INCR that returns 0',
    [set('-1', 1, 2), incr('0', 3, 9), get('-1', 4, 5)],
  ],
  ['INCR of an absent key, then of a number', [incr('1', 1, 2), incr('2', 3, 4)]],
  [
    'INCR of the smallest 64-bit integer',
    [set('-9223372036854775808', 1, 2), incr('-9223372036854775807', 3, 4)],
  ],
  [
    'INCR of a non-number fails and changes nothing',
    [set('x', 1, 2), incr(notAnInteger, 3, 4), get('x', 5, 6)],
  ],
  [
    'INCR of the largest 64-bit integer fails and changes nothing',
    [
      set('9223372036854775807', 1, 2),
      incr('ERR increment or decrement would overflow', 3, 4),
      get('9223372036854775807', 5, 6),
    ],
  ],
  [
    'compare-and-set succeeds on the expected value and fails on another',
    [
      cas(null, 'a', 'OK', 1, 2),
      cas('a', 'b', 'OK', 3, 4),
      cas('a', 'c', null, 5, 6),
      get('b', 7, 8),
    ],
  ],
  [
    'a write of the current value that must be ordered after a concurrent DEL',
    [set('a', 1, 10), del('1', 3, 12), set('a', 5, 21), get('a', 7, 11), del('1', 8, 19)],
  ],
  ...['9223372036854775808', '-9223372036854775809', '01', '-0', '1 ', ''].map(
    (value) => [`INCR of "${value}" fails`, [set(value, 1, 2), incr(notAnInteger, 3, 4)]] as const,
  ),
  [
    'an unacknowledged write that begins at the instant a read of it ends',
    [get('a', 1, 2), unknown(set('a', 2, 3))],
  ],
  ['two keys with separate histories', [set('a', 1, 2), on('other', get(null, 3, 4))]],
  [
    'a key that exists until it expires, and is missing afterwards',
    [expiring(set('a', 1, 2), 10, 20), get('a', 8, 9), get('a', 12, 13), get(null, 14, 15)],
  ],
  [
    'a lock that is taken again when it has expired',
    [
      expiring(cas(null, 'a', 'OK', 1, 2), 10, 20),
      cas(null, 'b', null, 8, 9),
      cas(null, 'c', 'OK', 11, 12),
    ],
  ],
  [
    'a key that no longer expires after it is overwritten',
    [expiring(set('a', 1, 2), 10, 20), set('b', 3, 4), get('b', 21, 22)],
  ],
  [
    'a write with a TTL that is acknowledged after the key has expired',
    [expiring(set('a', 1, 30), 10, 20), get('a', 5, 6), get(null, 15, 16), get(null, 31, 32)],
  ],
  [
    'a key whose TTL lasts beyond the end of the history',
    [expiring(set('a', 1, 2), 10, null), get('a', 50, 51)],
  ],
  [
    'an unacknowledged write with a TTL that takes effect late and then expires',
    [unknown(expiring(set('a', 1, 2), 10, 20)), get('a', 30, 31), get(null, 32, 33)],
  ],
  [
    'a lock that is taken without an acknowledgement and then expires',
    [unknown(expiring(cas(null, 'a', 'OK', 1, 2), 10, 20)), get('a', 3, 4), get(null, 12, 13)],
  ],
  [
    'a write that is acknowledged at the instant its key may expire',
    [expiring(set('a', 1, 10), 10, 20), get(null, 15, 16)],
  ],
  [
    'one of two unacknowledged writes that only a compare-and-set sees',
    [unknown(set('a', 1, 2)), unknown(set('b', 1, 2)), cas('b', 'c', 'OK', 3, 4)],
  ],
  [
    'one of two unacknowledged writes that shows only by expiring',
    [
      set('a', 1, 2),
      unknown(set('b', 3, 4)),
      unknown(expiring(set('c', 3, 4), 10, 20)),
      get(null, 21, 22),
    ],
  ],
];

const bad: readonly (readonly [
  name: string,
  history: readonly Operation[],
  shown?: readonly Operation[],
])[] = [
  ['a stale read', [set('a', 1, 2), set('b', 3, 4), get('a', 5, 6)]],
  ['a read of an absent key after a write', [set('a', 1, 2), get(null, 3, 4)]],
  ['a read of a value that was never written', [set('a', 1, 2), get('z', 3, 4)], [get('z', 3, 4)]],
  ['a read of a write that begins later', [get('a', 1, 2), set('a', 3, 4)]],
  ['a read of a write that failed', [failed(set('a', 1, 2)), get('a', 3, 4)], [get('a', 3, 4)]],
  [
    'a read of a write that fails later',
    [failed(set('a', 1, 9)), get('a', 3, 4)],
    [get('a', 3, 4)],
  ],
  [
    'a read of a value that only ends with a written one',
    [set('b', 1, 2), get('ab', 3, 4)],
    [get('ab', 3, 4)],
  ],
  [
    'an unacknowledged APPEND that is read and then disappears',
    [set('a', 1, 2), unknown(append('b', '', 3, 4)), get('ab', 5, 6), get('a', 7, 8)],
    [set('a', 1, 2), unknown(append('b', '', 3, 4)), get('ab', 5, 6), get('a', 7, 8)],
  ],
  [
    'a wrong reply that only resembles a written value',
    [set('5', 1, 2), incr('50', 3, 4)],
    [incr('50', 3, 4)],
  ],
  ['a wrong read that takes no time', [get('z', 3, 3)], [get('z', 3, 3)]],
  [
    'three wrong reads, of which the first to end is reported',
    [get('x', 1, 9), get('y', 2, 4), get('z', 3, 7)],
    [get('y', 2, 4)],
  ],
  [
    'a read of the old value after a read of the new one',
    [set('a', 1, 2), set('b', 3, 20), get('b', 5, 6), get('a', 7, 8)],
  ],
  [
    'two readers who see two writes in different orders',
    [set('a', 1, 2), set('b', 1, 2), get('a', 3, 4), get('b', 5, 6)],
  ],
  ['a lost write', [set('a', 1, 2), del('0', 3, 4)]],
  ['a lost increment', [incr('1', 1, 2), incr('1', 3, 4)], [incr('1', 1, 2), incr('1', 3, 4)]],
  ['an increment that happened twice', [incr('1', 1, 2), get('2', 3, 4)]],
  [
    'a lost increment among concurrent increments',
    [incr('1', 1, 9), incr('2', 1, 9), incr('2', 1, 9)],
  ],
  ['an append that happened twice', [append('a', '1', 1, 2), get('aa', 3, 4)]],
  ['an append that is lost', [append('a', '1', 1, 2), append('b', '1', 3, 4)]],
  [
    'appends that are seen in different orders',
    [append('a', '1', 1, 9), append('b', '2', 1, 9), get('ba', 10, 11)],
  ],
  [
    'two competing compare-and-set calls that both succeed',
    [cas(null, 'a', 'OK', 1, 9), cas(null, 'b', 'OK', 1, 9)],
  ],
  [
    'a compare-and-set that fails although the value is as expected',
    [set('a', 1, 2), cas('a', 'b', null, 3, 4)],
  ],
  [
    'an unacknowledged write that is read before it begins',
    [get('a', 1, 2), unknown(set('a', 3, 4))],
  ],
  [
    'an unacknowledged write that takes effect twice',
    [unknown(set('a', 1, 2)), get('a', 3, 4), set('b', 5, 6), get('b', 7, 8), get('a', 9, 10)],
  ],
  [
    'a counter that is higher than the number of attempted increments',
    [unknown(incr('', 1, 2)), unknown(incr('', 1, 2)), incr('4', 3, 4)],
  ],
  [
    'an unacknowledged write that is read and then disappears',
    [unknown(set('a', 1, 2)), get('a', 3, 4), get(null, 5, 6)],
  ],
  [
    'a key that expires before its deadline',
    [expiring(set('a', 1, 2), 10, 20), get(null, 8, 9)],
    [expiring(set('a', 1, 2), 10, 20), get(null, 8, 9)],
  ],
  [
    'a key that outlives its deadline',
    [expiring(set('a', 1, 2), 10, 20), get('a', 21, 22)],
    [expiring(set('a', 1, 2), 10, 20), get('a', 21, 22)],
  ],
  [
    'a lock with two holders',
    [expiring(cas(null, 'a', 'OK', 1, 2), 10, 20), cas(null, 'b', 'OK', 8, 9)],
  ],
  [
    'a lock that cannot be taken after it has expired',
    [expiring(cas(null, 'a', 'OK', 1, 2), 10, 20), cas(null, 'b', null, 21, 22)],
    [expiring(cas(null, 'a', 'OK', 1, 2), 10, 20), cas(null, 'b', null, 21, 22)],
  ],
  [
    'an expired key that comes back',
    [expiring(set('a', 1, 2), 10, 20), get(null, 12, 13), get('a', 14, 15)],
  ],
  [
    'a key that expires although an overwrite removed its TTL',
    [expiring(set('a', 1, 2), 10, 20), set('b', 3, 4), get(null, 21, 22)],
    [set('b', 3, 4), get(null, 21, 22)],
  ],
];

for (const [name, history] of good) {
  test(`the checker accepts this history as linearizable: ${name}`, () => {
    assert.deepEqual(judge(history, bounds), { type: 'linearizable' });
    assert.deepEqual(judge(history.toReversed(), bounds), { type: 'linearizable' });
  });
}

for (const [name, history, shown] of bad) {
  test(`the checker rejects this history as not linearizable: ${name}`, () => {
    const verdict = judge(history, bounds);
    assert.ok(verdict.type === 'NOT linearizable');
    assert.equal(verdict.key, 'k');
    const reversed = judge(history.toReversed(), bounds);
    assert.ok(reversed.type === 'NOT linearizable');
    assert.deepEqual(
      reversed.operations,
      reversed.operations.toSorted((a, b) => a.startNs - b.startNs),
    );
    if (shown) assert.deepEqual(verdict.operations, shown);
    else assert.deepEqual(judge(verdict.operations, bounds).type, 'NOT linearizable');
  });
}

test('the linearizability checker reports only the violating key of a history with several keys', () => {
  const history = [on('x', set('a', 1, 2)), get('z', 3, 4), on('y', get(null, 5, 6))];
  const verdict = judge(history, bounds);
  assert.deepEqual(verdict, {
    type: 'NOT linearizable',
    key: 'k',
    operations: [get('z', 3, 4)],
  });
});

test('the linearizability checker leaves unrelated operations out of its counterexample', () => {
  const unrelated = Array.from({ length: 50 }, (_, at) => [
    set(`v${at}`, 10 * at, 10 * at + 2),
    get(`v${at}`, 10 * at + 3, 10 * at + 4),
  ]).flat();
  const later = set('later', 1100, 1101);
  const stale = [set('a', 1000, 1001), set('b', 1002, 1003), get('a', 1004, 1005)];
  const verdict = judge([...unrelated, ...stale, later], bounds);
  assert.deepEqual(verdict, { type: 'NOT linearizable', key: 'k', operations: stale });
});

test('when a counter goes backwards, the violation report shows only two conflicting operations', () => {
  const before = Array.from({ length: 40 }, (_, at) => incr(String(at + 1), 4 * at, 4 * at + 3));
  const unknowns = Array.from({ length: 8 }, (_, at) => unknown(incr('', 40 * at, 40 * at + 9)));
  const fallen = [incr('1', 200, 202), incr('2', 203, 205), get('2', 206, 207)];
  const verdict = judge([...before, ...unknowns, ...fallen], bounds);
  assert.ok(verdict.type === 'NOT linearizable');
  const [high, low] = verdict.operations;
  assert.equal(verdict.operations.length, 2);
  assert.ok(Number(high?.result) > Number(low?.result));
});

test('the violation report for a stale read shows only that read and the two writes before it', () => {
  const stale = [set('a', 1, 2), set('b', 5, 6), get('a', 7, 8)];
  const verdict = judge([...stale, get('a', 3, 4), get('a', 9, 10)], bounds);
  assert.deepEqual(verdict, { type: 'NOT linearizable', key: 'k', operations: stale });
});

test('a linearizability counterexample that includes a read also includes the unacknowledged write whose value was read', () => {
  const history = [set('a', 1, 2), unknown(set('b', 3, 4)), get('b', 5, 6), get('a', 7, 8)];
  const verdict = judge(history, bounds);
  assert.deepEqual(verdict, { type: 'NOT linearizable', key: 'k', operations: history });
});

test('the linearizability checker returns "unknown" and the undecided keys when it exceeds its search size or time limit', () => {
  const history = Array.from({ length: 9 }, (_, at) => set(`v${at}`, 1, 100));
  const impossible = [...history, get('z', 1, 100)];
  const few = { configurationsMax: 100, isOverdue: () => false };
  assert.deepEqual(judge(impossible, few), { type: 'unknown', keys: ['k'] });
  const late = { configurationsMax: 100_000, isOverdue: () => true };
  assert.deepEqual(judge(impossible, late), { type: 'unknown', keys: ['k'] });
  assert.equal(judge(impossible, bounds).type, 'NOT linearizable');
  const elsewhere = [...impossible, on('other', get('z', 1, 2))];
  assert.deepEqual(judge(elsewhere, few).type, 'NOT linearizable');
});

test('the linearizability checker reaches a verdict on a history with 200 unacknowledged writes', () => {
  const unknowns = Array.from({ length: 200 }, (_, at) => unknown(set(`u${at}`, at, at)));
  const known = Array.from({ length: 200 }, (_, at) => [
    set(`v${at}`, 1000 + 10 * at, 1002 + 10 * at),
    get(`v${at}`, 1003 + 10 * at, 1004 + 10 * at),
  ]).flat();
  const history = [...unknowns, ...known];
  assert.deepEqual(judge(history, bounds), { type: 'linearizable' });
  const stale = get('v0', 9000, 9001);
  assert.equal(judge([...history, stale], bounds).type, 'NOT linearizable');
});

test('of two equal writes that may have happened, the search keeps the one that ends later for a later read', () => {
  const answered = [get('a', 3, 4), set('b', 5, 6), get('a', 7, 8)];
  const optional = [set('a', 1, 20), set('a', 2, 4)];
  assert.equal(search(answered, bounds, optional).verdict, 'linearizable');
  assert.equal(search(answered, bounds, optional.slice(0, 1)).verdict, 'NOT linearizable');
});

test('concurrent operations that change nothing add one search state each', () => {
  const idle = [get(null, 1, 9), del('0', 1, 9), cas('a', 'b', null, 1, 9)];
  const history = [...idle, ...idle, ...idle, get('z', 10, 11)];
  assert.deepEqual(search(history, bounds), { verdict: 'NOT linearizable', configurations: 9 });
});

testAgainstBruteForce(1 / 3);
