/**
 * Regression tests for unusual states that commands can create and snapshots must restore.
 * any-commands.test.ts searches for more of them.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueBytesMax } from '../../../src/core/base/index.ts';
import { encodeBytes } from '../../../src/core/kv/encoding/entry-fields.ts';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { inTransaction } from '../fuzz/command-generator.ts';
import { forgedCounters } from '../fuzz/command-words.ts';
import type { Words } from '../fuzz/fuzz-target.ts';
import { restore, slicesOf, stateOf } from './machine-state.ts';
import { plain, run, show } from './transcript.ts';

const inSession = { ...plain, session: { id: 'me', serial: 1 } };

/**
 * Runs a command in a session and returns its reply. Asserts that a retry gets the same reply after
 * a snapshot and restore.
 */
function cachedReply(machine: StateMachine, words: Words): string {
  const sent = encodeReply(run(machine, words, inSession), 2);
  const restored = restore(slicesOf(machine.beginSnapshot(), 65_536));
  assert.deepEqual(stateOf(restored), stateOf(machine));
  assert.equal(encodeReply(run(restored, words, inSession), 2), sent);
  return sent;
}

function snapshotOf(...fields: readonly (string | number)[]): string[] {
  return fields.map((field) => encodeBytes(`${field}`));
}

test('PFCOUNT returns a 64-bit integer for a forged HyperLogLog, and a retry after a snapshot restore gets the same reply', () => {
  const replies = forgedCounters.map((counter) => {
    const machine = newMachine();
    run(machine, ['set', 'h', counter]);
    return cachedReply(machine, inTransaction([['pfcount', 'h']]));
  });
  assert.equal(replies[0], '*1\r\n:-9223372036854775808\r\n');
  assert.match(replies[1] ?? '', /^\*1\r\n:3\d{18}\r\n$/);
});

test("a stream's entries-added counter wraps around at 64 bits in replies, and survives a snapshot", () => {
  const machine = newMachine();
  for (const line of [
    'xadd x 1 a b',
    'xsetid x 1 entriesadded 9223372036854775807',
    'xadd x 2 a b',
  ])
    run(machine, line.split(' '));
  const reply = cachedReply(machine, inTransaction([['xinfo', 'stream', 'x']]));
  assert.match(reply, /entries-added\r\n:-9223372036854775808\r\n/);
});

test('a client session caches only the start of a huge error reply, so snapshots stay small', () => {
  const machine = newMachine();
  const words = ['xclaim', 'x', 'g'.repeat(valueBytesMax), 'c', '0', '1'];
  assert.match(cachedReply(machine, words), /^-NOGROUP/);
  assert.ok(slicesOf(machine.beginSnapshot(), 65_536).join('').length < 10_000);
});

test('a snapshot can be restored even if a client session in it holds an oversized error reply', () => {
  const error = `-NOGROUP ${'g'.repeat(valueBytesMax)}`;
  const { sessions } = restore(snapshotOf(1, 5, 1, 'me', 1, 5, error, 0));
  assert.equal(sessions.has('me'), true);
});

test('a retried command gets a "too long to keep" error if its first reply, an array of errors, was too large to cache', () => {
  const failing = ['xclaim', 'x', 'g'.repeat(60_000_000), 'c', '0', '1'];
  const { sessions } = newMachine();
  const error = run(newMachine(), failing);
  const reply = { type: 'array', items: Array.from({ length: 10 }, () => error) } as const;
  sessions.runOnce(inSession.session, 0, () => reply, latestRuleSet);
  assert.match(
    show(sessions.runOnce(inSession.session, 0, () => reply, latestRuleSet)),
    /too long to keep/,
  );
});

test("SCRIPT CONSTRUCTOR is rejected as an unknown subcommand, not mistaken for JavaScript's Object.prototype.constructor", () => {
  const reply = cachedReply(newMachine(), inTransaction([['script', 'constructor']]));
  assert.match(reply, /unknown subcommand 'constructor'/);
});

test('GEORADIUS STOREDIST stores a finite distance for a point on the opposite side of the earth', () => {
  const machine = newMachine();
  run(machine, 'geoadd g 155 56 a'.split(' '));
  const search = 'georadius g -24.999998649025994 -55.99999895316447 30000 km storedist d';
  cachedReply(machine, search.split(' '));
  assert.match(show(run(machine, ['zscore', 'd', 'a'])), /^"2\.002073/);
});

test('a NaN score in a snapshot from an older version is restored as infinity', () => {
  const set = ['d', '', 'zset', 1, 'listpack', 4, 'a', '-nan', 'b', 5, 0];
  const machine = restore(snapshotOf(4, 0, 1, 0, 0, 0, 1, ...set));
  assert.equal(show(run(machine, 'zrange d 0 -1 withscores'.split(' '))), '["b", "5", "a", "inf"]');
});
