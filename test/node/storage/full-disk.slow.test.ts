/** Runs stores on a small file system until it is full, then makes room and checks the data. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, existsSync, statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { LetoError } from '../../../src/core/base/errors.ts';
import type { Persist } from '../../../src/core/raft/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { withClient, write } from '../../engines/cluster/fault-cluster.ts';
import { LetoNodes } from '../../helpers/leto.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { cannotMount, mount } from '../../helpers/small-disk.ts';
import { steadyFlags, steadyTiming } from '../../helpers/timing.ts';
import {
  dataOptions,
  entries,
  hardState,
  logWrite,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';

const pad = 'x'.repeat(20_000);

const skip = cannotMount();

/** Mounts a small file system. Returns its folder, and a function that makes room on it. */
function smallDisk(t: TestContext, size: string): [folder: string, makeRoom: () => void] {
  const folder = temporaryFolder(t);
  assert.ok(mount('-o', `size=${size}`, 'tmpfs', folder));
  atEnd(t, () => spawnSync('umount', ['--lazy', folder]));
  return [folder, () => assert.ok(mount('-o', 'remount,size=64m', 'tmpfs', folder))];
}

/** Fills all free space by appending to the file at `path`. */
function fill(path: string): void {
  const { bavail, bsize } = statfsSync(dirname(path));
  appendFileSync(path, Buffer.alloc(bavail * bsize, 1));
}

/** Writes until the disk fails; resolves to the number of confirmed writes. */
async function writeUntilFull({ store }: DataFolder, writes: Iterable<Persist>): Promise<number> {
  let confirmed = 0;
  try {
    for (const write of writes) {
      await store.persist(write);
      confirmed += 1;
    }
  } catch (error) {
    const { code, message } = error as LetoError;
    assert.equal(code, 'LETO_DISK_FAILED', message);
    assert.match(
      message,
      /failed a write to .*raft-log .*no space left on device.*free some space/i,
    );
    await assert.rejects(store.persist(logWrite(null, [])), { code: 'LETO_ASSERTION' });
    return confirmed;
  }
  return assert.fail('the disk never became full');
}

function* logWrites(first = 1): Generator<Persist> {
  for (let index = first; index < 10_000; index += 1) {
    yield logWrite(hardState(1), entries(index, 1, 1, pad));
  }
}

/** Checks that two consecutive starts both fail to open the data while the disk is full. */
async function checkRefused(folder: string): Promise<void> {
  for (let start = 1; start <= 2; start += 1) {
    await assert.rejects(DataFolder.open(dataOptions(folder)), {
      code: 'LETO_DATA_UNWRITABLE',
      message: /^cannot write to .*No space left on device.*with free space/,
    });
  }
}

/**
 * Checks, on two consecutive starts, that the data can be opened and read while there is no space
 * for another segment, and that writes still fail.
 */
async function checkStillFull(folder: string, confirmed: number): Promise<void> {
  for (let start = 1; start <= 2; start += 1) {
    await withData(dataOptions(folder), async (data) => {
      const { entries: log } = await data.store.load();
      assert.ok(log.length >= confirmed, `${log.length} of ${confirmed}`);
      await writeUntilFull(data, logWrites(log.length + 1));
    });
  }
}

for (const size of ['1m', '3m', '9m']) {
  test(`no confirmed write is lost when the log fills a disk of size ${size}`, {
    skip,
  }, async (t) => {
    const [disk, makeRoom] = smallDisk(t, size);
    const folder = join(disk, 'n1');
    const data = await DataFolder.open(dataOptions(folder));
    const confirmed = await writeUntilFull(data, logWrites());
    await data.close();
    await checkStillFull(folder, confirmed);
    makeRoom();
    const log = await withData(dataOptions(folder), async ({ store }) => {
      const { entries: found } = await store.load();
      await store.persist(logWrite(null, entries(found.length + 1, 1, 1, pad)));
      return (await store.load()).entries;
    });
    assert.ok(confirmed > 0 && log.length > confirmed, `${log.length} of ${confirmed}`);
    assert.deepEqual(log, entries(1, log.length, 1, pad));
  });
}

