/**
 * The data that run-write-fixtures.ts writes to a fixture, by feature. Each feature is written
 * before and after the snapshot, so that both the snapshot and the log contain it. Add the features
 * of a new release here.
 */

import { createHash } from 'node:crypto';
import { placeHash, shardCount, shardOf } from '../../../src/core/kv/hashing/shards.ts';
import { manyPrefix, type Words } from './stored-state.ts';

/** A command, as an array of words or as a space-separated line. */
type Line = string | Words;

/**
 * When data is written: `s` before the snapshot, or `t` after it, in the tail of the log. The letter is also the prefix
 * of the names written in that phase.
 */
export type Phase = 's' | 't';

interface Feature {
  readonly writes: (p: Phase) => readonly Line[];
  /** Commands, by name, whose replies reveal state that is not stored in keys, such as ACL users. See stored-state.ts. */
  readonly probes?: (p: Phase) => Record<string, readonly Line[]>;
}

const daySeconds = 86_400;

function range(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `${at}`);
}

/**
 * Returns a value that compresses well, but whose pieces are numbered so that reordering is
 * detected.
 */
export function largeValue(kilobytes: number): string {
  return range(kilobytes / 4)
    .map((number) => number.padEnd(4096, '.'))
    .join('');
}

/**
 * Returns many key names, some of them chosen to fall into the store's last shard. The store switches a shard to its
 * compact layout only when it holds many keys, and the fixture should cover that layout.
 */
function manyKeys(): string[] {
  const names = range(150_000).map((number) => manyPrefix + number);
  return names.filter((name, at) => at < 4100 || shardOf(placeHash(name)) === shardCount - 1);
}

const script = (p: Phase) => `return {'${p}', redis.call('get', KEYS[1])}`;

const changingScript = `
  local drawn = redis.call('spop', KEYS[1])
  local packed = cmsgpack.unpack(cmsgpack.pack({1, 2.5}))
  local text = string.format('%s %d %s', drawn, math.random(1000000), cjson.encode(packed))
  redis.call('rpush', KEYS[2], text, redis.call('time')[1], redis.sha1hex(text), 1 / 3)`;

const library = (p: Phase) => `#!lua name=${p}_library
  redis.register_function('${p}_add', function(keys, args) return redis.call('incrby', keys[1], args[1]) end)
  redis.register_function{function_name='${p}_get', description='reads', flags={'no-writes'},
    callback=function(keys) return redis.call('get', keys[1]) end}`;

