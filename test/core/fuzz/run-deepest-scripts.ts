/**
 * Prints the replies of the scripts that use the most JavaScript stack. lua-stack.slow.test.ts runs
 * this file with a small stack. Its argument is the number of a rule set.
 */

import { newMachine } from '../../helpers/machines.ts';
import { run, show } from '../kv/transcript.ts';
import { brackets, callbacks, deepCalls, nest, recursion } from './lua-programs.ts';

const closures = deepCalls.map((call) => `function() return ${call} end`);
/**
 * A Lua expression that makes the stack-hungry calls only just before the recursion limit. Lua allows 200 nested native
 * calls, and each level uses one or two, so the limit comes near depth 100 or 200.
 */
const atLastLevels = `depth % 100 > 95 and depth % 100 < 99 and
  table.foreach({${closures}}, function(_, call) pcall(call) end)`;

/**
 * Wraps a script so that it runs from inside an expression with nearly the maximum nesting of parentheses, which uses
 * up more of the JavaScript stack.
 */
function enclosed(script: string): string {
  const inner = nest(['(', ' .. 1 .. 1)'], 190, 'm.x');
  return `local result
    local m = setmetatable({}, {__index = function() result = (function() ${script} end)() return 1 end})
    local _ = ${inner} return result`;
}

const machine = newMachine({ ruleSet: Number(process.argv[2]) });
// From rule set 2 on, a stack-hungry call ends the whole script at its own limit, so the recursions also run without them.
const extras = machine.keyspace.rules.scriptLimits.isStrict
  ? [atLastLevels, 'nil']
  : [atLastLevels];

const scripts = [
  ...extras.flatMap((extra) => callbacks.map((callback) => enclosed(recursion(callback, extra)))),
  ...brackets.flatMap((pair) => [
    ...[49, 98, 197, 1000].map((depth) => `return ${nest(pair, depth, '1')}`),
    recursion(nest(pair, 40, 'setmetatable({}, {__index = f}).x'), 'nil'),
  ]),
  'local t = {} t[1] = t return t',
  'local t = {map = {}} t.map[1] = t return t',
  `local function f(n, ...) if n == 0 then return #string.char(...) end return f(n - 1, ${'65,'.repeat(20_000)} ...) end
    return f(10)`,
];

for (const script of scripts)
  process.stdout.write(`${show(run(machine, ['eval', script, '0']))}\n`);
