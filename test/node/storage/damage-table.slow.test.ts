/**
 * Truncates, zeroes, empties and removes each file and folder of a node, one at a time. Both the
 * next start and the offline check must either reject the data, naming that file and changing
 * nothing, or find every confirmed write.
 */

import assert from 'node:assert/strict';
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import type { LetoError } from '../../../src/core/base/index.ts';
import type { Persist } from '../../../src/core/raft/index.ts';
import { type DataFolder, readOwner } from '../../../src/node/storage/data-folder.ts';
import { databaseBytesMax } from '../../../src/node/storage/snapshots/snapshot-slots.ts';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  crashImage,
  dataOptions,
  entries,
  hardState,
  logWrite,
  markIn,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';

/**
 * Returns the writes of a snapshot that is too large for LevelDB and continues in a separate file. It compacts the log
 * only up to index 1, so the first log segment stays in use.
 */
function snapshotAt(index: number): Persist[] {
  const pieces = ['s'.repeat(databaseBytesMax), `one ${index}`, `two ${index}`];
  return snapshotWrites(point(index, 1), pieces, point(1, 1));
}

function appends(first: number, count: number): Persist[] {
  return entries(first, count, 1, 'x'.repeat(70_000)).map((entry) => logWrite(null, [entry]));
}

/**
 * The writes of two consecutive runs of a node. The first leaves a LevelDB table file. The second fills more than half
 * of log segment 2, so that the next segment is allocated in advance.
 */
const firstRun = [logWrite(hardState(1, 'n2'), []), ...appends(1, 5), ...snapshotAt(2)];
const secondRun = [...appends(6, 7), ...snapshotAt(8), logWrite(hardState(2, 'n3'), [])];

const ends = [
  { how: 'a clean stop', isKilled: false, hasMark: true, last: [] },
  {
    how: 'a clean stop of an older release that writes no synced.mark file',
    isKilled: false,
    hasMark: false,
    last: [],
  },
  { how: 'a kill that follows a vote', isKilled: true, hasMark: true, last: [] },
  { how: 'a kill that follows a snapshot', isKilled: true, hasMark: true, last: snapshotAt(11) },
];

async function contentOf({ store }: DataFolder) {
  const state = await store.load();
  const chunks = [0, 1, 2].map((number) => store.readSnapshotChunk(state.snapshot.index, number));
  return { state, chunks: await Promise.all(chunks) };
}

type Content = Awaited<ReturnType<typeof contentOf>>;

/** Writes undamaged data to the folder `sound`, and returns the content that the store confirmed as written. */
async function writeData(sound: string, end: (typeof ends)[number]): Promise<Content> {
  const folder = end.isKilled ? `${sound}-running` : sound;
  await withData(dataOptions(folder), async ({ store }) => {
    for (const write of firstRun) await store.persist(write);
  });
  const content = await withData(dataOptions(folder), async (data) => {
    for (const write of [...secondRun, ...end.last]) await data.store.persist(write);
    if (end.isKilled) crashImage(folder, sound);
    return contentOf(data);
  });
  if (!end.hasMark) rmSync(markIn(sound));
  return content;
}

/**
 * Returns the offsets at which the records of a file begin. In a Raft log segment they all start with the same four
 * bytes. In LevelDB's logs each record's header gives its length.
 */
function boundariesOf(name: string, bytes: Buffer): number[] {
  const found: number[] = [];
  if (name.endsWith('.segment') && bytes.some((byte) => byte !== 0)) {
    const start = bytes.subarray(0, 4);
    for (let at = 0; at >= 0; at = bytes.indexOf(start, at + 1)) found.push(at);
  } else if (/\.log$|MANIFEST/.test(name)) {
    for (let at = 0; at + 7 <= bytes.length; at += 7 + bytes.readUInt16LE(at + 4)) found.push(at);
  }
  return found;
}

/**
 * Returns each damaged version of a file, keyed by a description of the damage. Null means that the
 * file is deleted.
 */