const features = {
  strings: {
    writes: (p) => [
      ...(p === 's' ? ['set flushed 1', 'flushall'] : ['del s:doomed', 'append s:text !']),
      ['set', `${p}:text`, 'hello world'],
      ['set', `${p}:\0\xff\r\n`, '\0\x80\xff\r\n'],
      ['set', `${p}:empty`, ''],
      `mset ${p}:doomed 1 ${p}:number 9007199254740993`,
      `set ${p}:text ignored nx`,
      `incr ${p}:number`,
      `decr ${p}:negative`,
      `decrby ${p}:negative 40`,
      'incrby both 7',
    ],
  },
  lifetimes: {
    writes: (p) => [
      `set ${p}:ex 1 ex ${30 * daySeconds}`,
      `mset ${p}:expire 1 ${p}:persist 1`,
      `pexpire ${p}:expire ${400 * daySeconds * 1000}`,
      `expire ${p}:persist ${daySeconds}`,
      `persist ${p}:persist`,
      `set s:ex ${p} keepttl`,
      `set ${p}:brief 1 px 50`,
    ],
  },
  sessions: {
    writes: (p) => [`raft session ${p}-client 7`, `incrby ${p}:once 5`],
    probes: (p) => ({
      [`retry ${p}`]: [`raft session ${p}-client 7`, `incrby ${p}:once 5`],
    }),
  },
  /**
   * A value so large that it is split across several log entries, and that part of the snapshot overflows from LevelDB
   * into a separate file.
   */
  large: { writes: (p) => [['set', `${p}:large`, largeValue(400)]] },
  many: {
    writes: (p) => {
      const names = manyKeys();
      if (p === 's') return [['mset', ...names.flatMap((name) => [name, name.slice(-1)])]];
      return [`del ${names[0]} ${names.at(-1)}`, `append ${names.at(-2)} !`];
    },
  },
  types: {
    writes: (p) => [
      ...moreStrings(p),
      ...listsAndHashes(p),
      ...sets(p),
      ...streams(p),
      `expire ${p}:hash ${2 * daySeconds}`,
      `expireat ${p}:list ${Math.round(Date.now() / 1000) + 3 * daySeconds}`,
      `copy ${p}:zset ${p}:old`,
      `rename ${p}:old ${p}:renamed`,
      `sort ${p}:integers desc limit 0 3 store ${p}:sorted`,
      `sort ${p}:integers by ${p}:weight:* get # get ${p}:weight:* store ${p}:weighed`,
      `sort s:list alpha store ${p}:alphabet`,
      'multi',
      `lpush s:list ${p}-in-transaction`,
      `hincrby s:hash count 1`,
      `zincrby s:zset 0.1 a`,
      'exec',
    ],
  },
  scripts: {
    writes: (p) => [
      ['script', 'load', script(p)],
      ['eval', changingScript, '2', 's:big-set', `${p}:scripted`],
    ],
    probes: (p) => ({
      [`script ${p}`]: [`evalsha ${createHash('sha1').update(script(p)).digest('hex')} 1 both`],
    }),
  },
  databases: {
    writes: (p) => [
      'select 3',
      `set ${p}:elsewhere 3 ex ${5 * daySeconds}`,
      `rpush ${p}:moved a b`,
      `move ${p}:moved 15`,
      'select 4',
      `set ${p}:flushed 1`,
      'flushdb',
      'swapdb 3 7',
      'select 0',
    ],
  },
  functions: {
    writes: (p) => [['function', 'load', library(p)], `fcall s_add 1 ${p}:called 3`],
    probes: (p) => ({
      [`library ${p}`]: [`function list libraryname ${p}_library withcode`],
      [`function ${p}`]: [`fcall_ro ${p}_get 1 ${p}:called`],
    }),
  },
  users: {
    writes: (p) => [
      `acl setuser ${p}-reader on >${p}-password ~${p}:* &news +get (~both +incr)`,
      `acl setuser ${p}-doomed off`,
      ...(p === 't' ? ['acl deluser s-doomed', 'acl setuser s-reader +strlen'] : []),
    ],
    probes: (p) => ({
      users: ['acl list'],
      [`login ${p}`]: [`auth ${p}-reader ${p}-password`, `get ${p}:text`],
    }),
  },
  /** A session of a named user, and an ACL rule that removes the default user's password. Both need rule set 5. */
  owners: {
    writes: (p) => [
      `acl setuser ${p}-owner on >pw ~* +@all`,
      'acl setuser default nopass',
      `auth ${p}-owner pw`,
      `raft session ${p}-owned 7`,
      `incrby ${p}:owned 3`,
      'auth default any',
    ],
    probes: (p) => ({
      [`retry of ${p}-owner`]: [
        `auth ${p}-owner pw`,
        `raft session ${p}-owned 7`,
        `incrby ${p}:owned 3`,
      ],
    }),
  },
  /** Unusual ACL rules, which release eeee35a accepted but could not read back from its own snapshots. */
  awkward: {
    writes: (p) => [
      ['acl', 'setuser', `${p}-app`, 'on', '>pw', '(~cache:(eu):* +get)', '(&a) +get|))'],
      ['acl', 'setuser', `(${p}`, 'on', '>pw', '~a)b', '%R~(\u00ff', '&(', '+get|\t', '+set|a b'],
      ['acl', 'setuser', `${p}-narrow`, 'on', '>pw', '+get|x ~* nopass +@all'],
    ],
    probes: (p) => ({
      'awkward users': ['acl list'],
      [`selector ${p}`]: [`acl dryrun ${p}-app get cache:(eu):1`],
      [`narrow ${p}`]: [`acl dryrun ${p}-narrow flushall`],
    }),
  },
} satisfies Record<string, Feature>;

