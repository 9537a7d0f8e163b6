/** Tests the keyspace events of write commands, and what they cost. test/product/redis compares more with a real Redis. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allCommands, KeyEvents } from '../../../src/core/kv/index.ts';
import { eventCases } from './event-cases.ts';
import { eventsOf } from './keyspace-events.ts';
import { MachineClient, passTime } from './transcript.ts';

test('each write command emits the same keyspace events as Redis, in the same order', () => {
  const client = new MachineClient();
  assert.deepEqual(
    eventCases.map(({ words }) => ({ words, events: eventsOf(client, [words]) })),
    eventCases,
  );
});

test('every Redis command that writes keys has a keyspace event test case', () => {
  const tried = new Set(eventCases.map(({ words }) => words[0]));
  const untried = [...allCommands()].filter(
    ({ name, kind, since, group }) =>
      kind === 'write' && since && group !== 'scripting' && !tried.has(name),
  );
  assert.deepEqual(
    untried.map(({ name }) => name),
    [],
  );
});

test('overwriting an expired key that has not been removed yet still emits `expired`', () => {
  const client = new MachineClient();
  // Each log entry removes at most 100 expired keys, oldest first.
  for (let at = 0; at < 300; at += 1) client.run(['set', `k${at}`, '', 'px', '1']);
  client.run(['set', 'late', '', 'px', '2']);
  passTime(client.machine, 5);
  assert.deepEqual(
    eventsOf(client, [['rpush', 'late', 'a']]).filter((event) => event.endsWith('late')),
    ['x expired late', 'n new late', 'l rpush late'],
  );
});

/** If the event name were looked up for each key, this many keys would take minutes. */
const keyCount = 100_000;

test('MSET and DEL of 100,000 keys emit the keyspace events `new`, `set` and `del` once per key', () => {
  const client = new MachineClient();
  const names = new Map<string, number>();
  client.machine.keyspace.events = new KeyEvents(({ name }) =>
    names.set(name, (names.get(name) ?? 0) + 1),
  );
  const keys = Array.from({ length: keyCount }, (_, at) => `k${at}`);
  client.run(['mset', ...keys.flatMap((key) => [key, ''])]);
  client.run(['del', ...keys, ...keys]);
  assert.deepEqual(Object.fromEntries(names), { new: keyCount, set: keyCount, del: keyCount });
});
