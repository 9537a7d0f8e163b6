/** Transcripts of the commands on lists; the replies are those of Redis 7.2. */

import { test } from 'node:test';
import { play } from './transcript.ts';

test('elements are pushed to and popped from both ends', () => {
  play(`
    > rpush l a b
    (integer) 2
    > lpush l c d
    (integer) 4
    > lrange l 0 -1
    ["d", "c", "a", "b"]
    > llen l
    (integer) 4
    > lpop l
    "d"
    > rpop l
    "b"
    > lpop l 0
    []
    > lpop l 5
    ["c", "a"]
    > exists l
    (integer) 0
    > lpop l
    (nil)
    > rpop l 2
    (nil)
    > lpop l -1
    (error) ERR value is out of range, must be positive
    > lpop l x
    (error) ERR value is out of range, must be positive
    > lpop l 1 2
    (error) ERR wrong number of arguments for 'lpop' command
    > lpushx l a
    (integer) 0
    > rpushx l a
    (integer) 0
    > rpush l a
    (integer) 1
    > lpushx l b
    (integer) 2
    > rpushx l c
    (integer) 3
    > rpop l 2
    ["c", "a"]
    > type l
    list
  `);
});

test('LINDEX, LSET, LINSERT, LREM and LTRIM read, replace, insert and remove list elements by position or value', () => {
  play(`
    > rpush l a b c b a b
    (integer) 6
    > lindex l 1
    "b"
    > lindex l -1
    "b"
    > lindex l 9
    (nil)
    > lindex x 0
    (nil)
    > lset l 0 x
    OK
    > lset l -1 y
    OK
    > lset l 9 z
    (error) ERR index out of range
    > lset x 0 z
    (error) ERR no such key
    > linsert l before c 1
    (integer) 7
    > linsert l after c 2
    (integer) 8
    > linsert l after z 2
    (integer) -1
    > linsert x after z 2
    (integer) 0
    > linsert l near c 2
    (error) ERR syntax error
    > lrange l 0 -1
    ["x", "b", "1", "c", "2", "b", "a", "y"]
    > lrem l -1 b
    (integer) 1
    > lrem l 0 b
    (integer) 1
    > lrange l 1 2
    ["1", "c"]
    > lrange l -2 9
    ["a", "y"]
    > lrange l 3 1
    []
    > lrange x 0 1
    []
    > ltrim l 1 -2
    OK
    > lrange l 0 -1
    ["1", "c", "2", "a"]
    > ltrim l 5 9
    OK
    > exists l
    (integer) 0
    > ltrim l 0 x
    (error) ERR value is not an integer or out of range
  `);
});

test('LPOS and LREM search a long list from either end', () => {
  const marked = [0, 255, 256, 343, 344, 599];
  const elements = Array.from({ length: 600 }, (_, at) => (marked.includes(at) ? 'a' : 'b'));
  const positions = (found: number[]) => `[${found.map((at) => `(integer) ${at}`).join(', ')}]`;
  play(`
    > rpush l ${elements.join(' ')}
    (integer) 600
    > lpos l a count 0
    ${positions(marked)}
    > lpos l a count 0 rank -1
    ${positions(marked.toReversed())}
    > lpos l a count 0 rank -2 maxlen 257
    ${positions([344, 343])}
    > lrem l -4 a
    (integer) 4
    > lpos l a count 0
    ${positions([0, 255])}
  `);
});

test('LPOS finds the positions of equal elements', () => {
  play(`
    > rpush l a b c a b a
    (integer) 6
    > lpos l a
    (integer) 0
    > lpos l x
    (nil)
    > lpos l a rank 2
    (integer) 3
    > lpos l a rank -1
    (integer) 5
    > lpos l a count 0
    [(integer) 0, (integer) 3, (integer) 5]
    > lpos l a count 2 rank -2
    [(integer) 3, (integer) 0]
    > lpos l a count 0 maxlen 4
    [(integer) 0, (integer) 3]
    > lpos l x count 1
    []
    > lpos l a rank 0
    (error) ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list
    > lpos l a count -1
    (error) ERR COUNT can't be negative
    > lpos l a maxlen -1
    (error) ERR MAXLEN can't be negative
    > lpos l a first
    (error) ERR syntax error
  `);
});

test('LMOVE, RPOPLPUSH and LMPOP take an element from a list', () => {
  play(`
    > rpush a 1 2 3
    (integer) 3
    > lmove a b left right
    "1"
    > rpoplpush a b
    "3"
    > lrange b 0 -1
    ["3", "1"]
    > rpoplpush b b
    "1"
    > lrange b 0 -1
    ["1", "3"]
    > lmove x b left left
    (nil)
    > lmove a b up left
    (error) ERR syntax error
    > lmpop 2 x b left
    ["b", ["1"]]
    > lmpop 2 x b right count 5
    ["b", ["3"]]
    > lmpop 2 x b right
    (nil)
    > lmpop 0 a left
    (error) ERR numkeys should be greater than 0
    > lmpop 1 a left count 0
    (error) ERR count should be greater than 0
    > lmpop 1 a up
    (error) ERR syntax error
    > set s 1
    OK
    > rpush s 1
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > lmove a s left left
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > lrange a 0 -1
    ["2"]
  `);
});
