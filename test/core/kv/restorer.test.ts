/** Tests that a snapshot is restored however it is sliced, and that a corrupt one is rejected. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/errors.ts';
import { encodeBytes } from '../../../src/core/kv/encoding/entry-fields.ts';
import { shardCount } from '../../../src/core/kv/hashing/shards.ts';
import { allRuleSets, type StateMachine } from '../../../src/core/kv/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { usedHeapBytes } from './heap.ts';
import { apply, restore, slicesOf, stateOf, step } from './machine-state.ts';
import { run, show } from './transcript.ts';

/** Generates the snapshot of a random state, as one string. The rule set determines its format. */
const whole = fc
  .tuple(fc.array(step, { maxLength: 30 }), fc.constantFrom(...allRuleSets))
  .map(([steps, { number }]) => {
    const machine = newMachine({ ruleSet: number });
    for (const write of steps) apply(machine, write);
    return slicesOf(machine.beginSnapshot(), 1_000_000).join('');
  });

const damaged = { code: 'LETO_DATA_DAMAGED' };

test('a snapshot restores the same state wherever its bytes are split into chunks', async () => {
  await fc.assert(
    fc.property(whole, fc.array(fc.nat()), (data, places) => {
      const cuts = places.map((at) => at % data.length).sort((a, b) => a - b);
      const slices = [0, ...cuts].map((from, at) => data.slice(from, cuts[at] ?? data.length));
      const expected = stateOf(restore([data]));
      assert.deepEqual(stateOf(restore(slices)), expected);
      assert.deepEqual(stateOf(restore([...data])), expected);
    }),
  );
});

test('a snapshot truncated at any position is rejected', async () => {
  await fc.assert(
    fc.property(whole, fc.nat(), (data, at) => {
      assert.throws(() => restore([data.slice(0, at % data.length)]), damaged);
    }),
  );
});

test('a snapshot with trailing bytes is rejected', async () => {
  await fc.assert(
    fc.property(whole, fc.nat(255), (data, extra) => {
      assert.throws(() => restore([data, String.fromCharCode(extra)]), damaged);
      assert.throws(() => restore([data + String.fromCharCode(extra)]), damaged);
    }),
  );
});

test('restoring a snapshot never ignores flipped bits: it either fails or produces a different state', async () => {
  await fc.assert(
    fc.property(whole, fc.nat(), fc.integer({ min: 1, max: 255 }), (data, place, bits) => {
      const at = place % data.length;
      const flipped = String.fromCharCode(data.charCodeAt(at) ^ bits);
      try {
        const machine = restore([data.slice(0, at) + flipped + data.slice(at + 1)]);
        assert.notDeepEqual(stateOf(machine), stateOf(restore([data])));
      } catch (error) {
        // LETO_DATA_FOREIGN is accepted too, because a corrupt version number makes the snapshot look as if a newer
        // release wrote it.
        const isRefusal =
          error instanceof LetoError && /^LETO_DATA_(DAMAGED|FOREIGN)$/.test(error.code);
        assert.ok(isRefusal, `${error}`);
      }
    }),
    { numRuns: 2000 },
  );
});

test('a snapshot is rejected if its header announces more data than the snapshot contains', () => {
  restore([fields(6, 10, 0, 0, 0, 0, 0, 0, 0, 1, 1, 0, 1, 'd', '', '', '')]);
  const claiming = fields(6, 10, 0, 1, 0, 0, 0, 0, 0, 1, 1, 0, 1, 'd', '', '', '');
  assert.throws(() => restore([claiming]), damaged);
});

test('random bytes are rejected as a snapshot', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
      assert.throws(() => restore([String.fromCharCode(...bytes)]), { code: /^LETO_DATA_/ });
    }),
  );
});

/** Encodes values as length-prefixed fields, as in a snapshot. */
function fields(...texts: readonly (string | number)[]): string {
  return texts.map((text) => encodeBytes(`${text}`)).join('');
}

test('a snapshot with malformed or inconsistent fields is rejected', () => {
  const wrong = [
    '\u0080'.repeat(20),
    '\u00ff\u00ff\u00ff\u00ff\u00ff',
    fields(2, 0, 0, 0),
    fields(1, '01', 0, 0),
    fields(1, '', 0, 0),
    fields(1, '1e3', 0, 0),
    fields(1, -1, 0, 0),
    fields(1, 2 ** 53, 0, 0),
    fields(1, 0, 10_001),
    fields(1, 5, 1, '', 1, 5, '+OK', 0),
    fields(1, 5, 2, 'me', 1, 5, '+OK', 'me', 1, 5, '+OK', 0),
    fields(1, 5, 1, 'me', 1, 6, '+OK', 0),
    fields(1, 5, 2, 'me', 1, 5, '+OK', 'you', 1, 4, '+OK', 0),
    fields(1, 5, 1, 'me', 1, 5, '', 0),
    fields(1, 5, 1, 'me', 1, 5, '?', 0),
    fields(1, 5, 1, 'me', 1, 5, '_ ', 0),
    fields(1, 5, 1, 'me', 1, 5, ':one', 0),
    fields(1, 0, 0, 2, 'key', '', 'value', 'key', '', 'value'),
    fields(1, 0, 0, 1, 'key', 'soon', 'value'),
  ];
  assert.equal(restore([fields(1, 5, 1, 'me', 1, 5, '+OK', 1, 'key', 9, 'value')]).store.size, 1);
  for (const data of wrong) assert.throws(() => restore([data]), damaged, JSON.stringify(data));
});

