/** What one database holds, and the totals that are kept of it. Only store.ts and undo.ts use it. */

import { Deadlines } from './deadlines.js';
import { KeyMaps } from './key-maps.js';

export interface StoreData {
  readonly maps: KeyMaps;
  readonly deadlines: Deadlines;
  /** These three include expired keys until they are removed. */
  keyCount: number;
  usedBytes: number;
  digest: number;
}

export function emptyContent(keysInOneMapMax: number): StoreData {
  const maps = new KeyMaps(keysInOneMapMax);
  return { maps, deadlines: new Deadlines(), keyCount: 0, usedBytes: 0, digest: 0 };
}
