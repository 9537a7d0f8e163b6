/**
 * Simulates a power failure in the middle of random writes: any part of the unsynced bytes is lost, the file
 * `synced.mark` (which records how far the log is synced) is stale or torn, and the next log segment is half allocated.
 * It also flips bits after a kill. A MemoryStore that gets the same writes provides the state that the next start must
 * find.
 */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { LetoError } from '../../../src/core/base/errors.ts';
import type { DurableState, Persist } from '../../../src/core/raft/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { fc } from '../../helpers/fast-check.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { crashImage, dataOptions, markIn } from './fixtures.ts';
import { MemoryStore } from './memory-store.ts';
import { sectorBytes } from './power-loss.ts';
import {
  type Append,
  appendStep,
  toAppend,
  toSnapshot,
  toVote,
  type Vote,
  voteStep,
} from './steps.ts';

/** Some writes, and what a crash during the last one loses: a range of its sectors or all from some byte on, or one bit. */
interface Crash {
  readonly writes: readonly (Append | Vote | 'snapshot')[];
  readonly lostFrom: number;
  readonly lostTo: number;
  readonly flipped: number;
  /**
   * Which version of `synced.mark` (the file that records how far the log is synced) has reached the disk, and how much
   * of that version.
   */
  readonly mark: number;
  readonly markKept: number;
  /** The fraction of the next, still empty log segment file that was allocated before the crash. */
  readonly allocated: number;
}

const part = fc.double({ min: 0, max: 1, noNaN: true });
const crash: fc.Arbitrary<Crash> = fc.record({
  writes: fc.array(fc.oneof(appendStep, appendStep, voteStep, fc.constant('snapshot' as const)), {
    minLength: 1,
    maxLength: 6,
  }),
  lostFrom: part,
  lostTo: fc.oneof(fc.constant(1), part),
  flipped: part,
  mark: fc.oneof(fc.constant(1), part),
  markKept: fc.oneof(fc.constant(1), fc.constant(1), part),
  allocated: part,
});

function writesOf(state: DurableState, next: Crash['writes'][number]): Persist[] {
  if (next !== 'snapshot') {
    return [
      next.type === 'append' ? toAppend(state, state.snapshot.index, next) : toVote(state, next),
    ];
  }
  const shape = {
    type: 'snapshot',
    isLeaders: false,
    at: 0.7,
    keptPart: 0.5,
    pieces: ['s'],
  } as const;
  return toSnapshot(state, shape);
}

function isEmpty({ hardState, entries, snapshot }: Persist): boolean {
  return hardState === null && entries.length === 0 && snapshot === null;
}

/** The contents of the segments of a folder, by name. */
type Segments = ReadonlyMap<string, Buffer>;

const segmentsPath = 'raft-log/segments';

function segmentsOf(folder: string): Segments {
  const names = readdirSync(join(folder, segmentsPath)).sort();
  return new Map(names.map((name) => [name, readFileSync(join(folder, segmentsPath, name))]));
}

/** Returns the byte range that a write has changed, in the last segment that it touched. */
function changedPart(before: Segments, after: Segments) {
  for (const [name, bytes] of [...after].reverse()) {
    const old = before.get(name) ?? Buffer.alloc(bytes.length);
    const isChanged = (byte: number, at: number) => byte !== (old[at] ?? 0);
    const from = bytes.findIndex(isChanged);
    if (from >= 0) return { name, old, from, to: bytes.findLastIndex(isChanged) + 1 };
  }
  return null;
}

async function loadIn(folder: string): Promise<DurableState | LetoError> {
  try {
    const data = await DataFolder.open(dataOptions(folder));
    const state = await data.store.load();
    await data.close();
    return state;
  } catch (error) {
    return error as LetoError;
  }
}

/**
 * Simulates losing the unsynced background writes, to `synced.mark` and to the next, empty log segment. `marks` are the
 * contents that `synced.mark` had before the last write.
 */
function loseBackgroundWrites(image: string, marks: Buffer[], crash: Crash): void {
  const mark = Buffer.from(marks[Math.round(crash.mark * (marks.length - 1))] ?? []);
  writeFileSync(markIn(image), mark.fill(0, Math.floor(crash.markKept * mark.length)));
  const segments = [...segmentsOf(image)];
  const [name, bytes] = segments.at(-1) ?? [];
  const isSpare = segments.length > 1 && bytes?.subarray(0, 4).every((byte) => byte === 0);
  if (name && bytes && isSpare)
    truncateSync(join(image, segmentsPath, name), Math.floor(crash.allocated * bytes.length));
}

