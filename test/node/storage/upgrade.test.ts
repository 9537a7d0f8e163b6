/** Upgrades data of version 0.1.0, interrupts the upgrade after each step, and refuses damage. */

import assert from 'node:assert/strict';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { mock, type TestContext, test } from 'node:test';
import { Level } from 'level';
import type { DurableState, Entry, LogIndex } from '../../../src/core/raft/index.ts';
import { readOwner } from '../../../src/node/storage/data-folder.ts';
import { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { metaKey, openDatabase } from '../../../src/node/storage/leveldb/database.ts';
import { readDatabase } from '../../../src/node/storage/leveldb/database-files.ts';
import { Version1Log, verifyVersion1 } from '../../../src/node/storage/leveldb/version-1.ts';
import { nothingExpected } from '../../../src/node/storage/verify/verify-content.ts';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { dataOptions, entries, hardState, logWrite, point, withData } from './fixtures.ts';
import {
  copyVersion1Folder,
  type Version1Claims,
  writeVersion1Database,
} from './version-1-data.ts';

/** The state in the folder that version 0.1.0 has written. */
const written: DurableState = {
  hardState: hardState(3, 'n2'),
  snapshot: point(8, 1),
  base: point(5, 1),
  entries: [...entries(6, 3, 1), ...entries(9, 7, 3)],
};

function oldFolder(t: TestContext): string {
  const folder = join(temporaryFolder(t), 'n1');
  copyVersion1Folder(folder);
  return folder;
}

async function checkUpgraded(folder: string): Promise<void> {
  await withData(dataOptions(folder), async ({ store }) => {
    assert.deepEqual(await store.load(), written);
    const chunk = await store.readSnapshotChunk(8 as LogIndex, 1);
    assert.equal(chunk?.data, 'two');
  });
  assert.match(readFileSync(join(folder, 'node.json'), 'utf8'), /"formatVersion":2/);
}

test('data of version 0.1.0 is upgraded at the first start, and used from then on', async (t) => {
  const folder = oldFolder(t);
  await checkUpgraded(folder);
  const database = await openDatabase(join(folder, 'raft-log'), { createIfMissing: false });
  assert.deepEqual(await database.keys({ lt: metaKey }).all(), []);
  await database.close();
  const more = entries(12, 2, 4);
  await withData(dataOptions(folder), ({ store }) => store.persist(logWrite(hardState(4), more)));
  const state = await withData(dataOptions(folder), ({ store }) => store.load());
  assert.deepEqual(state.entries, [...written.entries.slice(0, 6), ...more]);
});

test('verifyFolder reads data of version 0.1.0 without upgrading it', async (t) => {
  const folder = oldFolder(t);
  const names = readdirSync(folder, { recursive: true }).map(String);
  const { identity, hardState, lastIndex, base } = await verifyFolder(folder);
  assert.equal(identity.formatVersion, 1);
  assert.deepEqual([hardState, lastIndex, base], [written.hardState, 15, written.base]);
  assert.deepEqual(readdirSync(folder, { recursive: true }), names);
});

/** Copies the log to segments, but fails before the LevelDB batch that commits the copy. */
async function interruptBeforeBatch(folder: string): Promise<void> {
  const batch = mock.method(Level.prototype, 'batch', () => Promise.reject(new Error('killed')));
  await assert.rejects(DiskStore.open(join(folder, 'raft-log')), /killed/);
  batch.mock.restore();
  assert.ok(existsSync(firstSegment(folder)));
}

function firstSegment(folder: string): string {
  return join(folder, 'raft-log', 'segments', '00000001.segment');
}

const interruptions: readonly [after: string, interrupt: (folder: string) => Promise<void>][] = [
  [
    'the folder of the segments is created',
    async (folder) => mkdirSync(join(folder, 'raft-log', 'segments')),
  ],
  [
    'a part of the log is copied',
    async (folder) => {
      await interruptBeforeBatch(folder);
      truncateSync(firstSegment(folder), 100);
    },
  ],
  ['the whole log is copied', interruptBeforeBatch],
  [
    'the database is converted but before node.json is updated',
    async (folder) => {
      const identity = readFileSync(join(folder, 'node.json'));
      await withData(dataOptions(folder), async () => {});
      writeFileSync(join(folder, 'node.json'), identity);
    },
  ],
];

for (const [after, interrupt] of interruptions) {
  test(`an upgrade that is interrupted after ${after} is finished by the next start`, async (t) => {
    const folder = oldFolder(t);
    await interrupt(folder);
    await checkUpgraded(folder);
  });
}

/**
 * Checks that an old log is rejected twice, which shows that the first attempt left it unchanged.
 */
async function checkRefused(
  t: TestContext,
  runs: readonly (readonly Entry[])[],
  message: RegExp,
  claims: Version1Claims = {},
): Promise<void> {
  const location = join(temporaryFolder(t), 'log');
  await writeVersion1Database(location, runs, claims);
  for (let start = 1; start <= 2; start += 1) {
    await assert.rejects(DiskStore.open(location), { code: 'LETO_DATA_DAMAGED', message });
  }
}

test('a long log of version 0.1.0 is upgraded without losing entries', async (t) => {
  const location = join(temporaryFolder(t), 'log');
  const log = [...entries(1, 5000, 1, 'x'.repeat(1000)), ...entries(5001, 9, 2)];
  await writeVersion1Database(location, [log.slice(0, 10), log.slice(10, 4000), log.slice(4000)]);
  const store = await DiskStore.open(location);
  const state = await store.load();
  assert.deepEqual([state.hardState, state.entries], [hardState(9, 'n2'), log]);
  await store.close();
});

test('a damaged log of version 0.1.0 is refused, and left as it is', async (t) => {
  await checkRefused(t, [entries(1, 3, 1), entries(5, 2, 1)], /gap after index 3/);
  await checkRefused(t, [entries(2, 3, 1)], /gap after index 0/);
  await checkRefused(t, [entries(1, 3, 2), entries(4, 2, 1)], /term decreases.* index 4/);
  await checkRefused(t, [entries(1, 3, 3)], /term 3, which is later than currentTerm/, {
    currentTerm: 2,
  });
  await checkRefused(t, [entries(1, 3, 1)], /written up to index 5, but some writes are missing/, {
    lastIndex: 5,
  });
});

test('a log of version 0.1.0 with a flipped byte in any record is rejected', async (t) => {
  const location = join(temporaryFolder(t), 'log');
  await writeVersion1Database(location, [entries(1, 1, 1), entries(2, 1, 1)]);
  const database = await openDatabase(location, { createIfMissing: false });
  for (const key of await database.keys().all()) {
    const record = (await database.get(key)) ?? new Uint8Array();
    for (let at = 0; at < record.length; at += 7) {
      const flipped = Uint8Array.from(record);
      flipped[at] = (record[at] ?? 0) ^ 0x10;
      await database.put(key, flipped);
      await database.close();
      await assert.rejects(DiskStore.open(location), { code: 'LETO_DATA_DAMAGED' });
      await database.open();
    }
    await database.put(key, record);
  }
  await database.close();
  const copy = `${location}-copy`;
  cpSync(location, copy, { recursive: true });
  await (await DiskStore.open(copy)).close();
});

test('data of version 0.1.0 is refused if it has lost a write, a chunk or its node.json', async (t) => {
  const folder = oldFolder(t);
  const location = join(folder, 'raft-log');
  const { writes } = (await readOwner(folder)) ?? assert.fail();
  await assert.rejects(
    verifyVersion1(location, await readDatabase(location), {
      ...nothingExpected,
      writes: writes + 1,
    }),
    new RegExp(`holds only ${writes} of its ${writes + 1} writes`),
  );
  const { records, logNames } = await readDatabase(location);
  await assert.rejects(
    verifyVersion1(location, { records: records.slice(0, -1), logNames }, nothingExpected),
    /its snapshot was written with/,
  );
  rmSync(join(folder, 'node.json'));
  await assert.rejects(readOwner(folder), /node\.json is damaged: it is missing/);
});

test('a log of version 0.1.0 must fit its snapshot and its keys, and may begin with compacted entries', async (t) => {
  const location = join(temporaryFolder(t), 'log');
  await writeVersion1Database(location, [entries(1, 3, 1)]);
  const { meta, runs } =
    (await verifyVersion1(location, await readDatabase(location), nothingExpected)) ??
    assert.fail();
  const [key, record] = runs[0] ?? assert.fail();
  const check = (change: Partial<typeof meta>, ownKey = key, ownRecord = record) => {
    const log = new Version1Log({ ...meta, ...change });
    log.take(ownKey, ownRecord);
    log.end();
  };
  const compacted = (base: number, index: number, term = 1) => ({
    base: point(base, 1),
    snapshot: { ...meta.snapshot, lastIncluded: point(index, term) },
  });
  check(compacted(1, 1));
  check({ ...compacted(2, 3), hardState: hardState(1) });
  assert.throws(() => check(compacted(3, 3)), /gap after index 3/);
  assert.throws(() => check(compacted(2, 1)), /does not fit its snapshot at index 1/);
  assert.throws(() => check(compacted(2, 4)), /does not fit its snapshot at index 4/);
  assert.throws(() => check(compacted(1, 2, 2)), /term 1 at index 2, but its snapshot has 2/);
  assert.throws(() => check({ logChecksum: 1 }), /some writes are missing/);
  assert.throws(() => check({}, key, record.subarray(0, 4)), /cut short/);
  // A key has a byte for its kind, and eight each for the first and the last index.
  assert.throws(() => check({}, key.subarray(0, 16)), /an unknown record/);
  assert.throws(() => check({}, key.with(0, 0)), /an unknown record/);
  assert.throws(() => check(compacted(1, 1), key.with(8, 2)), /gap at index 1/);
  assert.throws(() => check({}, key.with(16, 4)), /has the wrong key/);
});
