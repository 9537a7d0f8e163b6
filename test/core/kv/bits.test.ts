/** Transcripts of the commands on bits and HyperLogLogs; the replies are those of Redis 7.0. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf } from './machine-state.ts';
import { play, run, show } from './transcript.ts';

test('SETBIT, GETBIT, BITCOUNT and BITPOS work on the bits of a string', () => {
  play(`
    > setbit b 7 1
    (integer) 0
    > setbit b 7 0
    (integer) 1
    > setbit b 1 1
    (integer) 0
    > get b
    "@"
    > getbit b 1
    (integer) 1
    > getbit b 100
    (integer) 0
    > setbit b 17 1
    (integer) 0
    > strlen b
    (integer) 3
    > bitcount b
    (integer) 2
    > bitcount b 0 0
    (integer) 1
    > bitcount b 1 17 bit
    (integer) 2
    > bitcount b 0
    (error) ERR syntax error
    > bitpos b 1
    (integer) 1
    > bitpos b 1 1
    (integer) 17
    > bitpos b 0
    (integer) 0
    > bitpos b 1 2 20 bit
    (integer) 17
    > bitpos b 0 0 end neither
    (error) ERR syntax error
    > bitpos x 1
    (integer) -1
    > setbit b -1 1
    (error) ERR bit offset is not an integer or out of range
    > setbit b 1 2
    (error) ERR bit is not an integer or out of range
    > sadd s a
    (integer) 1
    > setbit s 1 1
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
  `);
});

test('BITOP combines strings, and BITFIELD reads and writes integers inside a string', () => {
  play(`
    > mset a abc b AB
    OK
    > bitop and c a b
    (integer) 3
    > get c
    "AB\\u0000"
    > bitop xor c a b
    (integer) 3
    > bitop not c a b
    (error) ERR BITOP NOT must be called with a single source key.
    > bitop or c x y
    (integer) 0
    > exists c
    (integer) 0
    > bitfield f set u8 0 255 get u4 2 incrby i5 #1 3
    [(integer) 0, (integer) 15, (integer) -1]
    > bitfield f overflow sat incrby u8 0 10 overflow fail incrby u8 0 10
    [(integer) 255, (nil)]
    > bitfield f get u64 0
    (error) ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.
    > bitfield f overflow never
    (error) ERR Invalid OVERFLOW type specified
    > bitfield_ro f get i8 0
    [(integer) -1]
    > bitfield_ro f set i8 0 1
    (error) ERR BITFIELD_RO only supports the GET subcommand
  `);
});

test('SETBIT on a large bitmap does not affect a snapshot in progress', () => {
  const machine = newMachine();
  const bits = [8 * 1_000_000, 3, 8 * 5000 + 1];
  for (const bit of bits) run(machine, ['setbit', 'b', String(bit), '1']);
  const snapshot = machine.beginSnapshot();
  run(machine, ['setbit', 'b', '3', '0']);
  const restored = restore(slicesOf(snapshot, 10_000));
  for (const [each, count] of [
    [machine, 2],
    [restored, 3],
  ] as const) {
    assert.equal(show(run(each, ['strlen', 'b'])), '(integer) 1000001');
    assert.equal(show(run(each, ['bitcount', 'b'])), `(integer) ${count}`);
    assert.equal(show(run(each, ['type', 'b'])), 'string');
    assert.equal(show(run(each, ['getrange', 'b', '5000', '5000'])), '"@"');
  }
  assert.ok(machine.store.usedBytes < 50_000);
  run(machine, ['append', 'b', '!']);
  assert.equal(show(run(machine, ['strlen', 'b'])), '(integer) 1000002');
});

test('PFCOUNT estimates how many different elements were added', () => {
  play(`
    > pfadd a x y z
    (integer) 1
    > pfadd a x
    (integer) 0
    > pfadd b
    (integer) 1
    > pfadd b
    (integer) 0
    > pfcount a
    (integer) 3
    > pfcount a b x
    (integer) 3
    > pfadd b q x
    (integer) 1
    > pfmerge c a b
    OK
    > pfcount c
    (integer) 4
    > set s text
    OK
    > pfadd s a
    (error) WRONGTYPE Key is not a valid HyperLogLog string value.
    > pfcount a s
    (error) WRONGTYPE Key is not a valid HyperLogLog string value.
  `);
});
