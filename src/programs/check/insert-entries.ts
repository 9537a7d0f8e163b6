/** Writes the test data of `leto-cluster stress` to the cluster, using several concurrent clients (inserter.ts). */

import { setMaxListeners } from 'node:events';
import type { Address } from '../../core/control/index.ts';
import { Inserter } from './inserter.ts';
import { stressEntries } from './stress-entries.ts';
import type { StressProgress } from './stress-progress.ts';

export interface StressOptions {
  readonly entries: number;
  readonly clients: number;
  /** The number of entries that a client sends in one pipeline. */
  readonly batch: number;
}

export interface Insertion {
  /** The time from sending the first write of the stress test until the last one is acknowledged. */
  readonly insertMs: number;
  /** How many writes had to be sent again, for instance because the leader had changed. */
  readonly resent: number;
}

/**
 * Inserts all entries, with each client sending one batch at a time. The first client that fails stops the others.
 * Rejects with the signal's reason on abort.
 * @throws {LetoError} whatever `Inserter.insert` throws
 */
export async function insertEntries(
  nodes: readonly Address[],
  { entries, clients, batch }: StressOptions,
  signal: AbortSignal,
  observe: (progress: StressProgress) => void,
): Promise<Insertion> {
  const stopping = new AbortController();
  const stopSignal = AbortSignal.any([signal, stopping.signal]);
  // Every client listens to this signal, so raise the limit to avoid Node's leak warning.
  setMaxListeners(clients, stopSignal);
  let next = 0;
  let done = 0;
  const insert = async (inserter: Inserter) => {
    while (next < entries) {
      const from = next;
      next = Math.min(from + batch, entries);
      const to = next;
      await inserter.insert(stressEntries(from, to));
      done += to - from;
      observe({ step: 'inserting', done, total: entries });
    }
  };
  const inserters = Array.from({ length: clients }, () => new Inserter(nodes, stopSignal));
  const beganMs = performance.now();
  await Promise.all(inserters.map((each) => insert(each).catch((error) => stopping.abort(error))));
  const insertMs = performance.now() - beganMs;
  for (const inserter of inserters) inserter.close();
  stopSignal.throwIfAborted();
  return { insertMs, resent: inserters.reduce((sum, { resent }) => sum + resent, 0) };
}
