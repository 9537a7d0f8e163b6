/**
 * The BullMQ workload for the profiler and for `bench:peers`: it adds all jobs in one call, and then one worker
 * completes them. It is in this folder because only code in `test` can import the packages of test/package.json.
 */

import { randomUUID } from 'node:crypto';
import { Queue, Worker } from 'bullmq';
import type { Address } from '../../../src/core/control/index.ts';

export const jobCountDefault = 2000;

export interface JobLoad {
  readonly jobCount: number;
  /** The start of the queue's keys, up to a colon. */
  readonly keyPrefix?: string;
  /** Whether the queue's keys are deleted after the measurement, so that they do not slow the next one. */
  readonly cleansUp?: boolean;
}

/**
 * Resolves with the jobs per second, measured from adding the jobs until the last one completes. Rejects at the first
 * error.
 */
export async function runJobLoad(address: Address, load: JobLoad): Promise<number> {
  const connection = { ...address, maxRetriesPerRequest: null, retryStrategy: () => null };
  // A new name keeps jobs of an earlier run out of this one.
  const prefix = load.keyPrefix?.slice(0, -1) ?? 'bench';
  const queue = new Queue(randomUUID().slice(0, 8), { connection, prefix });
  // Ignore error events, because the awaited calls below reject with those errors anyway.
  queue.on('error', () => {});
  try {
    await queue.waitUntilReady();
    const beganMs = performance.now();
    await queue.addBulk(
      Array.from({ length: load.jobCount }, (_, number) => ({ name: 'job', data: { number } })),
    );
    const endedMs = await completeJobs(queue, load.jobCount);
    if (load.cleansUp) await queue.obliterate();
    return (1000 * load.jobCount) / (endedMs - beganMs);
  } finally {
    await queue.close();
  }
}

/** Resolves with the time at which the last job was completed. */
async function completeJobs({ name, opts }: Queue, jobCount: number): Promise<number> {
  const worker = new Worker<{ number: number }>(name, async ({ data }) => data.number, opts);
  let completedCount = 0;
  try {
    return await new Promise((resolve, reject) => {
      worker.on('error', reject).on('failed', (_job, error) => reject(error));
      worker.on('completed', () => {
        completedCount += 1;
        if (completedCount === jobCount) resolve(performance.now());
      });
    });
  } finally {
    await worker.close(true);
  }
}
