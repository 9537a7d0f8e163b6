/**
 * Generates random programs from Lua's grammar, mutates their text, and builds deeply nested code.
 */

import type { Prng } from '../../../src/core/base/index.ts';

/** In a rule `E` stands for an expression, `B` for a block, `V` for a variable and `G` for a library function. */
const expressions = [
  ...['+', '-', '*', '/', '%', '^', '..', '==', '~=', '<', '>=', 'and', 'or'].map(
    (sign) => `E ${sign} E`,
  ),
  ...[
    '- E',
    'not E',
    '#E',
    '(E)',
    '((E))',
    'V[E]',
    'V.x',
    'V(E)',
    'V:rep(E)',
    '{E, E}',
    '{x = E, [E] = E}',
  ],
  ...[
    'G(E)',
    'G(E, E)',
    'G(E, E, E)',
    'G(...)',
    'function(a, ...) B end',
    'select(2, pcall(G, E, E))',
  ],
  ...[
    'setmetatable({}, {__index = E, __call = E, __add = E, __concat = E, __lt = E, __newindex = E})',
  ],
  ...['coroutine.wrap(function(...) B end)(E)', 'coroutine.yield(E)', "redis.pcall('set', E, E)"],
];
const leaves = [
  'V',
  'V',
  'V',
  'G',
  '1',
  '2',
  '0.5',
  '1e9',
  "'a'",
  "'%d'",
  "'10'",
  'nil',
  'true',
  '...',
  '{}',
];
const statements = [
  ...['V = E', 'V, V = E, E', 'local V = E', 'local V, V = E', 't[E] = E', 'G(E, E)', 'do B end'],
  ...[
    'if E then B elseif E then B else B end',
    'for i = 1, 3 do B end',
    'for k, b in pairs(t) do B end',
  ],
  ...['while E do B end', 'repeat B until E', 'local function f(...) B end', 'do return E, E end'],
  ...['for i = E, E, E do do break end B end', 'pcall(function(...) B end, E)'],
];
const variables = ['a', 'b', 's', 't', 'f'];
const preamble =
  "local a, b, s, t, f = 1, 2.5, 'text', {1, 2, x = 3}, function(...) return ... end ";

export function drawProgram(prng: Prng, functionNames: readonly string[]): string {
  const block = (depth: number) =>
    Array.from({ length: prng.between(1, 3) }, () => expand(prng.pick(statements), depth - 1));
  const expandSymbol = (symbol: string, depth: number): string => {
    if (symbol === 'V') return prng.pick(variables);
    if (symbol === 'G') return prng.pick(functionNames);
    if (symbol === 'B') return depth > 0 ? block(depth).join('; ') : '';
    return expand(prng.pick(depth > 0 && prng.chance(0.6) ? expressions : leaves), depth - 1);
  };
  const expand = (rule: string, depth: number): string =>
    rule.replace(/\b[EBVG]\b/g, (symbol) => expandSymbol(symbol, depth));
  // Most random statements raise an error, so each one runs in its own pcall.
  const tried = Array.from({ length: 12 }, () => expand('pcall(function(...) B end, E);', 4));
  return `${preamble}${tried.join('\n')} return a, b, s, t`;
}

const syntaxFragments = [
  ...'()[]{}"\'\\\n\r\0\xff=.-,;#',
  '[[',
  ']]',
  '--[==[',
  '...',
  '0x',
  '1e',
  ' end ',
  '\\256',
];

export function mutate(prng: Prng, text: string, size: number): string {
  let mutated = text;
  for (let count = prng.between(1, 4); count > 0; count -= 1) {
    const at = prng.below(mutated.length);
    const end = at + prng.below(12);
    const piece = prng.chance(0.5) ? prng.pick(syntaxFragments) : mutated.slice(at, end);
    const copies = prng.pick([0, 1, 1, 2, 199, size]);
    mutated = mutated.slice(0, at) + piece.repeat(copies) + mutated.slice(prng.pick([at, end]));
  }
  return mutated;
}

/** Pairs of text that open and close one nesting level of an expression. */
export const brackets: readonly (readonly [string, string])[] = [
  ['(', ')'],
  ['(', ' + 1)'],
  ['(', ' .. 1 .. 1)'],
  ['(', ' or 1)'],
  ['- ', ''],
  ['1 .. ', ''],
  ['1 ^ ', ''],
  ['{', '}'],
  ['{x = ', '}'],
  ['type(', ')'],
  ['_G[', ']'],
  ['function() return ', ' end'],
  ['function() if 1 then for i = 1, 1 do return ', ' end end end'],
];

export function nest(
  [open, close]: readonly [string, string],
  depth: number,
  inner: string,
): string {
  return open.repeat(depth) + inner + close.repeat(depth);
}

const withEvent = (event: string) => `setmetatable({}, {__${event} = function() return f() end})`;

/** Expressions that call `f` from native code, which uses the JavaScript stack. */
export const callbacks: readonly string[] = [
  'pcall(f)',
  'xpcall(error, f)',
  'coroutine.wrap(f)()',
  'coroutine.resume(coroutine.create(f))',
  "('a'):gsub('a', f)",
  `('a'):gsub('a', ${withEvent('index')})`,
  'table.sort({3, 2, 1}, f)',
  'table.foreach({1}, f)',
  'load(f)',
  `tostring(${withEvent('tostring')})`,
  `${withEvent('index')}.x`,
  `${withEvent('add')} + 1`,
  `${withEvent('concat')} .. 1`,
  `(function() ${withEvent('newindex')}.x = 1 end)()`,
  '(function(m) table.sort({setmetatable({}, m), setmetatable({}, m)}) end)({__lt = function() f() end})',
];

/** Expressions that use a lot of the JavaScript stack without calling back into Lua. */
export const deepCalls: readonly string[] = [
  "('a'):rep(300):find(('a?'):rep(300))",
  "('a'):rep(300):match(('(a*)'):rep(32) .. ('.-'):rep(200))",
  "cmsgpack.unpack(('\\145'):rep(300))",
  "cmsgpack.unpack(('\\129\\1'):rep(300))",
  "cjson.encode(cjson.decode(('['):rep(999) .. (']'):rep(999)))",
  "loadstring('return ' .. ('{'):rep(300))",
  "string.char(('a'):rep(7999):byte(1, -1))",
  "redis.call('zadd', 'z', 1, 'a')",
];

/**
 * Returns a Lua program that recurses through the expression `callback` until it gets an error, and evaluates the
 * expression `deepCall` at each level.
 */
export function recursion(callback: string, deepCall: string): string {
  return `local depth, f = 0
    f = function()
      depth = depth + 1
      pcall(function() return ${deepCall} end)
      local result = ${callback}
    end
    return {select(2, pcall(f)) or false, depth}`;
}