/** Loses a part of the last write, as a crash before its sync does. */
async function checkTorn(image: string, before: Segments, states: States, crash: Crash) {
  const after = segmentsOf(image);
  const changed = changedPart(before, after);
  if (!changed) return;
  const { name, old, from, to } = changed;
  const bytes = Buffer.from(after.get(name) ?? []);
  const first = from + Math.floor(crash.lostFrom * (to - from));
  const last = Math.max(first + 1, from + Math.ceil(crash.lostTo * (to - from)));
  const lostFrom = last >= to ? first : Math.max(from, first - (first % sectorBytes));
  const lostTo = Math.ceil(last / sectorBytes) * sectorBytes;
  // A record that is larger than its segment makes the file grow, so there are no old bytes to
  // restore there.
  if (lostFrom < old.length) old.copy(bytes, lostFrom, lostFrom, Math.min(lostTo, to));
  if (lostTo > old.length) bytes.fill(0, Math.max(lostFrom, old.length), Math.min(lostTo, to));
  writeFileSync(join(image, segmentsPath, name), bytes);
  // The write's trailer may be lost without harm. Records are aligned to 8 bytes, and have their length at offset 20.
  const written = after.get(name) ?? bytes;
  const start = from - (from % 8);
  const end = start + written.readUInt32LE(start + 20);
  const isLost = bytes.compare(written, start, end, start, end) !== 0;
  assert.deepEqual(await loadIn(image), isLost ? states.before : states.after);
}

interface States {
  readonly before: DurableState;
  readonly after: DurableState;
}

/** Flips one bit of the log, and checks that no confirmed write is silently dropped. */
async function checkFlipped(image: string, state: DurableState, crash: Crash): Promise<void> {
  const [name, bytes] = [...segmentsOf(image)][0] ?? [];
  assert.ok(name && bytes);
  const used = bytes.findLastIndex((byte) => byte !== 0) + 1;
  const at = Math.floor(crash.flipped * Math.max(0, used - 1));
  bytes[at] = (bytes[at] ?? 0) ^ (1 << (at % 8));
  writeFileSync(join(image, segmentsPath, name), bytes);
  const found = await loadIn(image);
  if (found instanceof Error) assert.equal(found.code, 'LETO_DATA_DAMAGED');
  else assert.deepEqual(found, state);
}

/** Makes the writes, and then crashes a copy of the folder in the middle of the last one. */
async function checkCrash(
  data: DataFolder,
  model: MemoryStore,
  folder: string,
  marks: Buffer[],
  crash: Crash,
): Promise<void> {
  let last: { state: DurableState; segments: Segments; persist: Persist } | null = null;
  for (const next of crash.writes) {
    for (const persist of writesOf(model.state, next).filter((each) => !isEmpty(each))) {
      last = { state: model.state, segments: segmentsOf(folder), persist };
      marks.push(readFileSync(markIn(folder)));
      model.write(persist);
      await data.store.persist(persist);
    }
  }
  // Snapshots are not stored in the log, and have separate tests.
  if (last === null || last.persist.snapshot) return;
  const states = { before: last.state, after: model.state };
  const image = crashImage(folder, `${folder}-image`);
  const copy = crashImage(image, `${folder}-flipped`);
  loseBackgroundWrites(image, marks, crash);
  await checkTorn(image, last.segments, states, crash);
  await checkFlipped(copy, states.after, crash);
  for (const each of [image, copy]) rmSync(each, { recursive: true });
}

test('the log store rolls back torn writes after random crashes, and never loads data corrupted by a flipped bit', async (t) => {
  const parent = temporaryFolder(t);
  let folders = 0;
  const check = async (crashes: readonly Crash[]): Promise<void> => {
    folders += 1;
    const folder = join(parent, `${folders}`);
    const data = await DataFolder.open(dataOptions(folder));
    const model = new MemoryStore(await data.store.load());
    const marks: Buffer[] = [];
    for (const crash of crashes) await checkCrash(data, model, folder, marks, crash);
    await data.close();
    rmSync(folder, { recursive: true });
  };
  await fc.assert(fc.property(fc.array(crash, { minLength: 1, maxLength: 4 }), check), {
    numRuns: 25,
  });
});
