/**
 * Tests entry histories, which tell what happened at one log index. A history is merged from the ledgers of all nodes:
 * each node's record of what it did with its latest entries.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type EntryHistory,
  entryHistoryInView,
  entryHistoryOf,
  foldTelemetry,
  Ledger,
  type LogEntryView,
  nodeEvidenceOf,
} from '../../../src/core/control/index.ts';
import type { LogIndex, Term } from '../../../src/core/raft/index.ts';
import { droppedHistory } from './example-history.ts';
import { clusterView, nodeView } from './fixtures.ts';

const voters = 0b111;
const [n1, n2, n3] = [0b001, 0b010, 0b100];

/** Three nodes, each with a ledger (its record of what happened to its log entries) that the test fills. */
class Scene {
  readonly n1 = new Ledger();
  readonly n2 = new Ledger();
  readonly n3 = new Ledger();
  /** The entry that each running node's log holds at the index under test. */
  readonly logs: Partial<Record<'n1' | 'n2' | 'n3', readonly [term: number, command: string]>> = {};

  history(index: number, ids: readonly ('n1' | 'n2' | 'n3')[] = ['n1', 'n2', 'n3']): EntryHistory {
    const accounts = ids.map((id) => {
      const [term, command] = this.logs[id] ?? [];
      const entry = command === undefined ? null : entryView(index, term ?? 0, command);
      return nodeEvidenceOf(nodeView(id), index, this[id].read(index), entry);
    });
    return entryHistoryOf(index, accounts, (atMs) => `${atMs} ms`);
  }
}

function entryView(index: number, term: number, command: string): LogEntryView {
  const position = { index: index as LogIndex, term: term as Term };
  return { ...position, command, committed: true, applied: true };
}

/** n1 appends an entry of term 1 at index 5 that no other node gets, and n2 commits another one. */
function sceneWithDroppedEntry(): Scene {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n1.setClient(5, 50_000);
  scene.n1.mark('synced', 5, 5, 11);
  scene.n2.mark('proposed', 5, 6, 30, 2, voters);
  scene.n3.mark('received', 5, 6, 31, 2, voters);
  scene.n2.mark('synced', 5, 6, 32);
  scene.n3.mark('synced', 5, 6, 33);
  scene.n2.mark('committed', 5, 6, 34, 2, n2 | n3);
  scene.logs.n2 = [2, 'no-op'];
  return scene;
}

test('the history of an entry that a deposed leader never replicated names the entry that replaced it, and explains why', () => {
  const scene = sceneWithDroppedEntry();
  scene.n1.mark('deposed', 5, 5, 29);
  scene.n1.mark('dropped', 5, 5, 40, 1);
  scene.n1.keepDropped(5, 1, 'SET k v');
  scene.n1.mark('received', 5, 6, 40, 2, voters);
  scene.n1.clearClients(5, 6);
  const { entries, note } = scene.history(5);
  assert.equal(note, null);
  const [lost, kept] = entries;
  assert.equal(lost?.title, 'entry 5 of term 1 was dropped: SET k v');
  assert.equal(kept?.title, 'entry 5 of term 2 is committed: no-op');
  assert.equal(lost?.client, '127.0.0.1:50000');
  assert.deepEqual(lost?.heldBy, ['n1']);
  assert.deepEqual(lost?.replacedBy, { term: 2, command: 'no-op' });
  assert.deepEqual(
    lost?.steps.map(({ at, text }) => `${at}: ${text}`),
    [
      '10 ms: n1 appended it as leader of term 1 for client 127.0.0.1:50000',
      '11 ms: n1 wrote it to disk',
      '29 ms: n1 lost its leadership, and answered UNCERTAIN: the write may or may not happen',
      "40 ms: n1 dropped it for the leader's entry of term 2: no-op",
    ],
  );
  assert.match(lost?.because ?? '', /only n1 held it, 1 of 3 voters, .*\(dissertation 3\.5\)/);
  assert.deepEqual(kept?.committedBy, ['n2', 'n3']);
});

test("a log entry's history shows the entry as dropped once a different entry is committed at its index", () => {
  const { entries } = sceneWithDroppedEntry().history(5);
  assert.deepEqual(
    entries.map(({ fate }) => fate),
    ['dropped', 'committed'],
  );
});

