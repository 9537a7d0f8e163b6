/** WATCH and EXEC on a state machine, without a connection. */

import assert from 'node:assert/strict';
import { KeyWatch, type StateMachine, type WatchedKey } from '../../../src/core/kv/index.ts';
import { plain, run } from './transcript.ts';

export function takeFingerprint(machine: StateMachine, key: string, database = 0): WatchedKey {
  const reply = run(machine, ['fingerprint', key], plain, database);
  const [item] = reply.type === 'array' ? reply.items : [];
  assert.ok(item?.type === 'bulk');
  return { key, fingerprint: item.bytes };
}

/** Watches a key as a connection to this machine's node does. */
export function watchKey(machine: StateMachine, key: string, database = 0): KeyWatch {
  const watch = new KeyWatch(machine.keyspace, database, key);
  watch.begin(takeFingerprint(machine, key, database).fingerprint);
  return watch;
}

/** Applies a transaction that changes nothing, and returns whether the watched keys aborted it. */
export function aborts(machine: StateMachine, ...watched: readonly WatchedKey[]): boolean {
  const pairs = watched.flatMap(({ key, fingerprint }) => [key, fingerprint]);
  const reply = run(machine, ['transaction', `${watched.length}`, ...pairs, '1', 'dbsize']);
  assert.notEqual(reply.type, 'error');
  return reply.type === 'null';
}
