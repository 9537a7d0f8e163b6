/** Tests the simulated disk faults: a disk that is slow, full or failing, or that fakes fsync ("lying"). */

import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import { LetoError } from '../../../src/core/base/errors.ts';
import type { DiskFault } from '../../../src/core/control/index.ts';
import type { DurableState, LogIndex } from '../../../src/core/raft/index.ts';
import { DiskHandle } from '../../../src/engines/cluster/threads/disk-handle.ts';
import { BlockingFile } from '../../../src/node/storage/files/blocking-file.ts';
import { type DiskChange, FaultyDisk } from '../../../src/node/storage/files/faulty-disk.ts';
import {
  type DataOptions,
  DiskClient,
  type DiskCommand,
  type DiskReport,
} from '../../../src/node/storage/index.ts';
import type { Database } from '../../../src/node/storage/leveldb/database.ts';
import { SegmentSupply } from '../../../src/node/storage/log/segment-supply.ts';
import { DiskServer } from '../../../src/node/storage/thread/disk-server.ts';
import { skipPauses } from '../../engines/cluster/fakes.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { persisted } from './disk.ts';
import {
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';

const hourMs = 3_600_000;

/** Runs the code of a disk thread in the test's own thread, so each command is handled as soon as it is sent. */
class Disk {
  readonly #t: TestContext;
  readonly #commands = new EventEmitter();
  readonly #closed: Promise<unknown>;
  readonly reports: DiskReport[] = [];

  constructor(t: TestContext, options: DataOptions) {
    this.#t = t;
    this.#closed = once(this.#commands, 'closed');
    const postMessage = (report: DiskReport) => {
      this.reports.push(report);
      this.#commands.emit(report.type);
    };
    const supervisor = Object.assign(this.#commands, { postMessage, close: () => {} });
    new DiskServer(supervisor as unknown as MessagePort, options);
    atEnd(t, () => this.close());
  }

  setFault(fault: DiskFault): void {
    this.#send({ type: 'fault', fault });
  }

  begin(onFailed: (error: LetoError) => void = unexpected, clearsFailure = false): Incarnation {
    const { port1, port2 } = endWithTest(this.#t, new MessageChannel());
    this.#send({ type: 'attach', port: port2, clearsFailure });
    return new Incarnation(port1, port2, onFailed);
  }

  async nodeEnded(): Promise<void> {
    this.#send({ type: 'nodeEnded' });
    await this.reported('quiet');
  }

  async reported(type: DiskReport['type']): Promise<void> {
    if (!this.reports.some((report) => report.type === type)) await once(this.#commands, type);
  }

  async close(): Promise<void> {
    this.#send({ type: 'close' });
    await this.#closed;
  }

  #send(command: DiskCommand): void {
    this.#commands.emit('message', command);
  }
}

class Incarnation {
  readonly client: DiskClient;
  readonly #port: MessagePort;
  readonly #diskPort: MessagePort;

  constructor(port: MessagePort, diskPort: MessagePort, onFailed: (error: LetoError) => void) {
    this.client = new DiskClient(port, onFailed);
    this.#port = port;
    this.#diskPort = diskPort;
  }

  /** Resolves once the disk has noticed the kill. */
  async kill(): Promise<void> {
    this.#port.removeAllListeners();
    this.#port.close();
    await once(this.#diskPort, 'close');
  }

  /** Stops the node cleanly, and resolves once the disk has seen its port close. */
  async end(): Promise<void> {
    this.client.close();
    await once(this.#diskPort, 'close');
  }
}

function unexpected(error: LetoError): void {
  throw error;
}

async function stateIn(options: DataOptions): Promise<DurableState> {
  return withData(options, ({ store }) => store.load());
}

/** Returns a FaultyDisk over a fake database, and the size of each batch that reaches that database. */
function fakeDatabase() {
  const batches: number[] = [];
  const database = {
    batch: async (operations: readonly unknown[]) => {
      batches.push(operations.length);
    },
  };
  return { batches, disk: new FaultyDisk(database as unknown as Database) };
}

const put = (key: number, bytes = 1): DiskChange => ({
  type: 'batch',
  operations: [{ type: 'put', key: Uint8Array.of(key), value: new Uint8Array(bytes) }],
});

test('a write delayed by the slow-disk fault finishes as soon as the fault is cleared', async (t) => {
  await withData(dataOptions(temporaryFolder(t)), async ({ store }) => {
    store.setFault({ type: 'slow', delayMs: 1 });
    await store.persist(logWrite(hardState(1), []));
    store.setFault({ type: 'slow', delayMs: hourMs });
    const write = store.persist(logWrite(hardState(2), []));
    for (let turns = 0; turns < 10; turns += 1) await setImmediate();
    assert.equal(store.records, 1);
    store.setFault({ type: 'ok' });
    await write;
    assert.equal(store.records, 2);
  });
});

test('closing a slow disk does not wait for the injected delay', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  const { client } = disk.begin(() => {});
  await client.load();
  disk.setFault({ type: 'slow', delayMs: hourMs });
  client.persist(logWrite(hardState(1), entries(1, 1, 1)), () => {});
  const read = client.readSnapshotChunk(0 as LogIndex, 0);
  read.catch(() => {});
  for (let turns = 0; turns < 10; turns += 1) await setImmediate();
  await disk.close();
  assert.deepEqual((await stateIn(options)).entries, entries(1, 1, 1));
});

for (const how of ['kill', 'end'] as const) {
  for (const isAsleep of [true, false]) {
    test(`a slow write that is ${isAsleep ? 'waiting' : 'still unread'} at the ${how} of its node does not delay the restart, and the disk stays slow`, async (t) => {
      const disk = new Disk(t, dataOptions(temporaryFolder(t)));
      const node = disk.begin(() => {});
      await node.client.load();
      disk.setFault({ type: 'slow', delayMs: hourMs });
      node.client.persist(logWrite(hardState(1), entries(1, 1, 1)), () => {});
      if (isAsleep) for (let turns = 0; turns < 10; turns += 1) await setImmediate();
      const ended = node[how]();
      const { client } = disk.begin(() => {});
      await ended;
      assert.deepEqual((await client.load()).entries, entries(1, 1, 1));
      const delays = t.mock.method(FaultyDisk.prototype, 'wait').mock;
      const write = persisted(client, logWrite(null, entries(2, 1, 1)));
      while (delays.callCount() === 0) await setImmediate();
      assert.equal(await Promise.race([delays.calls[0]?.result, setImmediate('held')]), 'held');
      disk.setFault({ type: 'ok' });
      await write;
    });
  }
}

test('a disk reports that it is quiet only after the last write, and the spare segment that it asked for', async (t) => {
  const folder = temporaryFolder(t);
  const disk = new Disk(t, dataOptions(folder));
  const { client } = disk.begin(() => {});
  await client.load();
  const prepare = t.mock.method(SegmentSupply.prototype, 'prepare').mock;
  client.persist(logWrite(hardState(1), entries(1, 20_000, 1)), () => {});
  await disk.nodeEnded();
  assert.equal(prepare.callCount(), 1);
  const segments = () => fileListing(folder).filter((line) => line.includes('.segment '));
  const whenQuiet = segments();
  await disk.close();
  assert.deepEqual(segments(), whenQuiet);
});

test('a simulated disk that fakes fsync writes out its cached writes once they exceed 64 MiB', async () => {
  const { batches, disk } = fakeDatabase();
  disk.setFault({ type: 'lying' });
  for (let key = 0; key < 64; key += 1) await disk.write([put(key, 1024 * 1024)]);
  assert.deepEqual(batches, []);
  await disk.write([put(64, 1024 * 1024)]);
  assert.deepEqual(batches.length, 65);
  await disk.write([put(65)]);
  assert.deepEqual(batches.length, 65);
});

test('a disk that fakes fsync confirms writes and reads them back, but loses them on a kill', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  const first = disk.begin();
  await persisted(first.client, logWrite(hardState(1), entries(1, 9, 1)));
  for (const write of snapshotWrites(point(5, 1), ['old'], point(3, 1))) {
    await persisted(first.client, write);
  }
  const before = await first.client.load();
  disk.setFault({ type: 'lying' });
  await persisted(first.client, logWrite(hardState(3, 'n2'), entries(8, 4, 3)));
  for (const write of snapshotWrites(point(10, 3), ['new', 'er'], point(9, 3))) {
    await persisted(first.client, write);
  }
  const lie = await first.client.load();
  assert.deepEqual(lie.snapshot, point(10, 3));
  assert.deepEqual(lie.entries, entries(10, 2, 3));
  assert.equal((await first.client.readSnapshotChunk(10 as LogIndex, 1))?.data, 'er');
  await first.kill();
  const second = disk.begin();
  assert.deepEqual(await second.client.load(), before);
  assert.equal((await second.client.readSnapshotChunk(5 as LogIndex, 0))?.data, 'old');
  // The disk still fakes fsync after the node restarts.
  await persisted(second.client, logWrite(hardState(4), entries(10, 1, 4)));
  await second.kill();
  const third = disk.begin();
  assert.deepEqual(await third.client.load(), before);
  third.client.close();
});

test('reads see the cached writes to their own file or key, and a later real write does not overtake these', async (t) => {
  const folder = temporaryFolder(t);
  const create = (name: string) => {
    writeFileSync(join(folder, name), '..........');
    return endWithTest(t, new BlockingFile(join(folder, name), 'r+'));
  };
  const [file, other] = [create('file'), create('other')];
  const append = (file: BlockingFile, position: number, text: string) =>
    ({ type: 'append', file, position, bytes: Buffer.from(text) }) as const;
  const { disk } = fakeDatabase();
  disk.setFault({ type: 'lying' });
  await disk.write([put(1), put(1, 3), put(2)]);
  await disk.write([{ type: 'batch', operations: [{ type: 'del', key: Uint8Array.of(2) }] }]);
  await disk.write([append(file, 3, 'abcd'), append(file, 6, 'ef'), append(other, 0, 'other')]);
  assert.deepEqual(
    [1, 2].map((key) => disk.get(Uint8Array.of(key))?.length),
    [3, undefined],
  );
  for (let from = 0; from < 10; from += 1)
    for (let to = from; to <= 10; to += 1)
      assert.equal(
        String(Buffer.from(disk.read(file, from, to - from))),
        '...abcef..'.slice(from, to),
      );
  disk.setFault({ type: 'ok' });
  await disk.write([append(file, 4, 'X')]);
  assert.equal(readFileSync(file.path, 'utf8'), '...aXcef..');
});

test('a node is told that its write waits for a file descriptor, and that a chunk does not exist', async (t) => {
  const { client } = new Disk(t, dataOptions(temporaryFolder(t))).begin();
  atEnd(t, () => client.close());
  assert.equal(await client.readSnapshotChunk(7 as LogIndex, 0), null);
  const { mock } = t.mock.method(client, 'onShortage');
  skipPauses(t);
  failCalls(t, { call: 'openSync', code: 'EMFILE', path: /\.segment$/, times: 1 });
  await persisted(client, logWrite(hardState(1), []));
  assert.equal(mock.callCount(), 1);
});

test('a disk that has failed serves no restarted node until its failure is cleared', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  disk.setFault({ type: 'failing' });
  const { client } = disk.begin(() => {});
  client.persist(logWrite(hardState(1), []), () => assert.fail('it was confirmed'));
  await disk.reported('failed');
  disk.setFault({ type: 'ok' });
  await assert.rejects(disk.begin(() => {}).client.load(), { code: 'LETO_DISK_FAILED' });
});

test('a disk checks every second that the data of its running node is still there', async (t) => {
  const folder = temporaryFolder(t);
  const timers = t.mock.method(globalThis, 'setTimeout').mock;
  const disk = new Disk(t, dataOptions(folder));
  timers.restore();
  const { arguments: args, result: timer } = timers.calls[0] ?? assert.fail();
  const check = args[0] as () => void;
  clearTimeout(timer);
  const refreshes = t.mock.method(timer as NodeJS.Timeout, 'refresh').mock;
  const { client } = disk.begin(() => {});
  check();
  await client.load();
  assert.deepEqual([args[1], refreshes.callCount()], [1000, 1]);
  rmSync(join(folder, 'node.json'));
  check();
  await assert.rejects(client.load(), /node\.json was deleted/);
});

test('closing a data folder writes out what a disk that fakes fsync has cached', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  await withData(options, async ({ store }) => {
    store.setFault({ type: 'lying' });
    await store.persist(logWrite(hardState(1), entries(1, 2, 1)));
  });
  assert.deepEqual((await stateIn(options)).entries, entries(1, 2, 1));
});

test('clearing the fake-fsync fault after a kill does not bring back the unsynced writes', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  const node = disk.begin();
  await persisted(node.client, logWrite(hardState(1), entries(1, 2, 1)));
  disk.setFault({ type: 'lying' });
  await persisted(node.client, logWrite(null, entries(3, 2, 1)));
  await node.kill();
  disk.setFault({ type: 'ok' });
  const next = disk.begin();
  assert.deepEqual((await next.client.load()).entries, entries(1, 2, 1));
  await next.end();
  await disk.close();
  assert.deepEqual((await stateIn(options)).entries, entries(1, 2, 1));
});