export type FeatureName = keyof typeof features;

export const allFeatures = Object.keys(features) as FeatureName[];

function moreStrings(p: Phase): Line[] {
  return [
    `incrbyfloat ${p}:float 10.5e-3`,
    `setrange ${p}:range 5 text`,
    `setbit ${p}:bits 70 1`,
    `bitfield ${p}:bits overflow sat incrby u8 0 300`,
    `bitop xor ${p}:xor ${p}:bits ${p}:range`,
    `pfadd ${p}:sketch a b c`,
    `pfmerge ${p}:merged ${p}:sketch s:sketch`,
    `mset ${p}:weight:1 30 ${p}:weight:2 10 ${p}:weight:3 20`,
  ];
}

/**
 * Returns commands that write lists and hashes. Here and in `sets`, the `big-` keys are large enough to be stored in
 * the encoding for large collections.
 */
function listsAndHashes(p: Phase): Line[] {
  return [
    `rpush ${p}:list d b a c b e`,
    `linsert ${p}:list before a x`,
    `lrem ${p}:list -1 b`,
    `lset ${p}:list 0 z`,
    ['rpush', `${p}:big-list`, ...range(600)],
    `ltrim ${p}:big-list 2 -3`,
    `lmove s:big-list ${p}:list left right`,
    `blpop s:big-list 1`,
    `hset ${p}:hash name leto count 1 doomed 1`,
    `hincrbyfloat ${p}:hash float 0.1`,
    `hdel ${p}:hash doomed`,
    ['hset', `${p}:big-hash`, ...range(600).flatMap((field) => [field, p])],
  ];
}

function sets(p: Phase): Line[] {
  return [
    `sadd ${p}:integers 3 1 2 -7`,
    `sadd ${p}:set a b c d 1`,
    ['sadd', `${p}:big-set`, ...range(600)],
    `spop ${p}:set`,
    'spop s:big-set 5',
    `smove s:big-set ${p}:set ${p === 's' ? 10 : 11}`,
    `sinterstore ${p}:common ${p}:integers s:big-set`,
    `zadd ${p}:zset 1.5 a -inf b 1e100 c 1.5 d`,
    ['zadd', `${p}:big-zset`, ...range(200).flatMap((score) => [score, `m${score}`])],
    'zpopmin s:big-zset 2',
    `zremrangebyscore ${p}:big-zset (10 20`,
    `zunionstore ${p}:union 2 ${p}:zset s:zset weights 0.1 3`,
    `geoadd ${p}:places 13.361389 38.115556 Palermo 15.087269 37.502669 Catania`,
    `geosearchstore ${p}:near ${p}:places fromlonlat 15 37 byradius 100 km storedist`,
  ];
}

function streams(p: Phase): Line[] {
  return [
    ...range(4).map((number) => `xadd ${p}:stream 1-${number} number ${number}`),
    `xgroup create ${p}:stream group 0`,
    `xreadgroup group group first count 3 streams ${p}:stream >`,
    `xack ${p}:stream group 1-0`,
    `xclaim ${p}:stream group second 0 1-1`,
    `xdel ${p}:stream 1-3`,
    `xadd s:stream * from ${p}`,
    `xadd ${p}:emptied maxlen 0 5-5 a b`,
  ];
}

function toWords(line: Line): Words {
  return typeof line === 'string' ? line.split(' ') : line;
}

export function writesOf(names: readonly FeatureName[], phase: Phase): Words[] {
  return names.flatMap((name) => features[name].writes(phase)).map(toWords);
}

export function probesOf(names: readonly FeatureName[]): Record<string, [commands: Words[]]> {
  const probes = names.flatMap((name) => {
    const { probes }: Feature = features[name];
    return Object.entries({ ...probes?.('s'), ...probes?.('t') });
  });
  return Object.fromEntries(probes.map(([name, lines]) => [name, [lines.map(toWords)]]));
}
