/** The sizing and probing rules shared by the hash tables in key-table.ts and packed-keys.ts. */

/** A hash table is rebuilt when this fraction of its slots is filled or marked as deleted. */
export const usedShareMax = 3 / 4;
/** The maximum number of probes per lookup, because clients can craft keys that all have the same hash. */
export const probesMax = 32;
export const noSlot = -1;

const slotsMin = 8;

/** Returns the smallest power-of-two table size at which `keyCount` keys fill at most half the slots. */
export function slotCountFor(keyCount: number): number {
  let count = slotsMin;
  while (count < 2 * keyCount) count *= 2;
  return count;
}

/**
 * Returns the first slot to probe for a hash. A key's table is chosen by the high bits of its hash, so all keys in one
 * table share those bits. The hash is therefore mixed again to spread the keys over the slots.
 */
export function firstSlotOf(hash: number, mask: number): number {
  return Math.imul(hash, 0x9e3779b1) >>> Math.clz32(mask);
}