function damagesOf(name: string, bytes: Buffer): Map<string, Buffer | null> {
  const used = bytes.findLastIndex((byte) => byte !== 0) + 1;
  const middle = Math.floor(used / 2);
  const boundaries = boundariesOf(name, bytes);
  const places = [0, middle, used - 1, ...boundaries.slice(1, 2), ...boundaries.slice(-3)];
  const zeroed = (from: number, to?: number) => Buffer.from(bytes).fill(0, from, to);
  const damages = new Map<string, Buffer | null>([['removed', null]]);
  for (const at of [...places, used, bytes.length - 1].filter((at) => at >= 0 && at < bytes.length))
    damages.set(`cut to ${at} bytes`, bytes.subarray(0, at));
  if (used === 0) return damages;
  for (const at of places) damages.set(`zeroed from byte ${at} on`, zeroed(at));
  damages.set('zeroed at its start', zeroed(0, Math.min(middle, 512)));
  damages.set('zeroed in its middle', zeroed(middle, Math.min(middle + 4096, used - 1)));
  return damages;
}

/**
 * Yields each kind of damage for the file or folder `name`: a description, and a function that
 * applies it to a path.
 */
function* rowsOf(sound: string, name: string): Generator<[string, (path: string) => void]> {
  const remove = (path: string) => rmSync(path, { recursive: true });
  if (statSync(join(sound, name)).isFile()) {
    for (const [what, bytes] of damagesOf(name, readFileSync(join(sound, name))))
      yield [what, bytes ? (path) => writeFileSync(path, bytes) : remove];
    return;
  }
  yield ['removed', remove];
  yield [
    'emptied',
    (path) => {
      remove(path);
      mkdirSync(path);
    },
  ];
}

function namesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
}

/** Lists the inode, size and ctime of each file, so that any write is detected. */
function stampsIn(folder: string): string[] {
  return namesIn(folder).map((name) => {
    const { ino, size, ctimeNs } = statSync(join(folder, name), { bigint: true });
    return [name, ino, size, ctimeNs].join(' ');
  });
}

/**
 * Opens the data as `leto` does at startup. `leto` would treat a folder without the identity file node.json as new, so
 * check for that file first.
 */
async function start(folder: string): Promise<Content> {
  assert.ok(await readOwner(folder));
  return withData(dataOptions(folder), contentOf);
}

/**
 * Checks that a start and the offline check either both reject the damaged folder or both accept it with no confirmed
 * write lost. Returns true if they reject it.
 */
async function checkOutcome(folder: string, name: string, confirmed: Content): Promise<boolean> {
  const stamps = stampsIn(folder);
  const verified = await verifyFolder(folder).catch((error: LetoError) => error);
  const found = await start(folder).catch((error: LetoError) => error);
  if (!(found instanceof Error)) {
    assert.deepEqual(found, confirmed);
    assert.ok(!(verified instanceof Error), 'the offline check refuses what a start accepts');
    return false;
  }
  assert.equal(found.code, 'LETO_DATA_DAMAGED');
  assert.ok(found.message.includes(basename(name)), found.message);
  assert.match(found.message, /stays down.*to repair it/);
  assert.equal((verified as LetoError).message, found.message);
  assert.deepEqual(stampsIn(folder), stamps);
  return true;
}

const neededNames = /CURRENT|MANIFEST|\.log|\.ldb|[12]\.segment/;

function losesNeededBytes(name: string, what: string): boolean {
  // A write-ahead log is put back from its link.
  if (what === 'removed' && name.endsWith('.log')) return false;
  return !what.startsWith('zeroed') && neededNames.test(name);
}

for (const end of ends) {
  test(`after ${end.how}, damage to any file is either reported with the file name or loses no data`, async (t) => {
    const parent = temporaryFolder(t);
    const [sound, folder] = [join(parent, 'sound'), join(parent, 'n1')];
    const confirmed = await writeData(sound, end);
    const names = namesIn(sound);
    for (const kind of ['.ldb', '.log', '0.chunks', '1.chunks', '2.segment', 'LOCK'])
      assert.ok(names.join().includes(kind), `the data has no ${kind}`);
    const counts = { refused: 0, whole: 0 };
    cpSync(sound, folder, { recursive: true });
    for (const name of names) {
      for (const [what, damage] of rowsOf(sound, name)) {
        damage(join(folder, name));
        const isRefused = await checkOutcome(folder, name, confirmed).catch((cause: Error) => {
          throw new Error(`${name}, ${what}: ${cause.message}`, { cause });
        });
        if (losesNeededBytes(name, what) && end.hasMark) assert.ok(isRefused, `${name}, ${what}`);
        counts[isRefused ? 'refused' : 'whole'] += 1;
        const changed = isRefused ? name : '';
        rmSync(join(folder, changed), { recursive: true, force: true });
        cpSync(join(sound, changed), join(folder, changed), { recursive: true });
      }
    }
    t.diagnostic(JSON.stringify(counts));
  });
}
