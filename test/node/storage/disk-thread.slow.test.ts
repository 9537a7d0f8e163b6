/**
 * Tests disk threads as a node and the cluster's supervising thread use them: node restarts, rejected data, failures
 * and shutdown.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, readFileSync, renameSync, rmdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { MessagePort } from 'node:worker_threads';
import type { LetoError } from '../../../src/core/base/errors.ts';
import type { LogIndex } from '../../../src/core/raft/index.ts';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { encodePersist } from '../../../src/node/storage/log/encoded-persist.ts';
import { readSynced } from '../../../src/node/storage/log/synced-mark.ts';
import type { DiskReply, DiskRequest } from '../../../src/node/storage/thread/disk-messages.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { Disk, persisted } from './disk.ts';
import {
  crashImage,
  dataOptions,
  entries,
  hardState,
  logWrite,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';

/** Posts a write of `count` entries from `first` on, as DiskClient does. */
function postWrite(port: MessagePort, first: number, count: number, pad = ''): void {
  const write = encodePersist(
    new ByteWriter(),
    logWrite(hardState(1), entries(first, count, 1, pad)),
  );
  port.postMessage({ type: 'persist', ...write } satisfies DiskRequest);
}

test('a disk thread opens its data, persists a write and closes cleanly', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  const client = disk.attachClient();
  assert.deepEqual((await client.load()).entries, []);
  await persisted(client, logWrite(hardState(2, 'n2'), entries(1, 3, 2)));
  client.close();
  await disk.close();
  assert.deepEqual(disk.reports, [{ type: 'opened' }, { type: 'closed' }]);
  const { writes } = JSON.parse(readFileSync(join(options.folder, 'node.json'), 'utf8'));
  assert.equal(writes, 1, 'a clean end updates the identity');
  const state = await withData(options, ({ store }) => store.load());
  assert.deepEqual(state.entries, entries(1, 3, 2));
  assert.deepEqual(state.hardState, hardState(2, 'n2'));
});

test('a node that restarts while its disk worker thread keeps running loads all its earlier log entries', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  for (let incarnation = 1; incarnation <= 5; incarnation += 1) {
    const client = disk.attachClient();
    assert.deepEqual((await client.load()).entries, entries(1, incarnation - 1, 1));
    await persisted(client, logWrite(hardState(1), entries(incarnation, 1, 1)));
    client.close();
  }
});

test('a restarted node fails to load its data if a log segment file was deleted while it was down', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  const last = disk.attachClient();
  await persisted(last, logWrite(hardState(1), entries(1, 3, 1)));
  last.close();
  rmSync(segmentIn(options.folder, 1));
  const damage = { code: 'LETO_DATA_DAMAGED', message: /00000001\.segment is missing/ };
  await assert.rejects(disk.attachClient().load(), damage);
});

test("if a stopped node's data folder is replaced with a copy, the restarted node writes to the copy", async (t) => {
  const options = dataOptions(join(temporaryFolder(t), 'n1'));
  const { folder } = options;
  const disk = new Disk(t, options);
  const last = disk.attachClient();
  await persisted(last, logWrite(hardState(1), entries(1, 3, 1)));
  last.close();
  renameSync(folder, `${folder}.old`);
  crashImage(`${folder}.old`, folder);
  const next = disk.attachClient();
  await persisted(next, logWrite(hardState(1), entries(4, 1, 1)));
  next.close();
  await disk.close();
  const state = await withData(options, ({ store }) => store.load());
  assert.deepEqual(state.entries, entries(1, 4, 1));
});

test('pending writes from before a node restart never land after writes of the restarted node', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  for (let round = 0; round < 10; round += 1) {
    const before = disk.attachClient();
    const from = (await before.load()).entries.length;
    before.close();
    const last = disk.attach();
    // A real node has only one write in flight. Post twenty, so that some are still pending when the node restarts.
    for (let at = 1; at <= 20; at += 1) {
      postWrite(last, from + at, 1, 'x'.repeat(10_000));
    }
    await once(last, 'message');
    const client = disk.attachClient();
    const { entries: loaded } = await client.load();
    assert.ok(loaded.length > from, 'a confirmed write is missing');
    const rival = logWrite(hardState(2 + round), entries(from + 1, 1, 2 + round));
    await persisted(client, rival);
    const { entries: after } = await client.load();
    assert.deepEqual(after, [...loaded.slice(0, from), ...rival.entries], 'a late write came');
    client.close();
  }
});

