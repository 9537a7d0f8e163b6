/** A sample of the order in which Lua evaluates operands. order.slow.test.ts compares every combination with Redis. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allRuleSets, findRuleSet, latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { MachineClient, show } from '../kv/transcript.ts';

/** Reading a field of `m` notes its name, and adds 1 to the local `x`. */
const start = `local seen, x = '', 0
  local m = setmetatable({}, {__index = function(_, name) seen, x = seen .. name, x + 1 return 1 end})`;

test('every operator evaluates its left operand first', () => {
  const client = new MachineClient();
  for (const operator of '+ - * / % ^ .. < <= > >= == ~= and'.split(' ')) {
    const script = `${start} local _ = m.a ${operator} m.b return seen`;
    assert.equal(show(client.run(['eval', script, '0'])), '"ab"', operator);
  }
});

/** Returns the steps that one more call of a function with `statements` costs, under the first `ruleSetCount` rule sets. */
function stepsOf(statements: string, ruleSetCount: number): number {
  const stepsFor = (calls: number) => {
    const client = new MachineClient(allRuleSets.slice(0, ruleSetCount));
    const script = `${start} local function f() seen = '' ${statements} end for _ = 1, ${calls} do f() end return 1`;
    assert.equal(show(client.run(['eval', script, '0'])), '(integer) 1');
    return client.machine.keyspace.scripts.spentSteps;
  };
  return stepsFor(2) - stepsFor(1);
}

test('a statement takes as many steps in the order of Redis as it did before', () => {
  for (const statements of [
    'local t = {m.a, m.b, m.c, k = m.a, m.b, [m.c] = 1}',
    `local t = {${'m.a, k = m.b, '.repeat(300)}}`,
    `local t = {${'{m.a, m.b, k = m.c}, '.repeat(100)}}`,
    'local y = 0 local function change() y = 1 end y = y + m.a + (y + m.b) + (y + m.c) + (y + m.a)',
    'local v, w = m.a, m.b, m.c',
    'local v, w v, w = m.a, m.b, m.c',
    'local t = {} t[x], t.k, x = 5, m.a, 1',
    'local t = {} t[m.a] = x + m.b',
    'for _ = 1, m.a do end',
  ]) {
    assert.equal(stepsOf(statements, 6), stepsOf(statements, 5), statements);
  }
});

const corrections = [
  ['local t = {} t[m.a] = m.b return seen', '"ba"', '"ab"'],
  ['local t = {m.a, k = m.b} return seen', '"ba"', '"ab"'],
  ['local v = m.a, m.b return seen', '"ba"', '"ab"'],
  ['pcall(function() for _ = false, m.a do end end) return seen', '""', '"a"'],
  ['return x + m.a', '(integer) 1', '(integer) 2'],
  ['local t = {} t[x], t.k = 5, m.a return t[1]', '(nil)', '(integer) 5'],
  [
    "return select(2, pcall(function() return #(x) end)):match('of .*')",
    '"of a number value"',
    `"of upvalue 'x' (a number value)"`,
  ],
] as const;

test('scripts and functions that are already compiled change to the order of Redis with rule set 6', () => {
  for (const [statements, before, after] of corrections) {
    const client = new MachineClient();
    const body = `${start} ${statements}`;
    const library = `#!lua name=one\nredis.register_function('one', function() ${body} end)`;
    const repliesUnder = (rules: typeof latestRuleSet) => {
      client.machine.keyspace.rules = rules;
      client.run(['function', 'load', 'replace', library]);
      const calls = [
        ['eval', body, '0'],
        ['eval', 'return loadstring(ARGV[1])()', '0', body],
        ['fcall', 'one', '0'],
      ];
      return calls.map((words) => show(client.run(words)));
    };
    assert.deepEqual(
      repliesUnder(findRuleSet(allRuleSets, 5)),
      [before, before, before],
      statements,
    );
    assert.deepEqual(repliesUnder(latestRuleSet), [after, after, after], statements);
  }
});
