/** Tests the ledger, a node's shared-memory record of what happened to its latest log entries. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Ledger, ledgerEntriesMin, ringEntriesMax } from '../../../src/core/control/index.ts';

/** Records the steps of an entry that a leader has proposed, synced, committed and applied. */
function markAllSteps(ledger: Ledger, index: number): void {
  for (const kind of ['proposed', 'synced', 'committed', 'applied'] as const) {
    ledger.mark(kind, index, index, index, 1, 0b111);
  }
}

test('a node remembers when each of its latest 10,000 log entries was proposed, synced, committed and applied', () => {
  const ledger = new Ledger();
  assert.equal(ledger.read(1).firstIndex, Number.POSITIVE_INFINITY);
  const last = 3 * ledgerEntriesMin;
  for (let index = 1; index <= last; index += 1) markAllSteps(ledger, index);
  const { firstIndex } = ledger.read(last);
  assert.ok(firstIndex > 1 && firstIndex <= last - ledgerEntriesMin + 1);
  for (const index of [firstIndex + 1, last]) {
    const kinds = ledger.read(index).marks.map(({ kind }) => kind);
    assert.deepEqual(kinds, ['proposed', 'synced', 'committed', 'applied']);
  }
  assert.deepEqual(ledger.read(1).marks, []);
});

test('recording that log entries 5 to 900 were received updates the history of those entries only', () => {
  const ledger = new Ledger();
  ledger.mark('received', 5, 900, 12.5, 3);
  const mark = { kind: 'received', from: 5, to: 900, atMs: 12.5, term: 3, nodes: 0 };
  assert.deepEqual(ledger.read(5).marks, [mark]);
  assert.deepEqual(ledger.read(900).marks, [mark]);
  assert.deepEqual(ledger.read(901).marks, []);
});

test("a log entry's client and reply can be recorded through one view of shared memory and read through another", () => {
  const ledger = new Ledger();
  const other = new Ledger(ledger.memory);
  other.mark('proposed', 1, 2, 1, 1);
  other.setClient(2, 50_000);
  assert.deepEqual(ledger.read(2).client, { port: 50_000, reply: null });
  other.setReply(2, 'integer');
  assert.deepEqual(ledger.read(2).client, { port: 50_000, reply: 'integer' });
  assert.equal(ledger.read(1).client, null);
});

test('a node forgets which client wrote a log entry after 16,384 newer entries', () => {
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

test('the history of an overwritten log entry still shows its command and the client that sent it', () => {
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

test("a log entry's history records its loss in a restart only once, even after a second restart", () => {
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
