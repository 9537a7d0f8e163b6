/**
 * Tests that under the latest version of the command rules, all slow work counts toward a script's step limit, and all
 * memory that it holds counts toward its memory limit.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { warmBytesMax } from '../../../src/core/kv/commands/scripts/compiled-texts.ts';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { Engine, LuaError, ScriptLimitError } from '../../../src/core/lua/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { dated, run, show } from '../kv/transcript.ts';

const engine = new Engine();
const limits = { steps: 5_000_000, bytes: 1024 * 1024, isStrict: true };

function runStrictly(text: string): void {
  engine.run(engine.compile(text, '@program'), { seed: 1, limits });
}

function stepsOf(text: string): number {
  runStrictly(text);
  return engine.interpreter.meter.spentSteps;
}

const names = (count: number) => Array.from({ length: count }, (_, at) => `v${at}`).join(', ');
const sumOf = (depth: number): string =>
  depth === 0 ? 'a' : `((${sumOf(depth - 1)} + ${sumOf(depth - 1)}))`;
const long = "local s = ('a'):rep(64000)";
const filled = (key: string) => `local t = {} for i = 1, 2000 do t[${key}] = type end`;

/**
 * Statements that look cheap but are slow. Each case has setup code, the statement, and the minimum
 * steps that it must cost.
 */
const statements: Readonly<Record<string, readonly [string, string, number]>> = {
  'operators in parentheses': ['local a = 1', `a = ${sumOf(10)}`, 500],
  'a chain of __index': [
    'local t = {} for i = 1, 90 do t = setmetatable({}, {__index = t}) end',
    'local x = t.x',
    90,
  ],
  'keys with one hash': [filled('2 ^ 52 + i * (2 ^ 32 - 1)'), 'local x = t[2 ^ 52]', 400],
  'a misleading border': [
    `local t = {${Array.from({ length: 30 }, (_, at) => `[${2 ** at}] = 1`)}}`,
    'local x = #t',
    30,
  ],
  'a long list of loop variables': ['', `for ${names(180)} in ipairs({1}) do end`, 90],
  'an array that turns out to be an object': [
    `${filled('i')} t.x = 1`,
    'pcall(cjson.encode, t)',
    2000,
  ],
  'a long set in a pattern': [`${long} s = '[' .. s .. ']'`, "('b'):gsub('b*' .. s, '')", 24_000],
  'a search with many near misses': [
    `${long} local p = s:sub(32000) .. 'b'`,
    'pcall(s.find, s:sub(31000), p, 1, true)',
    2_000_000,
  ],
  'a template that is never used': [long, "(''):gsub('x', s)", 1000],
  'a long size in a layout': ["local s = 'i' .. ('0'):rep(64000)", 'struct.size(s)', 16_000],
  'an error through many native calls': [
    'local function f() table.foreach({1}, f) end',
    'pcall(f)',
    9000,
  ],
  'an error from deep in a pattern': [
    "local s, p = ('a'):rep(300), ('a?'):rep(190) .. '%'",
    'pcall(s.find, s, p)',
    5700,
  ],
  'compiling nothing': ['', "loadstring('')", 200],
  'the exponent of a tiny number': ['', 'math.frexp(5e-324)', 100],
};

test("hidden work in a Lua statement, such as __index chains and hash collisions, counts toward the script's step limit", () => {
  for (const [what, [preparation, statement, stepsMin]] of Object.entries(statements)) {
    const steps =
      stepsOf(`${preparation}; do ${statement} end`.replace(/^;/, '')) - stepsOf(preparation);
    assert.ok(steps >= stepsMin, `${what}: ${steps} steps`);
  }
});

const keepAll = (value: string) => `local t = {} for i = 1, 100 do t[i] = ${value} end`;
const large = "(('x'):rep(1e5) .. i)";

const hiding: Readonly<Record<string, string>> = {
  'behind a result that is nil': keepAll(`(function() return nil end)() or ${large}`),
  'in iterators': keepAll(`${large}:gmatch('y')`),
  'in wrapped coroutines': `${keepAll('coroutine.wrap(function(s) coroutine.yield() end)')}
    for i = 1, 100 do t[i](${large}) end`,
  'in frames': 'local function f() f() end f()',
  'in lists of arguments': `local function f(...) f(${'1, '.repeat(100)} ...) end f()`,
  'in what JSON becomes': "cjson.decode('[' .. ('[],'):rep(2e4) .. '1]')",
  'in what MessagePack becomes': "cmsgpack.unpack('\\220\\255\\255' .. ('\\144'):rep(65535))",
};

function abortMessageOf(text: string): string {
  try {
    runStrictly(text);
    return 'it was not ended';
  } catch (error) {
    assert.ok(error instanceof ScriptLimitError || error instanceof LuaError);
    return error instanceof LuaError ? String(error.value) : error.message;
  }
}

test('the memory limit also counts memory held in iterators, coroutines, stack frames and decoded data', () => {
  for (const [where, text] of Object.entries(hiding))
    assert.match(abortMessageOf(text), /used more than 1048576 bytes/, where);
  assert.match(
    abortMessageOf(`for i = 1, 100 do loadstring('', ${large}) end`),
    /allocated 16777216 bytes/,
  );
  const nan = "struct.unpack('dc0s', struct.pack('d', 0/0) .. '\\0')";
  assert.match(abortMessageOf(nan), /data string too short/);
});

function stepsOfCommand(machine: StateMachine, ...words: string[]): number {
  machine.takeSteps();
  assert.doesNotMatch(show(run(machine, words, dated)), /error/);
  return machine.takeSteps();
}

test("EVAL adds compilation to a script's measured execution cost, unless the script ran recently", () => {
  const machine = newMachine();
  const script = (at: number) => `return ${at} --${'x'.repeat(warmBytesMax / 4)}`;
  const isCharged = (at: number) =>
    stepsOfCommand(machine, 'eval', script(at), '0') > 10 * warmBytesMax;
  assert.deepEqual([1, 1, 2, 3, 1, 4, 3, 2].map(isCharged), [
    true,
    false,
    true,
    true,
    false,
    true,
    false,
    true,
  ]);
});

test('FUNCTION LOAD and FCALL add the work of loading a library to their measured execution cost', () => {
  const machine = newMachine();
  const load = (name: string, code: string) =>
    stepsOfCommand(
      machine,
      'function',
      'load',
      `#!lua name=${name}\nredis.register_function('${name}', function() end) ${code}`,
    );
  assert.ok(load('busy', 'for i = 1, 1e5 do end') > 100_000);
  const flags = "local flags = {} for i = 1, 1000 do flags[i] = 'no-writes' end";
  const register =
    "redis.register_function{function_name = 'f' .. i, callback = redis.log, flags = flags}";
  assert.ok(load('flagged', `${flags} for i = 1, 200 do ${register} end`) > 200_000);
  const comment = `--${'x'.repeat(warmBytesMax / 3)}`;
  load('a', comment);
  assert.ok(stepsOfCommand(machine, 'fcall', 'a', '0') < 1000);
  load('b', comment);
  load('c', comment);
  assert.ok(stepsOfCommand(machine, 'fcall', 'a', '0') > 10 * warmBytesMax);
});
