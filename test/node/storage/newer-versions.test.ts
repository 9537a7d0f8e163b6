/**
 * Tests that all code that reads stored data reports a newer format version as such, and leaves the data unchanged. If
 * the checksum is wrong too, the data must be reported as damaged instead.
 */

import assert from 'node:assert/strict';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { assertPresent, crc32c } from '../../../src/core/base/index.ts';
import { encodeCommand, findCommand } from '../../../src/core/kv/index.ts';
import type { Entry } from '../../../src/core/raft/index.ts';
import { backupFolder, describeData, restoreBackup } from '../../../src/node/runtime/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { BackupWriter } from '../../../src/node/storage/index.ts';
import { metaKey, openDatabase } from '../../../src/node/storage/leveldb/database.ts';
import { newMachine } from '../../helpers/machines.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  chunksOf,
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  markIn,
  point,
  replaceFields,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';
import { writtenOnce } from './written-once.ts';

const source = { takenAt: '2026-01-02T03:04:05.000Z', writtenBy: '9.0.0' };
const emptySnapshot = newMachine().beginSnapshot().take(1024).data;
/** A snapshot starts with its version as a length-prefixed string. */
const newerSnapshot = '\x0299 and what only that version knows';

/**
 * Writes a snapshot and an entry after it, plus an unfinished snapshot that a normal start would
 * delete.
 */
async function writeData(
  t: TestContext,
  snapshot = emptySnapshot,
  last: Partial<Entry> = { kind: 'noop', data: '' },
): Promise<string> {
  const folder = join(temporaryFolder(t), 'n1');
  const log = entries(1, 2, 1).map((entry) => ({ ...entry, ...last }));
  const writes = [
    logWrite(hardState(1), log),
    ...snapshotWrites(point(1, 1), [snapshot], point(1, 1)),
    ...snapshotWrites(point(2, 1), ['unfinished', '']).slice(0, 1),
  ];
  await withData(dataOptions(folder), async ({ store }) => {
    for (const write of writes) await store.persist(write);
  });
  return folder;
}

const copyOfData = writtenOnce(writeData);

async function backUp(t: TestContext, folder: string): Promise<void> {
  const writer = await BackupWriter.create(join(temporaryFolder(t), 'backup'), { replaces: false });
  await backupFolder(folder, writer, source).finally(() => writer.discard());
}

type Reader = (t: TestContext, folder: string) => Promise<unknown>;

const offlineReaders: readonly Reader[] = [(_, folder) => describeData('n1', folder), backUp];
const readers: readonly Reader[] = [
  ...offlineReaders,
  async (_, folder) => (await DataFolder.open(dataOptions(folder))).close(),
];

/** Appends the checksum of the bytes, or a wrong checksum if `hasValidChecksum` is false. */
function withChecksum(bytes: Buffer, hasValidChecksum: boolean): Buffer {
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32LE(hasValidChecksum ? crc32c(bytes) : 0);
  return Buffer.concat([bytes, checksum]);
}

function setJsonVersion(path: string, hasValidChecksum: boolean): void {
  const text = readFileSync(path, 'latin1');
  if (hasValidChecksum) replaceFields(path, { formatVersion: 99 });
  else writeFileSync(path, text.replace(/"formatVersion":\d+/, '"formatVersion":99'), 'latin1');
}

function setFileVersion(path: string, hasValidChecksum: boolean): void {
  const header = withChecksum(Buffer.from('leto-version\x63\0\0\0'), hasValidChecksum);
  writeFileSync(path, header, { flag: existsSync(path) ? 'r+' : 'w' });
}

/**
 * Overwrites the store's metadata record with one of format version 99. With `isInTable`, it then reopens LevelDB,
 * which moves the record from its write-ahead log into a table file.
 */
async function setMetaVersion(
  folder: string,
  hasValidChecksum: boolean,
  isInTable: boolean,
): Promise<void> {
  const database = await openDatabase(join(folder, 'raft-log'), { createIfMissing: false });
  await database.batch([
    { type: 'del', key: Buffer.from('gone') },
    { type: 'put', key: Buffer.from('a new kind of record'), value: Buffer.alloc(100_000) },
    {
      type: 'put',
      key: metaKey,
      value: withChecksum(Buffer.from([99, 1, 2, 3]), hasValidChecksum),
    },
  ]);
  await database.close();
  if (isInTable) await database.open().then(() => database.close());
}

const versionChanges: Record<
  string,
  (folder: string, hasValidChecksum: boolean) => void | Promise<void>
