/** The calls that the sweep times: at least one for each command of the command table. sweep-values.ts defines their keys and `{placeholders}`. */

export interface SweepRow {
  /** The timed call. Semicolons separate its commands, if it has several. */
  readonly call: string;
  /** Runs untimed before each call, so that the call has work to do and the value keeps its size. */
  readonly prepare?: string;
  /** Runs once, after the keys have been filled. */
  readonly setUp?: string;
  /** The name in the command table, if it is not the call's first word. */
  readonly covers?: string;
  /** The call that Redis gets, if it lacks the command. */
  readonly inRedis?: string;
  /** True if the call is not pipelined: it leaves no work for a second one, or clients usually wait for its reply. */
  readonly isAlone?: boolean;
  /** True if a reply of 0 or of nothing does not mean that the call had no work. */
  readonly mayReplyZero?: boolean;
}

/** A string stands for a call, or for `preparation => call`. */
type Written = string | SweepRow;

const strings: Written[] = [
  'SET key:{i} {text}',
  'SET key:{i} {text} EX 1000',
  'MSET a:{i} {text} b:{i} {value} c:{i} {value}',
  'GET text',
  'MGET text text2 missing',
  'GETSET text {text}',
  'SET key:{i} {text} => GETDEL key:{i}',
  'GETEX text EX 1000',
  'DEL key:{i} => SETNX key:{i} {text}',
  'SETEX key:{i} 1000 {text}',
  'PSETEX key:{i} 1000000 {text}',
  'DEL a:{i} b:{i} => MSETNX a:{i} {text} b:{i} {value}',
  'COPY text log REPLACE => APPEND log {value}',
  'COPY text log REPLACE => APPEND log {value}; GETRANGE log -20 -1',
  'STRLEN text',
  'SETRANGE text {byte} {value}',
  'GETRANGE text {byte} {byte+20}',
  'SUBSTR text {byte} {byte+20}',
  'INCR {key}',
  'INCRBY {key} 25',
  'DECR {key}',
  'DECRBY {key} 25',
  'INCRBYFLOAT {key} 0.25',
  'LCS text phrase',
];

const bitmaps: Written[] = [
  'SETBIT bitmap {bit} 1 => SETBIT bitmap {bit} 0',
  'SETBIT bitmap {bit} 1 => GETBIT bitmap {bit}',
  'BITCOUNT bitmap',
  'BITCOUNT text {byte} {byte+20}',
  'BITPOS bitmap 1 {byte}',
  { call: 'BITPOS rare 1', setUp: 'SETBIT rare {bits} 1' },
  'BITOP AND result bitmap text',
  'BITOP OR result bitmap phrase',
  'BITFIELD bitmap INCRBY u16 {bit} 1 GET i64 0',
  'BITFIELD_RO text GET u16 {bit}',
];

const hyperLogLogs: Written[] = [
  // Most new elements change no register.
  { call: 'PFADD visitors {serial}', mayReplyZero: true },
  'DEL key:{i} => PFADD key:{i} {serial} {value}',
  'PFCOUNT visitors',
  'PFADD visitors {serial}; PFCOUNT visitors',
  'PFCOUNT visitors visitors2',
  'PFMERGE result visitors visitors2',
];

const geo: Written[] = [
  'ZREM places new:{i} => GEOADD places {place} new:{i}',
  'GEODIST places {member} {member+10} km',
  'GEOPOS places {member}',
  'GEOHASH places {member}',
  'GEOSEARCH places FROMLONLAT {place} BYRADIUS 3 km ASC WITHDIST',
  'GEOSEARCH places FROMMEMBER {member} BYBOX 400 400 km ASC COUNT 10',
  'GEOSEARCH places FROMLONLAT {place} BYRADIUS 500 km COUNT 3 ANY',
  'GEOSEARCHSTORE result places FROMLONLAT {place} BYRADIUS 3 km',
  'GEORADIUS places {place} 3 km WITHCOORD',
  'GEORADIUS_RO places {place} 3 km',
  'GEORADIUSBYMEMBER places {member} 3 km COUNT 5',
  'GEORADIUSBYMEMBER_RO places {member} 3 km',
];

