/**
 * Tests key expiry: the commands that set TTLs, and when keys expire. Keys expire by the timestamps in log entries (log
 * time), not by a node's own clock.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { dated, passTime, play, run, show } from './transcript.ts';

test('a key expires exactly when its TTL, in seconds or milliseconds, has elapsed', () => {
  play(`
    > set a 1 EX 2
    OK
    > set b 1 px 1999
    OK
    > ttl a
    (integer) 2
    > pttl b
    (integer) 1999
    + 1998
    > get b
    "1"
    > pttl a
    (integer) 2
    + 1
    > get b
    (nil)
    > get a
    "1"
    + 1
    > exists a b
    (integer) 0
    > dbsize
    (integer) 0
  `);
});

test('write commands such as SET NX, INCR and DEL treat an expired key as missing', () => {
  play(`
    > mset a 1 b 1 c 1 d 1 e 1
    OK
    > pexpire a 5
    (integer) 1
    > pexpire b 5
    (integer) 1
    > pexpire c 5
    (integer) 1
    > pexpire d 5
    (integer) 1
    > pexpire e 5
    (integer) 1
    + 5
    > set a 2 xx get
    (nil)
    > incr b
    (integer) 1
    > append c x
    (integer) 1
    > set d 2 nx
    OK
    > del e
    (integer) 0
    > persist e
    (integer) 0
    > expire e 1
    (integer) 0
    > mget a b c d e
    [(nil), "1", "x", "2", (nil)]
    > ttl b
    (integer) -1
  `);
});

test('TTL and PTTL distinguish a key without an expiry from a missing key', () => {
  play(`
    > set k v
    OK
    > ttl k
    (integer) -1
    > pttl k
    (integer) -1
    > ttl z
    (integer) -2
    > pttl z
    (integer) -2
    > pexpire k 1499
    (integer) 1
    > ttl k
    (integer) 1
    > pexpire k 1500
    (integer) 1
    > ttl k
    (integer) 2
  `);
});

test('EXPIRE changes a TTL, PERSIST removes it, and a TTL of zero or less deletes the key', () => {
  play(`
    > set k v
    OK
    > persist k
    (integer) 0
    > expire k 10
    (integer) 1
    > expire k 20
    (integer) 1
    > pttl k
    (integer) 20000
    > persist k
    (integer) 1
    > ttl k
    (integer) -1
    + 30000
    > get k
    "v"
    > pexpire k 0
    (integer) 1
    > get k
    (nil)
    > set k v
    OK
    > expire k -7
    (integer) 1
    > dbsize
    (integer) 0
    > expire k 1
    (integer) 0
  `);
});

test('SET and MSET remove the TTL, while KEEPTTL, INCR and APPEND keep it', () => {
  play(`
    > set k 1 px 100
    OK
    > incr k
    (integer) 2
    > append k 0
    (integer) 2
    > set k 3 keepttl
    OK
    > pttl k
    (integer) 100
    > set k 4 nx
    (nil)
    > pttl k
    (integer) 100
    > set k 5
    OK
    > ttl k
    (integer) -1
    > set k 6 keepttl get
    "5"
    > ttl k
    (integer) -1
    > pexpire k 100
    (integer) 1
    > mset k 7
    OK
    > ttl k
    (integer) -1
  `);
});

/** In these examples, the state machine's clock starts at Unix time 1,700,000,000. */
test('absolute expiry times (EXAT, PXAT, PEXPIREAT) agree with PTTL and EXPIRETIME', () => {
  play(`
    > set k v exat 1700000010
    OK
    > pttl k
    (integer) 10000
    > expiretime k
    (integer) 1700000010
    + 4000
    > pttl k
    (integer) 6000
    > pexpiretime k
    (integer) 1700000010000
    > pexpireat k 1700000010500 lt
    (integer) 0
    > pexpireat k 1700000010500 gt
    (integer) 1
    > expiretime k
    (integer) 1700000011
    > getex k pxat 1700000009001
    "v"
    > pttl k
    (integer) 5001
    > expireat k 1700000020 nx
    (integer) 0
    + 5001
    > expiretime k
    (integer) -2
    > set k v
    OK
    > pexpiretime k
    (integer) -1
  `);
});

test('an absolute expiry time may be any 64-bit number of milliseconds', () => {
  play(`
    > set k v pxat 9223372036854775807
    OK
    > pexpireat k 9223372036854770000
    (integer) 1
    > expireat k 9223372036854775
    (integer) 1
    > expireat k 9223372036854776
    (error) ERR invalid expire time in 'expireat' command
    > exists k
    (integer) 1
  `);
});

test('an absolute expiry time in the past deletes the key', () => {
  play(`
    > set k v exat 1
    OK
    > dbsize
    (integer) 0
    > set k v
    OK
    > set k w nx exat 1
    (nil)
    > set k w xx get pxat 1700000000000
    "v"
    > exists k
    (integer) 0
    > set k v
    OK
    > getex k exat 1
    "v"
    > exists k
    (integer) 0
    > set k v
    OK
    > pexpireat k -9223372036854775808
    (integer) 1
    > expireat k 1
    (integer) 0
  `);
});

