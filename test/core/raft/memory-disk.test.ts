/**
 * Checks that MemoryDisk, the disk that the simulator uses, behaves like MemoryStore, the in-memory store that the
 * storage tests use.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { crc32cOfString } from '../../../src/core/base/crc.ts';
import { Prng } from '../../../src/core/base/prng.ts';
import {
  beforeLog,
  type DurableState,
  type Entry,
  type LogBase,
  type LogIndex,
  MemoryDisk,
  noTerm,
  type Persist,
  type SnapshotChunk,
  type SnapshotInstall,
  type Term,
} from '../../../src/core/raft/index.ts';
import { nodeIdOf } from '../../../src/engines/world/virtual-node.ts';
import { MemoryStore } from '../../node/storage/memory-store.ts';

const base = { index: beforeLog, term: noTerm, configuration: { voters: [], learners: [] } };
const empty: DurableState = {
  hardState: { currentTerm: noTerm, votedFor: null },
  snapshot: base,
  base,
  entries: [],
};

/** Returns a random disk write whose entries have a new term, and start at any index after the snapshot. */
function drawPersist(prng: Prng, { snapshot, lastIndex }: MemoryDisk, number: number): Persist {
  const term = number as Term;
  const first = prng.between(snapshot.index + 1, lastIndex + 2);
  const entries = Array.from({ length: prng.below(4) }, (_, at): Entry => {
    return { index: (first + at) as LogIndex, term, kind: 'command', data: '' };
  });
  const hasHardState = entries.length > 0 || prng.chance(0.5);
  const hardState = hasHardState ? { currentTerm: term, votedFor: nodeIdOf(0) } : null;
  return { hardState, entries, snapshot: null };
}

/**
 * Returns a disk write with the snapshot chunk that follows the chunks in `before`. Sometimes, at random, that chunk
 * completes the snapshot.
 */
function drawChunk(prng: Prng, disk: MemoryDisk, before: readonly SnapshotChunk[]): Persist {
  const number = before.length;
  const data = `chunk ${number}`;
  const checksum = crc32cOfString(data, before.at(-1)?.checksum ?? 0);
  const isLast = disk.lastIndex > disk.snapshot.index && prng.chance(0.3);
  const chunk = { number, data, checksum, isLast };
  return {
    hardState: { currentTerm: disk.hardState.currentTerm, votedFor: null },
    entries: [],
    snapshot: { chunks: [chunk], install: isLast ? drawInstall(prng, disk) : null },
  };
}

/** Returns a random snapshot install, at an index inside the node's log or past its end. */
function drawInstall(prng: Prng, disk: MemoryDisk): SnapshotInstall {
  const keepsLog = prng.chance(0.7);
  const at = keepsLog
    ? prng.between(disk.snapshot.index + 1, disk.lastIndex + 1)
    : disk.lastIndex + 2;
  const snapshot = baseAt(disk, at);
  const behind = prng.between(disk.base.index, at + 1);
  return { snapshot, base: keepsLog ? baseAt(disk, behind) : snapshot, keepsLog };
}

function baseAt(disk: MemoryDisk, at: number): LogBase {
  const term = disk.termAt(at) ?? disk.hardState.currentTerm;
  return { ...base, index: at as LogIndex, term };
}

test('the two in-memory storage implementations, MemoryDisk and MemoryStore, hold equal state after 2,000 random writes', async () => {
  const prng = new Prng(7);
  const disk = new MemoryDisk(empty);
  const store = new MemoryStore(empty);
  let chunks: SnapshotChunk[] = [];
  let installs = 0;
  for (let term = 1; term <= 2000; term += 1) {
    const isChunk = prng.chance(0.3);
    if (prng.chance(0.1)) chunks = [];
    const persist = isChunk ? drawChunk(prng, disk, chunks) : drawPersist(prng, disk, term);
    disk.begin(persist);
    if (prng.chance(0.2)) {
      disk.forget();
      continue;
    }
    disk.finish();
    store.write(persist);
    if (persist.snapshot) chunks.push(...persist.snapshot.chunks);
    if (persist.snapshot?.install) {
      installs += 1;
      chunks = [];
    }
    assert.deepEqual(disk.load(), store.state);
    assert.deepEqual(disk.chunks, store.chunks);
  }
  assert.ok(installs > 50, `only ${installs} snapshots`);
  const request = { peer: nodeIdOf(0), snapshotIndex: disk.snapshot.index, number: 0 };
  const chunk = await store.readSnapshotChunk(disk.snapshot.index, 0);
  assert.deepEqual(disk.chunkOf(request), chunk);
  assert.equal(disk.chunkOf({ ...request, snapshotIndex: beforeLog }), null);
});

test('MemoryDisk.load does not return a write that is still in progress', () => {
  const disk = new MemoryDisk(empty);
  disk.begin(drawPersist(new Prng(1), disk, 1));
  assert.deepEqual(disk.load(), empty);
});
