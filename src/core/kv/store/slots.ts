/** What the two kinds of hash tables of a large store have in common: key-table.ts and packed-keys.ts. */

/** A table is made anew when so large a share of its slots is not free. */
export const usedShareMax = 3 / 4;
/** A search looks at so many slots at most, since clients can choose keys that all have one hash. */
export const probesMax = 32;
export const noSlot = -1;

const slotsMin = 8;

/** Returns the size of a table that so many keys fill at most by half: a power of two. */
export function slotCountFor(keyCount: number): number {
  let count = slotsMin;
  while (count < 2 * keyCount) count *= 2;
  return count;
}

/** Returns where a search begins. Keys of one map share the high bits of their hashes, so those are mixed anew. */
export function firstSlotOf(hash: number, mask: number): number {
  return Math.imul(hash, 0x9e3779b1) >>> Math.clz32(mask);
}
