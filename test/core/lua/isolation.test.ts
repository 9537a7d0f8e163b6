/**
 * Tests that a script's result depends only on the state and the command, never on what its node
 * ran before.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import { allRuleSets, type StateMachine } from '../../../src/core/kv/index.ts';
import type { RuleSet } from '../../../src/core/kv/rule-sets.ts';
import { newMachine } from '../../helpers/machines.ts';
import type { Words } from '../fuzz/fuzz-target.ts';
import { drawCase } from '../fuzz/lua-target.ts';
import { restore, slicesOf, stateOf } from '../kv/machine-state.ts';
import { dated, run, show } from '../kv/transcript.ts';

/**
 * Returns the command rules with step and memory limits so low that most scripts trigger a measurement of their memory,
 * and many are aborted.
 */
function withLowLimits(rules: RuleSet): RuleSet {
  return { ...rules, scriptLimits: { ...rules.scriptLimits, steps: 30_000, bytes: 100_000 } };
}

function outcomeOf(machine: StateMachine, words: Words) {
  const reply = show(run(machine, words, dated));
  return { words, reply, steps: machine.takeSteps(), state: stateOf(machine) };
}

/**
 * Runs each command on a machine and on a restored copy with fresh Lua engines, and compares them.
 */
function compareWithNewEngines(rules: RuleSet, commands: readonly Words[]): void {
  // Read-only commands use the latest version of the command rules that a machine supports, so let it support none after
  // the version under test.
  const ruleSets = [...allRuleSets.slice(0, rules.number - 1), rules];
  const machine = newMachine({ ruleSets });
  for (const words of commands) {
    const copy = restore(slicesOf(machine.beginSnapshot(), 1 << 20), ruleSets);
    // A snapshot under rule set 1 names no rule set, so the copy would get the usual limits.
    copy.keyspace.rules = rules;
    assert.deepEqual(outcomeOf(machine, words), outcomeOf(copy, words));
  }
}

const pollutingScripts = [
  'local t = {} for i = 1, 300 do t[i] = {i} end return t',
  "return 1, {('y'):rep(60000)}",
  "error({('y'):rep(60000)})",
  "local s = ('y'):rep(30000) s:gsub('y+', s):gsub('.', function() while true do end end)",
  'coroutine.wrap(function() pcall(pcall, string.rep, "x", 1e9) end)()',
  'local m = setmetatable({}, {__index = function() while true do end end}) return (((m.x)))',
  'cjson.encode_number_precision(2) math.randomseed(7) redis.setresp(3) redis.call("select", 1)',
  "KEYS[2] = ('k'):rep(60000) setmetatable(ARGV, {__index = type})",
  "pcall(rawset, _G, 'x', 1) pcall(rawset, getmetatable(''), '__call', type) table.insert(string, 1)",
];

const sensitiveScripts = [
  "local pad = ('x'):rep(5000) while true do local g = pad .. redis.call('incr', 'n') end",
  "local keep = ('x'):rep(50000) for i = 1, 80 do local g = keep:sub(1, 2000) .. i end return 1",
  'return {_G.KEYS, _G.ARGV, _G["KEYS"][1], ARGV.x, rawget(_G, "x")}',
  "return {cjson.encode(1 / 3), math.random(1e9), tostring({}), redis.call('hgetall', 'h'), pcall(error)}",
];

const library = (body: string) =>
  `#!lua name=l\nlocal calls = 0 redis.register_function('f', function(KEYS, ARGV) calls = calls + 1 ${body} end)`;

for (const rules of allRuleSets.map(withLowLimits)) {
  test(`Lua state left by one script does not affect the next script (state machine version ${rules.number})`, () => {
    const pairs = pollutingScripts.flatMap((left) => sensitiveScripts.map((next) => [left, next]));
    const scripts = pairs.flatMap(([left = '', next = ''], at) => [
      ['eval_ro', left, '1', `left ${at}`, 'a'],
      ['eval', next, '1', `next ${at}`, 'b'],
    ]);
    const functions = [...pollutingScripts, ...sensitiveScripts, 'return calls'].flatMap((body) => [
      ['function', 'load', 'replace', library(body)],
      ['fcall', 'f', '1', 'first'],
      ['fcall', 'f', '1', 'second'],
    ]);
    compareWithNewEngines(rules, [...scripts, ...functions]);
  });

  test(`random scripts behave the same on a reused Lua engine as on a fresh one (state machine version ${rules.number})`, () => {
    const prng = new Prng(Number(process.env.SEED ?? 1) + 1000 * rules.number);
    compareWithNewEngines(rules, Array.from({ length: 50 }, () => drawCase(prng, 300)).flat());
  });
}

test('_G.KEYS holds the keys of the current script, not of an earlier one', () => {
  const machine = newMachine();
  for (const key of ['first', 'second'])
    assert.equal(show(run(machine, ['eval', 'return _G.KEYS[1]', '1', key])), `"${key}"`);
});

test('struct.pack and cmsgpack.pack encode every NaN as the same bytes, whatever its sign or payload', () => {
  for (const nan of ['0/0', '-(0/0)', "struct.unpack('>d', '\\127\\249abcdef')"]) {
    const script = `local n = ${nan} return struct.pack('>d', n) .. cmsgpack.pack(n)`;
    assert.deepEqual(run(newMachine(), ['eval', script, '0']), {
      type: 'bulk',
      bytes: '\xff\xf8\0\0\0\0\0\0\xca\xff\xc0\0\0',
    });
  }
});
