/**
 * Tests that under every version of the command rules, a script hits a limit that is the same on all nodes before it
 * can exceed a limit of the JavaScript engine.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shebangBytesMax } from '../../../src/core/kv/commands/scripts/script-header.ts';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { dated, run, show } from '../kv/transcript.ts';

function ask(ruleSet: number, ...words: string[]): string {
  return show(run(newMachine({ ruleSet }), words, dated));
}

/** 600 references to one megabyte add up to more than the longest JavaScript string. */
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
  test(`a Lua script is aborted before it builds a string too long for JavaScript (state machine version ${number})`, () => {
    for (const call of tooLong) {
      const reply = ask(number, 'eval', `${references} return #${call}`, '0');
      assert.match(reply, /the script was ended/, call);
    }
  });

  test(`EVAL and FUNCTION LOAD reject a script whose "#!lua" line is too long (state machine version ${number})`, () => {
    const header = `#!lua name=l${' '.repeat(shebangBytesMax)}\n`;
    assert.match(ask(number, 'eval', header, '0'), /Invalid script shebang/);
    assert.match(ask(number, 'function', 'load', header), /Invalid library metadata/);
  });
}

test('a script cannot bypass the size limits on commands and replies by reusing one string many times', () => {
  const reply = (code: string) => ask(allRuleSets.length, 'eval', `${references} ${code}`, '0');
  assert.match(
    reply("redis.pcall('del', unpack(t))"),
    /called a command with more than 134217728 bytes/,
  );
  assert.match(reply('return t'), /returned more than 134217728 bytes/);
  const verbatim =
    'for i = 1, 600 do t[i] = {verbatim_string = {format = s, string = s}} end return t';
  assert.match(reply(verbatim), /returned more than 134217728 bytes/);
  assert.ok(reply("error(('\\n'):rep(1e6))").length < 70_000, 'an error is cut');
});

test('string.find with pattern matching turned off finds a long substring among many near matches', () => {
  const script = `local a = ('a'):rep(100) local s = a .. 'c' .. a .. 'b' .. a
    return {s:find(a .. 'b' .. a, 1, true), s:find(a .. 'b' .. a .. 'a', 1, true) or 0, s:find(a, 2, true)}`;
  assert.equal(
    ask(1, 'eval', script, '0'),
    '[(integer) 102, (integer) 0, (integer) 102, (integer) 201]',
  );
});

test('a Lua metamethod that recurses too deeply inside nested expressions fails with a Lua error', () => {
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
