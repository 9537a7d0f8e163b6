/**
 * Tears, corrupts and removes the log segments in a data folder, and checks what the next start
 * finds or rejects. Damage to the database is tested in damage.slow.test.ts.
 */

import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { LetoError } from '../../../src/core/base/errors.ts';
import type { DurableState } from '../../../src/core/raft/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  beforeWrite,
  crashImage,
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  markIn,
  segmentIn,
  withData,
} from './fixtures.ts';

/** Two versions of one data folder: killed before its last write was synced, and closed cleanly. */
interface Written {
  readonly killed: string;
  readonly closed: string;
  readonly state: DurableState;
  readonly stateBeforeLastWrite: DurableState;
  /** The byte offsets at which the last log record begins and ends in the first segment file. */
  readonly last: { readonly from: number; readonly to: number };
}

/**
 * Makes three log writes with `pad` extra bytes per entry, and returns the data folder both as a kill and as a clean
 * stop would leave it.
 */
async function writeLog(t: TestContext, pad: number): Promise<Written> {
  const parent = temporaryFolder(t);
  const closed = join(parent, 'n1');
  const data = await DataFolder.open(dataOptions(closed));
  await data.store.persist(logWrite(hardState(1, 'n2'), entries(1, 4, 1, 'x'.repeat(pad))));
  await data.store.persist(logWrite(null, entries(5, 4, 1, 'y'.repeat(pad))));
  const stateBeforeLastWrite = await data.store.load();
  const interrupt = beforeWrite(closed);
  await data.store.persist(logWrite(hardState(2), entries(8, 4, 2, 'z'.repeat(pad))));
  const state = await data.store.load();
  const killed = interrupt(crashImage(closed, join(parent, 'killed')));
  await data.close();
  return { killed, closed, state, stateBeforeLastWrite, last: lastRecordIn(closed) };
}

/** All records begin with the same four bytes, and have their length at offset 20. */
function lastRecordIn(folder: string): Written['last'] {
  const segment = readFileSync(segmentIn(folder, 1));
  const from = segment.lastIndexOf(segment.subarray(0, 4));
  return { from, to: from + segment.readUInt32LE(from + 20) };
}

async function load(folder: string): Promise<DurableState> {
  const data = await DataFolder.open(dataOptions(folder));
  const state = await data.store.load();
  await data.close();
  return state;
}

/** Loads a copy of the data folder after `change` has edited the copy's first segment file. */
async function loadChanged(folder: string, change: (segment: Buffer) => void) {
  const copy = `${folder}-changed`;
  cpSync(folder, copy, { recursive: true });
  const segment = readFileSync(segmentIn(copy, 1));
  change(segment);
  writeFileSync(segmentIn(copy, 1), segment);
  const files = fileListing(copy);
  const result = await load(copy).catch((error: LetoError) => error);
  if (result instanceof Error) assert.deepEqual(fileListing(copy), files);
  rmSync(copy, { recursive: true });
  return result;
}

/** Checks that the data is refused now and at the next start, with a helpful message. */
async function checkRefused(folder: string, what: RegExp): Promise<void> {
  for (let start = 1; start <= 2; start += 1) {
    await assert.rejects(load(folder), (error: LetoError) => {
      assert.equal(error.code, 'LETO_DATA_DAMAGED');
      assert.match(error.message, what);
      assert.ok(error.message.startsWith(folder), 'the message names the folder');
      assert.match(error.message, /stays down.* restore .* copy .* new cluster/);
      return true;
    });
  }
}

test('a log record torn by a kill is dropped, wherever it was cut', async (t) => {
  const { killed, stateBeforeLastWrite, last } = await writeLog(t, 3000);
  const length = last.to - last.from;
  for (const kept of [0, 3, 4, 23, 24, 30, 100, 3000, length - 100, length - 1]) {
    const state = await loadChanged(killed, (segment) => segment.fill(0, last.from + kept));
    assert.deepEqual(state, stateBeforeLastWrite, `${kept} bytes were kept`);
  }
});

test('a torn write is dropped even when a later part of it reached the disk', async (t) => {
  const { killed, stateBeforeLastWrite, last } = await writeLog(t, 3000);
  for (const at of [last.from, last.from + 512, last.to - 600]) {
    const sector = at - (at % 512);
    const from = Math.max(sector, last.from);
    const state = await loadChanged(killed, (segment) => segment.fill(0, from, sector + 512));
    assert.deepEqual(state, stateBeforeLastWrite, `lost from ${from} on`);
  }
});

