/** States that commands could make but no snapshot could restore. any-commands.test.ts looks for more of them. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueBytesMax } from '../../../src/core/base/index.js';
import { encodeBytes } from '../../../src/core/kv/encoding/entry-fields.js';
import { StateMachine } from '../../../src/core/kv/index.js';
import { encodeReply } from '../../../src/node/resp/index.js';
import { inTransaction } from '../fuzz/command-drawer.js';
import { forgedCounters } from '../fuzz/command-words.js';
import type { Words } from '../fuzz/fuzz-target.js';
import { restore, slicesOf, stateOf } from './machine-state.js';
import { plain, run, show } from './transcript.js';

const inSession = { ...plain, session: { id: 'me', serial: 1 } };

/** Returns the reply that a client gets, which it must get again from the session in a restored snapshot. */
function keptReply(machine: StateMachine, words: Words): string {
  const sent = encodeReply(run(machine, words, inSession), 2);
  const restored = restore(slicesOf(machine.beginSnapshot(), 65_536));
  assert.deepEqual(stateOf(restored), stateOf(machine));
  assert.equal(encodeReply(run(restored, words, inSession), 2), sent);
  return sent;
}

function snapshotOf(...fields: readonly (string | number)[]): string[] {
  return fields.map((field) => encodeBytes(`${field}`));
}

test('the estimate of a forged HyperLogLog is sent and kept as an integer of 64 bits', () => {
  const replies = forgedCounters.map((counter) => {
    const machine = new StateMachine();
    run(machine, ['set', 'h', counter]);
    return keptReply(machine, inTransaction([['pfcount', 'h']]));
  });
  assert.equal(replies[0], '*1\r\n:-9223372036854775808\r\n');
  assert.match(replies[1] ?? '', /^\*1\r\n:3\d{18}\r\n$/);
});

test('a counter of a stream beyond 64 bits wraps around for clients, and is kept', () => {
  const machine = new StateMachine();
  for (const line of [
    'xadd x 1 a b',
    'xsetid x 1 entriesadded 9223372036854775807',
    'xadd x 2 a b',
  ])
    run(machine, line.split(' '));
  const reply = keptReply(machine, inTransaction([['xinfo', 'stream', 'x']]));
  assert.match(reply, /entries-added\r\n:-9223372036854775808\r\n/);
});

test('a session keeps only the start of an error that quotes a whole value', () => {
  const machine = new StateMachine();
  const words = ['xclaim', 'x', 'g'.repeat(valueBytesMax), 'c', '0', '1'];
  assert.match(keptReply(machine, words), /^-NOGROUP/);
  assert.ok(slicesOf(machine.beginSnapshot(), 65_536).join('').length < 10_000);
});

test('a snapshot in which an earlier version has kept such an error opens', () => {
  const error = `-NOGROUP ${'g'.repeat(valueBytesMax)}`;
  const { sessions } = restore(snapshotOf(1, 5, 1, 'me', 1, 5, error, 0));
  assert.equal(sessions.has('me'), true);
});

test('the errors of a transaction count when a session decides whether to keep its reply', () => {
  const failing = ['xclaim', 'x', 'g'.repeat(60_000_000), 'c', '0', '1'];
  const { sessions } = new StateMachine();
  const error = run(new StateMachine(), failing);
  const reply = { type: 'array', items: Array.from({ length: 10 }, () => error) } as const;
  sessions.runOnce(inSession.session, 0, () => reply);
  assert.match(show(sessions.runOnce(inSession.session, 0, () => reply)), /too long to keep/);
});

test('a subcommand of SCRIPT that every object has as a property is unknown', () => {
  const reply = keptReply(new StateMachine(), inTransaction([['script', 'constructor']]));
  assert.match(reply, /unknown subcommand 'constructor'/);
});

test('the distance to the opposite side of the earth is a number', () => {
  const machine = new StateMachine();
  run(machine, 'geoadd g 155 56 a'.split(' '));
  const search = 'georadius g -24.999998649025994 -55.99999895316447 30000 km storedist d';
  keptReply(machine, search.split(' '));
  assert.match(show(run(machine, ['zscore', 'd', 'a'])), /^"20020\.73/);
});

test('where an earlier version has stored no number for it, the member opens as the farthest', () => {
  const set = ['d', '', 'zset', 1, 'listpack', 4, 'a', '-nan', 'b', 5, 0];
  const machine = restore(snapshotOf(4, 0, 1, 0, 0, 0, 1, ...set));
  assert.equal(show(run(machine, 'zrange d 0 -1 withscores'.split(' '))), '["b", "5", "a", "inf"]');
});
