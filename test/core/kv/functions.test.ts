/**
 * Tests how Redis functions behave in a replicated state machine. test/product/redis compares their
 * replies with those of Redis.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  CompiledTexts,
  compiledTextBytesMax,
  compiledTextsMax,
  type Script,
} from '../../../src/core/kv/commands/scripts/compiled-texts.ts';
import { functionsMax, libraryBytesMax } from '../../../src/core/kv/store/function-libraries.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { MachineClient, run, show } from './transcript.ts';

const library = `#!lua name=counting
local count = 0
redis.register_function('count', function(keys)
  count = count + 1
  return {count, redis.call('incr', keys[1]), math.random(1000000)}
end)
redis.register_function{
  function_name = 'read',
  description = 'Reads a key.',
  flags = {'no-writes', 'allow-oom'},
  callback = function(keys) return redis.call('get', keys[1]) end,
}`;

test("a library's Lua variables are reset on each FCALL, so all nodes get the same result", () => {
  const { machine } = new MachineClient();
  const ask = (...words: string[]) => run(machine, words);
  assert.equal(show(ask('function', 'load', library)), '"counting"');
  assert.match(show(ask('fcall', 'count', '1', 'n')), /^\[\(integer\) 1, \(integer\) 1, /);
  const restored = restore(slicesOf(machine.beginSnapshot(), 100));
  assert.deepEqual(stateOf(restored), stateOf(machine));
  const next = ask('fcall', 'count', '1', 'n');
  assert.match(show(next), /^\[\(integer\) 1, \(integer\) 2, /);
  assert.deepEqual(run(restored, ['fcall', 'count', '1', 'n']), next);
  assert.equal(show(run(restored, ['fcall_ro', 'READ', '1', 'n'])), '"2"');
});

test('FUNCTION LOAD rejects a library that loops forever or calls Redis commands while loading', () => {
  const { machine } = new MachineClient();
  const load = (body: string) =>
    show(run(machine, ['function', 'load', 'replace', `#!lua name=bad\n${body}`]));
  assert.match(load('while true do end'), /^\(error\) ERR Error registering functions: ERR /);
  const late = "redis.register_function('late', function() redis.register_function('x', late) end)";
  assert.equal(load(late), '"bad"');
  assert.match(show(run(machine, ['fcall', 'late', '0'])), /^\(error\) ERR .*late/);
  const sneaky = "redis.call('set', 'k', 'v')";
  assert.match(load(`redis.register_function('f', function() end) ${sneaky}`), /variable 'call'/);
  assert.equal(machine.store.size, 0);
});

/** Returns a library with `count` functions, whose names start with the library's name. */
function libraryOf(name: string, count: number): string {
  const register = `redis.register_function('${name}' .. at, function() return ${count} end)`;
  return `#!lua name=${name}\nfor at = 1, ${count} do ${register} end`;
}

test('the limit of 10,000 functions applies across libraries, and a replaced library is not counted twice', () => {
  const { machine } = new MachineClient();
  const ask = (...words: string[]) => show(run(machine, words));
  assert.equal(ask('function', 'load', libraryOf('large', functionsMax)), '"large"');
  const excess = '(error) ERR all libraries together cannot have more than 10000 functions; delete';
  assert.ok(ask('function', 'load', libraryOf('small', 1)).startsWith(excess));
  assert.match(ask('function', 'load', 'replace', libraryOf('large', functionsMax + 1)), /10000/);
  assert.equal(ask('fcall', `large${functionsMax}`, '0'), `(integer) ${functionsMax}`);
  assert.equal(ask('function', 'load', 'replace', libraryOf('large', 2)), '"large"');
  assert.equal(ask('fcall', 'large3', '0'), '(error) ERR Function not found');
  assert.equal(ask('function', 'load', libraryOf('small', 1)), '"small"');
  assert.equal(ask('function', 'delete', 'large'), 'OK');
  assert.equal(ask('fcall', 'large1', '0'), '(error) ERR Function not found');
});

test('function descriptions count toward the total size limit of libraries', () => {
  const { machine } = new MachineClient();
  const load = (name: string) => {
    const described = `description = ('x'):rep(${libraryBytesMax / 2})`;
    const register = `redis.register_function{function_name='${name}', callback=function() end, ${described}}`;
    return show(run(machine, ['function', 'load', `#!lua name=${name}\n${register}`]));
  };
  assert.equal(load('first'), '"first"');
  assert.match(load('second'), /cannot be larger than 16777216 bytes; delete some/);
});

test('the cache of compiled scripts is limited by count and size, and evicts the least recently used', () => {
  const texts = new CompiledTexts();
  let compiled = 0;
  const use = (sha: string, text = sha) =>
    texts.use('script', 1, text, () => {
      compiled += 1;
      return { sha, flags: null } as Script;
    });
  for (let at = 0; at < compiledTextsMax; at += 1) use(`${at}`);
  use('0');
  use('another');
  assert.deepEqual([compiled, texts.size], [compiledTextsMax + 1, compiledTextsMax]);
  use('0');
  assert.equal(compiled, compiledTextsMax + 1);
  use('1');
  assert.equal(compiled, compiledTextsMax + 2);
  use('large', 'x'.repeat(compiledTextBytesMax));
  assert.deepEqual([texts.size, texts.bytes], [1, compiledTextBytesMax]);
  use('too large', 'x'.repeat(compiledTextBytesMax + 1));
  assert.deepEqual([texts.size, texts.bytes], [0, 0]);
});

test('FUNCTION LIST has the same order, whichever library was loaded first', () => {
  const [one, other] = ['abc', 'cab'].map((names) => {
    const client = new MachineClient();
    for (const name of names) client.run(['function', 'load', libraryOf(name, 1)]);
    return show(client.run(['function', 'list']));
  });
  assert.match(`${one}`, /"a1".*"b1".*"c1"/);
  assert.equal(other, one);
});
