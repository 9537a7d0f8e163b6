/**
 * The words for each placeholder in command-forms.ts: common values, and edge cases (`awkward`).
 */

import { sha1 } from '../../../src/core/lua/index.ts';

interface WordKind {
  readonly usual: readonly string[];
  readonly awkward: readonly string[];
}

const oddTexts = [
  ...[
    '',
    ' ',
    'a b',
    '(',
    ')',
    '(a)',
    '\0',
    '\r\n',
    '\t',
    '\u00a0',
    '\u00b5\u00ff',
    '"',
    '\\',
    '*',
    '#',
  ],
  ...['constructor', '__proto__', 'count', 'limit', 'streams', 'on', '-0', '007', '1e21'],
  ...[44, 65, 127, 128, 1025, 4097].map((length) => 'x'.repeat(length)),
];

const oddIntegers = [
  ...['-0', '+1', '1.5', '', 'x', '2147483648', '-2147483649', '4294967296', '4503599627370496'],
  ...['9007199254740993', '9223372036854775807', '-9223372036854775808', '9223372036854775808'],
];

const oddFloats = [
  ...[
    'inf',
    '-inf',
    '+inf',
    'nan',
    '-0',
    '0x1f',
    '5e-324',
    '1.7976931348623157e308',
    '1e21',
    '1e-7',
  ],
  ...['1e400', '1e4900', '-1e-4900', '0.30000000000000004', '123456789012345678', ' 1', '.'],
];

const idPartMax = '18446744073709551615';

/** Dense HyperLogLogs that PFADD could not produce: all registers are 63, or all are 48. */
export const forgedCounters = ['\u00ff\u00ff\u00ff', '0\u000c\u00c3'].map(
  (registers) => `HYLL${'\0'.repeat(11)}\x80${registers.repeat(4096)}`,
);

const scripts = [
  'return {KEYS, ARGV, 1.5, true, false}',
  "return redis.call('get', KEYS[1])",
  "redis.call('set', KEYS[1], math.random(1e9)) return redis.call('time')",
];

const oddScripts = [
  ...[
    'return 2^63',
    'return -0',
    'return 0/0',
    'return {double = 0/0}',
    'return {ok = ARGV[1]}',
    '(',
  ],
  ...['error(ARGV[1])', 'return {map = {[{}] = {set = {1}}}}', "return {err = ('e'):rep(9000)}"],
  'local t = {} t[1] = t return t',
  "#!lua flags=no-writes\nreturn '\u00ff\0'",
];

function library(name: string, description: string): string {
  return `#!lua name=${name}
    redis.register_function{function_name = 'echo', callback = function(keys, args) return args end,
      flags = {'no-writes'}, description = ${description}}
    redis.register_function('store', function(keys, args) return redis.call('set', keys[1], #args) end)`;
}

const hash = 'a'.repeat(64);
const rules = ['on', 'nopass', '~*', '~k*', '&*', '+@all', '+get', '-del', '(+set ~a)', `#${hash}`];
const oddRules = [
  ...[
    'off',
    'reset',
    'resetkeys',
    'clearselectors',
    '-@all',
    '%R~(',
    '%W~',
    '~a)b',
    '&(',
    '&',
    '~\u00ff',
  ],
  ...[
    '+get|a b',
    '+get|x +@all',
    '+get|x +set',
    '-get|\t',
    '+get|\u00a0',
    '+get|x nopass',
    '+get|(',
    '()',
  ],
  ...['(~cache:(eu):* +get)', '(&a) +get|))', '(+get|\n ~))', '(allkeys allchannels allcommands)'],
];

function keys(type: string): WordKind {
  return {
    usual: [`${type}1`, `${type}1`, `${type}2`],
    awkward: ['string1', 'zset1', ...oddTexts],
  };
}

const types = ['string', 'hash', 'list', 'set', 'zset', 'stream', 'geo', 'hll'];

export const wordKinds: Readonly<Record<string, WordKind>> = {
  ...Object.fromEntries(types.map((type) => [type, keys(type)])),
  key: { usual: types.flatMap((type) => keys(type).usual), awkward: oddTexts },
  member: { usual: ['a', 'b', 'c', '1', '2', '-3'], awkward: oddTexts },
  value: { usual: ['v', '1', '41', '2.5'], awkward: [...oddTexts, ...oddIntegers, ...oddFloats] },
  group: { usual: ['g1'], awkward: oddTexts },
  integer: { usual: ['0', '1', '7', '-2'], awkward: oddIntegers },
  index: {
    usual: ['0', '0', '1', '5', '-1', '-1', '-3'],
    awkward: ['-1000', '1000', ...oddIntegers],
  },
  count: { usual: ['0', '1', '2', '10'], awkward: ['-1', '100000', ...oddIntegers] },
  offset: { usual: ['0', '3', '100'], awkward: ['#3', '131072', '200000', '-1', '536870912'] },
  cursor: { usual: ['0'], awkward: ['1', '512', '1073741824', '999999999999999'] },
  database: { usual: ['0', '1'], awkward: ['15', '16', '-1'] },
  lifetime: { usual: ['30', '2000000'], awkward: ['0', '1', '4503599627370', ...oddIntegers] },
  date: { usual: ['1700000100', '1700000100000'], awkward: ['1', ...oddIntegers] },
  timeout: { usual: ['0', '0.5'], awkward: oddFloats },
  float: { usual: ['0', '1', '2.5', '-4', '0.1'], awkward: oddFloats },
  score: { usual: ['-inf', '+inf', '0', '(1', '3'], awkward: ['(', ...oddFloats] },
  lex: { usual: ['-', '+', '[a', '(c'], awkward: ['[', '(\u00ff', ''] },
  length: { usual: ['100', '30000'], awkward: oddFloats },
  unit: { usual: ['km', 'km', 'm', 'mi', 'ft'], awkward: ['constructor'] },
  type: { usual: ['u8', 'i5', 'i64', 'u63'], awkward: ['u64', 'i0', 'u1'] },
  id: {
    usual: ['0', '1-1', '2-1', '3-1', '5-0', '9'],
    awkward: [
      '0-0',
      idPartMax,
      `${idPartMax}-${idPartMax}`,
      `1-${idPartMax}`,
      '(1',
      '1-',
      '>',
      '$',
    ],
  },
  pattern: {
    usual: ['*', '*1', '[a-s]*'],
    awkward: ['', '[', '\\', '[^', '*x*x*x*x*y', `*${'x'.repeat(60)}y`],
  },
  lookup: { usual: ['#', 'string*', 'hash*->a', 'nosort'], awkward: ['*', '*->', '->*', ''] },
  script: { usual: scripts, awkward: oddScripts },
  sha: { usual: scripts.map(sha1), awkward: oddScripts.map(sha1) },
  library: {
    usual: [library('lib', 'nil')],
    awkward: [library('lib', "''"), library('lib', "'\\0\\255 )'"), library('__proto__', '1e100')],
  },
  user: {
    usual: ['ann', 'ann', 'default'],
    awkward: [...oddTexts, '(ann', 'a on nopass ~* &* +@all'],
  },
  rule: { usual: rules, awkward: oddRules },
};

/** The second and third places are antipodes, where rounding errors are largest. */
export const places: readonly (readonly [longitude: string, latitude: string])[] = [
  ['13.36', '38.11'],
  ['155', '56'],
  ['-24.999998649025994', '-55.99999895316447'],
  ['180', '85.05112878'],
  ['-180', '-85.05112878'],
  ['-0', '0'],
];
