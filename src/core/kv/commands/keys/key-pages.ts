/** Chooses the keys that SCAN and RANDOMKEY return, at a cost that does not depend on the size of the database. */

import type { ByteString } from '../../../base/index.ts';
import { shardCount } from '../../hashing/shards.ts';
import { placeOf, placesPerShard } from '../../store/scan-order.ts';
import type { Store } from '../../store/store.ts';

/** RANDOMKEY picks among this many neighbours, because the first key after a random place is far from uniform. */
const sampleSize = 8;

/**
 * Returns a page of keys for SCAN, and the next cursor, which is 0 at the end.
 *
 * Before rule set 8 a cursor is the number of a shard. Reads keep to that until the cluster has switched, because a
 * node of an older release would take any larger cursor for the end. Later cursors are places, offset by `shardCount`.
 */
export function keyPage(store: Store, cursor: number, count: number) {
  const { rules, agreedRules } = store.owner;
  if (!(cursor < shardCount ? agreedRules : rules).scansByCount) {
    const { keys, next } = store.scan(cursor, count);
    return { keys, next: next ?? 0 };
  }
  const start = cursor < shardCount ? cursor * placesPerShard : cursor - shardCount;
  const found = store.keysFrom(start, count + 1);
  const next = found[count]?.place;
  // Keys of one place share a cursor, so they must be on one page.
  const end = next === undefined ? Infinity : Math.max(next, (found[0]?.place ?? 0) + 1);
  const keys = found.filter(({ place }) => place < end).map(({ key }) => key);
  return { keys: unexpired(store, keys), next: next === undefined ? 0 : end + shardCount };
}

/** Returns a few keys from a random place on, in no particular order. There are none only if the database is empty. */
export function sampleKeys(store: Store, hash: number): ByteString[] {
  const start = placeOf(hash);
  for (let count = sampleSize; ; count *= sampleSize) {
    const after = store.keysFrom(start, count);
    const before = after.length < count ? store.keysFrom(0, count - after.length) : [];
    const found = [...after, ...before.filter(({ place }) => place < start)];
    const keys = unexpired(
      store,
      found.map(({ key }) => key),
    );
    if (keys.length > 0 || found.length < count) return keys;
  }
}

function unexpired(store: Store, keys: ByteString[]): ByteString[] {
  const hasExpired = (store.nextDeadlineMs ?? Infinity) <= store.logTimeMs;
  return hasExpired ? keys.filter((key) => store.has(key)) : keys;
}
