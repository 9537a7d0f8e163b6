/**
 * Generates the commands that commands.ts and collection-commands.ts leave out, so that the
 * workload covers the whole command table. Scripts, functions and users are in script-commands.ts.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import { drawPart, type Kinds } from './collection-commands.ts';
import { startDateMs } from './node-clock.ts';

const { hash, list, set, zset, stream, member, score } = drawPart;

/**
 * Returns a random stream ID. Generated IDs are timestamps, so it is chosen from the times at which a run may have
 * added stream entries.
 */
const streamId = (prng: Prng) => String(prng.below(3000));
const position = (prng: Prng) => String(prng.below(6) - 2);
const hyperLogLog = (prng: Prng) => `pf${prng.below(2)}`;
const dateMs = (prng: Prng) => startDateMs + prng.below(5000);

/**
 * The timeout argument of blocking commands such as BLPOP. They never really block here: if they find no data, the
 * reply only says what they would wait for.
 */
const waitSeconds = '0.1';

const scores = ['-inf', '(5'] as const;
const members = ['[m1', '(m5'] as const;
const place = ['50', '50'] as const;
const radius = ['5000', 'km'] as const;

export const otherReads: Kinds = [
  ['substr', (_, key) => [key(), '0', '3']],
  ['getbit', (prng, key) => [key(), String(prng.below(60))]],
  ['bitcount', (_, key) => [key()]],
  ['bitpos', (_, key) => [key(), '1']],
  ['bitfield_ro', (prng, key) => [key(), 'get', 'u8', String(prng.below(60))]],
  ['pfcount', () => ['pf0', 'pf1']],
  ['touch', (_, key) => [key(), key()]],
  ['randomkey', () => []],
  ['object', (_, key) => ['encoding', key()]],
  ['memory_usage', (_, key) => [key()]],
  ['expiretime', (_, key) => [key()]],
  ['pexpiretime', (_, key) => [key()]],
  ['fingerprint', (prng, key) => [key(), hash(prng, key)]],
  ['sort_ro', (prng, key) => [list(prng, key), 'alpha', 'desc', 'limit', '0', '5']],
  ['hget', (prng, key) => [hash(prng, key), member(prng)]],
  ['hmget', (prng, key) => [hash(prng, key), member(prng), member(prng)]],
  ['hkeys', (prng, key) => [hash(prng, key)]],
  ['hvals', (prng, key) => [hash(prng, key)]],
  ['hlen', (prng, key) => [hash(prng, key)]],
  ['hexists', (prng, key) => [hash(prng, key), member(prng)]],
  ['hstrlen', (prng, key) => [hash(prng, key), member(prng)]],
  ['hrandfield', (prng, key) => [hash(prng, key)]],
  ['hscan', (prng, key) => [hash(prng, key), '0', 'count', '100']],
  ['llen', (prng, key) => [list(prng, key)]],
  ['lindex', (prng, key) => [list(prng, key), position(prng)]],
  ['lpos', (prng, key) => [list(prng, key), member(prng), 'count', '0']],
  ['scard', (prng, key) => [set(prng, key)]],
  ['sismember', (prng, key) => [set(prng, key), member(prng)]],
  ['smismember', (prng, key) => [set(prng, key), member(prng), member(prng)]],
  ['srandmember', (prng, key) => [set(prng, key)]],
  ['sscan', (prng, key) => [set(prng, key), '0', 'count', '100']],
  ['sinter', (prng, key) => [set(prng, key), set(prng, key)]],
  ['sunion', (prng, key) => [set(prng, key), set(prng, key)]],
  ['sdiff', (prng, key) => [set(prng, key), set(prng, key)]],
  ['sintercard', (prng, key) => ['2', set(prng, key), set(prng, key)]],
  ['zcard', (prng, key) => [zset(prng, key)]],
  ['zscore', (prng, key) => [zset(prng, key), member(prng)]],
  ['zmscore', (prng, key) => [zset(prng, key), member(prng), member(prng)]],
  ['zrank', (prng, key) => [zset(prng, key), member(prng), 'withscore']],
  ['zrevrank', (prng, key) => [zset(prng, key), member(prng)]],
  ['zrandmember', (prng, key) => [zset(prng, key)]],
  ['zscan', (prng, key) => [zset(prng, key), '0', 'count', '100']],
  ['zrevrange', (prng, key) => [zset(prng, key), '0', '2']],
  ['zrangebyscore', (prng, key) => [zset(prng, key), ...scores]],
  ['zrevrangebyscore', (prng, key) => [zset(prng, key), ...scores.toReversed()]],
  ['zrangebylex', (prng, key) => [zset(prng, key), ...members]],
  ['zrevrangebylex', (prng, key) => [zset(prng, key), ...members.toReversed()]],
  ['zcount', (prng, key) => [zset(prng, key), ...scores]],
  ['zlexcount', (prng, key) => [zset(prng, key), ...members]],
  ['zinter', (prng, key) => ['2', zset(prng, key), set(prng, key)]],
  ['zdiff', (prng, key) => ['2', zset(prng, key), zset(prng, key), 'withscores']],
  ['zintercard', (prng, key) => ['2', zset(prng, key), zset(prng, key), 'limit', '3']],
  ['geodist', (prng, key) => [zset(prng, key), member(prng), member(prng), 'km']],
  ['geopos', (prng, key) => [zset(prng, key), member(prng), member(prng)]],
  ['geohash', (prng, key) => [zset(prng, key), member(prng)]],
  [
    'geosearch',
    (prng, key) => [zset(prng, key), 'fromlonlat', ...place, 'bybox', '5000', '4000', 'km'],
  ],
  ['georadius_ro', (prng, key) => [zset(prng, key), ...place, ...radius, 'desc']],
  ['georadiusbymember_ro', (prng, key) => [zset(prng, key), member(prng), ...radius, 'withdist']],
  ['xlen', (prng, key) => [stream(prng, key)]],
  ['xrevrange', (prng, key) => [stream(prng, key), '+', '-', 'count', '3']],
  ['xpending', (prng, key) => [stream(prng, key), 'group']],
  ['xread', (prng, key) => ['streams', stream(prng, key), streamId(prng)]],
  ['xread', (prng, key) => ['block', '100', 'streams', stream(prng, key), '$']],
];