const generic: Written[] = [
  'SET key:{i} {text} => DEL key:{i}',
  'COPY hash key:{i} => DEL key:{i}',
  { prepare: 'SET key:{i} {text}', call: 'DELETE key:{i}', inRedis: 'DEL key:{i}' },
  'SET key:{i} {text} => UNLINK key:{i}',
  'EXISTS {key}',
  'TOUCH {key}',
  'TYPE hash',
  'RENAME hash other; RENAME other hash',
  'RENAMENX text other; RENAMENX other text',
  'KEYS keys:*7',
  'SCAN 0 MATCH keys:* COUNT 20',
  { call: 'RANDOMKEY', setUp: 'EXISTS {key}' },
  'MOVE hash 1; SELECT 1; MOVE hash 0; SELECT 0',
  'COPY text result REPLACE',
  'COPY hash result REPLACE',
  'SORT numbers LIMIT 0 10',
  'SORT numbers BY keys:* GET # GET keys:* STORE result',
  'SORT_RO set ALPHA DESC',
  'SORT_RO zset BY nosort LIMIT 0 10',
  'OBJECT ENCODING hash',
  'OBJECT ENCODING text',
  'EXPIRE {key} 1000',
  'PEXPIRE hash 1000000',
  'EXPIREAT text 4000000000',
  'PEXPIREAT {key} 4000000000000',
  'EXPIRE {key} 1000 => EXPIRETIME {key}',
  'EXPIRE {key} 1000 => PEXPIRETIME {key}',
  'EXPIRE {key} 1000 => PERSIST {key}',
  'EXPIRE {key} 1000 => TTL {key}',
  'EXPIRE {key} 1000 => PTTL {key}',
];

const server: Written[] = [
  { call: 'DBSIZE', setUp: 'EXISTS {key}' },
  { prepare: 'MSET {pairs}', call: 'FLUSHALL', isAlone: true },
  { prepare: 'MSET {pairs}', call: 'FLUSHDB', isAlone: true },
  { call: 'SWAPDB 0 1', setUp: 'EXISTS {key}' },
  { call: 'MEMORY USAGE hash', covers: 'memory_usage' },
  { call: 'ACL SETUSER user:{i} reset on ~app:* +get +set', covers: 'user_set' },
  { prepare: 'ACL SETUSER user:{i}', call: 'ACL DELUSER user:{i}', covers: 'user_delete' },
];

const transactions: Written[] = [
  { call: 'WATCH text hash; UNWATCH', covers: 'fingerprint' },
  { call: 'WATCH text; MULTI; INCR {key}; EXEC', covers: 'fingerprint' },
  { call: 'WATCH hash; MULTI; INCR {key}; EXEC', covers: 'fingerprint', isAlone: true },
  { call: 'MULTI; INCR {key}; HSET hash {member} {value}; EXEC', covers: 'transaction' },
  { call: 'MULTI; GET {key}; HGET hash {member}; EXEC', covers: 'transaction_ro' },
];

const hashes: Written[] = [
  'HDEL hash new:{i} => HSET hash new:{i} {value}',
  'HMSET hash {member} {value} {member+10} {value}',
  'HDEL hash new:{i} => HSETNX hash new:{i} {value}',
  'HINCRBY hash count:{i} 5',
  'HINCRBYFLOAT hash count:{i} 0.25',
  'HSET hash new:{i} {value} => HDEL hash new:{i}',
  'HGET hash {member}',
  'HMGET hash {member} {member+10} missing',
  'HGETALL hash',
  'HKEYS hash',
  'HVALS hash',
  'HLEN hash',
  'HEXISTS hash {member}',
  'HSTRLEN hash {member}',
  'HRANDFIELD hash',
  'HRANDFIELD hash 5 WITHVALUES',
  'HSCAN hash 0 COUNT 20',
];

