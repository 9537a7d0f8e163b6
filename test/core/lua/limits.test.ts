/**
 * Tests hostile programs, each of which must hit a step or memory limit, however fast the machine
 * is.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Engine, LuaError, ScriptLimitError } from '../../../src/core/lua/index.ts';

const limits = { steps: 200_000, bytes: 1024 * 1024 };

/** Returns what a program returns, or the text of its error. */
function outcome(engine: Engine, text: string): unknown {
  try {
    const call = { keys: [], args: [], seed: 1, limits };
    return engine.run(engine.compile(text, '@program'), call)[0];
  } catch (error) {
    assert.ok(error instanceof LuaError || error instanceof ScriptLimitError, String(error));
    return error instanceof LuaError ? error.value : error.message;
  }
}

const tooLong = /ended after 200000 steps/;
const tooLarge = /used more than 1048576 bytes/;

const endless: Readonly<Record<string, string>> = {
  'a loop': 'while true do end',
  'a loop that catches its errors': 'while true do pcall(error) end',
  'tail calls': 'local function f() return f() end return f()',
  'a pattern that tries all ways': "return string.find(('a'):rep(200), ('a-'):rep(10) .. 'b')",
  'a plain search': "local s = ('a'):rep(1e5) while true do s:find('aaaab', 1, true) end",
  'a comparison function': 'while true do table.sort({2, 1}, function(a, b) return a < b end) end',
  'a coroutine that never ends': 'return coroutine.wrap(function() while true do end end)()',
  'a metamethod':
    'local t = setmetatable({}, {__index = function() end}) while true do t.x = t.x end',
  'long keys': "local t, k = {}, ('x'):rep(1e5) t[k] = 1 while true do t[k] = 2 end",
  'a number after many spaces': "local s = (' '):rep(1e5) .. 'x' while true do tonumber(s) end",
  'a table in itself, many times over':
    'local t = {} for i = 1, 60 do t = {t, t} end return cjson.encode(t)',
  'the border of a table that misleads the search':
    'local t = {} for i = 0, 1100 do t[2 ^ i] = 1 end t[1 / 0] = 1 while true do local n = #t end',
};

const greedy: Readonly<Record<string, string>> = {
  'a string that doubles': "local s = 'x' while true do s = s .. s end",
  'a repeated string': "return ('x'):rep(1e9)",
  'a table that grows': 'local t = {} while true do t[#t + 1] = {} end',
  'strings that share most of their bytes':
    "local s, t = ('x'):rep(5e5), {} for i = 1, 100 do t[i] = s .. i end",
};

test('a non-terminating Lua program is aborted at the step limit', () => {
  const engine = new Engine();
  for (const [what, text] of Object.entries(endless)) {
    assert.match(String(outcome(engine, text)), tooLong, what);
  }
});

test('a Lua program that retains too much memory is aborted', () => {
  const engine = new Engine();
  for (const [what, text] of Object.entries(greedy)) {
    assert.match(
      String(outcome(engine, text)),
      new RegExp(`${tooLarge.source}|${tooLong.source}`),
      what,
    );
  }
  assert.match(String(outcome(engine, greedy['a repeated string'] ?? '')), tooLarge);
});

test('memory that a Lua program no longer references does not count toward its limit', () => {
  const text = "local s for i = 1, 30 do s = ('x'):rep(1e5) .. i end return #s";
  assert.equal(outcome(new Engine(), text), 100_002);
});

test('a Lua script cannot use pcall to catch the error that aborts it for running too long', () => {
  const text = 'pcall(function() while true do end end) return "caught"';
  assert.match(String(outcome(new Engine(), text)), tooLong);
});

test('running one Lua program does not affect the result of the next on the same engine', () => {
  const engine = new Engine();
  const probe =
    'local t = {} for k in pairs({[{}] = 1, [{}] = 2, [pcall] = 3}) do t[#t + 1] = tostring(k) end ' +
    "return table.concat(t) .. math.random() .. cjson.encode({a = 1 / 3}) .. tostring(getmetatable(''))";
  const first = outcome(engine, probe);
  for (const text of [
    'cjson.encode_number_precision(2)',
    'math.randomseed(7)',
    'x = {}',
    ...Object.values(endless),
  ]) {
    outcome(engine, text);
    assert.equal(outcome(engine, probe), first, text);
  }
  assert.equal(outcome(new Engine(), probe), first);
});