test('a torn record does not reappear after new entries are appended', async (t) => {
  const { killed, stateBeforeLastWrite, last } = await writeLog(t, 3000);
  const segment = readFileSync(segmentIn(killed, 1));
  writeFileSync(segmentIn(killed, 1), segment.fill(0, last.to - 8));
  const data = await DataFolder.open(dataOptions(killed));
  assert.deepEqual([await data.store.load(), data.store.wasTorn], [stateBeforeLastWrite, true]);
  await data.store.persist(logWrite(hardState(3), entries(9, 1, 3)));
  const killedAgain = crashImage(killed, `${killed}-again`);
  await data.close();
  const expected = [...stateBeforeLastWrite.entries, ...entries(9, 1, 3)];
  for (const folder of [killedAgain, killed]) {
    await withData(dataOptions(folder), async ({ store }) =>
      assert.deepEqual([(await store.load()).entries, store.wasTorn], [expected, false]),
    );
  }
});

test('a flipped bit in a log record is reported as damage, which changes no file', async (t) => {
  const { killed, closed, state, last } = await writeLog(t, 5);
  for (let at = 0; at < last.to; at += 7) {
    const flip = (segment: Buffer) => {
      segment[at] = (segment[at] ?? 0) ^ (1 << (at % 8));
    };
    const afterKill = await loadChanged(killed, flip);
    const afterClose = at % 3 === 0 ? await loadChanged(closed, flip) : null;
    if (at < last.from && !(afterKill instanceof Error)) {
      // The flip was harmless: it hit the padding that aligns records to eight bytes, which nothing reads.
      assert.deepEqual(afterKill, state, `byte ${at}`);
      continue;
    }
    assert.equal((afterKill as LetoError).code, 'LETO_DATA_DAMAGED', `byte ${at}`);
    if (afterClose) assert.ok(afterClose instanceof Error, `byte ${at} after a clean end`);
  }
});

test('damage in the middle of the log is rejected with an error that names the record and the segment', async (t) => {
  const { killed, closed } = await writeLog(t, 3000);
  const words =
    /raft-log is damaged: record 1 in 00000001\.segment is damaged, and record 2 follows/;
  for (const folder of [killed, closed]) {
    const segment = readFileSync(segmentIn(folder, 1));
    writeFileSync(segmentIn(folder, 1), segment.fill(0, 0, 4096));
    await checkRefused(folder, words);
  }
});

test('a log fails to load if its last write was erased after a clean shutdown', async (t) => {
  const { closed, last } = await writeLog(t, 30);
  const segment = readFileSync(segmentIn(closed, 1));
  writeFileSync(segmentIn(closed, 1), segment.fill(0, last.from));
  await checkRefused(closed, /it holds only 2 of its 3 writes/);
});

/** Writes a log that continues in a third segment, and kills the node. */
async function writeSegments(t: TestContext): Promise<string> {
  const folder = join(temporaryFolder(t), 'n1');
  const data = await DataFolder.open(dataOptions(folder));
  for (let index = 1; index <= 14; index += 1) {
    const entry = entries(index, 1, 1, 'x'.repeat(100_000));
    await data.store.persist(logWrite(hardState(1), entry));
  }
  const killed = crashImage(folder, `${folder}-killed`);
  await data.close();
  return killed;
}

for (const number of [1, 2, 3]) {
  test(`a log is rejected when segment ${number} of 3 is missing`, async (t) => {
    const folder = await writeSegments(t);
    rmSync(segmentIn(folder, number));
    await checkRefused(
      folder,
      new RegExp(`0000000${number}\\.segment is missing, which its log needs`),
    );
  });

  test(`a log is rejected when segment ${number} of 3 is truncated`, async (t) => {
    const folder = await writeSegments(t);
    truncateSync(segmentIn(folder, number), 100_000);
    await checkRefused(folder, new RegExp(`0000000${number}\\.segment is cut short`));
  });
}

test('a truncated log segment is detected even if the file that counts synced writes (synced.mark) is missing', async (t) => {
  const folder = await writeSegments(t);
  rmSync(markIn(folder));
  const segment = readFileSync(segmentIn(folder, 2));
  const recordAt = segment.indexOf(segment.subarray(0, 4), 400_000);
  for (const length of [recordAt + 5000, recordAt]) {
    truncateSync(segmentIn(folder, 2), length);
    await checkRefused(folder, /00000002\.segment is cut short/);
  }
});

test('all entries load from a log segment that an older release preallocated only in part', async (t) => {
  const folder = join(temporaryFolder(t), 'n1');
  const log = entries(1, 3, 1, 'x'.repeat(100_000));
  const data = await DataFolder.open(dataOptions(folder));
  const forgetLaterWrites = beforeWrite(folder);
  for (const entry of log) await data.store.persist(logWrite(hardState(1), [entry]));
  await data.close();
  truncateSync(segmentIn(forgetLaterWrites(folder), 2), 320 * 1024);
  for (let start = 1; start <= 2; start += 1) assert.deepEqual((await load(folder)).entries, log);
});

test('a Raft log is rejected as damaged if one of its segment files was copied from another node', async (t) => {
  const [one, other] = [await writeSegments(t), await writeSegments(t)];
  cpSync(segmentIn(other, 1), segmentIn(one, 1));
  await checkRefused(one, /record 1 in 00000001\.segment is damaged, and record \d follows/);
});
