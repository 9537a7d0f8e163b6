/** Computes a consumer group's lag: the entries it has yet to read. Deletions can make the lag unknown. */

import type { RuleSet } from '../rule-sets.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { Stream } from './stream.ts';

/** Returns whether any entry at or after `id` may have been deleted. */
function mayLackEntriesFrom({ first, deletedIdMax }: Stream, id: bigint, rules: RuleSet): boolean {
  if (!first || deletedIdMax === 0n || id > deletedIdMax) return false;
  return rules.keepsStreamsAs72 || first.id <= deletedIdMax;
}

/** Returns how many entries were ever added up to an ID. Null when that cannot be known. */
function countAddedUpTo(stream: Stream, id: bigint, rules: RuleSet): bigint | null {
  const { first, lastId, deletedIdMax, addedCount, size } = stream;
  if (addedCount === 0n || (!first && id <= lastId)) return addedCount;
  if (rules.keepsStreamsAs72 && id !== 0n && id < deletedIdMax) return null;
  if (id === lastId) return addedCount;
  if (!first || id > lastId || deletedIdMax >= first.id || id > first.id) return null;
  return addedCount - BigInt(size) + (id === first.id ? 1n : 0n);
}

/** Returns the number of entries that the group has not read. Null when it cannot be known. */
export function lagOf(stream: Stream, group: ConsumerGroup, rules: RuleSet): bigint | null {
  const { first, deletedIdMax, addedCount, size } = stream;
  const { lastId, entriesRead } = group;
  if (addedCount === 0n) return 0n;
  const isAllUnread = !first || (lastId < first.id && deletedIdMax < first.id);
  if (isAllUnread && rules.keepsStreamsAs72) return BigInt(size);
  const read =
    entriesRead !== null && !mayLackEntriesFrom(stream, lastId, rules)
      ? entriesRead
      : countAddedUpTo(stream, lastId, rules);
  return read === null ? null : addedCount - read;
}

/** Advances the group's last delivered ID to the newer entry `id`, and updates its `entriesRead` counter. */
export function advance(stream: Stream, group: ConsumerGroup, id: bigint, rules: RuleSet): void {
  const { lastId, entriesRead } = group;
  const mayHaveSkipped = rules.keepsStreamsAs72
    ? lastId < (stream.first?.id ?? 0n) || mayLackEntriesFrom(stream, lastId, rules)
    : mayLackEntriesFrom(stream, id, rules);
  if (entriesRead !== null && !mayHaveSkipped) group.entriesRead = entriesRead + 1n;
  else if (stream.addedCount > 0n) group.entriesRead = countAddedUpTo(stream, id, rules);
  group.lastId = id;
}