test('once a restarted node reconnects to its disk thread, a write on the old connection fails', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  const failures: LetoError[] = [];
  const client = disk.attachClient((error) => failures.push(error));
  await client.load();
  const successor = disk.attachClient();
  await successor.load();
  client.persist(logWrite(hardState(1), []), () => assert.fail('it was confirmed'));
  await persisted(successor, logWrite(hardState(2), []));
  assert.deepEqual((await successor.load()).hardState, hardState(2));
  assert.deepEqual(
    failures.map(({ code }) => code),
    ['LETO_DISK_FAILED'],
  );
});

test('the disk thread sends a long log to its node in several messages of bounded size', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  const client = disk.attachClient();
  const log = entries(1, 12_000, 1, 'x'.repeat(1024));
  for (let at = 0; at < log.length; at += 3000) {
    await persisted(client, logWrite(hardState(1), log.slice(at, at + 3000)));
  }
  assert.deepEqual((await client.load()).entries, log);
  client.close();
  const port = disk.attach();
  port.postMessage({ type: 'load', from: 1 as LogIndex } satisfies DiskRequest);
  const [reply] = (await once(port, 'message')) as [DiskReply];
  assert.ok(reply.type === 'loaded');
  assert.ok(reply.part.runs.length <= 1280 * 1024, `${reply.part.runs.length}`);
  assert.equal(reply.part.runs.buffer.byteLength, reply.part.runs.length);
});

test('a disk worker thread reports a missing database as LETO_DATA_DAMAGED to its node and its parent thread', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  await withData(options, async () => {});
  rmSync(join(options.folder, 'raft-log'), { recursive: true });
  const disk = new Disk(t, options);
  const early = disk.attachClient(() => {});
  await assert.rejects(early.load(), {
    code: 'LETO_DATA_DAMAGED',
    message: /database raft-log is missing/,
  });
  const late = disk.attachClient(() => {});
  await assert.rejects(late.load(), {
    code: 'LETO_DATA_DAMAGED',
    message: /database raft-log is missing/,
  });
  await disk.close();
  assert.deepEqual(
    disk.reports.map((report) => (report.type === 'failed' ? report.error.code : report.type)),
    ['LETO_DATA_DAMAGED', 'closed'],
  );
});

/** Creates folders with the names of the next segments, so that the log cannot create those files. */
function breakDisk(folder: string): () => void {
  const blocks = Array.from({ length: 20 }, (_, at) => segmentIn(folder, 2 + at));
  for (const block of blocks) mkdirSync(block);
  return () => {
    for (const block of blocks) rmdirSync(block);
  };
}

test('after a failed write, no later write is confirmed', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  let fail: (error: LetoError) => void = () => {};
  const failed = new Promise<LetoError>((resolve) => {
    fail = resolve;
  });
  const client = disk.attachClient((error) => fail(error));
  await client.load();
  const repairDisk = breakDisk(options.folder);
  let confirmed = 0;
  const writeOn = (): void => {
    const next = entries(confirmed + 1, 100, 1, 'x'.repeat(10_000));
    client.persist(logWrite(hardState(1), next), () => {
      confirmed += 100;
      writeOn();
    });
  };
  writeOn();
  const error = await failed;
  assert.equal(error.code, 'LETO_DISK_FAILED');
  assert.match(error.message, /the disk failed a write to .*raft-log .*EISDIR.*repair the disk/);
  assert.ok(confirmed > 0, 'the disk failed before it worked');
  repairDisk();
  client.persist(logWrite(hardState(9), []), () => assert.fail('it was confirmed'));
  const successor = disk.attachClient(() => {});
  await assert.rejects(successor.load(), { code: 'LETO_DISK_FAILED' });
  await disk.close();
  assert.deepEqual(
    disk.reports.map(({ type }) => type),
    ['opened', 'failed', 'closed'],
  );
  const { entries: log } = await withData(options, ({ store }) => store.load());
  assert.ok(log.length >= confirmed, `${log.length} of ${confirmed}`);
});

