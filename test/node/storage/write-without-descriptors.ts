/**
 * Writes to a store while this process has no free file descriptors, and releases them once the
 * store reports that it is waiting. descriptor-shortage.slow.test.ts runs this under a low limit.
 */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { beforeLog, noTerm } from '../../../src/core/raft/index.ts';
import { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { entries, hardState, logWrite } from './fixtures.ts';
import { takeAllDescriptors } from './take-descriptors.ts';

/** Enough entries to exceed one file, so the store must open new files while it writes. */
const entryCount = 24;
const entryBytes = 1024 * 1024;

const location = join(process.argv[2] ?? '', 'raft-log');
await DiskStore.create(location, 'a'.repeat(32));
const store = await DiskStore.open(location);
const configuration = { voters: [], learners: [] };
await store.initialize({ index: beforeLog, term: noTerm, configuration });

let shortages = 0;
store.onShortage = () => {
  shortages += 1;
  giveDescriptorsBack();
};
const giveDescriptorsBack = takeAllDescriptors();
for (let index = 1; index <= entryCount; index += 1) {
  const [entry] = entries(index, 1, 1);
  assert.ok(entry);
  await store.persist(logWrite(hardState(1), [{ ...entry, data: 'x'.repeat(entryBytes) }]));
}
assert.ok(shortages > 0, 'the store never lacked a descriptor');
assert.equal((await store.load()).entries.length, entryCount);
await store.close();
