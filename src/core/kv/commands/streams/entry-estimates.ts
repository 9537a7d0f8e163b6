/**
 * Estimates how many entries a stream command will scan, remove or return. Invalid arguments throw the same errors as
 * in the command. For other data types see costs/element-estimates.ts.
 */

import type { Args } from '../../arguments/arguments.ts';
import type { Estimate } from '../../command-spec/command-cost.ts';
import type { Store } from '../../store/store.ts';
import type { ConsumerGroup } from '../../values/consumer-group.ts';
import { Stream } from '../../values/stream.ts';
import { readId, readRangeEnd, readRangeStart } from '../../values/stream-id.ts';
import { readReading } from './reading.ts';
import { TrimmingReader, trimmedMax } from './trimming.ts';

/** How many pending entries XAUTOCLAIM may scan for each one that its COUNT option requests. */
export const attemptsPerEntry = 10;
export const autoClaimedDefault = 100;

/** Returns how many entries XADD or XTRIM may trim. Parsing stops at the first non-option, XADD's entry ID. */
function trimmed(stream: Stream, words: Args, { owner }: Store): number {
  const reader = new TrimmingReader(owner.rules);
  for (let at = 1, taken = 1; taken > 0; at += taken) {
    const isOther = words[at]?.toLowerCase() === 'nomkstream';
    taken = isOther ? 1 : reader.take(words, at);
  }
  const trimming = reader.finish();
  return trimming ? trimmedMax(stream, trimming, owner.rules) : 0;
}

function inRange(stream: Stream, { owner: { rules } }: Store, start = '', end = '') {
  return (
    stream.countBefore(readRangeEnd(end, rules) + 1n) -
    stream.countBefore(readRangeStart(start, rules))
  );
}

/** Returns the value of the COUNT option, or `usual` if there is none. */
function countIn(options: Args, usual = Number.POSITIVE_INFINITY): number {
  const at = options.findIndex((word) => word.toLowerCase() === 'count');
  return at < 0 ? usual : Number(options[at + 1]);
}

function pendingIn(stream: Stream, group = ''): number {
  return stream.group(group)?.pendingCount ?? 0;
}

/** Estimates how many entries XREAD or XREADGROUP returns. A stream that is listed twice counts twice. */
function readable(store: Store, args: Args, isGroup: boolean): number {
  const { countMax, group, sources } = readReading(args, isGroup);
  return sources.reduce((sum, { key, from }) => {
    const stream = store.read(key, Stream);
    if (!stream || from === '$') return sum;
    const read = group ? stream.group(group.name) : undefined;
    const isHistory = read !== undefined && from !== '>';
    const after = read && !isHistory ? read.lastId : readId(from, store.owner.rules);
    const count = isHistory ? read.pendingCount : stream.countAfter(after);
    return sum + Math.min(count, countMax);
  }, 0);
}

/** Estimates how many entries XINFO STREAM FULL returns, including the pending lists of groups and consumers. */
function described(stream: Stream, [, , full, , count = '10']: Args): number {
  if (full === undefined) return 0;
  const countMax = Number(count) || Number.POSITIVE_INFINITY;
  const groups = stream.groupNames.map((name) => stream.group(name) as ConsumerGroup);
  return groups.reduce(
    (sum, { pendingCount, consumerCount }) =>
      sum + Math.min(2 * pendingCount, countMax * (1 + consumerCount)),
    Math.min(stream.size, countMax),
  );
}

/** Builds a cost estimate for a command whose stream key is `args[at]`. A missing key costs 0. */
function onStream(at: number, estimate: (stream: Stream, args: Args, store: Store) => number) {
  return (store: Store, args: Args) => {
    const stream = store.read(args[at] ?? '', Stream);
    return stream ? estimate(stream, args, store) : 0;
  };
}

export const trimmedEntries = onStream(0, trimmed);
export const describedEntries = onStream(1, described);

export const entriesInRange = onStream(0, (stream, [, start, end, ...options], store) =>
  Math.min(inRange(stream, store, start, end), countIn(options)),
);

export const entriesInReverseRange = onStream(0, (stream, [, end, start, ...options], store) =>
  Math.min(inRange(stream, store, start, end), countIn(options)),
);

export function readableEntries(isGroup: boolean): Estimate {
  return (store, args) => readable(store, args, isGroup);
}

export const autoClaimedEntries = onStream(0, (stream, [, group, , , , ...options]) =>
  Math.min(pendingIn(stream, group), attemptsPerEntry * countIn(options, autoClaimedDefault)),
);

export const pendingEntries = onStream(0, (stream, [, group, start, , count]) => {
  // With IDLE, the count does not bound the work, because entries that are filtered out are scanned too.
  const hasIdle = start?.toLowerCase() === 'idle';
  return Math.min(
    pendingIn(stream, group),
    hasIdle ? Number.POSITIVE_INFINITY : Number(count ?? 0),
  );
});

/** Estimates how many pending entries XGROUP DELCONSUMER removes: at most all those of the group. */
export const releasedEntries = onStream(1, (stream, [word, , group]) =>
  word?.toLowerCase() === 'delconsumer' ? pendingIn(stream, group) : 0,
);
