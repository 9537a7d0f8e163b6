/** Tests what functions of libraries are here beyond Redis's replies, which test/product/redis compares. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  CompiledTexts,
  compiledTextBytesMax,
  compiledTextsMax,
  type Script,
} from '../../../src/core/kv/commands/scripts/compiled-texts.js';
import { functionsMax, libraryBytesMax } from '../../../src/core/kv/store/function-libraries.js';
import { restore, slicesOf, stateOf } from './machine-state.js';
import { MachineClient, run, show } from './transcript.js';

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

test('a library begins anew with each call, so that all nodes get the same result', () => {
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

test('a library that never ends is refused, and so is one that calls commands while it loads', () => {
  const { machine } = new MachineClient();
  const load = (body: string) =>
    show(run(machine, ['function', 'load', 'replace', `#!lua name=bad\n${body}`]));
  assert.match(load('while true do end'), /^\(error\) ERR Error registering functions: ERR /);
  const late = "redis.register_function('late', function() redis.register_function('x', late) end)";
  assert.equal(load(late), '"bad"');
  assert.match(show(run(machine, ['fcall', 'late', '0'])), /^\(error\) ERR .*late/);
  const sneaky = "if math.random() >= 0 then redis.call('set', 'k', 'v') end";
  assert.match(load(`redis.register_function('f', function() end) ${sneaky}`), /variable 'call'/);
  assert.equal(machine.store.size, 0);
});

/** Returns a library with `count` functions whose names begin with its own. */
function libraryOf(name: string, count: number): string {
  const register = `redis.register_function('${name}' .. at, function() return ${count} end)`;
  return `#!lua name=${name}\nfor at = 1, ${count} do ${register} end`;
}

test('functions have a limit over all libraries, and a library that is replaced counts once', () => {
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

test('what a description adds to a library counts as its text does', () => {
  const { machine } = new MachineClient();
  const load = (name: string) => {
    const described = `description = ('x'):rep(${libraryBytesMax / 2})`;
    const register = `redis.register_function{function_name='${name}', callback=tostring, ${described}}`;
    return show(run(machine, ['function', 'load', `#!lua name=${name}\n${register}`]));
  };
  assert.equal(load('first'), '"first"');
  assert.match(load('second'), /cannot be larger than 16777216 bytes; delete some/);
});

test('texts are kept compiled up to a number and a size, the least recently used go first', () => {
  const texts = new CompiledTexts();
  let compiled = 0;
  const use = (sha: string, text = sha) =>
    texts.use('script', '7.2.0', text, () => {
      compiled += 1;
      return { sha, isReadOnly: false } as Script;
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
