/** Computes a consumer group's lag: the entries it has yet to read. Deletions can make the lag unknown. */

import type { ConsumerGroup } from './consumer-group.ts';
import type { Stream } from './stream.ts';

/** Returns whether any entry at or after `id` may have been deleted. */
function mayLackEntriesFrom(stream: Stream, id: bigint): boolean {
  const { first, deletedIdMax } = stream;
  if (!first || deletedIdMax === 0n || first.id > deletedIdMax) return false;
  return id <= deletedIdMax;
}

/** Returns how many entries were ever added up to an ID. Null when that cannot be known. */
function countAddedUpTo({ first, lastId, deletedIdMax, addedCount, size }: Stream, id: bigint) {
  if (addedCount === 0n || id === lastId || (!first && id < lastId)) return addedCount;
  if (!first || id > lastId || deletedIdMax >= first.id || id > first.id) return null;
  return addedCount - BigInt(size) + (id === first.id ? 1n : 0n);
}

/** Returns the number of entries that the group has not read. Null when it cannot be known. */
export function lagOf(stream: Stream, { lastId, entriesRead }: ConsumerGroup): bigint | null {
  if (stream.addedCount === 0n) return 0n;
  const read =
    entriesRead !== null && !mayLackEntriesFrom(stream, lastId)
      ? entriesRead
      : countAddedUpTo(stream, lastId);
  return read === null ? null : stream.addedCount - read;
}

/** Advances the group's last delivered ID to the newer entry `id`, and updates its `entriesRead` counter. */
export function advance(stream: Stream, group: ConsumerGroup, id: bigint): void {
  if (group.entriesRead !== null && !mayLackEntriesFrom(stream, id)) group.entriesRead += 1n;
  else if (stream.addedCount > 0n) group.entriesRead = countAddedUpTo(stream, id);
  group.lastId = id;
}