test('a snapshot that does not fit on the disk leaves the previous snapshot intact', {
  skip,
}, async (t) => {
  const [disk, makeRoom] = smallDisk(t, '5m');
  const folder = join(disk, 'n1');
  const data = await DataFolder.open(dataOptions(folder));
  await data.store.persist(logWrite(hardState(1), entries(1, 9, 1)));
  for (const write of snapshotWrites(point(4, 1), ['old'], point(2, 1))) {
    await data.store.persist(write);
  }
  const before = await data.store.load();
  const pieces = Array.from({ length: 1000 }, (_, at) => `${at}${pad}`);
  const confirmed = await writeUntilFull(data, snapshotWrites(point(9, 1), pieces, point(9, 1)));
  await data.close();
  assert.equal(statfsSync(disk).bavail, 0);
  assert.deepEqual(await withData(dataOptions(folder), ({ store }) => store.load()), before);
  fill(join(disk, 'other-files'));
  await checkRefused(folder);
  makeRoom();
  await withData(dataOptions(folder), async ({ store }) => {
    assert.ok(confirmed > 0);
    assert.deepEqual(await store.load(), before);
    const { index } = before.snapshot;
    assert.equal((await store.readSnapshotChunk(index, 0))?.data, 'old');
    for (const write of snapshotWrites(point(9, 1), ['new'], point(9, 1))) {
      await store.persist(write);
    }
  });
  const after = await withData(dataOptions(folder), ({ store }) => store.load());
  assert.deepEqual(after.snapshot, point(9, 1));
});

test('a store opens on a full disk by deleting its preallocated, unused log segment files', {
  skip,
}, async (t) => {
  const [disk] = smallDisk(t, '3m');
  const folder = join(disk, 'n1');
  const log = entries(1, 8, 1, pad);
  await withData(dataOptions(folder), ({ store }) => store.persist(logWrite(hardState(1), log)));
  assert.ok(existsSync(segmentIn(folder, 2)));
  fill(join(disk, 'other-files'));
  assert.deepEqual((await withData(dataOptions(folder), ({ store }) => store.load())).entries, log);
});

/** The partial file that release 0.2.0 leaves behind when a node's first snapshot does not fit on the disk. */
const remains = join('raft-log', 'snapshot-1.chunks');

test('leto-cluster up starts all nodes when an unfinished snapshot of one node has filled the disk', {
  skip,
}, async (t) => {
  const [disk] = smallDisk(t, '5m');
  const program = Program.create(t);
  for (const isFull of [false, true]) {
    if (isFull) fill(join(disk, 'n3', remains));
    const flags = ['--port', '0', '--data-dir', disk, '--json', ...steadyFlags];
    const { code, stdout, stderr } = await program.run('up', '-d', ...flags);
    assert.equal(code, 0, stderr);
    const states = JSON.parse(stdout).nodes.map(({ state }: { state: string }) => state);
    assert.deepEqual(states, ['running', 'running', 'running']);
    await program.run('down');
  }
});

test('a standalone node starts even if its unfinished snapshot has filled the disk', {
  skip,
}, async (t) => {
  const [disk] = smallDisk(t, '3m');
  const nodes = await LetoNodes.create(t);
  for (const isFull of [false, true]) {
    if (isFull) fill(join(disk, remains));
    const node = nodes.run(1, '-raftdir', disk);
    await nodes.leader(1);
    assert.equal(await node.end('SIGTERM'), 0, node.log);
  }
});

test('a node deletes its partial snapshot if the disk fills during shutdown, and restarts with its data intact', {
  skip,
}, async (t) => {
  const [dataDir] = smallDisk(t, '8m');
  const options = { nodes: 1, dataDir, ...steadyTiming };
  const value = 'x'.repeat(3 * 2 ** 20);
  await using first = await startCluster(options);
  await write(first, 'n1', 'key', value);
  await first.close();
  assert.ok(!existsSync(join(dataDir, 'n1', remains)));
  await using second = await startCluster(options);
  assert.ok((await withClient(second, 'n1', (client) => client.get('key'))) === value);
});
