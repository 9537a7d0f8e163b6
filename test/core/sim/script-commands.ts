/**
 * Generates commands for scripts, functions and users, all of which are part of the replicated
 * state.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import { sha1 } from '../../../src/core/lua/index.ts';
import type { Draw, Kinds } from './collection-commands.ts';

/** Each script gets one key and one argument. Some use random numbers, and some read the date. */
const writingScripts = [
  "return redis.call('set', KEYS[1], ARGV[1])",
  "redis.call('append', KEYS[1], ARGV[1]) return redis.call('strlen', KEYS[1])",
  "redis.call('select', 1) return redis.call('set', KEYS[1], ARGV[1], 'px', 200)",
  "return redis.call('set', KEYS[1], math.random(1000))",
  "return redis.call('time')",
  "return redis.call('nonsense')",
  // This script stores values that depend on the Lua engine's settings. If a read-only script has changed them on one
  // node, that node's data diverges and the checkers notice.
  "return redis.call('set', KEYS[1], cjson.encode(1 / 3) .. tostring({}) .. math.random(1000))",
  // This script exceeds a limit and is aborted, so its writes are undone.
  "redis.call('del', KEYS[1], 'h') redis.call('rpush', 'l', ARGV[1]) return ('x'):rep(1e9)",
];

const readingScripts = [
  "return redis.call('get', KEYS[1])",
  "return {redis.call('exists', KEYS[1]), ARGV[1]}",
  'pcall(cjson.encode_number_precision, 3) math.randomseed(7) return {{}, {ARGV[1]}}',
];

/** Each library has a function that writes and one that reads. */
function libraryOf(name: string): string {
  return `#!lua name=${name}
redis.register_function('${name}_set', function(keys, args)
  return redis.call('set', keys[1], args[1])
end)
redis.register_function{
  function_name = '${name}_get',
  callback = function(keys) return redis.call('get', keys[1]) end,
  flags = {'no-writes'},
}`;
}

const libraryName = (prng: Prng) => `lib${prng.below(2)}`;
const userName = (prng: Prng) => prng.pick(['ann', 'bob', 'default']);

/**
 * The first arguments of `user_set`: the secret with which nodes forward commands, and the initial
 * password rule.
 */
const firstArgs = ['secret', 'nopass'];

const userRules = [
  ['on', 'nopass', 'allkeys', 'allcommands'],
  ['on', 'nopass', '~*', '+@all'],
  ['resetkeys', '~k1', '~h*'],
  ['-set', '-@dangerous'],
  ['(~l* +@list)'],
  ['off', 'clearselectors'],
];

const evaluate =
  (bodies: readonly string[]): Draw =>
  (prng, key, value) => [prng.pick(bodies), '1', key(), value];

const evaluateKnown =
  (bodies: readonly string[]): Draw =>
  (prng, key, value) => [sha1(prng.pick(bodies)), '1', key(), value];

export const scriptReads: Kinds = [
  ['eval_ro', evaluate(readingScripts)],
  ['evalsha_ro', evaluateKnown(readingScripts)],
  ['fcall_ro', (prng, key) => [`${libraryName(prng)}_get`, '1', key()]],
  [
    'for_user_ro',
    (prng, key, value) => [
      userName(prng),
      'eval_ro',
      ...evaluate(readingScripts)(prng, key, value),
    ],
  ],
];

export const scriptWrites: Kinds = [
  ['eval', evaluate(writingScripts)],
  ['eval', evaluate(readingScripts)],
  ['evalsha', evaluateKnown(writingScripts)],
  ['script', (prng) => ['load', prng.pick([...writingScripts, ...readingScripts])]],
  [
    'script',
    (prng) => (prng.chance(0.2) ? ['flush'] : ['exists', sha1(prng.pick(readingScripts))]),
  ],
  ['fcall', (prng, key, value) => [`${libraryName(prng)}_set`, '1', key(), value]],
  ['fcall', (prng, key, value) => [`${libraryName(prng)}_set`, '1', key(), value]],
  ['function', (prng) => ['load', 'replace', libraryOf(libraryName(prng))]],
  ['function', (prng) => ['load', libraryOf(libraryName(prng))]],
  [
    'function',
    (prng) => prng.pick([['delete', libraryName(prng)], ['list', 'withcode'], ['stats']]),
  ],
  ['user_set', (prng) => [...firstArgs, userName(prng), ...prng.pick(userRules)]],
  ['user_set', (prng) => [...firstArgs, userName(prng), ...prng.pick(userRules)]],
  ['user_delete', (prng) => [userName(prng), userName(prng)]],
  [
    'for_user',
    (prng, key, value) => [userName(prng), 'eval', ...evaluate(writingScripts)(prng, key, value)],
  ],
];
