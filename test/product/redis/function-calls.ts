/** Generates FUNCTION and FCALL commands for the differential test. */

import { fc } from '../../helpers/fast-check.ts';
import { call, integer, key, maybe, member, word } from './calls.ts';

/** Lua bodies of function libraries. Each line is a complete body. */
const bodies = [
  "redis.register_function('echo', function(keys, args) return {keys, args} end)",
  "redis.register_function('write', function(keys, args) return redis.call('set', keys[1], args[1]) end)",
  "redis.register_function{function_name='read', callback=function(keys) return redis.call('get', keys[1]) end, flags={'no-writes'}, description='reads'}",
  "redis.register_function{function_name='sneak', callback=function(keys) return redis.call('del', keys[1]) end, flags={'no-writes'}}",
  "redis.register_function('fails', function(keys) error('no ' .. tostring(keys[1])) end)",
  "redis.register_function('unknown', function() return redis.call('nonsense') end)",
  "redis.register_function('late', function() return KEYS[1] end)",
  "local x = 5 redis.register_function('closure', function() return x end)",
  "redis.register_function('echo')",
  "redis.register_function('no-name', function() end)",
  "redis.register_function{function_name='echo', callback=function() end, flags={'x'}}",
  "redis.register_function{function_name='echo', callback=function() end, other=1}",
  'redis.register_function{callback=function() end}',
  "redis.call('get', 'x')",
  'return (',
  'x = 1',
  'return 1',
];
const header = fc.oneof(
  { weight: 8, arbitrary: fc.constantFrom('#!lua name=one', '#!lua name=two') },
  {
    weight: 1,
    arbitrary: fc.constantFrom(
      ...['#!lua', '#!js name=one', '#!lua name=a-b', '#!lua name=a name=b', '#!lua name=a b=c'],
      ...['', '#!'],
    ),
  },
);
const code = fc
  .tuple(header, fc.constantFrom(...bodies))
  .map(([first, body]) => `${first}\n${body}`);
const name = fc.constantFrom(
  ...['echo', 'write', 'read', 'sneak', 'fails', 'unknown', 'late', 'closure', 'other'],
);
const count = fc.oneof(
  { weight: 9, arbitrary: fc.constant('1') },
  { weight: 1, arbitrary: integer },
);

export const functionCalls = [
  call('function', word('load'), word('replace'), code),
  call('function', word('load'), word('replace'), code),
  call('function', word('load'), code),
  call('function', word('delete'), fc.constantFrom('one', 'two', 'other')),
  call('function', word('list'), word('libraryname'), fc.constantFrom('one', 't*')),
  call('function', word('list'), maybe(word('withcode', 'other', 'libraryname'))),
  call('function', word('stats', 'kill', 'nothing')),
  call('fcall', name, count, key.string, maybe(member)),
  call('fcall', name, count, key.string, maybe(member)),
  call('fcall', name, count, key.string, maybe(member)),
  call('fcall_ro', name, count, key.string),
  call('get', key.string),
];
