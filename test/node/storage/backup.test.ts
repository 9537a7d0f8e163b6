/**
 * Tests that backup files are read back as written, and that no other file is accepted as a backup.
 */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { LogIndex, SnapshotChunk, Term } from '../../../src/core/raft/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import {
  type BackupHeader,
  decodeChunkHead,
  encodeChunkHead,
  encodeHeader,
} from '../../../src/node/storage/backup/backup-format.ts';
import { BackupReader } from '../../../src/node/storage/backup/backup-reader.ts';
import { BackupWriter } from '../../../src/node/storage/backup/backup-writer.ts';
import { restoreFolder } from '../../../src/node/storage/backup/restore-folder.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { chunksOf, dataOptions, withData } from './fixtures.ts';

const header: BackupHeader = {
  index: 7 as LogIndex,
  term: 2 as Term,
  takenAt: '2026-01-02T03:04:05.000Z',
  writtenBy: '0.1.0',
};
const chunks = chunksOf(['one\xff', 'two', 'three']);

async function write(path: string, replaces = false): Promise<void> {
  const writer = await BackupWriter.create(path, { replaces });
  try {
    await writer.begin(header);
    for (const chunk of chunks) await writer.add(chunk);
    await writer.finish();
  } finally {
    await writer.discard();
  }
}

async function read(path: string): Promise<SnapshotChunk[]> {
  const backup = await BackupReader.open(path);
  try {
    const found: SnapshotChunk[] = [];
    for await (const chunk of backup.chunks()) found.push(chunk);
    return found;
  } finally {
    await backup.close();
  }
}

async function newBackup(t: TestContext): Promise<{ folder: string; path: string }> {
  const folder = temporaryFolder(t);
  const path = join(folder, 'backup');
  await write(path);
  return { folder, path };
}

test('a backup is read back as written and leaves no temporary files', async (t) => {
  const { folder, path } = await newBackup(t);
  assert.deepEqual(await read(path), chunks);
  assert.deepEqual(readdirSync(folder), ['backup']);
});

test('a backup continues partial writes, is flushed before it gets its name, and then flushes its folder', async (t) => {
  const path = join(temporaryFolder(t), 'backup');
  // Node does not export the class of its file handles.
  const handle = await endWithTest(t, open(`${path}-other`, 'w'));
  const handles = Object.getPrototypeOf(handle);
  const writeAll = handles.write;
  t.mock.method(
    handles,
    'write',
    function (this: FileHandle, bytes: Buffer, at: number, length: number, position: number) {
      return writeAll.call(this, bytes, at, Math.min(length, 7), position);
    },
  );
  const hadName: boolean[] = [];
  for (const flush of ['datasync', 'sync'])
    t.mock.method(handles, flush, async () => hadName.push(existsSync(path)));
  await write(path);
  // Windows cannot flush a folder.
  assert.deepEqual(hadName, isWindows ? [false] : [false, true]);
  assert.deepEqual(await read(path), chunks);
});

test('a chunk of a backup has from one byte to 16 MiB, and a flag that is 0 or 1', () => {
  const head = (length: number) => encodeChunkHead({ length, checksum: 0, isLast: true });
  assert.deepEqual(
    [0, 1, 2 ** 24, 2 ** 24 + 1].map((length) => decodeChunkHead(head(length)) !== null),
    [false, true, true, false],
  );
  assert.equal(decodeChunkHead(head(1).fill(2, 8)), null);
});

test('a backup overwrites an existing file only when asked, and leaves no temporary file when aborted', async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'backup');
  const late = await BackupWriter.create(path, { replaces: false });
  await late.begin(header);
  for (const chunk of chunks) await late.add(chunk);
  writeFileSync(path, 'precious');
  await assert.rejects(write(path), { code: 'LETO_DATA_UNWRITABLE', message: /exists already/ });
  await assert.rejects(late.finish(), { code: 'LETO_DATA_UNWRITABLE', message: /exists already/ });
  await late.discard();
  assert.deepEqual(readdirSync(folder), ['backup']);
  assert.equal(readFileSync(path, 'utf8'), 'precious');
  await write(path, true);
  assert.deepEqual(await read(path), chunks);
});

