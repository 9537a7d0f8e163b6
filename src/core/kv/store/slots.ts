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
 * Returns an unsigned number that orders hashes by their first slot, at any table size. A key's table is chosen by the
 * high bits of its hash, so all keys in one table share those bits. The hash is therefore mixed again.
 */
export function slotOrderOf(hash: number): number {
  return Math.imul(hash, 0x9e3779b1) >>> 0;
}

/** Returns the first slot to probe for a hash. */
export function firstSlotOf(hash: number, mask: number): number {
  return slotOrderOf(hash) >>> Math.clz32(mask);
}

/**
 * Returns the slots of the keys that come next by `slotOrderOf`, from `start` on: at least `countMin` if there are that
 * many, unsorted. `hashAt` gives undefined for a slot that was never used, and null for that of a deleted key.
 */
export function slotsFrom(
  start: number,
  countMin: number,
  slotCount: number,
  hashAt: (slot: number) => number | null | undefined,
): number[] {
  const mask = slotCount - 1;
  const slots: number[] = [];
  for (let first = start >>> Math.clz32(mask); first <= mask; first += 1) {
    for (let probe = 1, slot = first; probe <= slotCount; slot = (slot + probe++) & mask) {
      const hash = hashAt(slot);
      if (hash === undefined) break;
      if (hash !== null && firstSlotOf(hash, mask) === first && slotOrderOf(hash) >= start)
        slots.push(slot);
    }
    if (slots.length >= countMin) break;
  }
  return slots;
}
