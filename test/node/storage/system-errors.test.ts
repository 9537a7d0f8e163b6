/**
 * Tests that OS errors are never reported as damage and never make data look unused, and that files
 * such as .DS_Store are ignored.
 */

import assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import timers from 'node:timers/promises';
import { Level } from 'level';
import type { LetoError } from '../../../src/core/base/index.ts';
import {
  levelDbMissing,
  lockUnknown,
  toDataError,
  toReadError,
} from '../../../src/node/storage/data-errors.ts';
import { BlockingFile } from '../../../src/node/storage/files/blocking-file.ts';
import { waitOutShortage } from '../../../src/node/storage/files/descriptor-shortage.ts';
import { deleteUnusedData, verifyFolder, whileUnused } from '../../../src/node/storage/index.ts';
import { preallocateSegment } from '../../../src/node/storage/log/segment-file.ts';
import { replaceBuiltIn } from '../../engines/cluster/fakes.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { countCalls } from './count-calls.ts';
import {
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  markIn,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';

const written = entries(1, 2, 1);

async function usedFolder(t: TestContext, folder = join(temporaryFolder(t), 'n1')) {
  await withData(dataOptions(folder), ({ store }) =>
    store.persist(logWrite(hardState(1), written)),
  );
  return folder;
}

async function entriesIn(folder: string) {
  const options = { ...dataOptions(folder), isNew: false };
  return (await withData(options, ({ store }) => store.load())).entries;
}

function levelError(text: string, code = 'LEVEL_IO_ERROR'): Error {
  return Object.assign(new Error(text), { code });
}

test('a LevelDB corruption error is reported as damaged data, but I/O, permission and memory errors are not', () => {
  for (const [cause, code] of [
    [levelError('IO error: /x/LOCK: Permission denied'), 'LETO_DATA_UNWRITABLE'],
    [levelError('IO error: /x/000005.ldb: No space left on device'), 'LETO_DATA_UNWRITABLE'],
    [levelError('IO error: /x/LOCK: Read-only file system'), 'LETO_DATA_UNWRITABLE'],
    [levelError('IO error: C:\\x/000005.ldb: Access is denied.'), 'LETO_DATA_UNWRITABLE'],
    [levelError('IO error: C:\\x/000005.ldb: Zugriff verweigert'), 'LETO_UNEXPECTED'],
    [levelError('IO error: /x/000005.ldb: Input/output error'), 'LETO_UNEXPECTED'],
    [new RangeError('Array buffer allocation failed'), 'LETO_UNEXPECTED'],
    [levelError('Corruption: bad record length', 'LEVEL_CORRUPTION'), 'LETO_DATA_DAMAGED'],
  ] as const) {
    const error = new Error('Database failed to open', { cause });
    assert.equal(toDataError('/x', error).code, code, cause.message);
  }
});

test('a temporary read error is not reported as corruption, and a later attempt loads the data', async (t) => {
  const folder = await usedFolder(t);
  const before = fileListing(folder);
  for (const [call, code, path] of [
    ['readFile', 'EBUSY', /node\.json$/],
    ['readFile', 'EIO', /CURRENT$/],
    ['readFile', 'UNKNOWN', /synced\.mark$/],
    ['open', 'ENOMEM', /\.segment$/],
    ['statSync', 'EACCES', /raft-log$/],
    ['statSync', 'EPERM', /segments$/],
  ] as const) {
    const failing = failCalls(t, { call, code, path });
    await assert.rejects(entriesIn(folder), (error: LetoError) => {
      assert.match(error.code, /^LETO_(UNEXPECTED|DATA_UNWRITABLE)$/);
      assert.match(error.message, new RegExp(code));
      assert.doesNotMatch(error.message, /damage|restore|remove/);
      return true;
    });
    failing.end();
  }
  assert.deepEqual(fileListing(folder), before);
  assert.deepEqual(await entriesIn(folder), written);
});

test('verifying a data folder fails if an OS error prevents checking whether a node is using it', async (t) => {
  const folder = await usedFolder(t);
  for (const code of ['EPERM', 'ENOENT']) {
    const failing = [
      failCalls(t, { call: 'mkdtemp', code, path: /leto-lock-/ }),
      failCalls(t, { call: 'open', code, path: /LOCK$/ }),
    ];
    const refusal = { code: 'LETO_DATA_UNWRITABLE', message: /^cannot find out whether .* in use/ };
    await assert.rejects(whileUnused([folder], assert.fail), refusal);
    await assert.rejects(verifyFolder(folder), refusal);
    for (const each of failing) each.end();
  }
});

test("a stopped node's data can be deleted even if the temp folder, used for checking its lock, is read-only", async (t) => {
  const folder = await usedFolder(t);
  failCalls(t, { call: 'mkdtemp', code: 'EROFS', path: /(?<!raft-log.)leto-lock-/ });
  await deleteUnusedData(folder);
  assert.equal(existsSync(folder), false);
});

test('a truncated log file is reported as corrupt even when an OS error hides whether a node is still using it', async (t) => {
  const folder = await usedFolder(t);
  truncateSync(join(folder, 'raft-log', 'segments', '00000001.segment'), 10);
  failCalls(t, { call: 'mkdtemp', code: 'EROFS', path: /leto-lock-/ });
  await assert.rejects(entriesIn(folder), { code: 'LETO_DATA_DAMAGED' });
});

test('creating a data folder retries when a virus scanner briefly locks new files', async (t) => {
  const held = failCalls(t, { call: 'renameSync', code: 'EPERM', path: /\.new/, times: 2 });
  const native = Level.prototype as unknown as { _open(): Promise<void> };
  const refuse = () => Promise.reject(levelError('IO error: RenameFile 000001.dbtmp CURRENT: ?'));
  t.mock.method(native, '_open', refuse, { times: 1 });
  assert.deepEqual(await entriesIn(await usedFolder(t)), written);
  assert.equal(held.count, 2);
});

test('stray files such as .DS_Store in a data folder are ignored', async (t) => {
  const folder = join(temporaryFolder(t), 'n1');
  mkdirSync(join(folder, 'lost+found'), { recursive: true });
  await usedFolder(t, folder);
  const names = [
    '.DS_Store',
    'Thumbs.db',
    '._00000001.segment',
    '00000001 2.segment',
    '._000003.log',
  ];
  for (const place of ['', 'raft-log', 'raft-log/segments'])
    for (const name of names) writeFileSync(join(folder, place, name), 'leto-version of nothing');
  assert.equal((await verifyFolder(folder)).lastIndex, 2);
  assert.deepEqual(await entriesIn(folder), written);
});

test('an error of the system comes with the advice that fits its cause', () => {
  for (const [error, advice] of [
    [
      toDataError(
        '/x',
        new Error('failed', { cause: levelError('IO error: Too many open files') }),
      ),
      /ulimit -n/,
    ],
    [toDataError('/x', levelError('Disk quota exceeded')), /with free space/],
    [toDataError('/x', levelError('busy', 'EBUSY')), /virus scanner/],
    [toDataError('/x', levelError('failed', 'EIO')), /check the disk/],
    [toDataError('/x', levelError('held', 'LEVEL_LOCKED')), /stop that process/],
    [lockUnknown('/x', levelError('held', 'LEVEL_LOCKED')), /stop that process/],
    [lockUnknown('/x', levelError('too many open files', 'EMFILE')), /ulimit -n/],
    [lockUnknown('/x', levelDbMissing(new Error('bad file'))), /^LevelDB, which stores/],
    [toReadError('/x', levelError('gone', 'ENOENT')), /this node stays down/],
    [toReadError('/x', levelError('a folder', 'EISDIR')), /this node stays down/],
    [
      levelDbMissing(new Error('No native build was found')),
      /has no prebuilt binary .* "npm rebuild classic-level"/,
    ],
    [levelDbMissing(new Error('bad file\nat somewhere')), /cannot be loaded \(bad file\)/],
  ] as const)
    assert.match(error.message, advice);
});

test('writes wait while the process has no free file descriptor, and say so once', async (t) => {
  await withData(dataOptions(temporaryFolder(t)), async ({ store }) => {
    const onShortage = t.mock.fn();
    store.onShortage = onShortage;
    failCalls(t, { call: 'openSync', code: 'EMFILE', path: /\.segment$/, times: 2 });
    await store.persist(logWrite(hardState(1), written));
    assert.equal(onShortage.mock.callCount(), 1);
    t.mock.method(
      Level.prototype,
      'batch',
      () => Promise.reject(levelError('Too many open files')),
      { times: 1 },
    );
    const closed = t.mock.method(Level.prototype, 'close').mock;
    const reopened = t.mock.method(Level.prototype, 'open').mock;
    for (const write of snapshotWrites(point(1, 1), ['state'], point(1, 1)))
      await store.persist(write);
    assert.deepEqual(
      [onShortage.mock.callCount(), closed.callCount(), reopened.callCount()],
      [2, 1, 1],
    );
    assert.deepEqual((await store.load()).entries, written.slice(1));
  });
});

test('a running store notices that a file is gone or that an older copy has overwritten it, and then writes nothing more', async (t) => {
  const folder = join(temporaryFolder(t), 'n1');
  const identity = () => readFileSync(join(folder, 'node.json'), 'utf8');
  const removed = { code: 'LETO_DISK_FAILED', message: /^[^(]* was deleted, moved or replaced/ };
  const before = await withData(dataOptions(folder), async (data) => {
    const olderMark = readFileSync(markIn(folder));
    for (const write of [
      logWrite(hardState(1), written),
      ...snapshotWrites(point(2, 1), ['x'.repeat(300_000), 'in a file']),
    ])
      await data.store.persist(write);
    for (const path of [/n1$/, /node\.json$/, /CURRENT$/, /\.segment$/, /\.chunks$/, /\.mark$/])
      for (const code of ['ENOENT', 'EIO']) {
        const failing = failCalls(t, { call: 'statSync', code, path });
        if (code === 'EIO') data.checkInPlace();
        else assert.throws(() => data.checkInPlace(), removed, `${path}`);
        failing.end();
      }
    // One listing may miss LevelDB's log while it is being replaced.
    const list = readdirSync;
    const listings = countCalls(t, 'readdirSync');
    listings.mockImplementationOnce(() => []);
    data.checkInPlace();
    listings.mockImplementation(() => []);
    assert.throws(() => data.checkInPlace(), /\*\.log was deleted/);
    listings.mockImplementation(list);
    writeFileSync(markIn(folder), olderMark);
    await assert.rejects(data.store.persist(logWrite(hardState(2), [])), removed);
    assert.deepEqual([data.store.hasFailed, data.store.records], [true, 1]);
    return identity();
  });
  assert.equal(identity(), before);
});

test('a write that the system takes only in part is continued', async (t) => {
  const folder = temporaryFolder(t);
  await withData(dataOptions(folder), async ({ store }) => {
    const write = writeSync;
    const writes = countCalls(t, 'writeSync');
    writes.mockImplementationOnce(
      (descriptor: number, bytes: Buffer, at: number, _length: number, position: number) =>
        write(descriptor, bytes, at, 7, position),
    );
    await store.persist(logWrite(hardState(1), written));
  });
  assert.deepEqual(await entriesIn(folder), written);
});

test('a start on a full disk makes room by deleting spare segments, and keeps the log', async (t) => {
  const folder = await usedFolder(t);
  writeFileSync(segmentIn(folder, 2), '');
  const native = Level.prototype as unknown as { _open(): Promise<void> };
  t.mock.method(
    native,
    '_open',
    () => Promise.reject(levelError('IO error: No space left on device')),
    { times: 1 },
  );
  assert.deepEqual(await entriesIn(folder), written);
  assert.equal(existsSync(segmentIn(folder, 2)), false);
});

test('a read that the system answers only in part is continued, up to the end of the file', (t) => {
  const path = join(temporaryFolder(t), 'file');
  writeFileSync(path, 'abcdefg');
  const read = readSync;
  countCalls(t, 'readSync').mockImplementationOnce(
    (descriptor: number, bytes: Buffer, at: number, _length: number, position: number) =>
      read(descriptor, bytes, at, 2, position),
  );
  const bytes = Buffer.alloc(7, '.');
  endWithTest(t, new BlockingFile(path, 'r')).read(bytes, 2);
  assert.equal(String(bytes), 'cdefg\0\0');
});

test('a write gives up after a minute without a free file descriptor', async (t) => {
  let waitedMs = 0;
  replaceBuiltIn(t, timers, 'setTimeout', async (ms: number) => {
    waitedMs += ms;
    assert.ok(waitedMs <= 60_000);
  });
  const shortage = levelError('too many open files', 'EMFILE');
  await assert.rejects(
    waitOutShortage(
      () => Promise.reject(shortage),
      () => {},
    ),
    shortage,
  );
  assert.equal(waitedMs, 60_000);
});

test('a start that fails after it has opened the database leaves the data unlocked', async (t) => {
  const folder = await usedFolder(t);
  for (const [call, path] of [
    ['unlinkSync', /\.chunks$/],
    ['renameSync', /node\.json/],
  ] as const) {
    const failing = failCalls(t, { call, code: 'EIO', path });
    await assert.rejects(entriesIn(folder), { code: /^LETO_/, message: /EIO/ });
    failing.end();
  }
  assert.deepEqual(await entriesIn(folder), written);
});

test('a segment that cannot be filled is deleted, so that it takes no space', async (t) => {
  const folder = temporaryFolder(t);
  failCalls(t, { call: 'fdatasyncSync', code: 'ENOSPC', path: /./ });
  await assert.rejects(preallocateSegment(folder, 2, 100), { code: 'ENOSPC' });
  assert.deepEqual(readdirSync(folder), []);
});