test('a backup that is truncated or corrupted at any byte is rejected', async (t) => {
  const { folder, path } = await newBackup(t);
  const whole = readFileSync(path);
  const other = join(folder, 'other');
  const isRefused = async (bytes: Buffer, what: string) => {
    writeFileSync(other, bytes);
    await assert.rejects(read(other), { code: /^LETO_DATA_(DAMAGED|FOREIGN)$/ }, what);
  };
  for (let at = 0; at < whole.length; at += 1) {
    await isRefused(whole.subarray(0, at), `cut at ${at}`);
    const changed = Buffer.from(whole);
    changed[at] = (whole[at] as number) ^ 1;
    await isRefused(changed, `changed at ${at}`);
  }
  await isRefused(Buffer.concat([whole, Buffer.from('x')]), 'a byte more');
});

test('reading a backup gives distinct error codes for a wrong file type, a damaged header and an unreadable path', async (t) => {
  const path = join(temporaryFolder(t), 'file');
  const refusals: [text: string, code: string, message: RegExp][] = [
    ['', 'LETO_DATA_FOREIGN', /is not a backup; give a file that/],
    ['REDIS0009\xfa\n', 'LETO_DATA_FOREIGN', /is not a backup/],
    ['{"some":"json"}\n', 'LETO_DATA_FOREIGN', /is not a backup/],
    [encodeHeader(header).replace('"index":7', '"index":8'), 'LETO_DATA_DAMAGED', /first line/],
    [
      `\xef\xbb\xbf${encodeHeader(header)}`,
      'LETO_DATA_DAMAGED',
      /first line was changed.*an editor converted it/,
    ],
  ];
  for (const [text, code, message] of refusals) {
    writeFileSync(path, text, 'latin1');
    await assert.rejects(read(path), { code, message });
  }
  await assert.rejects(read(join(path, 'none')), { code: 'LETO_FILE_UNREADABLE' });
});

test('restoring a backup initializes the data folder, and a damaged backup leaves it empty', async (t) => {
  const { folder, path } = await newBackup(t);
  const options = dataOptions(join(folder, 'n1'), { isNew: false });
  const restore = async () => {
    const backup = await BackupReader.open(path);
    await restoreFolder(options, backup, 0).finally(() => backup.close());
  };
  const whole = readFileSync(path);
  writeFileSync(path, whole.subarray(0, -1));
  await assert.rejects(restore(), { code: 'LETO_DATA_DAMAGED' });
  assert.deepEqual(readdirSync(options.folder), []);
  writeFileSync(path, whole);
  const failing = failCalls(t, { call: 'renameSync', code: 'EIO', path: /raft-log\.new-\w+$/ });
  await assert.rejects(restore(), { code: 'LETO_UNEXPECTED', message: /check the disk/ });
  failing.end();
  assert.deepEqual(readdirSync(options.folder), []);
  // Simulate the leftovers of a restore that was killed.
  mkdirSync(join(options.folder, 'raft-log.new-1'));
  await restore();
  assert.deepEqual(readdirSync(options.folder), ['node.json', 'raft-log']);
  await withData(options, async ({ store }) => {
    const { snapshot, base, entries, hardState } = await store.load();
    assert.deepEqual([snapshot.index, snapshot.term, base.index, entries], [7, 2, 7, []]);
    assert.deepEqual(hardState, { currentTerm: 2, votedFor: null });
    assert.deepEqual(snapshot.configuration.voters, options.voters);
    assert.equal((await store.readSnapshotChunk(header.index, 2))?.data, 'three');
  });
  await assert.rejects(restore(), { code: 'LETO_DATA_UNWRITABLE', message: /holds data already/ });
});
