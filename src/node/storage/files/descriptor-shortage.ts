/**
 * Waits while the process, or the system, has no file descriptor left. Clients may have taken them
 * all; that is no fault of the disk and passes when some of them leave.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { isDescriptorShortage } from '../../platform/index.js';

/** How long a shortage is waited out, before it counts as a failure like any other. */
const shortageMsMax = 60_000;
const retryIntervalMs = 50;

/**
 * Runs `task` again and again while it fails for lack of descriptors, for a minute at most.
 * `onWait` is called once, before the first wait.
 */
export async function waitOutShortage<T>(task: () => Promise<T>, onWait: () => void): Promise<T> {
  const endMs = performance.now() + shortageMsMax;
  for (let tries = 1; ; tries += 1) {
    try {
      return await task();
    } catch (error) {
      if (!isDescriptorShortage(error) || performance.now() >= endMs) throw error;
    }
    if (tries === 1) onWait();
    await delay(retryIntervalMs);
  }
}
