/**
 * Tests DiskClient, which a node uses to talk to its disk thread over a MessagePort. The test takes the place of the
 * disk thread.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type TestContext, test } from 'node:test';
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { LogIndex } from '../../../src/core/raft/index.ts';
import { DiskClient } from '../../../src/node/storage/index.ts';
import type { DiskReply, DiskRequest } from '../../../src/node/storage/thread/disk-messages.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { hardState, logWrite, point, snapshotWrites } from './fixtures.ts';

/** Returns a client, its port, and the disk's end of the port for the test. */
function connect(t: TestContext, onFailed: (error: Error) => void = assert.fail) {
  const { port1, port2 } = endWithTest(t, new MessageChannel());
  const client = new DiskClient(port1, onFailed);
  t.after(() => client.close());
  return { client, port: port1, disk: port2 };
}

async function nextRequest(disk: MessagePort): Promise<DiskRequest> {
  const [request] = (await once(disk, 'message')) as [DiskRequest];
  return request;
}

test('starting a disk write throws if the previous write is not yet confirmed', async (t) => {
  const { client } = connect(t);
  client.persist(logWrite(hardState(1), []), () => assert.fail());
  const again = () => client.persist(logWrite(hardState(2), []), () => assert.fail());
  assert.throws(again, { code: 'LETO_ASSERTION' });
});

test('a disk failure is reported once, and no write is confirmed after it', async (t) => {
  const failures: Error[] = [];
  const { client, port, disk } = connect(t, (error) => failures.push(error));
  client.persist(logWrite(hardState(1), []), () => assert.fail());
  await nextRequest(disk);
  const error = { code: 'LETO_DISK_FAILED', message: 'no space' } as const;
  disk.postMessage({ type: 'failed', error } satisfies DiskReply);
  disk.postMessage({ type: 'failed', error } satisfies DiskReply);
  disk.close();
  await once(port, 'close');
  client.persist(logWrite(hardState(2), []), () => assert.fail());
  await assert.rejects(client.load(), error);
  assert.deepEqual(
    failures.map(({ message }) => message),
    ['no space'],
  );
});

function chunkIdOf(number: number) {
  return { snapshotIndex: 9 as LogIndex, number };
}

/** Returns the reply that a disk thread sends to a request for a snapshot chunk. */
function chunkReply(number: number, data: string): DiskReply {
  const bytes = new Uint8Array(Buffer.from(data, 'latin1'));
  const chunk = { number, bytes, checksum: 17, isLast: false };
  return { type: 'chunk', chunkId: chunkIdOf(number), chunk };
}

test('several snapshot chunks can be read concurrently while a write is in flight', async (t) => {
  const { client, disk } = connect(t);
  const requests: DiskRequest[] = [];
  disk.on('message', (request: DiskRequest) => requests.push(request));
  const confirmed = new Promise<void>((resolve) =>
    client.persist(logWrite(null, []), () => resolve()),
  );
  const reads = [3, 4, 5].map((number) => client.readSnapshotChunk(9 as LogIndex, number));
  while (requests.length < 4) await once(disk, 'message');
  assert.deepEqual(
    requests.slice(1),
    [3, 4, 5].map((number) => ({ type: 'readChunk', chunkId: chunkIdOf(number) })),
  );
  disk.postMessage(chunkReply(4, 'second'));
  disk.postMessage({ type: 'persisted', snapshotDrop: null } satisfies DiskReply);
  disk.postMessage({ type: 'chunk', chunkId: chunkIdOf(5), chunk: null } satisfies DiskReply);
  disk.postMessage(chunkReply(3, '\x00\xff'));
  const data = (await Promise.all(reads)).map((chunk) => chunk?.data ?? null);
  assert.deepEqual(data, ['\x00\xff', 'second', null]);
  await confirmed;
});

test('concurrent reads of the same chunk share one request, but a later read sends a new one', async (t) => {
  const { client, disk } = connect(t);
  const requests: DiskRequest[] = [];
  disk.on('message', (request: DiskRequest) => requests.push(request));
  for (const data of ['first', 'second']) {
    const reads = Array.from({ length: 100 }, () => client.readSnapshotChunk(9 as LogIndex, 3));
    await once(disk, 'message');
    disk.postMessage(chunkReply(3, data));
    for (const chunk of await Promise.all(reads)) assert.equal(chunk?.data, data);
  }
  assert.equal(requests.length, 2);
});

test('a snapshot chunk is sent to the disk thread as a string instead of a buffer', async (t) => {
  const { client, disk } = connect(t);
  const [write] = snapshotWrites(point(1, 1), ['x\xff\x00'.repeat(1000)]);
  assert.ok(write);
  client.persist(write, () => {});
  const request = await nextRequest(disk);
  assert.ok(request.type === 'persist');
  assert.deepEqual(request.snapshot, write.snapshot);
});

test('reading a snapshot chunk throws an assertion error when 32 reads are already pending', (t) => {
  const { client } = connect(t);
  for (let number = 0; number < 32; number += 1) {
    void client.readSnapshotChunk(1 as LogIndex, number);
  }
  const more = () => client.readSnapshotChunk(1 as LogIndex, 32);
  assert.throws(more, { code: 'LETO_ASSERTION' });
});

test('a disk failure rejects pending and later chunk reads', async (t) => {
  const failures: Error[] = [];
  const { client, disk } = connect(t, (error) => failures.push(error));
  const reads = [0, 1].map((number) => client.readSnapshotChunk(1 as LogIndex, number));
  const error = { code: 'LETO_DATA_DAMAGED', message: 'a chunk is damaged' } as const;
  disk.postMessage({ type: 'failed', error } satisfies DiskReply);
  for (const read of reads) await assert.rejects(read, error);
  await assert.rejects(client.readSnapshotChunk(1 as LogIndex, 2), error);
  assert.equal(failures.length, 1);
});

test('a node learns that its disk has failed when the disk thread is gone', async (t) => {
  const onFailed = t.mock.fn();
  const { port, disk } = connect(t, onFailed);
  disk.close();
  await once(port, 'close');
  assert.equal(onFailed.mock.callCount(), 1);
});
