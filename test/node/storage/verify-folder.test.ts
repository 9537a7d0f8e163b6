/** Tests the offline check of a data folder, and that it changes nothing. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { encodeConfiguration } from '../../../src/core/raft/configuration.ts';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import {
  chunkKey,
  type DatabaseRecord,
  metaKey,
  openDatabase,
} from '../../../src/node/storage/leveldb/database.ts';
import { readDatabase } from '../../../src/node/storage/leveldb/database-files.ts';
import {
  encodeMeta,
  type MetaRecord,
  type SnapshotMeta,
} from '../../../src/node/storage/leveldb/meta-record.ts';
import { inspectStore } from '../../../src/node/storage/verify/inspect-store.ts';
import { nothingExpected, verifyContent } from '../../../src/node/storage/verify/verify-content.ts';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.ts';
import { visitState } from '../../../src/node/storage/verify/visit-state.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import {
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  point,
  replaceFields,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';
import { writtenOnce } from './written-once.ts';

/**
 * Writes a snapshot at index 4 and log entries 3 to 12. The store is reopened midway, so LevelDB has both table files
 * and a write-ahead log.
 */
async function writeData(t: TestContext): Promise<string> {
  const folder = join(temporaryFolder(t), 'n1');
  const pad = 'x'.repeat(1000);
  const first = await DataFolder.open(dataOptions(folder));
  await first.store.persist(logWrite(hardState(2, 'n3'), entries(1, 9, 1, pad)));
  for (const write of snapshotWrites(point(4, 1), ['a', 'b'], point(2, 1))) {
    await first.store.persist(write);
  }
  await first.close();
  const second = await DataFolder.open(dataOptions(folder));
  await second.store.persist(logWrite(null, entries(10, 3, 2, pad)));
  await second.close();
  return folder;
}

const copyOfData = writtenOnce(writeData);

test('verifyFolder describes valid data without changing any file', async (t) => {
  const folder = await copyOfData(t);
  const before = fileListing(folder);
  const { identity, configuration, ...data } = await verifyFolder(folder);
  assert.deepEqual(fileListing(folder), before);
  assert.equal(identity.nodeId, dataOptions(folder).nodeId);
  assert.deepEqual(data.hardState, hardState(2, 'n3'));
  assert.equal(data.snapshot.lastIncluded.index, 4);
  assert.deepEqual([data.base.index, data.lastIndex, data.runCount], [2, 12, 2]);
  assert.deepEqual(configuration, data.snapshot.lastIncluded.configuration);
});

const damages: readonly [what: string, damage: (folder: string) => void, message: RegExp][] = [
  ['without node.json', (folder) => rmSync(join(folder, 'node.json')), /node\.json is damaged/],
  [
    'without its database',
    (folder) => rmSync(join(folder, 'raft-log'), { recursive: true }),
    /n1 is damaged: its database raft-log is missing/,
  ],
  [
    'with a wrong byte in a LevelDB table',
    (folder) => flip(folder, '.ldb'),
    /\.ldb is damaged: .*checksum/,
  ],
  [
    'with a truncated LevelDB table',
    (folder) => truncateSync(fileOf(folder, '.ldb'), 100),
    /\.ldb is damaged: it is cut short to 100 of/,
  ],
  [
    'whose database holds fewer writes than node.json records',
    (folder) => replaceFields(join(folder, 'node.json'), { writes: 1000 }),
    /^\S+raft-log is damaged: it holds only \d+ of its 1000 writes: .*; this node stays down/,
  ],
  [
    'with a missing LevelDB table',
    (folder) => rmSync(fileOf(folder, '.ldb')),
    /raft-log is damaged: /,
  ],
  [
    'with a missing segment',
    (folder) => rmSync(segmentIn(folder, 1)),
    /raft-log is damaged: segments.00000001\.segment is missing/,
  ],
];

for (const [what, damage, message] of damages) {
  test(`a data folder ${what} fails verification and is left unchanged`, async (t) => {
    const folder = await copyOfData(t);
    damage(folder);
    const before = fileListing(folder);
    await assert.rejects(verifyFolder(folder), { code: 'LETO_DATA_DAMAGED', message });
    assert.deepEqual(fileListing(folder), before);
  });
}

test('verifyFolder rejects a folder that holds no node data, and leaves no temporary files', async (t) => {
  const message = /^there is no data in .*; pass the -raftdir of a node$/;
  const variable = isWindows ? 'TEMP' : 'TMPDIR';
  const before = process.env[variable] ?? tmpdir();
  t.after(() => {
    process.env[variable] = before;
  });
  const folder = temporaryFolder(t);
  process.env[variable] = temporaryFolder(t);
  await assert.rejects(verifyFolder(folder), { code: 'LETO_NODE_STATE', message });
  assert.deepEqual(readdirSync(tmpdir()), []);
});

