/**
 * The node thread that node-kills.nightly.test.ts kills. It writes continuously, so a synced write
 * is always in flight.
 */

import assert from 'node:assert/strict';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { DiskClient } from '../../../src/node/storage/index.ts';
import { entries, hardState, logWrite } from './fixtures.ts';

/** The workerData of the thread. */
export interface KillableNodeData {
  readonly port: MessagePort;
  /** One number in shared memory: the last log index whose write was confirmed, across all restarts of the node. */
  readonly confirmed: Int32Array;
  readonly incarnation: number;
  /** After this many confirmed writes, the thread hangs in a loop during the next write. */
  readonly hangAfter: number;
}

const { port, confirmed, incarnation, hangAfter } = workerData as KillableNodeData;
const client = new DiskClient(port, (error) => {
  throw error;
});
const state = await client.load();
assert.deepEqual(state.entries, entries(1, state.entries.length, 1));
assert.equal(state.hardState.currentTerm, incarnation - 1);
parentPort?.postMessage(state.entries.length);

let lastIndex = state.entries.length;
let writes = 0;
writeOn();

function writeOn(): void {
  const next = entries(lastIndex + 1, 1 + (writes % 5), 1);
  client.persist(logWrite(hardState(incarnation), next), () => {
    lastIndex += next.length;
    writes += 1;
    Atomics.store(confirmed, 0, lastIndex);
    parentPort?.postMessage(lastIndex);
    writeOn();
  });
  while (writes >= hangAfter);
}
