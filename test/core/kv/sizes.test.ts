/**
 * Tests that the cost charged for a command includes the sizes of its arguments and of the stored values, so that a
 * short command cannot block a node or exhaust its memory.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertPresent } from '../../../src/core/base/index.ts';
import { sizeVisits } from '../../../src/core/kv/costs/estimated-visits.ts';
import { allRuleSets, findCommand, type StateMachine } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { inScript, inTransaction } from '../fuzz/command-generator.ts';
import type { Words } from '../fuzz/fuzz-target.ts';
import { usedHeapBytes } from './heap.ts';
import { restore, slicesOf } from './machine-state.ts';
import { dated, run, show } from './transcript.ts';

const megabyte = 'x'.repeat(2 ** 20);
const tooMany = /^\(error\) ERR the (command looks at more|transaction is too long)/;

function machineWith(commands: readonly Words[], ruleSet?: number): StateMachine {
  const machine = newMachine({ ruleSet });
  for (const words of commands) assert.notEqual(run(machine, words, dated).type, 'error');
  machine.takeSteps();
  return machine;
}

function times<T>(count: number, ...items: T[]): T[] {
  return Array.from({ length: count }, () => items).flat();
}

function numbers(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `${at}`);
}

function stepsOf(machine: StateMachine, words: Words): number {
  run(machine, words, dated);
  return machine.takeSteps();
}

const wideEntry = [
  ['xadd', 'x', '1-1', ...numbers(20_000)],
  ['xgroup', 'create', 'x', 'g', '0'],
];
const consumers = [
  ['xgroup', 'create', 'x', 'g', '0', 'mkstream'],
  ['eval', "for i = 1, 5000 do redis.call('xgroup', 'createconsumer', 'x', 'g', i) end", '0'],
];
const longKey = (name: string) => 'k'.repeat(20_000) + name.padStart(3);

/**
 * Each case has setup commands, the command to measure, and the minimum number of steps that the command must add to
 * the cost of a script.
 */
const charges: Record<string, readonly [readonly Words[], Words, number]> = {
  'a long element of PFADD': [[], ['pfadd', 'h', megabyte], 150_000],
  'a long member in ZADD': [[], ['zadd', 'z', '1', megabyte], 500_000],
  'a long value in SET': [[], ['set', 'k', megabyte], 50_000],
  'merging many HyperLogLogs in PFCOUNT': [
    [['pfadd', 'h']],
    ['pfcount', ...times(50, 'h')],
    100_000,
  ],
  'comparing two long strings with LCS': [
    [['set', 'k', 'x'.repeat(1000)]],
    ['lcs', 'k', 'k', 'len'],
    100_000,
  ],
  'a high offset in SETBIT': [[], ['setbit', 'b', '100000000', '1'], 100_000],
  'the digits of a huge number in INCRBYFLOAT': [[], ['incrbyfloat', 'k', '1e4900'], 2000],
  'long members in a union': [[['sadd', 's', megabyte]], ['sunion', 's'], 60_000],
  'renaming a stream that has many consumers': [consumers, ['rename', 'x', 'y'], 50_000],
  'the consumers that XINFO GROUPS counts': [consumers, ['xinfo', 'groups', 'x'], 50_000],
  'the members that SRANDMEMBER returns': [
    [['sadd', 's', 'a']],
    ['srandmember', 's', '-10000'],
    150_000,
  ],
  'an SSCAN pattern that nearly matches': [
    [['sadd', 's', 'x'.repeat(5000)]],
    ['sscan', 's', '0', 'match', `*${'x'.repeat(30)}y`],
    30_000,
  ],
  'long weights in SORT BY': [
    [
      ['set', 'w1', megabyte],
      ['rpush', 'l', '1', '1'],
    ],
    ['sort', 'l', 'by', 'w*', 'alpha'],
    500_000,
  ],
  'long keys among which RANDOMKEY must choose': [
    [['mset', ...numbers(5).flatMap((name) => [megabyte + name + megabyte, ''])]],
    ['randomkey'],
    500_000,
  ],
  'looking up a key among very long keys': [
    [['mset', ...numbers(200).flatMap((name) => [longKey(name), ''])]],
    ['exists', longKey('a')],
    8000,
  ],
};

