/** Generates hash, list, set and sorted set commands for the differential test. */

import { fc } from '../../helpers/fast-check.ts';
import {
  call,
  float,
  integer,
  key,
  maybe,
  member,
  smallInteger,
  some,
  wholeScan,
  word,
} from './calls.ts';

const pairs = fc.array(fc.tuple(member, member), { minLength: 1, maxLength: 3 });
const scored = fc.array(fc.tuple(float, member), { minLength: 1, maxLength: 3 });
const flat = (drawn: fc.Arbitrary<[string, string][]>) => drawn.map((each) => each.flat());
/**
 * Count arguments for commands that pick random members. 1000 exceeds the size of any collection here, so both servers
 * return all members and their replies can be compared.
 */
const all = fc.constantFrom('1000', '0', '', 'x');

const timeout = fc.constantFrom('0', '0.1', '-1', 'x', '1e16');

export const hashCalls = [
  call('hset', key.hash, flat(pairs)),
  call('hset', key.hash, flat(pairs)),
  call('hset', key.hash, some(member, 3)),
  call('hmset', key.hash, flat(pairs)),
  call('hsetnx', key.hash, member, member),
  call('hget', key.hash, member),
  call('hmget', key.hash, some(member)),
  call('hgetall', key.hash),
  call('hkeys', key.hash),
  call('hvals', key.hash),
  call('hdel', key.hash, some(member)),
  call('hscan', key.hash, ...wholeScan),
  call('object', word('encoding'), key.hash),
  call('hlen', key.hash),
  call('hexists', key.hash, member),
  call('hstrlen', key.hash, member),
  call('hincrby', key.hash, member, integer),
  call('hincrbyfloat', key.hash, member, float),
  call('hrandfield', key.hash, all, maybe(word('withvalues'))),
];

export const setCalls = [
  call('sadd', key.set, some(member)),
  call('sadd', key.set, some(member)),
  call('sadd', key.set, some(integer)),
  call('srem', key.set, some(member)),
  call('smove', key.set, key.set, member),
  call('spop', key.set, all),
  call('sscan', key.set, ...wholeScan),
  call('scard', key.set),
  call('sismember', key.set, member),
  call('smismember', key.set, some(member)),
  call('smembers', key.set),
  call('srandmember', key.set, all),
  ...['sinter', 'sunion', 'sdiff'].flatMap((name) => [
    call(name, some(key.set)),
    call(`${name}store`, key.set, some(key.set)),
  ]),
  call(
    'sintercard',
    fc.constantFrom('1', '2', '0', 'x'),
    some(key.set),
    maybe(word('limit'), integer),
  ),
];

const end = word('left', 'right', 'left', 'right', 'up');

export const listCalls = [
  ...['lpush', 'rpush', 'lpushx', 'rpushx'].map((name) => call(name, key.list, some(member))),
  ...['lpush', 'rpush'].map((name) => call(name, key.list, some(member))),
  ...['lpop', 'rpop'].map((name) => call(name, key.list, maybe(integer))),
  call('llen', key.list),
  call('lrange', key.list, integer, integer),
  call('lindex', key.list, integer),
  call('lset', key.list, smallInteger, member),
  call('linsert', key.list, word('before', 'after', 'in'), member, member),
  call('lrem', key.list, integer, member),
  call('ltrim', key.list, integer, integer),
  call(
    'lpos',
    key.list,
    member,
    maybe(word('rank'), integer),
    maybe(word('count'), integer),
    maybe(word('maxlen'), integer),
  ),
  call('lmove', key.list, key.list, end, end),
  ...['blpop', 'brpop'].map((name) => call(name, some(key.list, 2), timeout)),
  call('blmove', key.list, key.list, end, end, timeout),
  call('rpoplpush', key.list, key.list),
  call(
    'lmpop',
    fc.constantFrom('1', '2', '0'),
    some(key.list, 2),
    end,
    maybe(word('count'), integer),
  ),
];

const scoreEnd = fc.oneof(
  float,
  float.map((score) => `(${score}`),
);
const memberEnd = fc.oneof(
  fc.constantFrom('-', '+', 'a', ''),
  member.map((each) => `[${each}`),
  member.map((each) => `(${each}`),
);
const limit = maybe(word('limit'), integer, integer);
const scores = maybe(word('withscores'));
const count = fc.constantFrom('1', '2', '3', '0', 'x');
const combined = [count, some(key.zset, 3)] as const;
const weighted = [
  maybe(word('weights'), float, float),
  maybe(word('aggregate'), word('sum', 'min', 'max', 'avg')),
] as const;

export const sortedSetCalls = [
  call('zadd', key.zset, flat(scored)),
  call('zadd', key.zset, flat(scored)),
  call(
    'zadd',
    key.zset,
    fc.subarray(['nx', 'xx', 'gt', 'lt', 'ch', 'incr'], { maxLength: 3 }),
    flat(scored),
  ),
  call('zincrby', key.zset, float, member),
  call('zrem', key.zset, some(member)),
  call('zscan', key.zset, ...wholeScan),
  call('zcard', key.zset),
  call('zscore', key.zset, member),
  call('zmscore', key.zset, some(member)),
  ...['zrank', 'zrevrank'].map((name) => call(name, key.zset, member, maybe(word('withscore')))),
  ...['bzpopmin', 'bzpopmax'].map((name) => call(name, some(key.zset, 2), timeout)),
  call('zcount', key.zset, scoreEnd, scoreEnd),
  call('zrange', key.zset, integer, integer, maybe(word('rev')), scores),
  call('zrange', key.zset, scoreEnd, scoreEnd, word('byscore'), maybe(word('rev')), limit, scores),
  call('zrevrange', key.zset, integer, integer, scores),
  call('zrangebyscore', key.zset, scoreEnd, scoreEnd, scores, limit),
  call('zrevrangebyscore', key.zset, scoreEnd, scoreEnd, scores, limit),
  call('zrangestore', key.zset, key.zset, integer, integer, maybe(word('rev'))),
  call('zremrangebyrank', key.zset, integer, integer),
  call('zremrangebyscore', key.zset, scoreEnd, scoreEnd),
  call('zpopmin', key.zset, maybe(integer)),
  call('zpopmax', key.zset, maybe(integer)),
  call('zmpop', count, some(key.zset, 2), word('min', 'max'), maybe(word('count'), integer)),
  call('zrandmember', key.zset, all),
  ...['zunion', 'zinter'].map((name) => call(name, ...combined, ...weighted, scores)),
  ...['zunionstore', 'zinterstore'].map((name) => call(name, key.zset, ...combined, ...weighted)),
  call('zdiff', ...combined, scores),
  call('zdiffstore', key.zset, ...combined),
  call('zintercard', ...combined, maybe(word('limit'), integer)),
];

/**
 * Commands on lexicographic ranges of sorted sets. All members get the score 0, because Redis defines these ranges only
 * when all scores are equal.
 */
export const lexicalCalls = [
  call(
    'zadd',
    key.zset,
    member.map((each) => ['0', each]),
  ),
  call(
    'zadd',
    key.zset,
    member.map((each) => ['0', each]),
  ),
  call(
    'zadd',
    key.zset,
    member.map((each) => ['0', each]),
  ),
  call('zlexcount', key.zset, memberEnd, memberEnd),
  call('zrange', key.zset, memberEnd, memberEnd, word('bylex'), maybe(word('rev')), limit),
  call('zrangebylex', key.zset, memberEnd, memberEnd, limit),
  call('zrevrangebylex', key.zset, memberEnd, memberEnd, limit),
  call('zremrangebylex', key.zset, memberEnd, memberEnd),
];
