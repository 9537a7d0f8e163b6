/**
 * Write commands, to be run in order, each with the keyspace events that Redis 7.2.11 sends for it: class, name and key.
 * test/product/redis/key-events.slow.test.ts checks them against a real Redis.
 */

const transcript = `
  set s 1 -> n new s, $ set s
  set s 1 ex 100 -> $ set s, g expire s
  getex s persist -> g persist s
  getset s 2 -> $ set s
  incr s -> $ incrby s
  decrby s 2 -> $ incrby s
  incrbyfloat s 1.5 -> $ incrbyfloat s
  append s 0 -> $ append s
  setrange s 1 x -> $ setrange s
  getex s persist ->
  getex s ex 100 -> g expire s
  mset a 1 b 2 -> n new a, $ set a, n new b, $ set b
  getdel a -> g del a
  del b nothing -> g del b
  expire s 50 -> g expire s
  persist s -> g persist s
  set s 1 exat 4000000000 -> $ set s, g expire s
  getex s pxat 4000000000500 -> g expire s
  expireat s 4000000001 -> g expire s
  getex s exat 1 -> g del s
  set s 1 -> n new s, $ set s
  expireat s 1 -> g del s
  set s 1 -> n new s, $ set s
  expire s -1 -> g del s
  set s 1 -> n new s, $ set s
  rename s t -> n new t, g rename_from s, g rename_to t
  move t 3 -> n new t@3, g move_from t, g move_to t@3
  copy nothing t ->
  setbit bits 3 1 -> n new bits, $ setbit bits
  pfadd estimate a -> n new estimate, $ pfadd estimate
  lpush l a b -> n new l, l lpush l
  rpush l c -> l rpush l
  linsert l before a x -> l linsert l
  lset l 0 y -> l lset l
  lrem l 1 y -> l lrem l
  ltrim l 0 1 -> l ltrim l
  lmove l m left right -> n new m, l rpush m, l lpop l
  rpoplpush l m -> l lpush m, l rpop l, g del l
  lpop m -> l lpop m
  rpop m -> l rpop m, g del m
  rpush LEFT a b c d -> n new LEFT, l rpush LEFT
  lmpop 1 LEFT right -> l rpop LEFT
  blmpop 1 1 LEFT right count 2 -> l rpop LEFT
  lmpop 2 nothing LEFT left -> l lpop LEFT, g del LEFT
  sadd e 1 2 3 -> n new e, s sadd e
  srem e 1 -> s srem e
  smove e f 2 -> s srem e, n new f, s sadd f
  spop e -> s spop e, g del e
  sinterstore g f f -> n new g, s sinterstore g
  hset h a 1 -> n new h, h hset h
  hsetnx h b 1 -> h hset h
  hincrby h a 1 -> h hincrby h
  hincrbyfloat h a 1 -> h hincrbyfloat h
  hdel h a b -> h hdel h, g del h
  zadd z 1 a 2 b 3 c 4 d -> n new z, z zadd z
  zincrby z 1 a -> z zincr z
  zadd z ch incr 1 a -> z zincr z
  zadd z 1 incr -> z zadd z
  zrem z incr -> z zrem z
  zrem z a -> z zrem z
  zremrangebyrank z 0 0 -> z zremrangebyrank z
  zpopmin z -> z zpopmin z
  zpopmax z -> z zpopmax z, g del z
  zadd MIN 1 a 2 b 3 c -> n new MIN, z zadd MIN
  zmpop 1 MIN max -> z zpopmax MIN
  bzmpop 1 1 MIN max -> z zpopmax MIN
  zmpop 1 MIN min -> z zpopmin MIN, g del MIN
  sort f store sorted -> n new sorted, l sortstore sorted
  geoadd places 1 1 a -> n new places, z zadd places
  xadd x 1-1 a 1 -> n new x, t xadd x
  xdel x 1-1 -> t xdel x
  xgroup create x group 0 -> t xgroup-create x
  xgroup createconsumer x group bob -> t xgroup-createconsumer x
  xgroup createconsumer x group bob ->
  xadd x 2-1 a 1 -> t xadd x
  xreadgroup group group ann streams x > -> t xgroup-createconsumer x
  xreadgroup group group ann streams x 0 ->
  xclaim x group mike 0 2-1 force -> t xgroup-createconsumer x
  xgroup delconsumer x group lee ->
  xautoclaim x group eve 0 2-1 -> t xgroup-createconsumer x
  xgroup delconsumer x group bob -> t xgroup-delconsumer x
  set s 1 exat 4000000000 -> n new s, $ set s, g expire s
  set s 2 exat 4000000000 -> $ set s, g expire s
  set s 3 keepttl -> $ set s
  set s 4 nx ->
  set s 1 exat 1 -> $ set s, g expire s, x expired s
  set s 1 pxat 1 -> n new s, $ set s, g expire s, x expired s
  setex s 100 1 -> n new s, $ set s, g expire s
  psetex s 100000 1 -> $ set s, g expire s
  pexpire s 100000 -> g expire s
  pexpireat s 4000000000000 -> g expire s
  setnx n 1 -> n new n, $ set n
  incrby n 2 -> $ incrby n
  decr n -> $ incrby n
  mset a 1 a 2 -> n new a, $ set a, $ set a
  msetnx c 1 d 2 -> n new c, $ set c, n new d, $ set d
  rename a a ->
  rename a c -> n new c, g rename_from a, g rename_to c
  renamenx c a -> n new a, g rename_from c, g rename_to a
  copy a c -> n new c, g copy_to c
  copy a c replace -> n new c, g copy_to c
  copy a c db 1 -> n new c@1, g copy_to c@1
  unlink a c -> g del a, g del c
  setbit bits 3 1 ->
  setbit bits 99 0 -> $ setbit bits
  bitfield bits set u1 3 1 ->
  bitfield bits incrby u8 0 1 -> $ setbit bits
  bitop not inverse bits -> n new inverse, $ set inverse
  bitop and inverse nothing -> g del inverse
  pfmerge merged estimate -> n new merged, $ pfadd merged
  rpush ring a -> n new ring, l rpush ring
  lmove ring ring left right -> l rpush ring, l lpop ring
  rpoplpush ring ring -> l lpush ring, l rpop ring
  blmove ring ring left left 1 -> l lpush ring, l lpop ring
  brpoplpush ring ring 1 -> l lpush ring, l rpop ring
  lpushx ring b -> l lpush ring
  rpushx ring c -> l rpush ring
  ltrim ring 0 -1 -> l ltrim ring
  blpop ring 1 -> l lpop ring
  brpop ring 1 -> l rpop ring
  ltrim ring 1 0 -> l ltrim ring, g del ring
  sort nothing store sorted -> g del sorted
  sadd e 2 -> n new e, s sadd e
  smove e e 2 ->
  smove e f 2 -> s srem e, g del e
  sunionstore g f -> s sunionstore g
  sdiffstore g f f -> g del g
  hmset h a 1 -> n new h, h hset h
  zadd z 1 a 2 b 3 c 4 d 5 e -> n new z, z zadd z
  zunionstore y 1 z -> n new y, z zunionstore y
  zinterstore y 1 y -> z zinterstore y
  zdiffstore y 2 z z -> g del y
  zrangestore y z 0 0 -> n new y, z zrangestore y
  zrangestore y z 1 0 -> g del y
  zremrangebyscore z 1 1 -> z zremrangebyscore z
  zremrangebylex z [b [b -> z zremrangebylex z
  bzpopmin z 1 -> z zpopmin z
  bzpopmax z 1 -> z zpopmax z
  georadius places 1 1 1 km store near -> n new near, z georadiusstore near
  georadiusbymember places a 1 km store near -> z georadiusstore near
  geosearchstore near places fromlonlat 1 1 byradius 1 km -> z geosearchstore near
  geosearchstore near places fromlonlat 9 9 byradius 1 km -> g del near
  xadd x maxlen 1 3-1 a 1 -> t xadd x, t xtrim x
  xadd x maxlen 9 4-1 a 1 -> t xadd x
  xtrim x maxlen 1 -> t xtrim x
  xsetid x 5-1 -> t xsetid x
  xack x group 2-1 ->
  xgroup setid x group $ -> t xgroup-setid x
  xgroup destroy x group -> t xgroup-destroy x
  swapdb 1 2 ->
  flushdb ->
  flushall ->
`;

export const eventCases = transcript
  .trim()
  .split('\n')
  .map((line) => {
    const [command = '', events = ''] = line.split('->').map((part) => part.trim());
    return { words: command.split(' '), events: events === '' ? [] : events.split(', ') };
  });