> = {
  'node.json': (folder, hasValidChecksum) =>
    setJsonVersion(join(folder, 'node.json'), hasValidChecksum),
  'node.json in an unknown folder layout': (folder, hasValidChecksum) => {
    setJsonVersion(join(folder, 'node.json'), hasValidChecksum);
    renameSync(join(folder, 'raft-log'), join(folder, 'elsewhere'));
  },
  'the metadata record in the LevelDB write-ahead log': (folder, hasValidChecksum) =>
    setMetaVersion(folder, hasValidChecksum, false),
  'the metadata record in a LevelDB table': (folder, hasValidChecksum) =>
    setMetaVersion(folder, hasValidChecksum, true),
  'a segment of the log': (folder, hasValidChecksum) =>
    setFileVersion(segmentIn(folder, 1), hasValidChecksum),
  'an unused log segment': (folder, hasValidChecksum) =>
    setFileVersion(segmentIn(folder, 2), hasValidChecksum),
  'the file that counts synced writes': (folder, hasValidChecksum) =>
    setFileVersion(markIn(folder), hasValidChecksum),
  'the chunk file of the snapshot': (folder, hasValidChecksum) =>
    setFileVersion(join(folder, 'raft-log', 'snapshot-1.chunks'), hasValidChecksum),
  'the chunk file of the next snapshot': (folder, hasValidChecksum) =>
    setFileVersion(join(folder, 'raft-log', 'snapshot-0.chunks'), hasValidChecksum),
};

const newer = { code: 'LETO_DATA_FOREIGN', message: /^(?!.*damaged).*\b99\b.*newer version/ };
const damaged = { code: 'LETO_DATA_DAMAGED', message: / is damaged: / };

for (const [what, setVersion] of Object.entries(versionChanges)) {
  test(`if ${what} has a newer format version, the data folder is rejected as too new and left unchanged`, async (t) => {
    const folder = await copyOfData(t);
    await setVersion(folder, true);
    const before = fileListing(folder);
    for (const read of readers) await assert.rejects(read(t, folder), newer);
    assert.deepEqual(fileListing(folder), before);
  });

  test(`if ${what} has a corrupted version field, the data folder is rejected as damaged`, async (t) => {
    const folder = await copyOfData(t);
    await setVersion(folder, false);
    for (const read of readers) await assert.rejects(read(t, folder), damaged);
  });
}

test("the offline verify and backup tools reject snapshots and log entries in a newer release's format", async (t) => {
  const sound = await copyOfData(t);
  for (const read of readers) await read(t, sound);
  const command = { spec: assertPresent(findCommand('del'), 'there is no DEL'), args: ['key'] };
  const withRuleSet = encodeCommand(command, { logTimeMs: 0, session: null, ruleSet: 99 });
  const folders = [
    await writeData(t, newerSnapshot),
    await writeData(t, emptySnapshot, { data: String.fromCharCode(99) }),
    await writeData(t, emptySnapshot, { data: withRuleSet }),
  ];
  for (const folder of folders) {
    const before = fileListing(folder);
    for (const read of offlineReaders) await assert.rejects(read(t, folder), newer);
    assert.deepEqual(fileListing(folder), before);
  }
});

const newerBackup = { ...newer, message: /backup .*newer version.* use leto 9\.0\.0 or a later/ };
const backups: Record<
  string,
  [snapshot: string, setVersion: (path: string) => void, error: object]
> = {
  'of a newer version': [emptySnapshot, (path) => setJsonVersion(path, true), newerBackup],
  'with a snapshot of a newer version': [newerSnapshot, () => {}, newerBackup],
  'with a corrupted version field': [emptySnapshot, (path) => setJsonVersion(path, false), damaged],
};

for (const [what, [snapshot, setVersion, error]] of Object.entries(backups)) {
  test(`restoring a backup ${what} fails with a specific error and writes no files`, async (t) => {
    const folder = temporaryFolder(t);
    const path = join(folder, 'backup');
    const writer = await BackupWriter.create(path, { replaces: false });
    await writer.begin({ ...point(1, 1), ...source });
    for (const chunk of chunksOf([snapshot])) await writer.add(chunk);
    await writer.finish();
    setVersion(path);
    const before = fileListing(folder);
    await assert.rejects(
      restoreBackup(path, () => [dataOptions(join(folder, 'n1'))]),
      error,
    );
    assert.deepEqual(fileListing(folder), before);
  });
}