test('a disk that fakes fsync loses its cached writes when the node restarts without a clean shutdown', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  const node = disk.begin(() => {});
  await node.client.load();
  disk.setFault({ type: 'lying' });
  await persisted(node.client, logWrite(hardState(1), entries(1, 2, 1)));
  const next = disk.begin();
  assert.deepEqual((await next.client.load()).entries, []);
  next.client.close();
});

for (const fault of [{ type: 'ok' }, { type: 'slow', delayMs: 1 }, { type: 'full' }] as const) {
  test(`a disk writes out its cached writes when it is switched from faking fsync to "${fault.type}"`, async (t) => {
    const disk = new Disk(t, dataOptions(temporaryFolder(t)));
    const node = disk.begin();
    await node.client.load();
    disk.setFault({ type: 'lying' });
    await persisted(node.client, logWrite(hardState(1), entries(1, 2, 1)));
    disk.setFault(fault);
    await node.kill();
    const next = disk.begin();
    assert.deepEqual((await next.client.load()).entries, entries(1, 2, 1));
    next.client.close();
  });
}

test('a clean stop and immediate restart of a node lose no writes, even on a disk that only pretends to fsync', async (t) => {
  const disk = new Disk(t, dataOptions(temporaryFolder(t)));
  disk.setFault({ type: 'lying' });
  const { client } = disk.begin();
  await persisted(client, logWrite(hardState(1), entries(1, 2, 1)));
  client.close();
  const next = disk.begin();
  assert.deepEqual((await next.client.load()).entries, entries(1, 2, 1));
  next.client.close();
});