test("a log entry's history explains why the entry was overwritten although a majority stored it (dissertation 3.6.2)", () => {
  const scene = new Scene();
  for (const [id, at] of [
    ['n1', 10],
    ['n3', 12],
  ] as const) {
    scene[id].mark(id === 'n1' ? 'proposed' : 'received', 5, 5, at, 1, voters);
    scene[id].mark('synced', 5, 5, at + 1);
    scene[id].mark('dropped', 5, 5, 50, 1);
  }
  scene.n2.mark('proposed', 5, 5, 40, 3, voters);
  scene.n2.mark('committed', 5, 5, 60, 3, n2 | n1);
  const [replaced] = scene.history(5).entries;
  assert.equal(replaced?.fate, 'dropped');
  assert.match(
    replaced?.because ?? '',
    /n1 and n3 held it, 2 of 3 voters.*\(dissertation 3\.6\.2\)/,
  );
});

test('the history of an entry from an older term explains that a later entry committed it (dissertation 3.6.2)', () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n2.mark('received', 5, 5, 11, 1, voters);
  scene.n2.mark('proposed', 6, 6, 20, 2, voters);
  scene.n2.mark('committed', 5, 6, 30, 2, n2 | n3);
  const [entry] = scene.history(5).entries;
  const commit = entry?.steps.find(({ type }) => type === 'committed');
  assert.match(commit?.text ?? '', /n2 and n3 held it.*an entry of term 2 after it \(3\.6\.2\)/);
  assert.match(
    entry?.because ?? '',
    /committed indirectly.*leader of term 2.*later entry of its own term/,
  );
});

test('the history of a committed entry explains why no later leader can overwrite it', () => {
  const scene = sceneWithDroppedEntry();
  // n1 becomes leader of term 3 without knowing that entry 5 is already committed, so it records the commit again.
  scene.n1.mark('received', 5, 6, 40, 2, voters);
  scene.n1.mark('committed', 5, 7, 90, 3, n1 | n3);
  const because = (ids: readonly ('n1' | 'n2' | 'n3')[]) =>
    scene.history(5, ids).entries.at(-1)?.because ?? '';
  assert.match(
    because(['n1', 'n2', 'n3']),
    /^The leader of term 2 .*own term.*at least as up to date/,
  );
  scene.n3.mark('committed', 5, 6, 50, 2);
  assert.match(
    because(['n3']),
    /^A leader .*own term: this one, or a later one.*at least as up to date/,
  );
});

test('the history of an uncommitted entry says how many nodes hold it, and how many are needed to commit it', () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n1.mark('synced', 5, 5, 11);
  const [entry] = scene.history(5).entries;
  assert.equal(entry?.fate, 'pending');
  assert.match(entry?.because ?? '', /only n1 held it, 1 of 3 voters, and 2 are needed/);
});

test("a log entry's history explains that an entry can be stored on a majority and still be uncommitted", () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n2.mark('received', 5, 5, 11, 1, voters);
  scene.n1.mark('synced', 5, 5, 12);
  scene.n2.mark('synced', 5, 5, 12);
  const [entry] = scene.history(5).entries;
  assert.equal(entry?.fate, 'pending');
  assert.match(
    entry?.because ?? '',
    /^A majority has it, but that alone does not commit it: n1 and n2/,
  );
});

test('an unsynced entry is reported as lost after the only node that held it crashes and restarts', () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n1.setClient(5, 50_000);
  scene.n1.mark('ended', 0, 0, 12);
  assert.equal(scene.history(5).entries[0]?.fate, 'pending');
  scene.n1.mark('began', 1, 4, 20);
  const [entry] = scene.history(5).entries;
  assert.equal(entry?.fate, 'lost');
  assert.deepEqual(
    entry?.steps.map(({ type, at }) => [type, at]),
    [
      ['appended', '10 ms'],
      ['answered', '12 ms'],
      ['lost', '20 ms'],
    ],
  );
  assert.match(entry?.because ?? '', /No disk held it/);
});

test("if a synced, committed entry is gone after a restart, the entry's history says that the disk lost it", () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, n1);
  scene.n1.mark('synced', 5, 5, 11);
  scene.n1.mark('committed', 5, 5, 12, 1, n1);
  scene.n1.mark('ended', 0, 0, 13);
  scene.n1.mark('began', 1, 2, 20);
  const [entry] = scene.history(5).entries;
  assert.equal(entry?.fate, 'lost');
  assert.match(entry?.because ?? '', /disks confirmed what they did not keep/);
  assert.match(entry?.steps.at(-1)?.text ?? '', /although the disk had confirmed it/);
});

