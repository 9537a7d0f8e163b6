/** Runs the shared LogStore tests on a store that runs in a separate disk thread, through that thread's client. */

import { temporaryFolder } from '../../helpers/resources.ts';
import { Disk, persisted } from '../storage/disk.ts';
import { dataOptions } from '../storage/fixtures.ts';
import { testLogStore } from './log-store.ts';

testLogStore('the disk thread satisfies the LogStore contract', (t) => {
  const options = dataOptions(temporaryFolder(t));
  return async () => {
    const disk = new Disk(t, options);
    let fail: (error: Error) => void;
    const failure = new Promise<never>((_, reject) => {
      fail = reject;
    });
    const client = disk.attachClient((error) => fail(error));
    return {
      load: () => client.load(),
      persist: (persist) => Promise.race([persisted(client, persist), failure]),
      readSnapshotChunk: (index, number) => client.readSnapshotChunk(index, number),
      close: async () => {
        await client.close();
        await disk.close();
      },
    };
  };
});
