/** Transcripts of SORT and OBJECT; the replies are those of Redis 7.2. */

import { test } from 'node:test';
import { play } from './transcript.ts';

test('SORT orders numerically, alphabetically or by weights in other keys', () => {
  play(`
    > rpush l 3 10 2
    (integer) 3
    > sort l
    ["2", "3", "10"]
    > sort l desc
    ["10", "3", "2"]
    > sort l alpha
    ["10", "2", "3"]
    > sort l limit 1 1
    ["3"]
    > sort l limit 1 1 limit 0 9
    ["2", "3", "10"]
    > mset w:3 1 w:10 3 w:2 2
    OK
    > sort l by w:*
    ["3", "2", "10"]
    > sort l by w:* get # get w:* get x:*
    ["3", "1", (nil), "2", "2", (nil), "10", "3", (nil)]
    > sort l by nosort
    ["3", "10", "2"]
    > sort l by nosort desc
    ["2", "10", "3"]
    > hset h:3 n c
    (integer) 1
    > sort l by w:* get h:*->n
    ["c", (nil), (nil)]
    > sort l store s
    (integer) 3
    > lrange s 0 -1
    ["2", "3", "10"]
    > sort x
    []
    > sort x store s
    (integer) 0
    > exists s
    (integer) 0
    > sadd t b a
    (integer) 2
    > sort t
    (error) ERR One or more scores can't be converted into double
    > sort t alpha
    ["a", "b"]
    > zadd z 2 a 1 b
    (integer) 2
    > sort z by nosort
    ["b", "a"]
    > sort w:3
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > sort l up
    (error) ERR syntax error
    > sort_ro l
    ["2", "3", "10"]
    > sort_ro l store s
    (error) ERR syntax error
  `);
});

test('OBJECT ENCODING returns the encoding names of Redis', () => {
  play(`
    > set s 12
    OK
    > object encoding s
    "int"
    > set s text
    OK
    > object encoding s
    "embstr"
    > sadd t 1
    (integer) 1
    > object encoding t
    "intset"
    > sadd t a
    (integer) 1
    > object encoding t
    "listpack"
    > rpush l a
    (integer) 1
    > object encoding l
    "listpack"
    > hset h a 1
    (integer) 1
    > object encoding h
    "listpack"
    > zadd z 1 a
    (integer) 1
    > object encoding z
    "listpack"
    > object encoding x
    (nil)
    > object encoding
    (error) ERR wrong number of arguments for 'object|encoding' command
    > object size s
    (error) ERR unknown subcommand 'size'. Try OBJECT HELP.
  `);
});

test('OBJECT REFCOUNT reports small integers as shared, as Redis does', () => {
  play(`
    > mset small 9999 large 10000 text a
    OK
    > object refcount small
    (integer) 2147483647
    > object refcount large
    (integer) 1
    > object refcount text
    (integer) 1
  `);
});
