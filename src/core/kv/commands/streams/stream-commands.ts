/** The commands on the entries of one stream. Those on consumer groups are in group-commands.ts. */

import {
  arrayReply,
  type ByteString,
  integerReply,
  nullArrayReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, integerOf, numberOf, readOptions } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { repeatedOptions } from '../../costs/size-estimates.ts';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { Stream } from '../../values/stream.ts';
import {
  idMax,
  idOf,
  idTextOf,
  msOf,
  readId,
  readRangeEnd,
  readRangeStart,
} from '../../values/stream-id.ts';
import { counting } from '../collections.ts';
import { entriesInRange, entriesInReverseRange, trimmedEntries } from './entry-estimates.ts';
import { entryReply, idReply } from './entry-reply.ts';
import { fieldsInRange } from './field-estimates.ts';
import { type Trimming, TrimmingReader, trim, trimmedMax } from './trimming.ts';

const { read, write, removal } = basesOf('stream');

/** The ID that XADD was given. If `hasSerial` is false, as in `5-*`, the sequence number is generated. */
interface GivenId {
  readonly id: bigint;
  readonly hasSerial: boolean;
}

interface Addition {
  readonly trimming: Trimming | null;
  readonly mayCreate: boolean;
  /** Null for `*`. */
  readonly given: GivenId | null;
  readonly fields: readonly ByteString[];
}

function readGivenId(word: ByteString, rules: RuleSet): GivenId {
  const text = idTextOf(word, rules);
  const hasSerial = !/^[^-]*-\*$/.test(text);
  return { id: readId(hasSerial ? text : `${text.slice(0, -1)}0`, rules), hasSerial };
}

function readAddition(args: Args, rules: RuleSet): Addition {
  const reader = new TrimmingReader(rules);
  let at = 1;
  let mayCreate = true;
  for (; at < args.length && args[at] !== '*'; at += 1) {
    const taken = reader.take(args, at);
    if (taken > 0) at += taken - 1;
    else if (args[at]?.toLowerCase() === 'nomkstream') mayCreate = false;
    else break;
  }
  const given = args[at] === '*' ? null : readGivenId(args[at] ?? '', rules);
  const fields = args.slice(at + 1);
  const trimming = reader.finish();
  if (fields.length === 0 || fields.length % 2 === 1)
    refuseCommand("ERR wrong number of arguments for 'xadd' command");
  if (given?.hasSerial && given.id === 0n)
    refuseCommand('ERR The ID specified in XADD must be greater than 0-0');
  return { trimming, mayCreate, given, fields };
}

/** Returns the ID of the next entry. `dateMs` is in ms since 1970. */
function nextId(lastId: bigint, given: GivenId | null, dateMs: number): bigint {
  if (lastId === idMax)
    refuseCommand('ERR The stream has exhausted the last possible ID, unable to add more items');
  if (given === null) {
    const id = idOf(BigInt(dateMs), 0n);
    return id > lastId ? id : lastId + 1n;
  }
  const { id, hasSerial } = given;
  const isSameMs = !hasSerial && msOf(id) === msOf(lastId);
  const next = isSameMs ? lastId + 1n : id;
  return next > lastId && (!isSameMs || msOf(next) === msOf(id))
    ? next
    : refuseCommand(
        'ERR The ID specified in XADD is equal or smaller than the target stream top item',
      );
}

function runXadd(store: Store, args: Args, nowMs: number): Reply {
  const { trimming, mayCreate, given, fields } = readAddition(args, store.owner.rules);
  const key = args[0] ?? '';
  const stream = store.read(key, Stream);
  if (!stream && !mayCreate) return nullReply;
  // Log entries written by older releases carry no wall-clock time. Use the replicated clock for those entries, so that
  // replaying them generates the same stream IDs as before.
  const dateMs = nowMs + (store.owner.dateAheadMs ?? 0);
  const id = nextId(stream?.lastId ?? 0n, given, dateMs);
  const trimmedCount = store.update(key, Stream, (changed) => {
    changed.append({ id, fields }, store.owner.rules.keepsStreamsAs72);
    return trimming ? trim(changed, trimming, store.owner.rules) : 0;
  });
  store.announce('t', 'xadd', key);
  if (trimmedCount > 0) store.announce('t', 'xtrim', key);
  return idReply(id);
}

function readTrimming(args: Args, rules: RuleSet): Trimming {
  const reader = new TrimmingReader(rules);
  for (let at = 1; at < args.length;) at += reader.take(args, at) || refuseSyntax();
  return (
    reader.finish() ??
    refuseCommand('ERR syntax error, XTRIM must be called with a trimming strategy')
  );
}

function runXtrim(store: Store, args: Args): Reply {
  const key = args[0] ?? '';
  const stream = store.read(key, Stream);
  if (!stream) return integerReply(0);
  const { rules } = store.owner;
  const trimming = readTrimming(args, rules);
  // Most calls remove nothing, and `update` would copy the stream for a script.
  if (trimmedMax(stream, trimming, rules) === 0 && !stream.hasEmptyNode) return integerReply(0);
  const count = store.update(key, Stream, (changed) => trim(changed, trimming, rules));
  if (count > 0) store.announce('t', 'xtrim', key);
  return integerReply(count);
}

