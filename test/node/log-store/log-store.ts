/** The tests that every LogStore implementation must pass. Those for snapshots are in snapshots.ts. */

import assert from 'node:assert/strict';
import { describe, type TestContext, test } from 'node:test';
import type { DurableState, Entry, HardState } from '../../../src/core/raft/index.ts';
import type { LogStore } from '../../../src/node/storage/log-store.ts';
import { snapshotTests } from './snapshots.ts';
import { command, eachByte, genesis, noop, run, vote } from './states.ts';

/**
 * Opens the same store on every call, like a restart. On the first call the store is new, and holds the initial state
 * `genesis`.
 */
export type OpenStore = () => Promise<LogStore>;

const mebibyte = 1024 * 1024;

/** Defines the tests of one kind of store. */
export function testLogStore(name: string, makeStore: (t: TestContext) => OpenStore): void {
  describe(name, () => {
    test('a new store has the initial configuration, no vote and no entries', async (t) => {
      const store = await makeStore(t)();
      assert.deepEqual(await store.load(), genesis);
      await store.close();
    });
    for (const [fact, writes] of scenarios()) {
      test(fact, (t) => checkWrites(makeStore(t), writes));
    }
    for (const [fact, refused] of refusals()) {
      test(fact, (t) => checkRefusal(makeStore(t), refused));
    }
    for (const [fact, check] of snapshotTests()) {
      test(fact, (t) => check(makeStore(t)));
    }
  });
}

interface Write {
  readonly hardState: HardState | null;
  readonly entries: readonly Entry[];
}

function* scenarios(): Generator<[fact: string, writes: readonly Write[]]> {
  yield [
    'term, vote and entries survive a restart',
    [
      { hardState: vote(1, 'n2'), entries: run(1, 3, 1) },
      { hardState: vote(4, null), entries: [] },
    ],
  ];
  yield [
    'a write that sets no term or vote keeps the stored term and vote',
    [
      { hardState: vote(2, 'n3'), entries: [] },
      { hardState: null, entries: run(1, 2, 2) },
    ],
  ];
  yield [
    'an empty write changes nothing',
    [
      { hardState: vote(2, 'n3'), entries: run(1, 2, 2) },
      { hardState: null, entries: [] },
    ],
  ];
  for (const first of [1, 2, 4, 5, 6, 7, 9, 10]) {
    yield [
      `writing at index ${first} of a 9-entry log replaces any entries from that index on (3.5)`,
      [
        { hardState: vote(1, 'n1'), entries: run(1, 3, 1) },
        { hardState: null, entries: run(4, 3, 1) },
        { hardState: null, entries: run(7, 3, 1) },
        { hardState: vote(2, null), entries: run(first, 2, 2) },
        { hardState: null, entries: run(first + 2, 1, 2) },
      ],
    ];
  }
  yield ['a log can be truncated repeatedly at any index', truncations(40)];
  yield ['600 single-entry writes are read back as one log', smallWrites(600)];
  yield [
    'entries of several MiB are stored beside small ones',
    [
      { hardState: vote(1, 'n1'), entries: [...run(1, 1, 1, 5 * mebibyte), ...run(2, 3, 1)] },
      { hardState: null, entries: run(5, 2, 1, 3 * mebibyte) },
      { hardState: null, entries: run(6, 1, 1) },
    ],
  ];
  yield [
    'a write may hold thousands of entries',
    [
      { hardState: vote(2, null), entries: run(1, 4000, 1, 1000) },
      { hardState: null, entries: run(1999, 4000, 2, 10) },
    ],
  ];
  yield [
    'data of all 256 byte values and empty data is read back unchanged',
    [{ hardState: vote(1, 'n1'), entries: [command(1, 1, eachByte()), noop(2, 1)] }],
  ];
}

function* refusals(): Generator<[fact: string, refused: Write]> {
  yield [
    'entries that would leave a gap in the log are rejected',
    { hardState: null, entries: run(5, 1, 1) },
  ];
  yield [
    'a write at an index covered by the snapshot is rejected',
    { hardState: null, entries: run(0, 1, 1) },
  ];
  yield [
    'an entry with a term above currentTerm is rejected',
    { hardState: vote(2, null), entries: run(4, 2, 3) },
  ];
}

/** Makes the writes one after the other, with restarts between them and after the last. */
async function checkWrites(open: OpenStore, writes: readonly Write[]): Promise<void> {
  let store = await open();
  let expected = genesis;
  // Restart only now and then, because a restart takes longer than a hundred writes.
  const restartEvery = Math.max(10, Math.ceil(writes.length / 6));
  for (const [at, write] of writes.entries()) {
    await store.persist({ ...write, snapshot: null });
    expected = expectedAfter(expected, write);
    const isRestart = (at + 1) % restartEvery === 0;
    if (isRestart) {
      await store.close();
      store = await open();
    }
    if (isRestart || at === writes.length - 1) assert.deepEqual(await store.load(), expected);
  }
  await store.close();
  store = await open();
  assert.deepEqual(await store.load(), expected);
  await store.close();
}

function expectedAfter(state: DurableState, { hardState, entries }: Write): DurableState {
  const first = entries[0]?.index ?? Number.POSITIVE_INFINITY;
  return {
    ...state,
    hardState: hardState ?? state.hardState,
    entries: [...state.entries.filter(({ index }) => index < first), ...entries],
  };
}

/** Checks that a write is refused and changes nothing. */
async function checkRefusal(open: OpenStore, refused: Write): Promise<void> {
  const store = await open();
  await store.persist({ hardState: vote(1, 'n1'), entries: run(1, 3, 1), snapshot: null });
  const before = await store.load();
  await assert.rejects(store.persist({ ...refused, snapshot: null }), { code: 'LETO_ASSERTION' });
  await store.close();
  const again = await open();
  assert.deepEqual(await again.load(), before);
  await again.close();
}

function truncations(length: number): Write[] {
  const writes: Write[] = [{ hardState: vote(1, null), entries: run(1, length, 1) }];
  for (let term = 2; term <= length; term += 1) {
    const first = 1 + ((term * 23) % length);
    writes.push({ hardState: vote(term, null), entries: run(first, length + 1 - first, term) });
  }
  return writes;
}

function smallWrites(count: number): Write[] {
  return Array.from({ length: count }, (_, at) => ({
    hardState: at % 100 === 0 ? vote(1 + at, 'n1') : null,
    entries: run(1 + at, 1, 1 + at - (at % 100)),
  }));
}
