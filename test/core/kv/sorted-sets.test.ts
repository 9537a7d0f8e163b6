/** Transcripts of the commands on sorted sets; the replies are those of Redis 7.2. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sortByNumber } from '../../../src/core/kv/values/sorting.ts';
import { play } from './transcript.ts';

test('ZADD keeps members in the order of their scores', () => {
  play(`
    > zadd z 2 b 1 a 3 c
    (integer) 3
    > zadd z 1.5 b 4 d
    (integer) 1
    > zadd z ch 5 b 4 d
    (integer) 1
    > zrange z 0 -1 withscores
    ["a", "1", "c", "3", "d", "4", "b", "5"]
    > zadd z nx 9 a 9 e
    (integer) 1
    > zadd z xx 0 a 9 f
    (integer) 0
    > zadd z gt 5 a 1 b
    (integer) 0
    > zadd z lt ch 9 a 1 b
    (integer) 1
    > zadd z incr 1 a
    "6"
    > zadd z nx incr 1 a
    (nil)
    > zincrby z 0.1 a
    "6.1"
    > zincrby z inf a
    "inf"
    > zincrby z -inf a
    (error) ERR resulting score is not a number (NaN)
    > zadd z nx xx 1 a
    (error) ERR XX and NX options at the same time are not compatible
    > zadd z gt nx 1 a
    (error) ERR GT, LT, and/or NX options at the same time are not compatible
    > zadd z incr 1 a 2 b
    (error) ERR INCR option supports a single increment-element pair
    > zadd z 1
    (error) ERR wrong number of arguments for 'zadd' command
    > zadd z 1 a 2
    (error) ERR syntax error
    > zadd z x a
    (error) ERR value is not a valid float
    > zcard z
    (integer) 5
    > zscore z b
    "1"
    > zscore z x
    (nil)
    > zmscore z b x
    ["1", (nil)]
    > zrank z a
    (integer) 4
    > zrevrank z a
    (integer) 0
    > zrank z x
    (nil)
    > zrem z a b x
    (integer) 2
    > zrem z c d e f
    (integer) 3
    > exists z
    (integer) 0
  `);
});

test('ZRANGE and related commands return ranges by rank, score and lexical order', () => {
  play(`
    > zadd z 1 a 2 b 3 c 4 d
    (integer) 4
    > zrange z 1 2
    ["b", "c"]
    > zrange z 0 1 rev withscores
    ["d", "4", "c", "3"]
    > zrevrange z 0 0
    ["d"]
    > zrange z 2 (4 byscore
    ["b", "c"]
    > zrange z (4 2 byscore rev
    ["c", "b"]
    > zrangebyscore z -inf +inf limit 1 2
    ["b", "c"]
    > zrangebyscore z 2 3 withscores limit 1 -1
    ["c", "3"]
    > zrevrangebyscore z 3 1 limit 0 1
    ["c"]
    > zcount z (1 3
    (integer) 2
    > zrange z 0 1 limit 0 1
    (error) ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX
    > zrange z x 1
    (error) ERR value is not an integer or out of range
    > zrange z x 1 byscore
    (error) ERR min or max is not a float
    > zrange z a b bylex
    (error) ERR min or max not valid string range item
    > zrange z 0 1 byscore bylex
    (error) ERR syntax error
    > zrangestore s z 1 2
    (integer) 2
    > zrange s 0 -1
    ["b", "c"]
    > zrangestore s z 9 9
    (integer) 0
    > exists s
    (integer) 0
    > zremrangebyrank z 0 0
    (integer) 1
    > zremrangebyscore z (2 3
    (integer) 1
    > zrange z 0 -1 withscores
    ["b", "2", "d", "4"]
    > zadd l 0 a 0 b 0 c
    (integer) 3
    > zrangebylex l - (c
    ["a", "b"]
    > zrevrangebylex l + [b
    ["c", "b"]
    > zlexcount l [a [b
    (integer) 2
    > zrange l [b + bylex limit 1 5
    ["c"]
    > zrange l [b + bylex withscores
    (error) ERR syntax error, WITHSCORES not supported in combination with BYLEX
    > zremrangebylex l [a (c
    (integer) 2
    > zrange l 0 -1
    ["c"]
  `);
});

test('ZPOPMIN, ZPOPMAX and ZMPOP take members from the ends', () => {
  play(`
    > zadd z 1 a 2 b 3 c 4 d 5 e
    (integer) 5
    > zpopmin z
    ["a", "1"]
    > zpopmax z 2
    ["e", "5", "d", "4"]
    > zpopmin z 0
    []
    > zpopmin z -1
    (error) ERR value is out of range, must be positive
    > zmpop 2 x z min
    ["z", [["b", "2"]]]
    > zmpop 2 x z max count 9
    ["z", [["c", "3"]]]
    > zmpop 1 z min
    (nil)
    > zpopmin z
    []
    > zmpop 1 z up
    (error) ERR syntax error
  `);
});

test('ZUNION, ZINTER and ZDIFF combine sorted and plain sets, with WEIGHTS and AGGREGATE', () => {
  play(`
    > zadd a 1 x 2 y
    (integer) 2
    > zadd b 10 y 20 z
    (integer) 2
    > sadd c y
    (integer) 1
    > zunion 2 a b withscores
    ["x", "1", "y", "12", "z", "20"]
    > zinter 3 a b c withscores
    ["y", "13"]
    > zdiff 2 a b withscores
    ["x", "1"]
    > zunionstore d 2 a b weights 2 1 aggregate max
    (integer) 3
    > zrange d 0 -1 withscores
    ["x", "2", "y", "10", "z", "20"]
    > zinterstore d 2 a b aggregate min
    (integer) 1
    > zrange d 0 -1 withscores
    ["y", "2"]
    > zdiffstore d 2 a a
    (integer) 0
    > exists d
    (integer) 0
    > zintercard 2 a b
    (integer) 1
    > zintercard 2 a b limit 1
    (integer) 1
    > zunion 0 a
    (error) ERR at least 1 input key is needed for 'zunion' command
    > zunion 3 a b
    (error) ERR syntax error
    > zunion 2 a b weights 1
    (error) ERR syntax error
    > zunion 2 a b weights 1 x
    (error) ERR weight value is not a float
    > set s 1
    OK
    > zunion 2 a s
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
  `);
});

test('ZRANDMEMBER with a large count returns every member, and ZSCAN returns a small set in one call', () => {
  play(`
    > zadd z 1 a 2.5 b
    (integer) 2
    > zrandmember z 5 withscores
    ["a", "1", "b", "2.5"]
    > zrandmember z 0
    []
    > zrandmember x
    (nil)
    > zrandmember x 1
    []
    > zscan z 0
    ["0", ["a", "1", "b", "2.5"]]
    > zscan z 0 match b
    ["0", ["b", "2.5"]]
  `);
});

test('a list that is long enough for the radix sort is ordered by score, and then by member', () => {
  const size = 4096;
  const ordered = Array.from({ length: size }, (_, at) => ({
    key: `m${1000 + at}`,
    score: Math.floor(at / 50) / 3 - 9,
  }));
  const shuffled = ordered.map((item, at) => ordered[(at * 2731) % size] ?? item);
  for (const items of [ordered, shuffled, ordered.toReversed()]) {
    const sorted = sortByNumber(items, ({ score }) => score);
    assert.equal(sorted.length, size);
    assert.ok(sorted.every((item, at) => item === ordered[at]));
  }
});
