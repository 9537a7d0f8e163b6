/** Scripts that would pass a limit of the host get an error by a count instead, under every rule set. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shebangBytesMax } from '../../../src/core/kv/commands/scripts/script-header.js';
import { allRuleSets, StateMachine } from '../../../src/core/kv/index.js';
import { dated, run, show } from '../kv/transcript.js';

function ask(ruleSet: number, ...words: string[]): string {
  const machine = new StateMachine();
  run(machine, ['del', 'k'], { ...dated, ruleSet });
  return show(run(machine, words, dated));
}

/** 600 references to one megabyte are more than the host's longest string. */
const references = "local s, t = ('x'):rep(1e6), {} for i = 1, 600 do t[i] = s end";

const tooLong = [
  "s:gsub('^.*', ('%0'):rep(600))",
  'cmsgpack.pack(t)',
  'cmsgpack.pack(unpack(t))',
  "struct.pack(('s'):rep(600), unpack(t))",
  "string.format(('%s'):rep(600), unpack(t))",
  'table.concat(t)',
  'cjson.encode(t)',
  'load(function() return s end)',
  "redis.call('publish', unpack(t))",
];

for (const { number } of allRuleSets) {
  test(`no function makes a string that is too long for the host under rule set ${number}`, () => {
    for (const call of tooLong) {
      const reply = ask(number, 'eval', `${references} return #${call}`, '0');
      assert.match(reply, /the script was ended/, call);
    }
  });

  test(`a first line that is too long is not taken apart under rule set ${number}`, () => {
    const header = `#!lua name=l${' '.repeat(shebangBytesMax)}\n`;
    assert.match(ask(number, 'eval', header, '0'), /Invalid script shebang/);
    assert.match(ask(number, 'function', 'load', header), /Invalid library metadata/);
  });
}

test('references to one string count as bytes in a command and in a reply', () => {
  const reply = (code: string) => ask(allRuleSets.length, 'eval', `${references} ${code}`, '0');
  assert.match(
    reply("redis.pcall('del', unpack(t))"),
    /called a command with more than 134217728 bytes/,
  );
  assert.match(reply('return t'), /returned more than 134217728 bytes/);
  const verbatim = 'for i = 1, 600 do t[i] = {verbatim_string = {string = s}} end return t';
  assert.match(reply(verbatim), /returned more than 134217728 bytes/);
  assert.ok(reply("error(('\\n'):rep(1e6))").length < 70_000, 'an error is cut');
});

test('a long part is found where the host would search too long', () => {
  const script = `local a = ('a'):rep(100) local s = a .. 'c' .. a .. 'b' .. a
    return {s:find(a .. 'b' .. a, 1, true), s:find(a .. 'b' .. a .. 'a', 1, true) or 0, s:find(a, 2, true)}`;
  assert.equal(
    ask(1, 'eval', script, '0'),
    '[(integer) 102, (integer) 0, (integer) 102, (integer) 201]',
  );
});

test('parentheses count across the metamethods that wait in them', () => {
  const script = `local m = setmetatable({}, {__add = function(m, depth)
      if depth == 0 then return 0 end
      depth = depth - 1
      return ${'(('.repeat(51)}m + depth))${' + 2))'.repeat(50)}
    end})
    return m + tonumber(ARGV[1])`;
  for (const { number } of allRuleSets) {
    assert.equal(ask(number, 'eval', script, '0', '1'), '(integer) 100');
    assert.match(
      ask(number, 'eval', script, '0', '150'),
      /C stack overflow|too many nested parentheses/,
    );
  }
});
