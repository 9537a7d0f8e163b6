/**
 * The grammar of every state machine command, from which calls are generated. `<name>` is a word of
 * some kind, `[ ]` is optional, `{ }` is repeated, `( | )` is a choice, and `<n:name>` is a count
 * followed by that many such words.
 */

const expiry = 'ex <lifetime> | px <lifetime> | exat <date> | pxat <date>';
const scan = '<cursor> [ match <pattern> ] [ count <count> ]';
const side = '( left | right )';
const limit = '[ limit <count> <index> ]';
const aggregate = '[ aggregate ( sum | min | max ) ]';
const sources = `( <n:zset> | <n:set> | 2 <zset> <zset> weights <float> <float> ) ${aggregate}`;
const range = `( <index> <index> | <score> <score> byscore ${limit} | <lex> <lex> bylex ${limit} ) [ rev ]`;
const trimming = '( maxlen [ ( = | ~ ) ] <count> | minid <id> | maxlen ~ <count> limit <count> )';
const radius = '<length> <unit>';
const order = '[ count <count> [ any ] ] [ ( asc | desc ) ]';
const shown = `${order} [ withcoord ] [ withdist ] [ withhash ]`;
const area = `( frommember <member> | fromlonlat <place> ) ( byradius ${radius} | bybox <length> ${radius} )`;
const stored = `( ${shown} | ${order} ( store | storedist ) <geo> )`;
const sorting = `( <list> | <set> | <zset> ) [ by <lookup> ] ${limit} [ { get <lookup> } ] [ desc ] [ alpha ]`;
const call = '<n:key> [ { <value> } ]';
const group = '<stream> <group>';

/**
 * Maps command names to their grammar. Commands with the same grammar share a property, whose name lists them separated
 * by spaces.
 */
