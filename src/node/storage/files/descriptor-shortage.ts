/**
 * Retries disk operations while file descriptors are exhausted. Client connections may have used them all, which is not
 * a disk fault and ends when some clients disconnect.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { isDescriptorShortage } from '../../platform/index.ts';

/** How long to retry before a lack of file descriptors is treated as a failure. */
const shortageMsMax = 60_000;
const retryIntervalMs = 50;

/**
 * Retries `task` for up to a minute while it fails for lack of file descriptors. `onWait` is called once, before the
 * first wait.
 */
export async function waitOutShortage<T>(task: () => Promise<T>, onWait: () => void): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await task();
    } catch (error) {
      if (!isDescriptorShortage(error) || tries * retryIntervalMs > shortageMsMax) throw error;
    }
    if (tries === 1) onWait();
    await delay(retryIntervalMs);
  }
}
