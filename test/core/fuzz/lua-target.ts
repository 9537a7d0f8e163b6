/**
 * Generates fuzz cases for Lua: programs from lua-programs.ts, and loops that call library
 * functions with the values of lua-values.ts.
 */

import assert from 'node:assert/strict';
import { Prng } from '../../../src/core/base/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { run } from '../kv/transcript.ts';
import type { FuzzTarget, Words } from './fuzz-target.ts';
import {
  brackets,
  callbacks,
  deepCalls,
  drawProgram,
  mutate,
  nest,
  recursion,
} from './lua-programs.ts';
import { operations, signatures, valuesByKind } from './lua-values.ts';

/**
 * Lists the global functions by running a script, so that new functions are fuzzed automatically.
 */
function findFunctionNames(): string[] {
  const script = `local names = {}
    for name, value in pairs(_G) do
      if type(value) == 'function' then names[#names + 1] = name end
      for inner, each in pairs(type(value) == 'table' and name ~= '_G' and value or {}) do
        if type(each) == 'function' then names[#names + 1] = name .. '.' .. inner end
      end
    end
    return table.concat(names, ' ')`;
  const reply = run(newMachine(), ['eval', script, '0']);
  assert.ok(reply.type === 'bulk');
  return [...reply.bytes.split(' '), 'redis.register_function'].sort();
}

const functionNames = findFunctionNames();
const namesWithSignature = functionNames.filter((name) => name in signatures);
const allValues = Object.values(valuesByKind).flat();

/**
 * Generates a script that repeats one statement on values chosen to make it slow, until the script hits its step limit.
 * Some scripts keep the results, to use up memory.
 */
function drawLoop(prng: Prng, size: number): string {
  const name = prng.pick(prng.chance(0.7) ? namesWithSignature : functionNames);
  const kinds = prng.pick(signatures[name] ?? ['n', 'nn']);
  const args = [...kinds].map((kind, at) => (kind === '*' ? '...' : 'abcd'[at]));
  const [signature, statement] = prng.chance(0.25)
    ? prng.pick(operations)
    : [kinds, `r = ${name}(${args})`];
  const values = [...signature.replace('*', '')].map((kind) =>
    prng.pick(prng.chance(0.95) ? (valuesByKind[kind] ?? []) : allValues),
  );
  const keep = prng.chance(0.1) ? 'kept[#kept + 1] = r' : '';
  const listed = signature.includes('*') ? prng.pick(valuesByKind.v ?? []) : 'nil';
  return `local N = ${size} local a, b, c, d = ${[...values, 'nil']} local kept, r = {}
    local function try(...) for i = 1, 20 do ${statement} ${keep} end end
    local list, item = {}, ${listed} for i = 1, math.min(N, 7000) do list[i] = item end
    while true do pcall(try, unpack(list)) end`;
}

/**
 * Generates a script that returns or throws a hostile value, which must be converted to a reply.
 */
function drawResult(prng: Prng, size: number): string {
  const value = prng.pick(valuesByKind[prng.pick(['t', 't', 's'])] ?? []);
  const form = prng.pick([
    'return V',
    'error(V)',
    'return {map = V}',
    'return {set = V}',
    'return {ok = V}',
  ]);
  return `local N = ${size} local V = ${value} ${form}`;
}

function drawNesting(prng: Prng): string {
  const depth = () => prng.pick([0, 1, 30, 60, 95, 190, 199, 1000]);
  if (prng.chance(0.3)) return `return ${nest(prng.pick(brackets), depth(), '1')}`;
  return recursion(nest(prng.pick(brackets), depth(), prng.pick(callbacks)), prng.pick(deepCalls));
}

function drawScript(prng: Prng, sizeMax: number): string {
  const size = Math.ceil(sizeMax / prng.pick([1, 1, 10, 100, 10_000]));
  const kind = prng.below(10);
  if (kind < 5) return drawLoop(prng, size);
  if (kind === 5) return drawResult(prng, size);
  if (kind === 6) return drawNesting(prng);
  const program = drawProgram(prng, functionNames);
  return kind === 7 ? mutate(prng, program, size) : program;
}

/** Returns commands that run a random script through EVAL, EVAL_RO or FUNCTION LOAD and FCALL. */
export function drawCase(prng: Prng, sizeMax: number): Words[] {
  const script = drawScript(prng, sizeMax);
  const header = '#!lua name=fuzz\n';
  const register = (body: string) =>
    `redis.register_function('f', function(KEYS, ARGV, ...) ${body}\nend)`;
  const call = ['fcall', 'f', '1', 'key', 'arg'];
  switch (prng.below(10)) {
    case 0:
      return [['function', 'load', 'replace', header + register(script)], call];
    case 1:
      return [['function', 'load', 'replace', `${header}${register('')} ${script}`], call];
    case 2:
      return [['eval_ro', script, '1', 'key', 'arg']];
    default:
      return [['eval', script, '1', 'key', 'arg']];
  }
}

/**
 * One fuzz case in this many uses the production step limit and the largest values. The others use a lower limit and
 * smaller values, so that they finish sooner.
 */
const largeCasePeriod = 64;
const isLarge = (seed: number) => seed % largeCasePeriod === 0;

export const luaTarget: FuzzTarget = {
  name: 'lua',
  draw(seed) {
    const prng = new Prng(seed);
    const sizeMax = isLarge(seed) ? prng.pick([300_000, 10_000_000]) : 20_000;
    return drawCase(prng, sizeMax);
  },
  scriptStepsMax: (seed) => (isLarge(seed) ? Number.POSITIVE_INFINITY : 1_500_000),
};

/** Like `luaTarget`, but with cases small enough to run in the test suite. */
export const quickLuaTarget: FuzzTarget = {
  name: luaTarget.name,
  draw: (seed) => drawCase(new Prng(seed), 1000),
  scriptStepsMax: () => 50_000,
};