for (const [what, [stored, words, stepsMin]] of Object.entries(charges))
  test(`a Lua script's estimated CPU cost includes ${what}`, () => {
    const steps = stepsOf(machineWith(stored), inScript(words));
    // Passing the arguments to a script has a cost of its own, so measure that with an empty script and subtract it.
    const passing = stepsOf(machineWith([]), ['eval', '', '1', '1', ...words]);
    assert.ok(steps - passing >= stepsMin, `${steps - passing} steps`);
  });

test("small arguments and values add nothing to a command's estimated CPU cost", () => {
  const lines = [
    'hset h a 1',
    'expire h 5',
    'zadd z 1 a',
    'xadd x * a 1',
    'xrange x - +',
    'del h z',
  ];
  const commands = lines.map((line) => line.split(' '));
  const { store } = machineWith(commands.slice(0, -1));
  for (const [name = '', ...args] of commands)
    assert.equal(sizeVisits(assertPresent(findCommand(name), name).cost, store, args), 0, name);
});

test("checking a long key against ACL patterns counts toward a script's step limit", () => {
  const patterns = numbers(1000).map((number) => `~${number}*`);
  const machine = machineWith([['user_set', '', 'nopass', 'u', '+@all', ...patterns]]);
  const stepsAsUser = (...words: Words) => stepsOf(machine, ['for_user', 'u', ...inScript(words)]);
  const long = 'x'.repeat(8000);
  assert.ok(stepsAsUser('set', long, 'v') > 1_000_000);
  assert.ok(stepsAsUser('set', 'k', long) < 20_000);
});

const refusals: Record<string, readonly [readonly Words[], Words]> = {
  'BITOP over a large string and thousands of missing keys': [
    [['set', 'k', megabyte]],
    ['bitop', 'or', 'd', 'k', ...numbers(2000)],
  ],
  'SDIFFSTORE with thousands of sets': [
    [['sadd', 's', ...numbers(5000)]],
    ['sdiffstore', 'd', 's', ...numbers(20_000)],
  ],
  'a transaction that rewrites a long string again and again': [
    [['set', 'k', megabyte]],
    inTransaction(times<Words>(5000, ['setrange', 'k', '5', 'y'])),
  ],
  'a transaction of LPOS calls that override MAXLEN 1 with MAXLEN 0 (unlimited)': [
    [['rpush', 'l', ...numbers(5000)]],
    inTransaction(times<Words>(1000, 'lpos l a maxlen 1 maxlen 0'.split(' '))),
  ],
  'an ACL selector with a million rules': [
    [],
    ['user_set', '', 'nopass', 'u', `(${'+a '.repeat(1e6)})`],
  ],
};

for (const [what, [stored, words]] of Object.entries(refusals))
  test(`${what} is rejected as too expensive`, () => {
    assert.match(show(run(machineWith(stored), words, dated)), tooMany);
  });

for (const { number } of allRuleSets)
  test(`XREAD, XREADGROUP and XCLAIM reject a request for 20,000 copies of a huge stream entry (state machine version ${number})`, () => {
    const machine = machineWith(wideEntry, number);
    const keys = times(20_000, 'x');
    for (const words of [
      ['xread', 'streams', ...keys, ...times(20_000, '0')],
      ['xreadgroup', 'group', 'g', 'c', 'streams', ...keys, '>', ...times(19_999, '0')],
      ['xclaim', 'x', 'g', 'c', '0', ...times(20_000, '1-1'), 'force'],
    ])
      assert.match(show(run(machine, words, dated)), tooMany);
  });

test('PFCOUNT of 40,000 keys is rejected as too expensive, even in state machine version 1', () => {
  const machine = machineWith([['pfadd', 'h']], 1);
  assert.match(show(run(machine, ['pfcount', ...times(40_000, 'h')])), tooMany);
  const spec = findCommand('pfadd');
  assert.ok(spec && machine.estimateUs({ spec, args: ['h', megabyte] }) > 10_000);
  assert.equal(machine.keyspace.rules.number, 1);
});

