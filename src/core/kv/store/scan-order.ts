/**
 * The order in which SCAN visits keys: by shard, and within a shard as its hash tables hold them. A key's *place* in
 * that order depends only on its name. So a cursor, which is a place, stays valid on every node and at any size.
 */

import type { ByteString } from '../../base/index.ts';
import { placeHash, shardOf } from '../hashing/shards.ts';
import { Sequence } from '../values/sequence.ts';
import { slotOrderOf } from './slots.ts';

export const placesPerShard = 2 ** 32;

export interface PlacedKey {
  readonly place: number;
  readonly key: ByteString;
}

export function placeOf(hash: number): number {
  return shardOf(hash) * placesPerShard + slotOrderOf(hash);
}

export function placed(key: ByteString): PlacedKey {
  return { place: placeOf(placeHash(key)), key };
}

/** Sorts the keys, and keeps the first `count` together with any that share a place with the last of them. */
export function firstPlaced(keys: PlacedKey[], count: number): PlacedKey[] {
  keys.sort((a, b) => a.place - b.place);
  const last = keys[count - 1];
  return last ? keys.filter(({ place }) => place <= last.place) : keys;
}

/** The keys of a small database in order, which its Map cannot give. It is only a cache. */
export class OrderedKeys {
  /** How many keys were added or removed since the last call of `from`. */
  changesSinceUse = 0;
  readonly #keys: Sequence<PlacedKey>;

  constructor(keys: readonly ByteString[]) {
    this.#keys = new Sequence(keys.map(placed).sort((a, b) => (isBefore(a, b) ? -1 : 1)));
  }

  change(key: ByteString, isAdded: boolean): void {
    const changed = placed(key);
    const at = this.#keys.countBefore((other) => isBefore(other, changed));
    if (isAdded) this.#keys.insert(at, changed);
    else this.#keys.remove(at);
    this.changesSinceUse += 1;
  }

  /** Returns what `firstPlaced` would keep of the keys from `start` on. */
  from(start: number, count: number): PlacedKey[] {
    this.changesSinceUse = 0;
    const keys = this.#keys;
    const at = keys.countBefore(({ place }) => place < start);
    const last = keys.at(at + count - 1);
    return keys.slice(at, last ? keys.countBefore(({ place }) => place <= last.place) : keys.size);
  }
}

function isBefore(a: PlacedKey, b: PlacedKey): boolean {
  return a.place === b.place ? a.key < b.key : a.place < b.place;
}
