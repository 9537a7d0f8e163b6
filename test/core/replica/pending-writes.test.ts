/** Unit tests of the table in which a leader keeps the client writes that are waiting for their reply. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findCommand } from '../../../src/core/kv/index.ts';
import type { Entry, LogIndex, Term } from '../../../src/core/raft/index.ts';
import { PendingWrites } from '../../../src/core/replica/pending-writes.ts';
import type { Request } from '../../../src/core/replica/request.ts';
import { entriesOf } from '../raft/node.ts';
import { connection } from './replica-node.ts';

const term = 1 as Term;

function request(): Request {
  const spec = findCommand('set');
  assert.ok(spec);
  return { command: { spec, args: ['k', 'v'] }, client: connection(), session: null };
}

/** Returns a table of five waiting writes at the log indexes 1 to 5, which time out at 100 ms, 200 ms and so on. */
function five() {
  const writes = new PendingWrites();
  const requests = [1, 2, 3, 4, 5].map(() => request());
  for (const [at, one] of requests.entries()) {
    writes.add(one, (at + 1) as LogIndex, term, (at + 1) * 100);
  }
  return { writes, requests, entries: entriesOf([1, 1, 1, 1, 1]) };
}

test("PendingWrites.take(entry) returns the entry's client request, or null if the entry is taken twice or out of order", () => {
  const { writes, requests, entries } = five();
  const [first, second] = entries as [Entry, Entry];
  assert.equal(writes.take(second), null);
  assert.equal(writes.take(first), requests[0]);
  assert.equal(writes.take(first), null);
  assert.equal(writes.take(second), requests[1]);
  assert.equal(writes.size, 3);
});

test('PendingWrites.take(entry) returns the right client request for each of 30,000 log entries, or null if the entry has none', () => {
  const writes = new PendingWrites();
  const entries = entriesOf(Array.from({ length: 30_000 }, () => 1));
  for (const [at, entry] of entries.entries()) {
    const one = request();
    if (at % 3 > 0) writes.add(one, entry.index, term, at);
    const [taken, expected] = [writes.take(entry), at % 3 > 0 ? one : null];
    assert.equal(taken, expected);
  }
  assert.equal(writes.size, 0);
  assert.equal(writes.nextDeadlineMs, Number.POSITIVE_INFINITY);
});

test('PendingWrites.take(entry) returns null for an entry with the index of a pending write but a different term', () => {
  const { writes } = five();
  const [other] = entriesOf([2], 3);
  assert.equal(writes.take(other as Entry), null);
  assert.equal(writes.size, 5);
});

test('PendingWrites.visit(index) yields the pending writes at or after that log index, newest first', () => {
  const { writes, entries } = five();
  writes.take(entries[0] as Entry);
  const visited = (from: number) => {
    const indexes: number[] = [];
    writes.visit(from as LogIndex, (_request, index) => indexes.push(index));
    return indexes;
  };
  assert.deepEqual(visited(4), [5, 4]);
  assert.deepEqual(visited(1), [5, 4, 3, 2]);
});

test('PendingWrites.takeExpired() returns each write once its deadline has passed, oldest first', () => {
  const { writes, requests } = five();
  const all = requests.map((one, at) => ({ request: one, index: at + 1 }));
  assert.deepEqual(writes.takeExpired(99), []);
  assert.deepEqual(writes.takeExpired(300), all.slice(0, 3));
  assert.deepEqual(writes.takeExpired(300), []);
  assert.deepEqual(writes.takeAll(), all.slice(3));
  assert.equal(writes.size, 0);
});