for (const when of ['before', 'after']) {
  test(`a node restarts although its last write fails ${when} the restart has begun`, async (t) => {
    const disk = new Disk(t, dataOptions(temporaryFolder(t)));
    const node = disk.begin();
    await persisted(node.client, logWrite(hardState(1), entries(1, 2, 1)));
    disk.setFault({ type: 'failing' });
    node.client.persist(logWrite(null, entries(3, 1, 1)), () => assert.fail('it was confirmed'));
    const killed = node.kill();
    if (when === 'before') await disk.reported('failed');
    const { client } = disk.begin(unexpected, true);
    await killed;
    assert.deepEqual((await client.load()).entries, entries(1, 2, 1));
    disk.setFault({ type: 'ok' });
    await persisted(client, logWrite(null, entries(3, 1, 1)));
    client.close();
    assert.deepEqual(
      disk.reports.map(({ type }) => type).filter((type) => type !== 'faultObeyed'),
      ['opened', 'failed', 'opened'],
    );
  });
}

test('a disk that fakes fsync flushes its confirmed writes before it closes', async (t) => {
  for (const end of ['the node ends first', 'the disk is closed first']) {
    const options = dataOptions(temporaryFolder(t));
    const disk = new Disk(t, options);
    const node = disk.begin(() => {});
    await node.client.load();
    disk.setFault({ type: 'lying' });
    await persisted(node.client, logWrite(hardState(1), entries(1, 2, 1)));
    if (end === 'the node ends first') await node.end();
    await disk.close();
    assert.deepEqual((await stateIn(options)).entries, entries(1, 2, 1), end);
  }
});

