/** Transcripts of the commands on sets; the replies are those of Redis 7.2. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Reply } from '../../../src/core/base/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { play, run } from './transcript.ts';

test('a set holds each member once, and returns integer members in numeric order', () => {
  play(`
    > sadd s 10 9 -1 9
    (integer) 3
    > sadd s 9
    (integer) 0
    > smembers s
    ["-1", "9", "10"]
    > scard s
    (integer) 3
    > sismember s 9
    (integer) 1
    > sismember s 8
    (integer) 0
    > smismember s 9 8
    [(integer) 1, (integer) 0]
    > smismember x 9
    [(integer) 0]
    > srem s 9 8
    (integer) 1
    > smembers s
    ["-1", "10"]
    > srem s 10 -1
    (integer) 2
    > exists s
    (integer) 0
    > smembers x
    []
    > type x
    none
    > sadd s a
    (integer) 1
    > type s
    set
    > get s
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > sadd
    (error) ERR wrong number of arguments for 'sadd' command
  `);
});

test('SMOVE takes a member out of the source and puts it into the destination', () => {
  play(`
    > sadd a 1 2
    (integer) 2
    > smove a b 1
    (integer) 1
    > smove a b 1
    (integer) 0
    > smove a b 2
    (integer) 1
    > exists a
    (integer) 0
    > smembers b
    ["1", "2"]
    > smove b b 1
    (integer) 1
    > smove a b 1
    (integer) 0
    > set s x
    OK
    > smove b s 1
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > smove s b 1
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
  `);
});

test('SINTER, SUNION and SDIFF combine sets, and their STORE variants save the result', () => {
  play(`
    > sadd a 1 2 3 4
    (integer) 4
    > sadd b 3 4 5
    (integer) 3
    > sadd c 4
    (integer) 1
    > sinter a b c
    ["4"]
    > sinter a x
    []
    > sunion b c x
    ["3", "4", "5"]
    > sdiff a b c
    ["1", "2"]
    > sdiff x a
    []
    > sinterstore d a b
    (integer) 2
    > smembers d
    ["3", "4"]
    > sunionstore d a b
    (integer) 5
    > sdiffstore d a a
    (integer) 0
    > exists d
    (integer) 0
    > set s 1 px 1000
    OK
    > sunion a s
    (error) WRONGTYPE Operation against a key holding the wrong kind of value
    > sinterstore s a b
    (integer) 2
    > type s
    set
    > pttl s
    (integer) -1
    > sintercard 2 a b
    (integer) 2
    > sintercard 2 a b limit 1
    (integer) 1
    > sintercard 2 a b limit -1
    (error) ERR LIMIT can't be negative
    > sintercard 0 a
    (error) ERR numkeys should be greater than 0
    > sintercard 3 a b
    (error) ERR Number of keys can't be greater than number of args
    > sintercard 1 a b
    (error) ERR syntax error
  `);
});

test("SPOP and SRANDMEMBER validate their count, and return all members when it exceeds the set's size", () => {
  play(`
    > sadd s 1 2 3
    (integer) 3
    > srandmember s 5
    ["2", "3", "1"]
    > srandmember s 0
    []
    > srandmember x
    (nil)
    > srandmember x 2
    []
    > srandmember s x
    (error) ERR value is not an integer or out of range
    > srandmember s 1 2
    (error) ERR syntax error
    > spop s 0
    []
    > spop s -1
    (error) ERR value is out of range, must be positive
    > spop s 5
    ["2", "3", "1"]
    > exists s
    (integer) 0
    > spop s
    (nil)
    > spop s 2
    []
    > spop s 1 2
    (error) ERR syntax error
  `);
});

function membersIn(reply: Reply): string[] {
  assert.ok(reply.type === 'array');
  return reply.items.map((item) => (item.type === 'bulk' ? item.bytes : ''));
}

test('SRANDMEMBER varies between calls, and SPOP picks the same random members on all nodes', () => {
  const machines = [newMachine(), newMachine()] as const;
  const members = Array.from({ length: 1000 }, (_, at) => `m${at}`);
  for (const machine of machines) run(machine, ['sadd', 's', ...members]);
  assert.notDeepEqual(
    membersIn(run(machines[0], ['srandmember', 's', '5'])),
    membersIn(run(machines[0], ['srandmember', 's', '5'])),
  );
  assert.equal(membersIn(run(machines[0], ['srandmember', 's', '-2000'])).length, 2000);
  const popped = new Set<string>();
  for (let round = 0; round < 10; round += 1) {
    const [one, other] = machines.map((machine) => membersIn(run(machine, ['spop', 's', '50'])));
    assert.deepEqual(one, other);
    for (const member of one ?? []) popped.add(member);
  }
  assert.equal(popped.size, 500);
  assert.notDeepEqual([...popped].sort(), members.slice(0, 500).sort());
});