test("if a committed entry is lost and overwritten, the entry's history says that disks lost confirmed writes", () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n2.mark('received', 5, 5, 11, 1, voters);
  scene.n2.mark('synced', 5, 5, 12);
  scene.n1.mark('committed', 5, 5, 13, 1, n1 | n2);
  scene.n2.mark('began', 1, 4, 20);
  scene.n2.mark('proposed', 5, 5, 30, 2, voters);
  const [pending] = scene.history(5).entries;
  assert.equal(pending?.fate, 'dropped');
  scene.n2.mark('committed', 5, 5, 31, 2, n2 | n3);
  scene.n1.mark('dropped', 5, 5, 40, 1);
  scene.logs.n2 = [2, 'no-op'];
  const [gone, kept] = scene.history(5).entries;
  assert.equal(gone?.fate, 'dropped');
  assert.match(gone?.because ?? '', /was committed, and yet it is gone: disks confirmed/);
  assert.match(gone?.steps.at(-1)?.text ?? '', /n1 dropped it for the leader's entry of term 2/);
  assert.equal(kept?.fate, 'committed');
});

test('an entry recovered after a restart keeps its history and is listed only once', () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n1.mark('synced', 5, 5, 11);
  scene.n1.mark('ended', 0, 0, 12);
  scene.n1.mark('began', 1, 5, 20);
  scene.n1.mark('recovered', 1, 5, 20, 1, voters);
  const { entries } = scene.history(5);
  assert.deepEqual(
    entries.map(({ steps }) => steps.map(({ type }) => type)),
    [['appended', 'synced']],
  );
});

test("when several snapshots of one node cover a log entry, the entry's history mentions only the first", () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 5, 5, 10, 1, voters);
  scene.n1.mark('committed', 5, 5, 12, 1, n1 | n2);
  scene.n1.mark('compacted', 1, 8, 50);
  scene.n1.mark('compacted', 1, 80, 60);
  scene.n3.mark('installed', 1, 8, 55);
  const texts = scene.history(5).entries[0]?.steps.map(({ text }) => text) ?? [];
  assert.deepEqual(texts.slice(-2), [
    'n1 took a snapshot up to 8, which has its effect',
    'n3 got a snapshot up to 8 in place of it',
  ]);
});

test("a log entry's history shows an overwritten entry as awaiting commit if only the deposed leader is asked", () => {
  const { entries } = sceneWithDroppedEntry().history(5, ['n1']);
  assert.deepEqual(
    entries.map(({ fate, term }) => [fate, term]),
    [['pending', 1]],
  );
});

test('asking for the history of a future or very old log entry returns a note on why it is unavailable', () => {
  const scene = new Scene();
  scene.n1.mark('proposed', 3, 9, 10, 1, voters);
  assert.match(scene.history(10).note ?? '', /there is no entry 10 yet: the logs end at 9/);
  assert.match(
    scene.history(1).note ?? '',
    /from entry 3 on; a snapshot has the effect of entry 1/,
  );
  scene.logs.n1 = [1, 'SET a 1'];
  const old = scene.history(1);
  assert.equal(old.entries[0]?.title, 'entry 1 of term 1 is committed: SET a 1');
  assert.match(old.note ?? '', /from entry 3 on; for entry 1 there are only the logs/);
  const before = new Scene();
  before.n1.mark('recovered', 1, 9, 10, 1, voters);
  assert.match(before.history(5).note ?? '', /before the cluster started is not known/);
});

test('a cluster recording stores the step-by-step history of overwritten log entries, but not of committed ones', () => {
  const recorded = droppedHistory(7, 'SET k v', '2026-01-02T03:04:05.000Z');
  const view = foldTelemetry(clusterView(), { type: 'dropped', biography: recorded });
  assert.equal(entryHistoryInView(view, 7), recorded);
  const other = entryHistoryInView(view, 8);
  assert.equal(other.entries[0]?.title, 'entry 8 of term 2 is committed');
  assert.deepEqual(other.entries[0]?.heldBy, ['n1', 'n2', 'n3']);
  assert.match(other.note ?? '', /a recording has the full history of dropped entries only/);
  assert.match(entryHistoryInView(view, 10).note ?? '', /there is no entry 10 yet/);
});
