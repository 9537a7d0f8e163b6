/** Tests the writes that a node makes in its own thread, and their handover to and from the disk thread. */

import assert from 'node:assert/strict';
import { readFileSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { LetoError } from '../../../src/core/base/index.js';
import { DiskClient } from '../../../src/node/storage/index.js';
import { storeMarkOf } from '../../../src/node/storage/log/log-record.js';
import { readSynced } from '../../../src/node/storage/log/synced-mark.js';
import type { DiskRequest } from '../../../src/node/storage/thread/disk-messages.js';
import { turn } from '../../helpers/load.js';
import { atEnd, temporaryFolder } from '../../helpers/resources.js';
import { countCalls } from './count-calls.js';
import { Disk, persisted } from './disk.js';
import {
  dataOptions,
  entries,
  hardState,
  logWrite,
  markIn,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.js';

/** Begins a life whose requests to the disk thread are noted by their type. */
async function begin(t: TestContext, onFailed: (error: LetoError) => void = assert.fail) {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  const port = disk.attach();
  const client = new DiskClient(port, onFailed);
  atEnd(t, () => client.close());
  await client.load();
  const requests: string[] = [];
  const post = port.postMessage.bind(port);
  port.postMessage = (request: DiskRequest, transfer) => {
    requests.push(request.type);
    post(request, transfer);
  };
  const append = (index: number, pad = '') =>
    persisted(client, logWrite(hardState(1), entries(index, 1, 1, pad)));
  return { options, disk, port, client, requests, append };
}

function identityIn(folder: string): { storeId: string; writes: number } {
  return JSON.parse(readFileSync(join(folder, 'node.json'), 'utf8'));
}

test('small writes pass the disk thread by, and the mark counts each before it is confirmed', async (t) => {
  const { options, disk, client, requests, append } = await begin(t);
  const storeMark = storeMarkOf(identityIn(options.folder).storeId);
  for (let index = 1; index <= 70; index += 1) {
    await append(index);
    assert.equal((await readSynced(join(options.folder, 'raft-log'), storeMark)).records, index);
  }
  assert.deepEqual(requests, ['appended']);
  assert.deepEqual((await client.load()).entries, entries(1, 70, 1));
  await client.close();
  await disk.close();
  assert.equal(identityIn(options.folder).writes, 70);
});

test('the identity also counts the records that a killed node has not reported', async (t) => {
  const { options, disk, port, append } = await begin(t, () => {});
  for (let index = 1; index <= 5; index += 1) await append(index);
  port.close();
  await disk.close();
  assert.equal(identityIn(options.folder).writes, 5);
});

test('while a sync takes long the thread runs on, and neither the mark nor the node hears of the write', async (t) => {
  const { options, append } = await begin(t);
  const mark = () => readFileSync(markIn(options.folder), 'hex');
  const before = mark();
  const syncs: ((error: null) => void)[] = [];
  const held = countCalls(t, 'fdatasync');
  held.mockImplementationOnce((_: number, done: (error: null) => void) => syncs.push(done));
  let isConfirmed = false;
  const write = append(1).then(() => {
    isConfirmed = true;
  });
  for (let turns = 0; turns < 20; turns += 1) await turn();
  assert.deepEqual([syncs.length, isConfirmed, mark()], [1, false, before]);
  syncs[0]?.(null);
  await write;
  assert.notEqual(mark(), before);
});

test('the two threads continue each other across segments, large writes and snapshots', async (t) => {
  const { options, disk, client, requests, append } = await begin(t);
  const padOf = (index: number) => 'x'.repeat(index === 30 ? 2_000_000 : 20_000);
  for (let index = 1; index <= 60; index += 1) {
    await append(index, padOf(index));
    if (index !== 40) continue;
    for (const write of snapshotWrites(point(25, 1), ['a', 'b'], point(20, 1)))
      await persisted(client, write);
  }
  const persists = requests.filter((type) => type === 'persist').length;
  assert.ok(persists >= 4 && persists <= 8, `${persists} writes of the disk thread`);
  await client.close();
  await disk.close();
  const log = Array.from({ length: 40 }, (_, at) => entries(21 + at, 1, 1, padOf(21 + at))).flat();
  assert.deepEqual((await withData(options, ({ store }) => store.load())).entries, log);
});

test('a life that has a successor writes no more, even before it has heard so', async (t) => {
  const { disk, client, append } = await begin(t, () => {});
  await append(1);
  const successor = disk.attachClient(() => {});
  await successor.load();
  client.persist(logWrite(hardState(5), entries(2, 1, 5)), () => assert.fail('it was confirmed'));
  await client.close();
  const state = await disk.attachClient().load();
  assert.deepEqual([state.hardState, state.entries], [hardState(1), entries(1, 1, 1)]);
});

test('a write that is under way at a stop is not confirmed, and the stop waits for it', async (t) => {
  const { disk, client } = await begin(t);
  client.persist(logWrite(hardState(1), entries(1, 1, 1)), () => assert.fail('it was confirmed'));
  await client.close();
  assert.deepEqual((await disk.attachClient().load()).entries, entries(1, 1, 1));
});

test('a write that Raft would never make is refused', async (t) => {
  const { client, append } = await begin(t);
  await append(1);
  const gap = logWrite(null, entries(3, 1, 1));
  assert.throws(() => client.persist(gap, () => assert.fail()), /a write leaves a gap/);
});

test('a real failure of a write is reported, and nothing is confirmed (P4)', {
  skip: process.platform !== 'linux' && 'it needs /dev/full',
}, async (t) => {
  let fail: (error: LetoError) => void = () => {};
  const failed = new Promise<LetoError>((resolve) => {
    fail = resolve;
  });
  const { options, client } = await begin(t, (error) => fail(error));
  const segment = segmentIn(options.folder, 1);
  renameSync(segment, `${segment}.old`);
  symlinkSync('/dev/full', segment);
  client.persist(logWrite(hardState(1), entries(1, 1, 1)), () => assert.fail('it was confirmed'));
  const { code, message } = await failed;
  assert.equal(code, 'LETO_DISK_FAILED');
  assert.match(message, /failed a write to .*raft-log .*ENOSPC/);
});