const lists: Written[] = [
  'LLEN list',
  'LRANGE list 0 -1',
  'LRANGE list {r} {r+10}',
  'LINDEX list {r}',
  'LPOS list {member+10}',
  'LPOS list member:000002',
  'LSET list {r} {value}',
  'LREM list 1 new:{i} => LINSERT list BEFORE {member} new:{i}',
  'LPUSH list new:{i} => LREM list 1 new:{i}',
  'RPUSH list new:{i} => LREM list -1 new:{i}',
  'RPUSH list new:{i} => LREM list 0 new:{i}',
  'LTRIM list 0 {n}; LPUSH list {value}',
  'LTRIM list 0 {n} => LPUSH list {value}',
  'LTRIM list 0 {n} => LPUSHX list {value}',
  'LTRIM list 0 {n} => RPUSH list {value}',
  'LTRIM list 0 {n} => RPUSHX list {value}',
  'RPUSH list {value} => LPOP list',
  'LPUSH list {value} => RPOP list',
  'RPUSH list {value} {value} {value} => LMPOP 2 missing list LEFT COUNT 3',
  'RPUSH list {value} => BLPOP missing list 1',
  { prepare: 'RPUSH list {value}', call: 'BLPOP list 1', isAlone: true },
  'LPUSH list {value} => BRPOP list 1',
  'RPUSH list {value} => BLMPOP 1 1 list LEFT',
  'LMOVE numbers list LEFT RIGHT => LMOVE list numbers LEFT RIGHT',
  'LMOVE numbers list LEFT RIGHT => BLMOVE list numbers LEFT RIGHT 1',
  'RPOPLPUSH list list',
  'RPOPLPUSH numbers list => BRPOPLPUSH list numbers 1',
];

const sets: Written[] = [
  'SREM set new:{i} => SADD set new:{i}',
  'SADD set new:{i} => SREM set new:{i}',
  'SADD set new:{i} => SMOVE set set2 new:{i}',
  'SADD set {serial} => SPOP set',
  'SCARD set',
  'SISMEMBER set {member}',
  'SMISMEMBER set {member} {member+10} missing',
  'SMEMBERS set',
  'SMEMBERS ids',
  'SRANDMEMBER set',
  'SRANDMEMBER set 5',
  'SSCAN set 0 COUNT 20',
  'SINTER set set2',
  'SINTER set tinyset',
  { call: 'SINTER set missing', mayReplyZero: true },
  'SINTERSTORE result set set2',
  'SINTERSTORE result set tinyset',
  'SINTERCARD 2 set set2',
  'SINTERCARD 2 set set2 LIMIT 5',
  'SUNION set set2',
  'SUNIONSTORE result set tinyset',
  'SDIFF set set2',
  'SDIFF tinyset set',
  'SDIFFSTORE result set tinyset',
];

const sortedSets: Written[] = [
  'ZREM zset new:{i} => ZADD zset {score} new:{i}',
  'ZINCRBY zset 2.5 {member}',
  'ZADD zset {score} new:{i} => ZREM zset new:{i}',
  'ZCARD zset',
  'ZSCORE zset {member}',
  'ZMSCORE zset {member} {member+10} missing',
  'ZRANK zset {member+10}',
  { call: 'ZREVRANK zset {member}', setUp: 'ZADD zset inf last' },
  'ZRANDMEMBER zset 5 WITHSCORES',
  'ZSCAN zset 0 COUNT 20',
  'ZADD zset {score} {serial} => ZPOPMIN zset',
  'ZADD zset {score} {serial} => ZPOPMAX zset',
  'ZADD zset {score} {serial} => ZMPOP 2 missing zset MIN',
  'ZADD zset {score} {serial} => BZPOPMIN zset 1',
  'ZADD zset {score} {serial} => BZPOPMAX zset 1',
  'ZADD zset {score} {serial} => BZMPOP 1 1 zset MAX',
  'ZRANGE zset 0 -1 WITHSCORES',
  'ZRANGE zset {r} {r+10}',
  'ZREVRANGE zset 0 9 WITHSCORES',
  'ZRANGEBYSCORE zset {score} +inf LIMIT 0 10',
  'ZREVRANGEBYSCORE zset {score+10} {score}',
  'ZRANGEBYLEX names [{member} + LIMIT 0 10',
  'ZREVRANGEBYLEX names [{member+10} [{member}',
  'ZRANGESTORE result zset 0 -1',
  'ZRANGESTORE result zset {r} {r+10}',
  'ZCOUNT zset {score} +inf',
  'ZLEXCOUNT names [{member} +',
  'ZADD zset {score} {serial} => ZREMRANGEBYRANK zset 0 0',
  'ZADD zset {i} new:{i} => ZREMRANGEBYSCORE zset -inf {i}',
  'ZADD names 0 {member}x => ZREMRANGEBYLEX names ({member} [{member}x',
  'ZUNION 2 zset zset2 WITHSCORES',
  'ZUNIONSTORE result 2 zset zset2 WEIGHTS 1 2',
  'ZINTER 2 zset zset2',
  'ZINTER 2 zset tinyset WITHSCORES',
  'ZINTERSTORE result 2 zset set2',
  'ZINTERSTORE result 2 zset tinyzset',
  'ZINTERCARD 2 zset tinyzset',
  'ZINTERCARD 2 zset zset2 LIMIT 5',
  'ZDIFF 2 tinyzset zset',
  'ZDIFFSTORE result 2 zset zset2',
];

