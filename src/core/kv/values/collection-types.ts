/** The classes of all collections by the names that snapshots hold. */

import { ChunkedString } from './chunked-string.js';
import type { Collection, CollectionType } from './collection.js';
import { Hash } from './hash.js';
import { List } from './list.js';
import { MemberSet } from './member-set.js';
import { SortedSet } from './sorted-set.js';
import { Stream } from './stream.js';

const types: Readonly<Record<CollectionType, new () => Collection>> = {
  hash: Hash,
  list: List,
  set: MemberSet,
  zset: SortedSet,
  string: ChunkedString,
  stream: Stream,
};

/** Creates an empty collection from the type name in a snapshot. Returns null for an unknown type. */
export function newCollection(type: string): Collection | null {
  return Object.hasOwn(types, type) ? new types[type as CollectionType]() : null;
}
