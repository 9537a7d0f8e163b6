/** The keys of one database, and their running totals. Only store.ts and undo.ts use it. */

import { Deadlines } from './deadlines.ts';
import { KeyMaps } from './key-maps.ts';

export interface StoreData {
  readonly maps: KeyMaps;
  readonly deadlines: Deadlines;
  /** `keyCount`, `usedBytes` and `digest` include expired keys until they are removed. */
  keyCount: number;
  usedBytes: number;
  digest: number;
}

export function emptyContent(keysInOneMapMax: number): StoreData {
  const maps = new KeyMaps(keysInOneMapMax);
  return { maps, deadlines: new Deadlines(), keyCount: 0, usedBytes: 0, digest: 0 };
}