test('SORT STORE rejects a 1,000 MiB result as too large, and stores nothing', () => {
  const machine = machineWith([
    ['set', 'v1', megabyte],
    ['rpush', 'l', ...times(1000, '1')],
  ]);
  const reply = run(machine, ['sort', 'l', 'get', 'v*', 'store', 'd'], dated);
  assert.match(show(reply), /the result is too large to store/);
  assert.equal(machine.store.has('d'), false);
});

test('COPY fails in a transaction that has already stored 128 MiB', () => {
  const machine = machineWith([['set', 'k', megabyte]]);
  const copies = numbers(1000).map((name) => ['copy', 'k', name]);
  const reply = show(run(machine, inTransaction([...copies, ['set', 'last', '1']]), dated));
  assert.match(reply, /has stored more than 134217728 bytes; split it, OK\]$/);
  assert.ok(machine.keyspace.usedBytes < 131 * megabyte.length);
});

test('sparse bitmaps use little memory, even after STRLEN, GETRANGE and BITCOUNT', () => {
  const machine = machineWith(numbers(20).map((key) => ['setbit', key, `${2 ** 26}`, '1']));
  const before = usedHeapBytes();
  for (const key of numbers(20)) {
    assert.equal(show(run(machine, ['strlen', key])), `(integer) ${2 ** 23 + 1}`);
    assert.equal(show(run(machine, ['getrange', key, '-2', '-1'])), JSON.stringify('\0\u0080'));
    assert.equal(show(run(machine, ['bitcount', key, '-1', '-1'])), '(integer) 1');
  }
  assert.ok(usedHeapBytes() - before < 40_000_000);
  assert.equal(machine.store.size, 20);
});

// A parser that needs quadratic time would take hours on these arguments.
test('a malformed score or stream ID with two million digits is rejected', () => {
  const machine = newMachine();
  const digits = '1'.repeat(2_000_000);
  assert.match(show(run(machine, ['zadd', 'z', `${digits}x`, 'a'])), /not a valid float/);
  assert.match(show(run(machine, ['xadd', 'x', digits, 'a', 'b'])), /Invalid stream ID/);
});

test('the estimated CPU cost of XINFO and XTRIM is unchanged after the stream is restored from a snapshot', () => {
  const original = machineWith([
    ...consumers,
    wideEntry[0] ?? [],
    ['xgroup', 'delconsumer', 'x', 'g', '7'],
  ]);
  const restored = restore(slicesOf(original.beginSnapshot(), 65_536));
  for (const words of [
    ['xinfo', 'stream', 'x'],
    ['xtrim', 'x', 'maxlen', '0'],
    ['xinfo', 'stream', 'x'],
  ])
    assert.equal(stepsOf(restored, words), stepsOf(original, words));
});

test('a Lua script can run SETBIT or BITCOUNT on a 16 MiB bitmap without exceeding its execution limit', () => {
  const machine = machineWith([['setbit', 'bloom', `${2 ** 27}`, '1']]);
  const add = `for i = 1, 14 do
    if redis.call('getbit', 'bloom', i * 9e6) == 0 then redis.call('setbit', 'bloom', i * 9e6, 1) end
  end`;
  assert.ok(stepsOf(machine, ['eval', add, '0']) < 100_000);
  const count = ['eval', "return redis.call('bitcount', 'bloom')", '0'];
  assert.equal(show(run(machine, count, dated)), '(integer) 15');
});

test('the estimated CPU cost of an aborted Lua script includes rolling back its writes', () => {
  const machine = machineWith([['mset', ...numbers(4096).flatMap((key) => [key, ''])]]);
  const ended = "redis.call('set', 'one more', '') redis.call('setrange', 'a', 2^27, 'x')";
  assert.ok(stepsOf(machine, ['eval', ended, '0']) > 100_000);
  assert.equal(machine.store.isSpread, false);
});
