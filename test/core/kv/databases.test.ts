/** Tests the numbered databases of one state machine. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  decodeCommand,
  encodeCommand,
  findCommand,
  joinCommands,
} from '../../../src/core/kv/index.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { MachineClient, plain, play, run, show } from './transcript.ts';

test('each database has separate keys', () => {
  play(`
    > set k zero
    OK
    > select 15
    OK
    > get k
    (nil)
    > set k fifteen
    OK
    > dbsize
    (integer) 1
    > flushdb
    OK
    > select 0
    OK
    > get k
    "zero"
  `);
});

test('MOVE and COPY to another database keep the TTL of the key', () => {
  play(`
    > rpush l a b
    (integer) 2
    > pexpire l 50
    (integer) 1
    > move l 1
    (integer) 1
    > exists l
    (integer) 0
    > copy l l db 1
    (integer) 0
    > select 1
    OK
    > pttl l
    (integer) 50
    > copy l l db 0
    (integer) 1
    > rpush l c
    (integer) 3
    + 50
    > exists l
    (integer) 0
    > select 0
    OK
    > dbsize
    (integer) 0
  `);
});

test('SWAPDB exchanges two databases, and later commands in the same transaction see the swap', () => {
  play(`
    > set k zero
    OK
    > swapdb 0 3
    OK
    > get k
    (nil)
    > transaction 0 3 swapdb 0 3 2 get k 2 select 3 2 get k 3 set k three
    [OK, "zero", (nil), OK]
    > get k
    "zero"
    > select 3
    OK
    > get k
    "three"
  `);
});

test("SELECT inside a script does not change the client's database", () => {
  const client = new MachineClient();
  const body =
    "redis.call('select', 2) redis.call('set', KEYS[1], 'two') return redis.call('dbsize')";
  const ask = (...words: string[]) => show(client.run(words));
  assert.equal(ask('eval', body, '1', 'k'), '(integer) 1');
  assert.equal(ask('get', 'k'), '(nil)');
  assert.equal(ask('move', 'k', '2'), '(integer) 0');
  ask('select', '2');
  assert.equal(ask('get', 'k'), '"two"');
});

test('a watched key is checked in the database where it was watched, even after SELECT', () => {
  const client = new MachineClient();
  const ask = (...words: string[]) => show(client.run(words));
  ask('select', '4');
  const [fingerprint] = JSON.parse(ask('fingerprint', 'k'));
  ask('select', '0');
  const attempt = () => ask('transaction', '1', 'k', fingerprint, '1', 'dbsize');
  ask('set', 'k', 'elsewhere');
  assert.equal(attempt(), '[(integer) 1]');
  ask('move', 'k', '4');
  assert.equal(attempt(), '(nil)');
  assert.equal(ask('transaction', '1', 'k', '@99', '1', 'dbsize'), '(nil)');
});

test('a snapshot captures all databases, even if SWAPDB runs while it is being taken', () => {
  const client = new MachineClient();
  const { machine } = client;
  for (let at = 0; at < 5000; at += 1) run(machine, ['set', `key ${at}`, 'x'], plain, 7);
  run(machine, ['set', 'k', 'v', 'px', '1000'], plain, 2);
  run(machine, ['sadd', 's', 'a', 'b'], plain, 2);
  const expected = stateOf(machine);
  const snapshot = machine.beginSnapshot();
  run(machine, ['swapdb', '2', '7']);
  run(machine, ['set', 'k', 'changed'], plain, 7);
  run(machine, ['set', 'new', 'database'], plain, 9);
  run(machine, ['flushdb'], plain, 2);
  const restored = restore(slicesOf(snapshot, 1000));
  assert.deepEqual(stateOf(restored), expected);
  assert.deepEqual(stateOf(restore(slicesOf(machine.beginSnapshot(), 1000))), stateOf(machine));
});

test('a log entry records its database number, and omits it for database 0', () => {
  const spec = findCommand('del');
  assert.ok(spec);
  const inFirst = encodeCommand({ spec, args: ['k'], database: 0 }, plain);
  assert.equal(inFirst, encodeCommand({ spec, args: ['k'] }, plain));
  assert.equal(inFirst.charCodeAt(0), 1);
  const other = decodeCommand(encodeCommand({ spec, args: ['k'], database: 15 }, plain));
  assert.deepEqual([other.database, other.args], [15, ['k']]);
  const commands = [1, 1, 0].map((database) => ({ spec, args: ['k'], database }));
  const { args, database } = joinCommands({ watched: [], commands });
  assert.equal(database, 1);
  assert.deepEqual(args.join(' '), '0 2 del k 2 del k 2 select 0 2 del k');
});
