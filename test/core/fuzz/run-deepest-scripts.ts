/**
 * Prints the replies of the scripts that use the most JavaScript stack. lua-stack.slow.test.ts runs
 * this file with a small stack.
 */

import { StateMachine } from '../../../src/core/kv/index.js';
import { run, show } from '../kv/transcript.js';
import { brackets, callbacks, deepCalls, nest, recursion } from './lua-programs.js';

const closures = deepCalls.map((call) => `function() return ${call} end`);
/** Each recursion level uses one or two of the 200 nested native calls that Lua allows. */
const atLastLevels = `depth % 100 > 95 and depth % 100 < 99 and
  table.foreach({${closures}}, function(_, call) pcall(call) end)`;

/** Runs a script within as many parentheses as one expression can have. */
function enclosed(script: string): string {
  const inner = nest(['(', ' .. 1 .. 1)'], 190, 'm.x');
  return `local result
    local m = setmetatable({}, {__index = function() result = (function() ${script} end)() return 1 end})
    local _ = ${inner} return result`;
}

const scripts = [
  ...callbacks.map((callback) => enclosed(recursion(callback, atLastLevels))),
  ...brackets.flatMap((pair) => [
    ...[49, 98, 197, 1000].map((depth) => `return ${nest(pair, depth, '1')}`),
    recursion(nest(pair, 40, 'setmetatable({}, {__index = f}).x'), 'nil'),
  ]),
  'local t = {} t[1] = t return t',
  'local t = {map = {}} t.map[1] = t return t',
  `local function f(n, ...) if n == 0 then return #string.char(...) end return f(n - 1, ${'65,'.repeat(20_000)} ...) end
    return f(10)`,
];

const machine = new StateMachine();
for (const script of scripts)
  process.stdout.write(`${show(run(machine, ['eval', script, '0']))}\n`);