const addEntry = 'XADD stream {serial}-1 job {value}';
const deliver = 'XREADGROUP GROUP workers ann COUNT 1 STREAMS stream >';

/** All entries of `stream` are pending for the consumer `ann`. */
const streams: Written[] = [
  'XTRIM stream MAXLEN {n} => XADD stream * job {value}',
  'XADD stream MAXLEN ~ {n} * job {value}',
  'XTRIM stream MAXLEN {n}; XADD stream * job {value}',
  `${addEntry} => XDEL stream {serial}-1`,
  'XSETID stream {serial}-1',
  'COPY stream copy:{i} REPLACE => XTRIM copy:{i} MAXLEN 10',
  'XLEN stream',
  'XRANGE stream - +',
  'XRANGE stream {id} + COUNT 10',
  'XREVRANGE stream + - COUNT 10',
  'XGROUP DESTROY stream group:{i} => XGROUP CREATE stream group:{i} $',
  'XGROUP SETID stream workers {id}',
  `${addEntry}; ${deliver}; XDEL stream {serial}-1 => XACK stream workers {serial}-1`,
  'COPY stream copy:{i} REPLACE => XGROUP DELCONSUMER copy:{i} workers ann',
  'XPENDING stream workers',
  { call: 'XPENDING stream workers IDLE 3600000 - + 10 ann', mayReplyZero: true },
  { call: deliver, mayReplyZero: true },
  'XPENDING stream workers {id} + 10 ann',
  'XREAD COUNT 10 STREAMS stream {idBefore}',
  'XADD stream MAXLEN {n+100} * job {value} => XREADGROUP GROUP workers bob COUNT 1 STREAMS stream >',
  'XREADGROUP GROUP workers ann COUNT 10 STREAMS stream {idBefore}',
  'XCLAIM stream workers bob 0 {id}',
  'XAUTOCLAIM stream workers bob 0 {id} COUNT 10',
  'XINFO STREAM stream',
  'XINFO STREAM stream FULL',
  'XINFO GROUPS stream',
  'XINFO CONSUMERS stream workers',
];

const asUser = 'ACL SETUSER app reset on >secret ~* +@all -flushall; AUTH app secret';

const scripting: Written[] = [
  'EVAL {writer} 1 hash {member}',
  { call: 'EVALSHA {writerSha} 1 hash {member}', setUp: 'SCRIPT LOAD {writer}' },
  'EVAL_RO {reader} 1 hash {member}',
  { call: 'EVALSHA_RO {readerSha} 1 hash {member}', setUp: 'SCRIPT LOAD {reader}' },
  { call: 'EVAL {writer} 1 hash {member} as-user', setUp: asUser, covers: 'for_user' },
  { call: 'EVAL_RO {reader} 1 hash {member} as-user', setUp: asUser, covers: 'for_user_ro' },
  'SCRIPT LOAD {writer}',
  { call: 'SCRIPT EXISTS {writerSha}', setUp: 'SCRIPT LOAD {writer}' },
  { call: 'FCALL write 1 hash {member}', setUp: 'FUNCTION LOAD REPLACE {library}' },
  { call: 'FCALL_RO read 1 hash {member}', setUp: 'FUNCTION LOAD REPLACE {library}' },
  'FUNCTION LOAD REPLACE {library}',
  { call: 'FUNCTION LIST', setUp: 'FUNCTION LOAD REPLACE {library}' },
];

function rowOf(written: Written): SweepRow {
  if (typeof written !== 'string') return written;
  const [first = '', second] = written.split(' => ');
  return second === undefined ? { call: first } : { prepare: first, call: second };
}

export const sweepRows: readonly SweepRow[] = [
  strings,
  bitmaps,
  hyperLogLogs,
  geo,
  generic,
  server,
  transactions,
  hashes,
  lists,
  sets,
  sortedSets,
  streams,
  scripting,
].flatMap((rows) => rows.map(rowOf));

/** Returns the name under which the command table has the row's command. */
export function commandOf({ call, covers }: SweepRow): string {
  return covers ?? call.replace(/ .*/, '').toLowerCase();
}