const spaced = (text: string) => fields(...text.split(' '));

/** Encodes a snapshot of version 4 with one collection. The fields of each part are separated by spaces. */
function withCollection(heading: string, ...parts: readonly string[]): string {
  const counted = parts.map((part) => fields(part.split(' ').length) + spaced(part));
  return fields(4, 0, 1, 0, 0, 0, 1, 'k', '') + spaced(heading) + counted.join('') + fields(0);
}

test('a snapshot is rejected if one field of a valid database, library, session or collection is made invalid', () => {
  const databases = (...numbers: number[]) =>
    fields(6, 0, 0, 0, 0, 0, 0, 0, 0, numbers.length) +
    numbers.map((number, at) => fields(number, 0, 1, `key ${at}`, '', '', 'value')).join('');
  const libraries = (name: string, descriptions: string) =>
    spaced(`7 0 0 0 0 0 2 a code 0 ${name} code 1 f ${descriptions} 0 0 0 0 0`);
  const session = (id: string, reply: string) => fields(1, 5, 1, id, 1, 5, reply, 0);
  const stream = (part: string) =>
    withCollection('stream 1 stream', 'e 1-0 2 f v', 'g group 1-0 1', 'c group ann 0', part);
  for (const [valid = '', ...invalid] of [
    [databases(1, 15), databases(0), databases(16), databases(1, 1)],
    [libraries('b', '1 text'), libraries('a', '1 text'), libraries('b', '2 text text')],
    [session('x'.repeat(256), '+OK'), session('x'.repeat(257), '+OK')],
    ['|2::12:(2', '|2::1', '|2::12:(x', '|x'].map((reply) => session('me', reply)),
    ['list 1 quicklist', 'list 0 quicklist', 'list 1 other', 'other 1 quicklist'].map((heading) =>
      withCollection(heading, 'a'),
    ),
    [withCollection('list 1 quicklist', 'a'), withCollection('list 1 quicklist')],
    ['e 1-1 2 f v', 'e 1-0 2 f v', 'e 1-1 3 f v', 'other'].map(stream),
    ['s 1-0 0-0 1', 's 1-0 0-0', 's 1-0 0-0 1 1', 's 1-0 0-0 x', 's x 0-0 1'].map(stream),
    ['g other 0-0 0', 'g group 0-0 0'].map(stream),
    ['c group bob 0', 'c group ann 0', 'c other bob 0'].map(stream),
    [
      'p group 1-0 ann 0 1',
      'p other 1-0 ann 0 1',
      'p group 1-0 bob 0 1',
      'p group 1-0 ann 0 1 1-0 ann 0 1',
    ].map(stream),
  ]) {
    restore([valid]);
    for (const data of invalid) assert.throws(() => restore([data]), damaged, JSON.stringify(data));
  }
});

test('the single and the grouped keys of a large database are restored from the snapshot versions 3 and 4', () => {
  const group = (key: string) => `\u0001\u0001${fields(key, 'grouped')}`;
  const emptyShards = fields(0, 0).repeat(shardCount - 1);
  for (const start of [
    fields(3, 0, 0, 0, 1, 'a', 70, 'single'),
    fields(4, 0, 0, 1, 0, 0, 1, 'a', 70, '', 'single'),
  ]) {
    const machine = restore([start, fields(2, '', group('b')), emptyShards]);
    assert.equal(show(run(machine, ['mget', 'a', 'b'])), '["single", "grouped"]');
    assert.equal(machine.store.deadlineMs('a'), 70);
    for (const invalid of [group('a'), group('b').slice(0, -1)])
      assert.throws(() => restore([start, fields(1, invalid), emptyShards]), damaged);
  }
});

test('status, integer, error, bulk and nil replies that are cached for retries survive a snapshot', () => {
  const machine = newMachine();
  machine.store.set('word', 'w\u0000\u00ff');
  const commands = ['set a 1', 'incr a', 'del a', 'incr word', 'set word x get', 'set b 1 xx'];
  const send = (to: StateMachine) =>
    commands.map((line) =>
      run(to, line.split(' '), { logTimeMs: 1, session: { id: line, serial: 1 } }),
    );
  const replies = send(machine);
  assert.deepEqual(
    replies.map(({ type }) => type),
    ['simple', 'integer', 'integer', 'error', 'bulk', 'null'],
  );
  assert.deepEqual(send(restore(slicesOf(machine.beginSnapshot(), 7))), replies);
});

test('a restored state machine does not keep the chunks of the snapshot in memory', () => {
  const beforeBytes = usedHeapBytes();
  const source = newMachine();
  const large = 'x'.repeat(1_000_000);
  for (let at = 0; at < 40; at += 1) {
    run(source, ['mset', `key ${at}`, `a value of its own ${at}`, `large ${at}`, large]);
  }
  const { store } = restore(slicesOf(source.beginSnapshot(), 4_000_000));
  source.store.clear();
  for (let at = 0; at < 40; at += 1) store.delete(`large ${at}`);
  const heapUsed = usedHeapBytes() - beforeBytes;
  assert.equal(store.size, 40);
  assert.ok(heapUsed < 15_000_000, `${heapUsed} bytes are used for ${store.usedBytes}`);
});
