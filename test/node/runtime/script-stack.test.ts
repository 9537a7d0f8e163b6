/** Tests that Lua scripts never exhaust the host's stack, whose size differs between machines. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

/** Less than half of Node's default stack size, in KiB. */
const stackKiB = 480;

const program = `
  const { Engine } = await import(process.argv[1]);
  const engine = new Engine();
  const deep = {
    pcall: 'return pcall(f)',
    gsub: "return (string.gsub('a', 'a', f))",
    coroutine: 'return coroutine.wrap(f)()',
    metamethod: 'return setmetatable({}, {__index = f}).x',
  };
  const inner = [
    "string.find(('a'):rep(300), ('a?'):rep(30) .. ('a'):rep(30))",
    "cmsgpack.unpack(('\\\\145'):rep(250) .. '\\\\1')",
    "cjson.encode(cjson.decode(('['):rep(900) .. (']'):rep(900)))",
    "loadstring('return ' .. ('('):rep(190) .. '1' .. (')'):rep(190))",
  ];
  const nested = Object.values(deep).flatMap((call) => inner.map((last) =>
    'local n, f = 0 f = function() n = n + 1 if n < 190 then ' + call + ' end ' + last +
    ' return 1 end f() return n'));
  const wide = ['(', '{', '- ', 'not '].map((open) =>
    'return ' + open.repeat(190) + '1' + ({ '(': ')', '{': '}' }[open] ?? '').repeat(190));
  const long = ['+1', ' and 1'].map((part) => 'return 1' + part.repeat(20000));
  const call = { keys: [], args: [], seed: 1 };
  for (const text of [...nested, ...wide, ...long]) engine.run(engine.compile(text, '@deep'), call);
  console.log(nested.length + wide.length + long.length);
`;

test('the most deeply nested Lua scripts use less than half of the default Node stack', () => {
  const engine = new URL('../../../src/core/lua/index.ts', import.meta.url).href;
  const flags = [`--stack-size=${stackKiB}`, '--input-type=module', '-e', program, engine];
  const output = execFileSync(process.execPath, flags, { encoding: 'utf8' });
  assert.equal(output.trim(), '22');
});
