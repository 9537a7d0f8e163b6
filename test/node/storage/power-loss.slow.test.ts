/**
 * Generates what a power loss can leave of the log's last write, and flips each bit of that write. `synced.mark` does
 * not count the write, so only the segment can tell the two apart.
 */

import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { encodeRuns } from '../../../src/node/storage/log/encoded-run.ts';
import { RecordEncoder } from '../../../src/node/storage/log/log-record.ts';
import { firstStart } from '../../../src/node/storage/log/log-start.ts';
import { eraseTrailers, LogReader } from '../../../src/node/storage/log/read-segments.ts';
import { segmentBytesMin, segmentPath } from '../../../src/node/storage/log/segment-file.ts';
import { SegmentLog } from '../../../src/node/storage/log/segment-log.ts';
import { fc } from '../../helpers/fast-check.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { entries, hardState } from './fixtures.ts';
import { powerLossImages, sectorBytes } from './power-loss.ts';

const mark = 0x1234_5678;
const damaged = { code: 'LETO_DATA_DAMAGED' };

const fillings = {
  zeros: (length: number) => Buffer.alloc(length),
  text: (length: number) => Buffer.alloc(length, 'x'),
  'text that differs in one bit': (length: number) =>
    Buffer.alloc(length, 'x').fill('y', length >> 1, Math.min(length, (length >> 1) + 1)),
  bitmap: (length: number) => Buffer.alloc(length, `\x01${'\0'.repeat(600)}`),
  noise: (length: number) =>
    hash('shake128', '', { outputEncoding: 'buffer', outputLength: length }),
};
type Filling = keyof typeof fillings;
const fillingNames = Object.keys(fillings) as Filling[];

function writeOf(index: number, value: Buffer, term = 1) {
  const runs = encodeRuns(new ByteWriter(), entries(index, 1, term, value.toString('latin1')));
  return { hardState: hardState(term), runs };
}

/**
 * A log in one segment, which is new or was filled with `old` in its former use. For speed, the images are read from
 * memory, and only as far as `usedBytes`.
 */
function newLog(folder: string, old: Filling, usedBytes: number) {
  const path = segmentPath(folder, 1);
  const segment = fillings[old](usedBytes);
  const size = { number: 1, bytes: segmentBytesMin };
  const synced = { records: 1, batches: 0, firstFullSize: 1, lastSegment: 1 };
  const read = () => {
    const reader = new LogReader(folder, mark, firstStart());
    reader.take(size, segment, synced);
    return { ...reader.log, discardedUpTo: 0, unused: [], obsolete: [] };
  };
  const put = (bytes: Uint8Array, position: number) => segment.set(bytes, position);
  /** Starts as a node does, and returns the next write without making it. */
  const plan = async (value: Buffer, term = 1) => {
    const stored = read();
    writeFileSync(path, segment);
    eraseTrailers(folder, stored);
    put(readFileSync(path), 0);
    const write = writeOf(stored.end.number + 1, value, term);
    const log = new SegmentLog(folder, mark, stored);
    const [{ bytes, position } = assert.fail()] = await log.append(write);
    await log.close();
    const before = Buffer.from(segment.subarray(position, position + bytes.length));
    const { length } = new RecordEncoder(mark).encode(stored.end, write);
    return { position, before, after: Buffer.from(bytes), recordBytes: length };
  };
  const append = async (value: Buffer) => {
    const planned = await plan(value);
    put(planned.after, planned.position);
    return planned;
  };
  return { read, put, plan, append };
}

async function logWithOneRecord(t: TestContext, old: Filling, length: number, usedBytes = 4096) {
  const log = newLog(temporaryFolder(t), old, usedBytes);
  await log.append(fillings.text(length));
  return log;
}

const filling = fc.constantFrom(...fillingNames);
const shape = fc.record({
  old: filling,
  value: filling,
  firstBytes: fc.nat(sectorBytes),
  valueBytes: fc.nat(3 * sectorBytes),
});

