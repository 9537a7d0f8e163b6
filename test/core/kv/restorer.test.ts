/** Tests that a snapshot is restored however it is sliced, and that a corrupt one is rejected. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LetoError } from '../../../src/core/base/errors.js';
import { StateMachine } from '../../../src/core/kv/index.js';
import { fc } from '../../helpers/fast-check.js';
import { usedHeapBytes } from './heap.js';
import { apply, restore, slicesOf, stateOf, step } from './machine-state.js';
import { run } from './transcript.js';

/** Generates the snapshot of a random state, as one string. */
const whole = fc.array(step, { maxLength: 30 }).map((steps) => {
  const machine = new StateMachine();
  for (const write of steps) apply(machine, write);
  return slicesOf(machine.beginSnapshot(), 1_000_000).join('');
});

const damaged = { code: 'LETO_DATA_DAMAGED' };

test('a snapshot restores the same state wherever its bytes are split into chunks', () => {
  fc.assert(
    fc.property(whole, fc.array(fc.nat()), (data, places) => {
      const cuts = places.map((at) => at % data.length).sort((a, b) => a - b);
      const slices = [0, ...cuts].map((from, at) => data.slice(from, cuts[at] ?? data.length));
      const expected = stateOf(restore([data]));
      assert.deepEqual(stateOf(restore(slices)), expected);
      assert.deepEqual(stateOf(restore([...data])), expected);
    }),
  );
});

test('a snapshot truncated at any position is rejected', () => {
  fc.assert(
    fc.property(whole, fc.nat(), (data, at) => {
      assert.throws(() => restore([data.slice(0, at % data.length)]), damaged);
    }),
  );
});

test('a snapshot with trailing bytes is rejected', () => {
  fc.assert(
    fc.property(whole, fc.nat(255), (data, extra) => {
      assert.throws(() => restore([data, String.fromCharCode(extra)]), damaged);
      assert.throws(() => restore([data + String.fromCharCode(extra)]), damaged);
    }),
  );
});

test('restoring a snapshot never ignores flipped bits: it either fails or produces a different state', () => {
  fc.assert(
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

test('random bytes are rejected as a snapshot', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
      assert.throws(() => restore([String.fromCharCode(...bytes)]), { code: /^LETO_DATA_/ });
    }),
  );
});

/** Encodes values as length-prefixed fields, as in a snapshot. */
function fields(...texts: readonly (string | number)[]): string {
  return texts.map((text) => String.fromCharCode(`${text}`.length) + text).join('');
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

test('status, integer, error, bulk and nil replies that are cached for retries survive a snapshot', () => {
  const machine = new StateMachine();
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
  const source = new StateMachine();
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
