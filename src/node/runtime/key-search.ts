/**
 * Searches a store for keys with a prefix, in time slices, so that a large store does not block the
 * node.
 */

import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import type { ByteString } from '../../core/base/index.js';
import type { KeysAnswer } from '../../core/control/index.js';
import type { Store } from '../../core/kv/index.js';
import { findKeys } from '../../core/telemetry/index.js';

/** How long one slice scans keys before it yields to the event loop. */
const sliceMsMax = 2;

/** Runs `findKeys` in time slices, so that searching a large store does not block the node. */
export async function searchKeys(
  store: Store,
  prefix: ByteString,
  max: number,
): Promise<KeysAnswer> {
  const search = findKeys(store, prefix, max);
  let endMs = performance.now() + sliceMsMax;
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
    if (performance.now() < endMs) continue;
    await setImmediate();
    endMs = performance.now() + sliceMsMax;
  }
}
