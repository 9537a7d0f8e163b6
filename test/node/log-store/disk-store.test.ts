/** Runs the shared LogStore tests on a DiskStore in a data folder. */

import { skipFlushes } from '../../../src/node/platform/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { dataOptions } from '../storage/fixtures.ts';
import { testLogStore } from './log-store.ts';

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
