/** Tests how a start tells a torn write from damage, on segment files alone. The slow tests do so with whole data folders. */
import assert from 'node:assert/strict';
import { rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { encodeRuns } from '../../../src/node/storage/log/encoded-run.ts';
import { fitsSegment, RecordEncoder } from '../../../src/node/storage/log/log-record.ts';
import { firstStart } from '../../../src/node/storage/log/log-start.ts';
import { readSegments } from '../../../src/node/storage/log/read-segments.ts';
import { listSegments, segmentPath } from '../../../src/node/storage/log/segment-file.ts';
import { SegmentSupply } from '../../../src/node/storage/log/segment-supply.ts';
import {
  markName,
  nothingSynced,
  readSynced,
  type Synced,
  SyncedMark,
} from '../../../src/node/storage/log/synced-mark.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { entries, hardState } from './fixtures.ts';

const mark = 0x1234_5678;
const mebibyte = 1024 ** 2;

/** Writes segments of 1 MiB with a record of 100 KB for each given log index. All but the last segment are sealed. */
function writeSegments(t: TestContext, indexes: number[][], start = firstStart()) {
  const folder = temporaryFolder(t);
  const encoder = new RecordEncoder(mark);
  let { previous } = start;
  const places: { path: string; segment: Buffer; from: number; to: number }[] = [];
  for (const [at, own] of indexes.entries()) {
    const [path, segment] = [segmentPath(folder, at + 1), Buffer.alloc(mebibyte)];
    let from = 0;
    for (const index of own) {
      const runs = encodeRuns(new ByteWriter(), entries(index, 1, 1, 'x'.repeat(100_000)));
      const { bytes, end } = encoder.encode(previous, { hardState: hardState(index), runs });
      segment.set(bytes, from);
      places.push({ path, segment, from, to: from + bytes.length });
      previous = end;
      from += Math.ceil(bytes.length / 8) * 8;
    }
    if (at < indexes.length - 1) segment.set(encoder.encodeSeal(previous), from);
    writeFileSync(path, segment);
  }
  const placeOf = (record: number) => places[record - 1] ?? assert.fail();
  return {
    folder,
    placeOf,
    read: (synced: Partial<Synced> = {}) =>
      readSegments(folder, mark, start, { ...nothingSynced, ...synced }),
    /** Rewrites the segment of a record with one wrong bit in that record. */
    flip(record: number, offset: number): void {
      const { path, segment, from } = placeOf(record);
      const changed = Buffer.from(segment);
      changed.writeUInt8(changed.readUInt8(from + offset) ^ 1, from + offset);
      writeFileSync(path, changed);
    },
  };
}

/** An offset in each field of a record's header, in its hard state and in its entry. */
const offsets = [0, 4, 8, 12, 16, 19, 20, 25, 99_999];

test('a wrong bit in a last record without a trailer drops that record, unless it is known to have been synced', async (t) => {
  const { read, flip, placeOf } = writeSegments(t, [[1, 2]]);
  for (const offset of offsets) {
    flip(2, offset);
    const log = await read({ records: 1 });
    assert.deepEqual(
      [log.runs.lastIndex, log.hardState, log.position],
      [1, hardState(1), placeOf(2).from],
    );
  }
  await assert.rejects(read({ records: 2 }), /holds only 1 of its 2 writes/);
});

test('a wrong bit in an earlier record is damage, whether the next record is in the same segment or a later one', async (t) => {
  const { read, flip, placeOf } = writeSegments(t, [[1, 2, 3, 4], [5]]);
  for (const offset of offsets) {
    flip(1, offset);
    await assert.rejects(read(), /record 1 in 00000001\.segment is damaged, and record 2 follows/);
  }
  flip(3, 0);
  await assert.rejects(read({ records: 0, lastSegment: 1 }), /record 3 .* and record 4 follows/);
  const { path, segment, to } = placeOf(4);
  writeFileSync(path, segment.fill(0, to));
  await assert.rejects(read(), /in 00000001\.segment is damaged, and record 5 follows/);
});

test('a header after the end of the log is damage only if a later record could begin at its place', async (t) => {
  const { read, placeOf } = writeSegments(t, [[1, 2]]);
  const { path, segment, from } = placeOf(2);
  // Record 2 is erased. Records begin at multiples of 8, and have at least 24 bytes.
  for (const [offset, number, isDamage] of [
    [48, 2, false],
    [48, 3, true],
    [48, 4, true],
    [48, 5, false],
    [52, 3, false],
  ] as const) {
    segment.fill(0, from);
    // The search has to go on after this stray mark.
    segment.writeUInt32LE(mark, from + 9);
    segment.writeUInt32LE(mark, from + offset);
    segment.writeUInt32LE(number, from + offset + 8);
    writeFileSync(path, segment);
    if (isDamage) await assert.rejects(read(), new RegExp(`and record ${number} follows`));
    else assert.equal((await read()).runs.lastIndex, 1);
  }
});

test('a record that runs past the end of its segment is a torn write if it is the first, which may enlarge the file', async (t) => {
  const { read, folder } = writeSegments(t, [[1], []]);
  const { end } = await read();
  const runs = encodeRuns(new ByteWriter(), entries(2, 1, 1, 'x'.repeat(mebibyte)));
  const { bytes } = new RecordEncoder(mark).encode(end, { hardState: null, runs });
  writeFileSync(segmentPath(folder, 2), bytes.subarray(0, mebibyte));
  const log = await read({ records: 1, lastSegment: 1 });
  assert.deepEqual([log.runs.lastIndex, log.position], [1, 0]);
});

test('a segment that is cut short or missing is damage, unless an older release may have left it short', async (t) => {
  const { folder, read, placeOf } = writeSegments(t, [[1], [2, 3, 4, 5]]);
  const { path, from } = placeOf(5);
  const cutShort = /00000002\.segment is cut short/;
  assert.equal((await read({ lastSegment: 2 })).runs.lastIndex, 5);
  truncateSync(path, mebibyte - 1);
  await assert.rejects(read({ firstFullSize: 2, lastSegment: 2 }), cutShort);
  for (const synced of [{ lastSegment: 1 }, { firstFullSize: 3, lastSegment: 3 }])
    assert.equal((await read(synced)).runs.lastIndex, 5);
  for (const length of [from + 5000, from + 23, 0]) {
    truncateSync(path, length);
    await assert.rejects(read(), cutShort);
  }
  rmSync(path);
  await assert.rejects(read(), /00000002\.segment is missing/);
  rmSync(folder, { recursive: true });
  await assert.rejects(read(), /its folder .* is missing/);
});

test('record numbers may exceed 32 bits, but log indexes may not leave a gap', async (t) => {
  assert.equal(
    (await writeSegments(t, [[1, 2, 3]], firstStart(2 ** 32 - 2)).read()).end.number,
    2 ** 32 + 1,
  );
  await assert.rejects(writeSegments(t, [[1, 3]]).read(), /gap after index 1/);
});

test('a record fits a segment only if an aligned seal of 24 bytes fits after it', () => {
  assert.deepEqual(
    [fitsSegment(8, 32, 64), fitsSegment(8, 33, 64), fitsSegment(8, 25, 63)],
    [true, false, false],
  );
});

test('synced.mark is read back as written, and ignored if it is missing, short or from another store', async (t) => {
  const folder = temporaryFolder(t);
  assert.equal(await readSynced(folder, mark), nothingSynced);
  const synced = { records: 2 ** 40, batches: 7, firstFullSize: 3, lastSegment: 5 };
  const file = new SyncedMark(folder, mark);
  file.write(synced);
  file.close();
  assert.deepEqual(await readSynced(folder, mark), synced);
  assert.equal(await readSynced(folder, mark + 1), nothingSynced);
  truncateSync(join(folder, markName), 39);
  assert.equal(await readSynced(folder, mark), nothingSynced);
});

test('at most 16 spare segments are kept, and only those that have the full size and follow the current one', async (t) => {
  const folder = temporaryFolder(t);
  const full = (number: number) => ({ number, bytes: 4 * mebibyte });
  const released = Array.from({ length: 17 }, (_, at) => full(at + 3));
  for (const [unused, first] of [
    [[full(31), full(33)], 32],
    [[full(31), full(32)], 33],
    [[{ number: 31, bytes: 4 * mebibyte - 1 }], 31],
  ] as const) {
    // The size of each file tells where it came from.
    for (const number of [2, ...released.map(({ number }) => number)])
      writeFileSync(segmentPath(folder, number), 'x'.repeat(number));
    const supply = new SegmentSupply(folder, full(30), unused, () => {});
    supply.recycle([{ number: 2, bytes: mebibyte }, ...released]);
    await supply.untilIdle();
    const found = await listSegments(folder);
    assert.deepEqual(
      found,
      Array.from({ length: 47 - first }, (_, at) => ({ number: first + at, bytes: 3 + at })),
    );
    assert.deepEqual([await supply.take(), await supply.take()], [full(31), full(32)]);
    for (const { number } of found) rmSync(segmentPath(folder, number));
  }
});