test('a database whose records contradict each other or the log is damaged, although their checksums are right', async (t) => {
  const location = join(await copyOfData(t), 'raft-log');
  const { meta } = (await inspectStore(location, nothingExpected)).content ?? assert.fail();
  const key = (number: number) => chunkKey({ slot: meta.snapshot.slot, number });
  const metaWith = (change: Partial<SnapshotMeta>, rest: Partial<MetaRecord> = {}) => {
    const snapshot = { ...meta.snapshot, ...change };
    return [metaKey, encodeMeta(new ByteWriter(), { ...meta, ...rest, snapshot })] as const;
  };
  const [a, b] = [
    [key(0), Buffer.from('a')],
    [key(1), Buffer.from('b')],
  ] as const;
  const verify = (records: readonly DatabaseRecord[]) =>
    verifyContent(location, { records, logNames: 'its log' }, nothingExpected);
  // The log ends at index 12 in term 2. Without its first record, it begins at index 10.
  const start = { ...meta.start, discardedUpTo: 1 };
  await verify([metaWith({ lastIncluded: point(12, 2) }, { start, base: point(9, 1) }), a, b]);
  for (const [records, message] of [
    [[a, b], /its meta record is missing/],
    [[[metaKey, Buffer.alloc(4)], a, b], /the checksum of its meta record is wrong/],
    [[metaWith({}, { batches: 0 }), a, b], /holds only 0 of its 1 batches/],
    [[metaWith({}, { start, base: point(8, 1) }), a, b], /gap after index 8/],
    [[metaWith({ lastIncluded: point(13, 2) }), a, b], /ends before its snapshot at index 13/],
    [[metaWith({ lastIncluded: point(12, 3) }), a, b], /term 3, which is later than currentTerm/],
    [[metaWith({}), b], /its snapshot lacks chunk 0/],
    [[metaWith({}), a], /with 2 bytes in 2 chunks, but has 1 in 1$/],
    [[metaWith({ bytes: 3 }), a, b], /with 3 bytes in 2 chunks, but has 2 in 2$/],
    [[metaWith({ chunkCount: 1 }), a, b], /with 2 bytes in 1 chunks, but has 2 in 2$/],
    [[metaWith({ checksum: 1 }), a, b], /the checksum of its snapshot is wrong$/],
  ] as const)
    await assert.rejects(verify(records), { code: 'LETO_DATA_DAMAGED', message });
  for (const unknown of [key(2).fill(4, 0, 1), key(2).fill(2, 1, 2), key(2).subarray(0, 5)])
    await assert.rejects(verify([metaWith({}), a, b, [unknown, a[1]]]), /an unknown record/);
});

test('verifyFolder reports the latest configuration after the snapshot, and none that was overwritten', async (t) => {
  const folder = await copyOfData(t);
  const changes = entries(13, 3, 2).map((entry) => ({
    ...entry,
    kind: 'configuration' as const,
    data: encodeConfiguration(point(entry.index, 2).configuration),
  }));
  await withData(dataOptions(folder), async ({ store }) => {
    await store.persist(logWrite(null, changes));
    await store.persist(logWrite(hardState(3), entries(15, 1, 3)));
  });
  assert.deepEqual((await verifyFolder(folder)).configuration, point(14, 2).configuration);
});

test('the state before an index can be read from just after the snapshot to just after the log', async (t) => {
  const folder = await copyOfData(t);
  const visit = async (beforeIndex: number) => {
    const seen: unknown[] = [];
    const takeChunk = (data: string) => seen.push(data);
    await visitState(
      folder,
      { takeChunk, takeEntry: ({ index }) => seen.push(index) },
      beforeIndex,
    );
    return seen.join(' ');
  };
  await assert.rejects(visit(4), /covers all entries up to index 4; choose an index from 5 to 13/);
  assert.equal(await visit(5), 'a b');
  assert.equal(await visit(13), 'a b 5 6 7 8 9 10 11 12');
  await assert.rejects(visit(14), /its log ends at index 12;/);
});

test('the chunks of an unfinished snapshot in the database are no damage, and the next start deletes them', async (t) => {
  const folder = await copyOfData(t);
  const location = join(folder, 'raft-log');
  const keys = async () => (await readDatabase(location)).records.map(([key]) => key);
  const before = await keys();
  const database = await endWithTest(t, openDatabase(location, { createIfMissing: false }));
  await database.put(chunkKey({ slot: 0, number: 0 }), Buffer.from('unfinished'));
  await database.close();
  await withData(dataOptions(folder), async () => {});
  assert.deepEqual(await keys(), before);
});

function fileOf(folder: string, ending: string): string {
  const name = readdirSync(join(folder, 'raft-log')).find((each) => each.endsWith(ending));
  assert.ok(name, `no ${ending}`);
  return join(folder, 'raft-log', name);
}

function flip(folder: string, ending: string): void {
  const path = fileOf(folder, ending);
  const bytes = readFileSync(path);
  bytes[10] = (bytes[10] as number) ^ 1;
  writeFileSync(path, bytes);
}