/** A real disk thread on which a test can inject faults. It is started through DiskHandle, as in a real cluster. */
class Handle {
  readonly #t: TestContext;
  readonly #disk: DiskHandle;

  constructor(t: TestContext, options: DataOptions) {
    this.#t = t;
    const url = new URL('../../../dist/app/storage/disk-worker.js', import.meta.url);
    this.#disk = new DiskHandle(url, options);
    atEnd(t, () => this.#disk.close());
  }

  get hasFailed(): boolean {
    return this.#disk.hasFailed;
  }

  /** Writes three entries, then injects the fault and writes one more, which must fail. */
  async writeUntilFailure(fault: DiskFault): Promise<{ error: LetoError; confirmed: number }> {
    const { port1, port2 } = endWithTest(this.#t, new MessageChannel());
    this.#disk.attach(port2);
    let fail: (error: LetoError) => void = () => {};
    const failure = new Promise<LetoError>((resolve) => {
      fail = resolve;
    });
    const client = new DiskClient(port1, (error) => fail(error));
    let confirmed = (await client.load()).entries.length;
    const write = () => persisted(client, logWrite(hardState(1), entries(confirmed + 1, 1, 1)));
    for (let written = 0; written < 3; written += 1) {
      await write();
      confirmed += 1;
    }
    await this.#disk.setFault(fault);
    const error = await Promise.race([write(), failure]);
    client.close();
    assert.ok(error instanceof LetoError, 'the disk confirmed a write that it must fail');
    return { error, confirmed };
  }

  async close(): Promise<void> {
    await this.#disk.close();
  }
}

for (const [type, words] of [
  [
    'full',
    /failed a write to .*raft-log \(No space left on device\).*free some space or repair the disk/,
  ],
  [
    'failing',
    /failed a write to .*raft-log \(Input\/output error\).*free some space or repair the disk/,
  ],
] as const) {
  test(`a write to a ${type} disk fails, and no confirmed write is lost`, async (t) => {
    const options = dataOptions(temporaryFolder(t));
    const confirmations: number[] = [];
    for (let start = 1; start <= 2; start += 1) {
      const disk = new Handle(t, options);
      const { error, confirmed } = await disk.writeUntilFailure({ type });
      assert.equal(error.code, 'LETO_DISK_FAILED');
      assert.match(error.message, words);
      // The supervisor uses a separate port, on which the failure may arrive a little later.
      while (!disk.hasFailed) await setImmediate();
      confirmations.push(confirmed);
      await disk.close();
    }
    assert.deepEqual(confirmations, [3, 6]);
    assert.deepEqual((await stateIn(options)).entries, entries(1, 6, 1));
  });
}
