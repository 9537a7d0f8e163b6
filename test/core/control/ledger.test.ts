/** The ledger of a node: what it keeps, for how long, and what another thread reads of it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Ledger, ledgerEntriesMin, ringEntriesMax } from '../../../src/core/control/index.js';

/** Keeps an entry as a leader does that has written, committed and applied it. */
function keepWhole(ledger: Ledger, index: number): void {
  for (const kind of ['proposed', 'synced', 'committed', 'applied'] as const) {
    ledger.mark(kind, index, index, index, 1, 0b111);
  }
}

test('a ledger knows at least the latest 10,000 entries, and says from where on', () => {
  const ledger = new Ledger();
  assert.equal(ledger.read(1).firstIndex, Number.POSITIVE_INFINITY);
  const last = 3 * ledgerEntriesMin;
  for (let index = 1; index <= last; index += 1) keepWhole(ledger, index);
  const { firstIndex } = ledger.read(last);
  assert.ok(firstIndex > 1 && firstIndex <= last - ledgerEntriesMin + 1);
  for (const index of [firstIndex + 1, last]) {
    const kinds = ledger.read(index).marks.map(({ kind }) => kind);
    assert.deepEqual(kinds, ['proposed', 'synced', 'committed', 'applied']);
  }
  assert.deepEqual(ledger.read(1).marks, []);
});

test('one mark is about all entries that share their fate', () => {
  const ledger = new Ledger();
  ledger.mark('received', 5, 900, 12.5, 3);
  const mark = { kind: 'received', from: 5, to: 900, atMs: 12.5, term: 3, nodes: 0 };
  assert.deepEqual(ledger.read(5).marks, [mark]);
  assert.deepEqual(ledger.read(900).marks, [mark]);
  assert.deepEqual(ledger.read(901).marks, []);
});

test('another thread sees the same ledger, also after the first one is gone', () => {
  const ledger = new Ledger();
  const other = new Ledger(ledger.memory);
  other.mark('proposed', 1, 2, 1, 1);
  other.setClient(2, 50_000);
  assert.deepEqual(ledger.read(2).client, { port: 50_000, reply: null });
  other.setReply(2, 'integer');
  assert.deepEqual(ledger.read(2).client, { port: 50_000, reply: 'integer' });
  assert.equal(ledger.read(1).client, null);
});

test('later entries take the places of clients, and have none of their own at first', () => {
  const ledger = new Ledger();
  const places = 2 ** 14;
  ledger.setClient(places - 1, 1);
  ledger.setClient(places, 2);
  ledger.setClient(5, 5);
  ledger.clearClients(2 * places - 1, 2 * places);
  assert.equal(ledger.read(2 * places - 1).client, null);
  assert.equal(ledger.read(2 * places).client, null);
  assert.equal(ledger.read(5).client?.port, 5);
  ledger.mark('proposed', 5, places + 4, 0);
  assert.equal(ledger.read(5).client?.port, 5);
  ledger.mark('proposed', places + 5, places + 5, 0);
  assert.equal(ledger.read(5).client, null, 'a newer entry may have its place');
  ledger.clearClients(1, 10 * places);
  assert.equal(ledger.read(5).client, null);
});

test('a dropped entry keeps its command and its client, whatever takes its place', () => {
  const ledger = new Ledger();
  ledger.setClient(7, 50_000);
  ledger.keepDropped(7, 1, 'SET k v');
  ledger.clearClients(7, 7);
  ledger.keepDropped(7, 2, `SET k ${'v'.repeat(1000)}`);
  const [first, second] = ledger.read(7).dropped;
  assert.deepEqual(first, { term: 1, command: 'SET k v', client: { port: 50_000, reply: null } });
  assert.equal(second?.client, null);
  assert.ok((second?.command.length ?? 0) < 300, 'a long command is cut');
  for (let index = 100; index < 100 + ringEntriesMax; index += 1) ledger.keepDropped(index, 1, 'x');
  assert.deepEqual(ledger.read(7).dropped, []);
});

test('a life that lacks entries keeps them with their commands and clients, each once', () => {
  const ledger = new Ledger();
  for (const index of [5, 6]) {
    ledger.setClient(index, 50_000 + index);
    ledger.keepLatest(index, 1, `SET k ${index}`);
  }
  ledger.setReply(6, 'simple');
  assert.deepEqual(ledger.read(6).latest?.command, 'SET k 6');
  ledger.keepLost(6);
  assert.equal(ledger.droppedCount, 0);
  ledger.keepLost(5);
  ledger.clearClients(6, 6);
  ledger.keepLost(5);
  assert.equal(ledger.droppedCount, 1);
  const client = { port: 50_006, reply: 'simple' };
  assert.deepEqual(ledger.read(6).dropped, [{ term: 1, command: 'SET k 6', client }]);
});
