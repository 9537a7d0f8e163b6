/** Tests of the format of history files. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHistoryLine } from '../../../src/programs/check/index.ts';
import { cas, expiring, failed, get, set, unknown } from '../../core/linearizability/operations.ts';
import { readHistory } from './read-history.ts';

test('a history file stores a client operation as one JSON object', () => {
  assert.deepEqual(JSON.parse(toHistoryLine(set('a', 1, 2))), {
    process: 0,
    op: 'set',
    key: 'k',
    value: 'a',
    ok: true,
    result: 'OK',
    start_ns: 1,
    end_ns: 2,
  });
});

test('client operations written to a history file are read back unchanged', () => {
  const history = [
    set('a\nb\xff', 1, 2),
    unknown(set('b', 3, 4)),
    failed(set('c', 5, 6)),
    get(null, 7, 8),
    cas(null, 'd', 'OK', 9, 10),
    cas('d', 'e', null, 11, 12),
    expiring(set('f', 13, 14), 15, 16),
    expiring(set('g', 17, 18), 19, null),
  ];
  const text = history.map((operation) => `${toHistoryLine(operation)}\n`).join('');
  assert.deepEqual(readHistory(text), history);
});

test("the linearizability checker's history file records a write's TTL and the time range in which the key may expire", () => {
  const { ttl_ms, expires_ns } = JSON.parse(toHistoryLine(expiring(set('a', 1, 2), 3, 4)));
  assert.deepEqual({ ttl_ms, expires_ns }, { ttl_ms: 1, expires_ns: [3, 4] });
});

const line = toHistoryLine(set('a', 1, 2));
const damaged = [
  '{',
  'null',
  '1',
  line.replace('"set"', '"sett"'),
  line.replace('"a"', 'null'),
  line.replace('"k"', '7'),
  line.replace('true', '"yes"'),
  line.replace('"OK"', '0'),
  line.replace('"end_ns":2', '"end":2'),
  line.replace('"end_ns":2', '"end_ns":2,"expires_ns":[3]'),
];

for (const text of damaged) {
  test(`an invalid operation in a history file is rejected with its line number: ${text}`, () => {
    assert.throws(() => readHistory(`${line}\n\n${text}\n`), {
      code: 'LETO_BAD_OPTION',
      message: /^line 3 of the history is not an operation/,
    });
  });
}
