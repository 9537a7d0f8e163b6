/**
 * Estimates how many fields a stream command will return from wide entries, which have more than 8 field-value pairs.
 * An entry may have tens of thousands of fields, and a command may request it tens of thousands of times.
 * entry-estimates.ts counts the entries themselves.
 */

import type { ByteString } from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { FieldCount } from '../../command-spec/command-cost.ts';
import { fieldsPerVisit } from '../../costs/size-estimates.ts';
import { refusalIn } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { wideFieldsOf } from '../../values/entry-totals.ts';
import { Stream } from '../../values/stream.ts';
import { idMax, parseId, readId, readRangeEnd, readRangeStart } from '../../values/stream-id.ts';
import type { StreamEntry } from '../../values/stream-node.ts';
import { attemptsPerEntry, autoClaimedDefault } from './entry-estimates.ts';
import { type Reading, readReading } from './reading.ts';

/** The stream entries that a command may return or, if they cannot be predicted, an estimate of their field count. */
type Returned = readonly (StreamEntry | undefined)[] | number;
type Find = (store: Store, args: Args) => Iterable<Returned>;

/** Returns the stream at `key` only if an entry has over 8 fields. Only such entries add to a command's cost. */
function wideStream(store: Store, key: ByteString): Stream | undefined {
  const stream = store.read(key, Stream);
  return stream && stream.wideFields > 0 ? stream : undefined;
}

function countIn(options: Args, usual: number): number {
  const at = options.findLastIndex((word) => word.toLowerCase() === 'count');
  const count = at < 0 ? usual : Number(options[at + 1]);
  return count > 0 ? count : usual;
}

function inRange(isReverse: boolean): Find {
  return (store, [key = '', first, last, ...options]) => {
    const start = readRangeStart(isReverse ? last : first, store.owner.rules);
    const end = readRangeEnd(isReverse ? first : last, store.owner.rules);
    const countMax = countIn(options, Number.POSITIVE_INFINITY);
    return [wideStream(store, key)?.range(start, end, countMax, isReverse) ?? []];
  };
}

function readFrom(
  stream: Stream,
  from: ByteString,
  { countMax, group: reader }: Reading,
  rules: RuleSet,
): Returned {
  const group = reader ? stream.group(reader.name) : undefined;
  if (!group || from === '>')
    return stream.range((group?.lastId ?? readId(from, rules)) + 1n, idMax, countMax);
  const ids = group.consumer(reader?.consumer ?? '')?.ids;
  const after = readId(from, rules);
  const start = ids?.countBefore((id) => id <= after) ?? 0;
  return ids?.slice(start, start + countMax).map((id) => stream.find(id)) ?? [];
}

function* read(store: Store, args: Args, isGroup: boolean): Iterable<Returned> {
  const reading = readReading(args, isGroup);
  const delivering = new Set<ByteString>();
  for (const { key, from } of reading.sources) {
    const stream = store.read(key, Stream);
    if (!stream || from === '$') continue;
    // If XREADGROUP lists a stream twice, the first read changes what the second returns, so use an upper bound.
    if (delivering.has(key))
      yield stream.wideFields + fieldsPerVisit * Math.min(stream.size, reading.countMax);
    else if (stream.wideFields > 0) yield readFrom(stream, from, reading, store.owner.rules);
    if (from === '>') delivering.add(key);
  }
}

const claimed: Find = (store, [key = '', , , , ...words]) => {
  const stream = wideStream(store, key);
  if (!stream || words.some((word) => word.toLowerCase() === 'justid')) return [];
  return [words.map((word) => stream.find(parseId(word, store.owner.rules) ?? 0n))];
};

const autoClaimed: Find = (store, [key = '', name = '', , , start, ...options]) => {
  const stream = wideStream(store, key);
  const attemptsMax = attemptsPerEntry * countIn(options, autoClaimedDefault);
  const ids =
    stream?.group(name)?.pendingIds(readRangeStart(start, store.owner.rules), attemptsMax) ?? [];
  return [ids.map((id) => stream?.find(id))];
};

const described: Find = (store, [word = '', key = '', full, , count = '10']) => {
  const stream = word.toLowerCase() === 'stream' ? wideStream(store, key) : undefined;
  if (!stream) return [];
  if (full === undefined) return [[stream.first, stream.last]];
  const countMax = Number(count) < 0 ? 10 : Number(count) || Number.POSITIVE_INFINITY;
  return [stream.range(0n, idMax, countMax)];
};

function fieldsIn(returned: Returned): number {
  if (typeof returned === 'number') return returned;
  return returned.reduce((sum, entry) => sum + (entry ? wideFieldsOf(entry) : 0), 0);
}

function counting(find: Find): FieldCount {
  return (store, args, countMax) => {
    let [count, searched] = [0, 0];
    const refusal = refusalIn(() => {
      for (const returned of find(store, args)) {
        count += fieldsIn(returned);
        searched += typeof returned === 'number' ? 0 : returned.length;
        if (count <= countMax && searched <= countMax) continue;
        count = Number.POSITIVE_INFINITY;
        return;
      }
    });
    // Invalid arguments cost nothing, because the command will fail before it returns any entries.
    return refusal ? 0 : count;
  };
}

export const fieldsInRange = (isReverse: boolean) => counting(inRange(isReverse));
export const fieldsRead = (isGroup: boolean) =>
  counting((store, args) => read(store, args, isGroup));
export const claimedFields = counting(claimed);
export const autoClaimedFields = counting(autoClaimed);
export const describedFields = counting(described);
