/**
 * Transcripts of the commands that both read and write a string, or work on part of one; the
 * replies are those of Redis 7.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newMachine } from '../../helpers/machines.ts';
import { play, run, show } from './transcript.ts';

test('GETSET and GETDEL return the old value, and SETNX sets only a missing key', () => {
  play(`
    > getset a 1
    (nil)
    > expire a 9
    (integer) 1
    > getset a 2
    "1"
    > ttl a
    (integer) -1
    > setnx a 3
    (integer) 0
    > getdel a
    "2"
    > getdel a
    (nil)
    > setnx a 3
    (integer) 1
    > get a
    "3"
  `);
});

test('GETEX sets or removes the TTL', () => {
  play(`
    > set a 1
    OK
    > getex a px 700
    "1"
    > getex a
    "1"
    > pttl a
    (integer) 700
    > getex a persist
    "1"
    > ttl a
    (integer) -1
    > getex a ex 0
    (error) ERR invalid expire time in 'getex' command
    > getex a ex x
    (error) ERR value is not an integer or out of range
    > getex a ex
    (error) ERR syntax error
    > getex a never
    (error) ERR syntax error
    > getex b ex 5
    (nil)
  `);
});

test('SETEX and PSETEX set a value with a TTL', () => {
  play(`
    > setex a 5 1
    OK
    > ttl a
    (integer) 5
    > psetex a 1500 2
    OK
    > pttl a
    (integer) 1500
    > setex a 0 1
    (error) ERR invalid expire time in 'setex' command
    > setex a x 1
    (error) ERR value is not an integer or out of range
    > get a
    "2"
  `);
});

test('MSETNX sets all keys or none', () => {
  play(`
    > msetnx a 1 b 2
    (integer) 1
    > msetnx b 3 c 4
    (integer) 0
    > msetnx c
    (error) ERR wrong number of arguments for 'msetnx' command
    > msetnx c 1 d
    (error) ERR wrong number of arguments for 'msetnx' command
    > mget a b c
    ["1", "2", (nil)]
  `);
});

test('GETRANGE accepts positive and negative offsets', () => {
  play(`
    > set a abcde
    OK
    > getrange a 1 3
    "bcd"
    > getrange a -3 -2
    "cd"
    > getrange a 0 -1
    "abcde"
    > getrange a 3 1
    ""
    > getrange a 0 -9
    "a"
    > getrange a -2 -3
    ""
    > getrange a 9 99
    ""
    > substr a 0 0
    "a"
    > getrange b 0 -1
    ""
    > getrange a x 1
    (error) ERR value is not an integer or out of range
  `);
});

test('SETRANGE overwrites, and pads with zeros', () => {
  play(`
    > set a abcde
    OK
    > setrange a 1 XY
    (integer) 5
    > get a
    "aXYde"
    > setrange a 4 123
    (integer) 7
    > get a
    "aXYd123"
    > setrange a 1 ""
    (integer) 7
    > setrange b 0 ""
    (integer) 0
    > exists b
    (integer) 0
    > setrange a -1 x
    (error) ERR offset is out of range
    > setrange a 999999999 x
    (error) ERR string exceeds maximum allowed size (proto-max-bulk-len)
    > setrange a 2000000 x
    (integer) 2000001
  `);
  const machine = newMachine();
  assert.equal(show(run(machine, ['setrange', 'k', '2', 'x'])), '(integer) 3');
  assert.equal(machine.store.get('k'), '\0\0x');
});

test('EXPIRE supports the conditions NX, XX, GT and LT', () => {
  play(`
    > set a 1
    OK
    > expire a 10 xx
    (integer) 0
    > expire a 10 gt
    (integer) 0
    > expire a 10 lt
    (integer) 1
    > expire a 20 nx
    (integer) 0
    > expire a 5 GT
    (integer) 0
    > expire a 20 gt xx
    (integer) 1
    > ttl a
    (integer) 20
    > expire a 1 nx gt
    (error) ERR NX and XX, GT or LT options at the same time are not compatible
    > expire a 1 gt lt
    (error) ERR GT and LT options at the same time are not compatible
    > expire a 1 now
    (error) ERR Unsupported option now
  `);
});

test('INCRBYFLOAT uses long double precision, as Redis does', () => {
  play(`
    > incrbyfloat a 0.1
    "0.1"
    > incrbyfloat a 0.2
    "0.3"
    > incrbyfloat a -1.5e0
    "-1.2"
    > incrbyfloat a 1e3
    "998.79999999999999999"
    > incrbyfloat a -998.8
    "0"
    > incrbyfloat a x
    (error) ERR value is not a valid float
    > set a .
    OK
    > incrbyfloat a 1
    (error) ERR value is not a valid float
  `);
});

test('LCS returns the longest common subsequence of two strings', () => {
  play(`
    > mset a ohmytext b mynewtext
    OK
    > lcs a b
    "mytext"
    > lcs a b len
    (integer) 6
    > lcs a b idx
    {"matches": [[[(integer) 4, (integer) 7], [(integer) 5, (integer) 8]], [[(integer) 2, (integer) 3], [(integer) 0, (integer) 1]]], "len": (integer) 6}
    > lcs a b idx minmatchlen 4 withmatchlen
    {"matches": [[[(integer) 4, (integer) 7], [(integer) 5, (integer) 8], (integer) 4]], "len": (integer) 6}
    > lcs a b idx len
    (error) ERR If you want both the length and indexes, please just use IDX.
    > lcs a none
    ""
  `);
});