export const otherWrites: Kinds = [
  ['setex', (_, key, value) => [key(), '1', value]],
  ['set', (prng, key, value) => [key(), value, 'pxat', String(dateMs(prng))]],
  ['expireat', (prng, key) => [key(), String(Math.ceil(dateMs(prng) / 1000))]],
  ['pexpireat', (prng, key) => [key(), String(dateMs(prng))]],
  ['unlink', (prng, key) => [key(), list(prng, key)]],
  ['move', (prng, key) => [key(), String(prng.below(3))]],
  ['swapdb', (prng) => [String(prng.below(3)), String(prng.below(3))]],
  ['bitop', (prng, key) => [prng.pick(['and', 'or', 'xor']), key(), key(), key()]],
  ['pfmerge', (prng) => [hyperLogLog(prng), hyperLogLog(prng)]],
  ['sort', (prng, key) => [set(prng, key), 'alpha', 'store', list(prng, key)]],
  ['hmset', (prng, key, value) => [hash(prng, key), member(prng), value]],
  ['hsetnx', (prng, key, value) => [hash(prng, key), member(prng), value]],
  ['lset', (prng, key, value) => [list(prng, key), position(prng), value]],
  ['lpushx', (prng, key, value) => [list(prng, key), value]],
  ['rpushx', (prng, key, value) => [list(prng, key), value, member(prng)]],
  ['rpop', (prng, key) => [list(prng, key), '2']],
  ['rpoplpush', (prng, key) => [list(prng, key), list(prng, key)]],
  ['lmpop', (prng, key) => ['2', list(prng, key), list(prng, key), 'left', 'count', '2']],
  ['blpop', (prng, key) => [list(prng, key), list(prng, key), waitSeconds]],
  ['brpop', (prng, key) => [list(prng, key), waitSeconds]],
  ['blmpop', (prng, key) => [waitSeconds, '1', list(prng, key), 'right']],
  ['blmove', (prng, key) => [list(prng, key), list(prng, key), 'right', 'left', waitSeconds]],
  ['brpoplpush', (prng, key) => [list(prng, key), list(prng, key), waitSeconds]],
  ['sinterstore', (prng, key) => [set(prng, key), set(prng, key), set(prng, key)]],
  ['sdiffstore', (prng, key) => [set(prng, key), set(prng, key), set(prng, key)]],
  ['zpopmax', (prng, key) => [zset(prng, key)]],
  ['zmpop', (prng, key) => ['2', zset(prng, key), zset(prng, key), 'max']],
  ['bzpopmin', (prng, key) => [zset(prng, key), zset(prng, key), waitSeconds]],
  ['bzpopmax', (prng, key) => [zset(prng, key), waitSeconds]],
  ['bzmpop', (prng, key) => [waitSeconds, '1', zset(prng, key), 'min', 'count', '2']],
  ['zrangestore', (prng, key) => [zset(prng, key), zset(prng, key), '0', '3']],
  ['zremrangebyrank', (prng, key) => [zset(prng, key), '5', '-1']],
  ['zremrangebylex', (prng, key) => [zset(prng, key), ...members]],
  ['zinterstore', (prng, key) => [zset(prng, key), '2', zset(prng, key), set(prng, key)]],
  ['zdiffstore', (prng, key) => [zset(prng, key), '2', zset(prng, key), zset(prng, key)]],
  ['zadd', (prng, key) => [zset(prng, key), 'gt', 'ch', score(prng), member(prng)]],
  ['georadius', (prng, key) => [zset(prng, key), ...place, ...radius, 'store', zset(prng, key)]],
  ['georadiusbymember', (prng, key) => [zset(prng, key), member(prng), ...radius]],
  ['xtrim', (prng, key) => [stream(prng, key), 'maxlen', '5']],
  ['xsetid', (prng, key) => [stream(prng, key), streamId(prng)]],
  [
    'xclaim',
    (prng, key) => [stream(prng, key), 'group', member(prng), '10', streamId(prng), 'force'],
  ],
  [
    'xgroup',
    (prng, key) => [prng.pick(['createconsumer', 'delconsumer']), stream(prng, key), 'group', 'm1'],
  ],
  [
    'xgroup',
    (prng, key) => [...prng.pick([['setid'], ['create']]), stream(prng, key), 'group', '0'],
  ],
  [
    'transaction',
    (_, key, value) => [
      '0',
      '3',
      'set',
      key(),
      value,
      '2',
      'select',
      '1',
      '3',
      'append',
      key(),
      '+',
    ],
  ],
];