test('a write that leaves a gap in the log fails with an assertion error', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  const port = disk.attach();
  postWrite(port, 5, 1);
  const [reply] = (await once(port, 'message')) as [DiskReply];
  assert.ok(reply.type === 'failed');
  assert.equal(reply.error.code, 'LETO_ASSERTION');
});

test('closing a disk worker thread during writes leaves the Raft log intact', async (t) => {
  for (let round = 0; round < 10; round += 1) {
    const options = dataOptions(temporaryFolder(t));
    const disk = new Disk(t, options);
    const port = disk.attach();
    for (let at = 0; at < 10; at += 1) postWrite(port, 1 + at * 10, 10);
    await once(port, 'message');
    await disk.close();
    const { entries: log } = await withData(options, ({ store }) => store.load());
    assert.ok(log.length >= 10);
    assert.deepEqual(log, entries(1, log.length, 1));
  }
});

test('a node gets LETO_DISK_FAILED when its disk thread is closed', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  const gone = new Promise<LetoError>((resolve) => disk.attachClient(resolve));
  await disk.close();
  assert.equal((await gone).code, 'LETO_DISK_FAILED');
});

test('the disk thread persists its count of completed writes before it confirms each write', async (t) => {
  const folder = temporaryFolder(t);
  const disk = new Disk(t, dataOptions(folder));
  const port = disk.attach();
  for (let index = 1; index <= 70; index += 1) {
    postWrite(port, index, 1);
    await once(port, 'message');
    assert.equal((await readSynced(join(folder, 'raft-log'))).records, index);
  }
  port.close();
  await disk.close();
  assert.equal(JSON.parse(readFileSync(join(folder, 'node.json'), 'utf8')).writes, 70);
});

test('the log is read back intact across segment boundaries, large writes and a snapshot', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  const client = disk.attachClient();
  const padOf = (index: number) => 'x'.repeat(index === 30 ? 2_000_000 : 20_000);
  const log = Array.from({ length: 60 }, (_, at) => entries(1 + at, 1, 1, padOf(1 + at))).flat();
  const writes = log.map((entry) => logWrite(hardState(1), [entry]));
  writes.splice(40, 0, ...snapshotWrites(point(25, 1), ['a', 'b'], point(20, 1)));
  for (const write of writes) await persisted(client, write);
  client.close();
  await disk.close();
  assert.deepEqual((await withData(options, ({ store }) => store.load())).entries, log.slice(20));
});

test('a write in flight when the node stops is stored but not confirmed', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  const client = disk.attachClient();
  client.persist(logWrite(hardState(1), entries(1, 1, 1)), () => assert.fail('it was confirmed'));
  client.close();
  assert.deepEqual((await disk.attachClient().load()).entries, entries(1, 1, 1));
});

test('the disk thread reports a failure instead of confirming a write when the operating system returns ENOSPC', {
  skip: process.platform !== 'linux' && 'it needs /dev/full',
}, async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const port = new Disk(t, options).attach();
  port.postMessage({ type: 'load', from: 0 as LogIndex } satisfies DiskRequest);
  await once(port, 'message');
  const segment = segmentIn(options.folder, 1);
  symlinkSync('/dev/full', `${segment}.new`);
  renameSync(`${segment}.new`, segment);
  postWrite(port, 1, 1);
  const [reply] = (await once(port, 'message')) as [DiskReply];
  assert.ok(reply.type === 'failed');
  assert.equal(reply.error.code, 'LETO_DISK_FAILED');
  assert.match(reply.error.message, /failed a write to .*raft-log .*ENOSPC/);
});