for (const hasTrailer of [true, false]) {
  const writer = hasTrailer ? 'this release' : 'a release without trailers';
  test(`whatever a power loss leaves of a write by ${writer}, the log opens with all earlier writes`, async (t) => {
    const check = fc.asyncProperty(shape, async ({ old, value, firstBytes, valueBytes }) => {
      const log = await logWithOneRecord(t, old, firstBytes);
      const { position, before, after, recordBytes } = await log.plan(fillings[value](valueBytes));
      const written = hasTrailer ? after : after.subarray(0, recordBytes);
      for (const image of powerLossImages(before, written, position)) {
        log.put(image, position);
        const isWhole = image.compare(after, 0, recordBytes, 0, recordBytes) === 0;
        assert.equal(log.read().runs.lastIndex, isWhole ? 2 : 1);
      }
    });
    await fc.assert(check, { numRuns: 60, endOnFailure: true });
  });
}

test('the log opens after a second power loss has torn a similar write at the same place', async (t) => {
  const check = fc.asyncProperty(shape, async ({ old, value, firstBytes, valueBytes }) => {
    const log = await logWithOneRecord(t, old, firstBytes);
    const first = await log.plan(fillings[value](valueBytes));
    const { position } = first;
    for (const image of powerLossImages(first.before, first.after, position, 'sectors')) {
      log.put(image, position);
      if (log.read().end.number === 2) continue;
      const second = await log.plan(fillings[value](valueBytes), 2);
      for (const next of powerLossImages(second.before, second.after, position, 'sectors')) {
        log.put(next, position);
        assert.equal(log.read().runs.first?.firstIndex, 1);
      }
    }
  });
  await fc.assert(check, { numRuns: 40, endOnFailure: true });
});

function flipped(bytes: Buffer, bit: number): Buffer {
  const at = bit >> 3;
  return Buffer.from(bytes).fill(bytes.readUInt8(at) ^ (1 << (bit & 7)), at, at + 1);
}

for (const [at, old] of fillingNames.entries()) {
  test(`every flipped bit in a complete last record is damage, in a segment that held ${old}`, async (t) => {
    for (const [turn, value] of fillingNames.entries()) {
      const log = await logWithOneRecord(t, old, 370 + 19 * turn + 8 * at);
      const { position, before, after, recordBytes } = await log.plan(fillings[value](620));
      // A flip that undoes the only change to a sector leaves exactly what a power loss does.
      const torn = [...powerLossImages(before, after, position, 'sectors')];
      for (let bit = 0; bit < 8 * recordBytes; bit += 1) {
        const image = flipped(after, bit);
        if (torn.some((each) => each.equals(image))) continue;
        log.put(image, position);
        assert.throws(log.read, damaged, `${value}, bit ${bit}`);
      }
    }
  });
}

test('a sector of foreign bytes in a complete last record is damage, also far into a large record', async (t) => {
  const log = await logWithOneRecord(t, 'text', 0, 110_000);
  const { position, before, after } = await log.append(fillings.zeros(100_000));
  for (let at = sectorBytes - position; at < 99_000; at += 7 * sectorBytes) {
    const withSector = (from: Buffer) =>
      Buffer.from(after).fill(from.subarray(at, at + sectorBytes), at, at + sectorBytes);
    log.put(withSector(fillings.noise(after.length)), position);
    assert.throws(log.read, damaged);
    log.put(withSector(before), position);
    const { runs, remains } = log.read();
    assert.deepEqual([runs.lastIndex, remains.isTorn], [1, true]);
  }
});

test('every flipped bit in a record is damage if records follow that the mark does not count either', async (t) => {
  const log = await logWithOneRecord(t, 'noise', 0);
  const { position, after, recordBytes } = await log.append(fillings.text(9));
  await log.append(fillings.text(9));
  for (let bit = 0; bit < 8 * recordBytes; bit += 1) {
    log.put(flipped(after.subarray(0, recordBytes), bit), position);
    assert.throws(log.read, /record 2 .* and record 3 follows/, `bit ${bit}`);
  }
});
