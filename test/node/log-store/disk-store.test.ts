/** Runs the shared LogStore tests on a DiskStore in a data folder. */

import { skipFlushes } from '../../../src/node/platform/index.js';
import { DataFolder } from '../../../src/node/storage/data-folder.js';
import { temporaryFolder } from '../../helpers/resources.js';
import { dataOptions } from '../storage/fixtures.js';
import { testLogStore } from './log-store.js';

// No test in this folder can tell whether a write was flushed. storage/flushes.test.ts can.
skipFlushes();

testLogStore('DiskStore in a data folder satisfies the LogStore contract', (t) => {
  const options = dataOptions(temporaryFolder(t));
  return async () => {
    const data = await DataFolder.open(options);
    return {
      load: () => data.store.load(),
      persist: (persist) => data.store.persist(persist),
      readSnapshotChunk: (index, number) => data.store.readSnapshotChunk(index, number),
      close: () => data.close(),
    };
  };
});
