/** Tests the parsing and formatting of floating-point numbers against the output of Redis 7.2. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatDouble, parseDouble } from '../../../src/core/kv/numbers/doubles.ts';
import {
  addLongDoubles,
  formatLongDouble,
  parseLongDouble,
} from '../../../src/core/kv/numbers/long-doubles.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';

const scores: readonly (readonly [given: string, shown: string | null])[] = [
  ['0', '0'],
  ['-0', '-0'],
  ['3.0', '3'],
  ['.5', '0.5'],
  ['0.1', '0.1'],
  ['0.001579', '0.0015790000000000001'],
  ['1e23', '99999999999999990000000'],
  ['5e-324', '5e-324'],
  ['4611686018427387904', '4611686018427387904'],
  ['4611686018427388928', '4611686018427389000'],
  ['1234.0000001', '1234.0000001'],
  ['12345.0000001', '1.23450000001e+4'],
  ['1e21', '1e+21'],
  ['99999999999999999', '100000000000000000'],
  ['123456789012345678', '123456789012345680'],
  ['1.00000762939453125', '1.0000076293945313'],
  ['1.00002288818359375', '1.0000228881835938'],
  ['0.00001', '0.00001'],
  ['0.0001', '0.0001'],
  ['-1.5e-7', '-1.5e-7'],
  ['1e308', '1e+308'],
  ['+inf', 'inf'],
  ['-Infinity', '-inf'],
  ['0x10', '16'],
  ['1e400', null],
  ['1e-400', null],
  ['nan', null],
  ['', null],
  [' 1', null],
  ['1 ', null],
  ['0b1', null],
  ['1_0', null],
];

for (const [given, shown] of scores) {
  test(`the score "${given}" is ${shown === null ? 'refused' : `shown as ${shown}`}`, () => {
    const value = parseDouble(given, latestRuleSet);
    assert.equal(value === null ? null : formatDouble(value, latestRuleSet), shown);
  });
}

const sums: readonly (readonly [a: string, b: string, sum: string])[] = [
  ['0.1', '0.2', '0.3'],
  ['10.5', '0.1', '10.6'],
  ['5.0e3', '2.0e2', '5200'],
  ['-1', '1', '0'],
  ['-0.5', '0.25', '-0.25'],
  ['1000000000.1', '0', '1000000000.09999999997671694'],
  ['1e20', '0.1', '100000000000000000000'],
  ['-1e-30', '0', '0'],
];

for (const [a, b, sum] of sums) {
  test(`${a} + ${b} is ${sum} in long double arithmetic`, () => {
    const [one, other] = [parseLongDouble(a, latestRuleSet), parseLongDouble(b, latestRuleSet)];
    assert.ok(one && other);
    const added = addLongDoubles(one, other, latestRuleSet);
    assert.equal(added && formatLongDouble(added), sum);
  });
}
