/**
 * Generates random commands on collections such as hashes, lists and sets. Each type has separate
 * keys, but a command sometimes gets a key of the wrong type.
 */

import type { Prng } from '../../../src/core/base/prng.ts';

/**
 * Generates random arguments for a command. `key()` returns a random key of any type, and `value` is a string that is
 * unique in the run.
 */
export type Draw = (prng: Prng, key: () => string, value: string) => readonly string[];

/**
 * Command names with their argument generators. A command that is listed more often is drawn more
 * often.
 */
export type Kinds = readonly (readonly [name: string, draw: Draw])[];

/** There are only a few member names, so that commands often touch the same member. */
const member = (prng: Prng) => `m${prng.below(12)}`;
const score = (prng: Prng) => String(prng.below(40) / 4 - 3);

/** Returns a generator of keys that usually hold this type. */
function keyOf(type: string): (prng: Prng, key: () => string) => string {
  return (prng, key) => (prng.chance(0.03) ? key() : `${type}${prng.below(3)}`);
}

const [hash, list, set, zset] = [keyOf('h'), keyOf('l'), keyOf('s'), keyOf('z')];
const stream = keyOf('x');

/** Generators for the keys of each type, and for members and scores. */
export const drawPart = { hash, list, set, zset, stream, member, score };

export const collectionReads: Kinds = [
  ['hgetall', (prng, key) => [hash(prng, key)]],
  ['lrange', (prng, key) => [list(prng, key), '0', '-1']],
  ['smembers', (prng, key) => [set(prng, key)]],
  ['zrange', (prng, key) => [zset(prng, key), '0', '-1', 'withscores']],
  ['xrange', (prng, key) => [stream(prng, key), '-', '+']],
  ['xinfo', (prng, key) => ['groups', stream(prng, key)]],
  ['zunion', (prng, key) => ['2', zset(prng, key), set(prng, key)]],
];

export const collectionWrites: Kinds = [
  ['hset', (prng, key, value) => [hash(prng, key), member(prng), value, member(prng), value]],
  ['hdel', (prng, key) => [hash(prng, key), member(prng), member(prng)]],
  ['hincrby', (prng, key) => [hash(prng, key), member(prng), '3']],
  ['hincrbyfloat', (prng, key) => [hash(prng, key), 'float', score(prng)]],
  ['lpush', (prng, key, value) => [list(prng, key), value, member(prng)]],
  ['rpush', (prng, key, value) => [list(prng, key), value]],
  ['lpop', (prng, key) => [list(prng, key)]],
  ['lmove', (prng, key) => [list(prng, key), list(prng, key), 'left', 'right']],
  ['linsert', (prng, key, value) => [list(prng, key), 'before', member(prng), value]],
  ['lrem', (prng, key) => [list(prng, key), '0', member(prng)]],
  ['ltrim', (prng, key) => [list(prng, key), '0', '30']],
  ['sadd', (prng, key) => [set(prng, key), member(prng), member(prng)]],
  ['sadd', (prng, key) => [set(prng, key), String(prng.below(9))]],
  ['srem', (prng, key) => [set(prng, key), member(prng)]],
  ['spop', (prng, key) => [set(prng, key)]],
  ['smove', (prng, key) => [set(prng, key), set(prng, key), member(prng)]],
  ['sunionstore', (prng, key) => [set(prng, key), set(prng, key), set(prng, key)]],
  ['zadd', (prng, key) => [zset(prng, key), score(prng), member(prng), score(prng), member(prng)]],
  ['zincrby', (prng, key) => [zset(prng, key), score(prng), member(prng)]],
  ['zrem', (prng, key) => [zset(prng, key), member(prng)]],
  ['zpopmin', (prng, key) => [zset(prng, key), '2']],
  ['zremrangebyscore', (prng, key) => [zset(prng, key), '-inf', '(-1']],
  ['zunionstore', (prng, key) => [zset(prng, key), '2', zset(prng, key), set(prng, key)]],
  ['setbit', (prng, key) => [key(), String(prng.below(200_000)), String(prng.below(2))]],
  ['bitfield', (prng, key) => [key(), 'incrby', 'u8', String(prng.below(60)), '7']],
  [
    'geoadd',
    (prng, key) => [zset(prng, key), String(prng.below(180)), String(prng.below(80)), member(prng)],
  ],
  [
    'geosearchstore',
    (prng, key) => [
      ...[zset(prng, key), zset(prng, key), 'fromlonlat', '50', '50'],
      ...['byradius', '5000', 'km', 'storedist'],
    ],
  ],
  ['pfadd', (prng) => [`pf${prng.below(2)}`, member(prng)]],
  ['xadd', (prng, key, value) => [stream(prng, key), 'maxlen', '20', '*', 'field', value]],
  ['xadd', (prng, key, value) => [stream(prng, key), '*', 'field', value]],
  ['xdel', (prng, key) => [stream(prng, key), String(prng.below(3000))]],
  ['xgroup', (prng, key) => ['create', stream(prng, key), 'group', '0', 'mkstream']],
  [
    'xreadgroup',
    (prng, key) => [
      ...['group', 'group', member(prng), 'count', '2', 'streams', stream(prng, key)],
      prng.pick(['>', '>', '0']),
    ],
  ],
  ['xack', (prng, key) => [stream(prng, key), 'group', String(prng.below(3000))]],
  ['xautoclaim', (prng, key) => [stream(prng, key), 'group', member(prng), '20', '0']],
  ['rename', (prng, key) => [hash(prng, key), hash(prng, key)]],
  ['copy', (prng, key) => [list(prng, key), list(prng, key), 'replace']],
  ['pexpire', (prng, key) => [zset(prng, key), String(prng.below(3000))]],
];