const forms: Readonly<Record<string, string>> = {
  set: `<string> <value> [ ( nx | xx ) ] [ get ] [ ( ${expiry} | keepttl ) ]`,
  'mset msetnx': '{ <string> <value> }',
  'get getdel strlen incr decr': '<string>',
  mget: '{ <string> }',
  'getset setnx append': '<string> <value>',
  getex: `<string> [ ( ${expiry} | persist ) ]`,
  'setex psetex': '<string> <lifetime> <value>',
  setrange: '<string> <offset> <value>',
  'getrange substr': '<string> <index> <index>',
  'incrby decrby': '<string> <integer>',
  incrbyfloat: '<string> <float>',
  lcs: '<string> <string> [ ( len | idx [ minmatchlen <count> ] [ withmatchlen ] ) ]',
  setbit: '<string> <offset> ( 0 | 1 )',
  getbit: '<string> <offset>',
  bitcount: '<string> [ <index> <index> [ ( bit | byte ) ] ]',
  bitpos: '<string> ( 0 | 1 ) [ <index> [ <index> [ bit ] ] ]',
  bitop: '( ( and | or | xor ) <string> { <string> } | not <string> <string> )',
  bitfield:
    '<string> { ( get <type> <offset> | [ overflow ( wrap | sat | fail ) ] ( set | incrby ) <type> <offset> <integer> ) }',
  bitfield_ro: '<string> { get <type> <offset> }',
  pfadd: '<hll> [ { <member> } ]',
  'pfcount pfmerge': '{ <hll> }',
  'del delete unlink exists touch fingerprint': '{ <key> }',
  'type persist ttl pttl expiretime pexpiretime memory_usage': '<key>',
  'rename renamenx': '<key> <key>',
  copy: '<key> <key> [ db <database> ] [ replace ]',
  move: '<key> <database>',
  swapdb: '<database> <database>',
  'expire pexpire': '<key> <lifetime> [ ( nx | xx | gt | lt ) ]',
  'expireat pexpireat': '<key> <date> [ ( nx | xx | gt | lt ) ]',
  keys: '<pattern>',
  scan: `${scan} [ type ( string | zset ) ]`,
  'randomkey dbsize': '',
  'flushall flushdb': '[ async ]',
  object: '( ( encoding | refcount | freq | idletime ) <key> | help )',
  sort: `${sorting} [ store <list> ]`,
  sort_ro: sorting,
  'hset hmset': '<hash> { <member> <value> }',
  hsetnx: '<hash> <member> <value>',
  hincrby: '<hash> <member> <integer>',
  hincrbyfloat: '<hash> <member> <float>',
  'hdel hmget': '<hash> { <member> }',
  'hget hexists hstrlen': '<hash> <member>',
  'hgetall hkeys hvals hlen': '<hash>',
  hrandfield: '<hash> [ <index> [ withvalues ] ]',
  hscan: `<hash> ${scan}`,
  'lpush rpush lpushx rpushx': '<list> { <member> }',
  'lpop rpop': '<list> [ <count> ]',
  llen: '<list>',
  'lrange ltrim': '<list> <index> <index>',
  lindex: '<list> <index>',
  lpos: '<list> <member> [ rank <index> ] [ count <count> ] [ { maxlen <count> } ]',
  'lset lrem': '<list> <index> <member>',
  linsert: '<list> ( before | after ) <member> <member>',
  lmove: `<list> <list> ${side} ${side}`,
  blmove: `<list> <list> ${side} ${side} <timeout>`,
  rpoplpush: '<list> <list>',
  brpoplpush: '<list> <list> <timeout>',
  lmpop: `<n:list> ${side} [ count <count> ]`,
  blmpop: `<timeout> <n:list> ${side} [ count <count> ]`,
  'blpop brpop': '{ <list> } <timeout>',
  'sadd srem smismember': '<set> { <member> }',
  smove: '<set> <set> <member>',
  spop: '<set> [ <count> ]',
  srandmember: '<set> [ <index> ]',
  'scard smembers': '<set>',
  sismember: '<set> <member>',
  sscan: `<set> ${scan}`,
  'sinter sunion sdiff': '{ <set> }',
  'sinterstore sunionstore sdiffstore': '<set> { <set> }',
  sintercard: '<n:set> [ limit <count> ]',
  zadd: '<zset> [ ( nx | xx | gt | lt ) ] [ ch ] ( { <float> <member> } | incr <float> <member> )',
  zincrby: '<zset> <float> <member>',
  'zrem zmscore': '<zset> { <member> }',
  zcard: '<zset>',
  zscore: '<zset> <member>',
  'zrank zrevrank': '<zset> <member> [ withscore ]',
  zrandmember: '<zset> [ <index> [ withscores ] ]',
  zscan: `<zset> ${scan}`,
  'zpopmin zpopmax': '<zset> [ <count> ]',
  'bzpopmin bzpopmax': '{ <zset> } <timeout>',
  zmpop: '<n:zset> ( min | max ) [ count <count> ]',
  bzmpop: '<timeout> <n:zset> ( min | max ) [ count <count> ]',
  zrange: `<zset> ${range} [ withscores ]`,
  zrangestore: `<zset> <zset> ${range}`,
  zrevrange: '<zset> <index> <index> [ withscores ]',
  'zrangebyscore zrevrangebyscore': `<zset> <score> <score> [ withscores ] ${limit} ${limit}`,
  'zrangebylex zrevrangebylex': `<zset> <lex> <lex> ${limit}`,
  'zcount zremrangebyscore': '<zset> <score> <score>',
  'zlexcount zremrangebylex': '<zset> <lex> <lex>',
  zremrangebyrank: '<zset> <index> <index>',
  'zunion zinter': `${sources} [ withscores ]`,
  'zunionstore zinterstore': `<zset> ${sources}`,
  zdiff: '<n:zset> [ withscores ]',
  zdiffstore: '<zset> <n:zset>',
  zintercard: '<n:zset> [ limit <count> ]',
  geoadd: '<geo> [ ( nx | xx | ch ) ] { <place> <member> }',
  geodist: '<geo> <member> <member> [ <unit> ]',
  'geopos geohash': '<geo> { <member> }',
  geosearch: `<geo> ${area} ${shown}`,
  geosearchstore: `<geo> <geo> ${area} ${order} [ storedist ]`,
  georadius: `<geo> <place> ${radius} ${stored}`,
  georadius_ro: `<geo> <place> ${radius} ${shown}`,
  georadiusbymember: `<geo> <member> ${radius} ${stored}`,
  georadiusbymember_ro: `<geo> <member> ${radius} ${shown}`,
  xadd: `<stream> [ nomkstream ] [ ${trimming} ] ( * | * | <id> | 5-* ) { <member> <value> }`,
  xtrim: `<stream> ${trimming}`,
  xdel: '<stream> { <id> }',
  xsetid: '<stream> <id> [ entriesadded <integer> ] [ maxdeletedid <id> ]',
  xlen: '<stream>',
  xrange: '<stream> ( - | <id> ) ( + | <id> ) [ { count <count> } ]',
  xrevrange: '<stream> ( + | <id> ) ( - | <id> ) [ count <count> ]',
  xgroup:
    `( create ${group} ( 0 | $ | <id> ) [ mkstream ] [ entriesread <integer> ] | destroy ${group} | help | ` +
    `setid ${group} <id> [ entriesread <integer> ] | ( createconsumer | delconsumer ) ${group} <member> )`,
  xack: `${group} { <id> }`,
  xpending: `${group} [ [ idle <count> ] - + <count> [ <member> ] ]`,
  xread: '[ count <count> ] [ block <count> ] streams <streams>',
  xreadgroup:
    'group <group> <member> [ count <count> ] [ block <count> ] [ noack ] streams ( <stream> > | <streams> )',
  xclaim:
    `${group} <member> ( 0 | <integer> ) { <id> } [ ( idle | time ) <integer> ] [ retrycount <integer> ] ` +
    '[ force ] [ justid ] [ lastid <id> ]',
  xautoclaim: `${group} <member> <count> ( 0 | <id> ) [ count <count> ] [ justid ]`,
  xinfo: `( stream <stream> [ full [ count <index> ] ] | groups <stream> | consumers ${group} | help )`,
  eval: `( <script> ${call} | <calling> )`,
  eval_ro: `<script> ${call}`,
  'evalsha evalsha_ro': `<sha> ${call}`,
  script: '( load <script> | load <script> | exists { <sha> } | flush | kill | help | <member> )',
  function:
    '( load [ replace ] <library> | load replace <library> | delete lib | flush | stats | dump | help | ' +
    'list [ libraryname <pattern> ] [ withcode ] )',
  'fcall fcall_ro': `( echo | store ) ${call}`,
  user_set: '<value> nopass <user> [ { <rule> } ]',
  user_delete: '{ <user> }',
  for_user: '<user> eval <calling>',
  for_user_ro: `<user> eval_ro <script> ${call}`,
  transaction: '0 { <command> }',
  transaction_ro: '0 { <read> }',
};

export const formsByName: ReadonlyMap<string, string> = new Map(
  Object.entries(forms).flatMap(([names, form]) => names.split(' ').map((name) => [name, form])),
);