test('a script can read TIME and use it to set an absolute expiry time', () => {
  const machine = newMachine();
  const script = `
    local seconds = redis.call('time')[1]
    redis.call('set', 'k', 'v', 'exat', seconds + 5)
    return {seconds, redis.call('expiretime', 'k'), redis.call('pttl', 'k')}`;
  const shown = show(run(machine, ['eval', script, '0'], dated));
  assert.equal(shown, '["1700000000", (integer) 1700000005, (integer) 5000]');
  assert.match(show(run(machine, ['eval', script, '0'])), /has no date/);
});

test('an invalid expiry argument is rejected and leaves the key unchanged', () => {
  const notAnInteger = '(error) ERR value is not an integer or out of range';
  const syntaxError = '(error) ERR syntax error';
  const invalid = (name: string) => `(error) ERR invalid expire time in '${name}' command`;
  const noDate = '(error) ERR the time of this cluster has no date; use a lifetime';
  const replies = {
    'set k v ex': syntaxError,
    'set k v ex 1 px 1': syntaxError,
    'set k v keepttl ex 1': syntaxError,
    'set k v px 1 keepttl': syntaxError,
    'set k v ex soon': notAnInteger,
    'set k v px 1.5': notAnInteger,
    'set k v ex 0': invalid('set'),
    'set k v px -1': invalid('set'),
    'set k v ex 9223372036854775807': invalid('set'),
    'set k v exat 1700000000': noDate,
    'set k v PXAT 1700000000000': noDate,
    'getex k exat 1700000000': noDate,
    'expireat k 1700000000': noDate,
    'expire k soon': notAnInteger,
    'expire k 9223372036854775807': invalid('expire'),
    'pexpire k 9007199254740993': invalid('pexpire'),
    'expire k': "(error) ERR wrong number of arguments for 'expire' command",
  };
  const machine = newMachine();
  machine.store.set('k', 'before');
  for (const [line, reply] of Object.entries(replies)) {
    assert.equal(show(run(machine, line.split(' '))), reply, line);
  }
  assert.deepEqual([machine.store.get('k'), machine.store.deadlineMs('k')], ['before', null]);
});

test('when 1,000 keys expire together, they disappear immediately but their memory is freed gradually', () => {
  const machine = newMachine();
  const keys = Array.from({ length: 1000 }, (_, at) => `key ${at}`);
  for (const key of keys) run(machine, ['set', key, 'v', 'px', '10']);
  const usedBytes = machine.store.usedBytes;
  passTime(machine, 10);
  assert.deepEqual([machine.store.size, [...machine.store.keys()].length], [0, 0]);
  assert.equal(show(run(machine, ['exists', ...keys])), '(integer) 0');
  assert.ok(machine.store.usedBytes > usedBytes / 2 && machine.store.usedBytes < usedBytes);
  const restored = restore(slicesOf(machine.beginSnapshot(), 100));
  for (let round = 0; round < 8; round += 1) {
    for (const each of [machine, restored]) passTime(each, 0);
    assert.equal(restored.store.usedBytes, machine.store.usedBytes);
    assert.ok(machine.store.usedBytes > 0);
  }
  for (const each of [machine, restored]) {
    passTime(each, 0);
    assert.equal(each.store.usedBytes, 0);
  }
});

test('FLUSHALL also removes the TTLs of the flushed keys', () => {
  const machine = newMachine();
  run(machine, ['set', 'k', 'v', 'px', '10']);
  run(machine, ['flushall']);
  run(machine, ['set', 'k', 'w']);
  passTime(machine, 10);
  assert.equal(machine.store.get('k'), 'w');
});

/** A simple, slow model of keys with deadlines. */
class Model {
  readonly #deadlines = new Map<string, number>();

  set(key: string, deadlineMs: number): void {
    this.#deadlines.set(key, deadlineMs);
  }

  keysAt(nowMs: number): string[] {
    for (const [key, deadlineMs] of this.#deadlines) {
      if (deadlineMs <= nowMs) this.#deadlines.delete(key);
    }
    return [...this.#deadlines.keys()].sort();
  }
}

const key = fc.nat(300).map((at) => `${at}`);
const action = fc.oneof(
  { weight: 30, arbitrary: fc.record({ key, lifetimeMs: fc.integer({ min: 1, max: 200 }) }) },
  { weight: 10, arbitrary: fc.record({ key, lifetimeMs: fc.constant(0) }) },
  { weight: 1, arbitrary: fc.record({ passedMs: fc.nat(100) }) },
);

test('after random PEXPIRE calls and time steps, exactly the unexpired keys exist', async () => {
  await fc.assert(
    fc.property(fc.array(action, { size: 'max', maxLength: 400 }), (actions) => {
      const machine = newMachine();
      const model = new Model();
      for (const given of actions) {
        if ('passedMs' in given) {
          passTime(machine, given.passedMs);
          const keys = [...machine.store.keys()].sort();
          assert.deepEqual(keys, model.keysAt(machine.logTimeMs));
          assert.equal(machine.store.size, keys.length);
        } else {
          run(machine, ['set', given.key, 'v']);
          run(machine, ['pexpire', given.key, `${given.lifetimeMs}`]);
          model.set(given.key, machine.logTimeMs + given.lifetimeMs);
        }
      }
      const restored = restore(slicesOf(machine.beginSnapshot(), 500));
      passTime(machine, 1000);
      passTime(restored, 1000);
      assert.deepEqual(stateOf(restored), stateOf(machine));
    }),
  );
});