function runXdel(store: Store, [key = '', ...words]: Args): Reply {
  if (!store.read(key, Stream)) return integerReply(0);
  const ids = words.map((word) => readId(word, store.owner.rules));
  return integerReply(
    store.update(key, Stream, (stream) => ids.filter((id) => stream.delete(id)).length),
  );
}

function runRange(store: Store, [key = '', start, end, ...words]: Args, isReverse: boolean): Reply {
  const from = readRangeStart(isReverse ? end : start, store.owner.rules);
  const to = readRangeEnd(isReverse ? start : end, store.owner.rules);
  const { count = Number.POSITIVE_INFINITY } = readOptions(words, {
    count: (next) => Math.max(0, numberOf(next())),
  });
  const stream = store.read(key, Stream);
  if (!stream) return arrayReply([]);
  if (count === 0) return nullArrayReply;
  return arrayReply(stream.range(from, to, count, isReverse).map(entryReply));
}

function rangeCommand(name: string, isReverse: boolean): CommandSpec {
  return {
    ...read,
    name,
    arity: -4,
    since: '5.0.0',
    summary: `Reads the entries of a stream between two IDs, ${isReverse ? 'newest' : 'oldest'} first.`,
    cost: {
      elements: isReverse ? entriesInReverseRange : entriesInRange,
      sizes: [repeatedOptions(0)],
      fields: fieldsInRange(isReverse),
      inScripts: ['quick', 'estimated'],
    },
    run: (store, args) => runRange(store, args, isReverse),
  };
}

function readSetId([, id, ...words]: Args, rules: RuleSet) {
  const given = { lastId: readId(id, rules), addedCount: null as bigint | null, deletedIdMax: 0n };
  readOptions(words, {
    entriesadded: (next) => {
      given.addedCount = integerOf(next());
      if (given.addedCount < 0n) refuseCommand('ERR entries_added must be positive');
    },
    maxdeletedid: (next) => {
      given.deletedIdMax = readId(next(), rules);
      if (given.lastId < given.deletedIdMax)
        refuseCommand(
          'ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id',
        );
    },
  });
  return given;
}

function runXsetId(store: Store, args: Args): Reply {
  const { lastId, addedCount, deletedIdMax } = readSetId(args, store.owner.rules);
  const [key = ''] = args;
  const stream = store.read(key, Stream) ?? refuseCommand('ERR no such key');
  if (lastId < stream.deletedIdMax && store.owner.rules.followsStreamsOf72)
    refuseCommand('ERR The ID specified in XSETID is smaller than current max_deleted_entry_id');
  if (stream.last && lastId < stream.last.id)
    refuseCommand('ERR The ID specified in XSETID is smaller than the target stream top item');
  if (stream.last && addedCount !== null && BigInt(stream.size) > addedCount)
    refuseCommand(
      'ERR The entries_added specified in XSETID is smaller than the target stream length',
    );
  store.update(
    key,
    Stream,
    (changed) =>
      changed.reset(lastId, deletedIdMax || changed.deletedIdMax, addedCount ?? changed.addedCount),
    false,
  );
  return okReply;
}

export const streamCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'xadd',
    arity: -5,
    since: '5.0.0',
    summary:
      'Adds an entry at the end of a stream, and returns its ID. It can also trim the stream.',
    categories: ['fast'],
    event: null,
    cost: { elements: trimmedEntries, inScripts: ['quick'] },
    check: checkBy(readAddition),
    // The ID `*` needs the wall clock. A field or value of `*` also matches, which is harmless.
    needsDate: (args) => args.includes('*'),
    run: runXadd,
  },
  {
    ...removal,
    name: 'xtrim',
    arity: -4,
    since: '5.0.0',
    summary: "Drops a stream's oldest entries, down to a length or up to an ID.",
    access: 'RW delete',
    event: null,
    cost: { elements: trimmedEntries },
    check: checkBy(readTrimming),
    run: runXtrim,
  },
  {
    ...removal,
    name: 'xdel',
    arity: -3,
    since: '5.0.0',
    summary: 'Removes the stream entries with the given IDs, and returns how many existed.',
    categories: ['fast'],
    access: 'RW delete',
    cost: { elements: null, inScripts: ['quick', 'searching'] },
    run: runXdel,
  },
  {
    ...write,
    name: 'xsetid',
    arity: -3,
    since: '5.0.0',
    summary: 'Overwrites the last ID of a stream, which new entries must exceed.',
    categories: ['fast'],
    cost: { elements: null },
    check: checkBy(readSetId),
    run: runXsetId,
  },
  {
    ...read,
    ...counting(Stream),
    name: 'xlen',
    since: '5.0.0',
    summary: 'Counts the entries of a stream.',
  },
  rangeCommand('xrange', false),
  rangeCommand('xrevrange', true),
];
