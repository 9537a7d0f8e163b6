/** XGROUP, XACK and XPENDING, which manage consumer groups and their pending entries. */

import {
  arrayReply,
  assertPresent,
  type ByteString,
  bulkReply,
  integerReply,
  nullArrayReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, integerOf, numberOf, readOptions } from '../../arguments/arguments.ts';
import {
  basesOf,
  type CommandSpec,
  type KeyFlags,
  type SubcommandSpec,
} from '../../command-spec/command.ts';
import { membersOfKey, summedMembers } from '../../costs/size-estimates.ts';
import { refuseAtLimit, refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { ConsumerGroup } from '../../values/consumer-group.ts';
import { Stream } from '../../values/stream.ts';
import { readId, readIdOrEnd, readRangeEnd, readRangeStart } from '../../values/stream-id.ts';
import { withSubcommands } from '../subcommands.ts';
import { keyAfterSubcommand } from '../users/key-access.ts';
import { pendingEntries, releasedEntries } from './entry-estimates.ts';
import { idReply } from './entry-reply.ts';

const { read, write, removal } = basesOf('stream');

interface GroupCall {
  /** The subcommand, as the client spelled it. */
  readonly word: ByteString;
  readonly key: ByteString;
  readonly name: ByteString;
  readonly rest: Args;
  readonly nowMs: number;
}

type RunOnGroup = (store: Store, call: GroupCall) => Reply;

const threeOrMore = { min: 3, max: Number.POSITIVE_INFINITY };

interface GroupSubcommand extends SubcommandSpec {
  readonly access: KeyFlags;
  readonly run: RunOnGroup;
}

const subcommands: Readonly<Record<string, GroupSubcommand>> = {
  create: {
    argCount: threeOrMore,
    access: 'RW insert',
    help: [
      '<key> <groupname> <id|$> [MKSTREAM] [ENTRIESREAD <count>]',
      'Adds a group that reads the entries after <id>, or only future ones for $.\nMKSTREAM allows a missing key. ENTRIESREAD says how many entries count as\nread, from which XINFO computes the lag.',
    ],
    run: createGroup,
  },
  setid: {
    argCount: threeOrMore,
    access: 'RW update',
    help: [
      '<key> <groupname> <id|$> [ENTRIESREAD <count>]',
      'Makes a group continue after <id>, or after the newest entry for $.',
    ],
    run: setGroupId,
  },
  destroy: {
    access: 'RW delete',
    argCount: 2,
    help: [
      '<key> <groupname>',
      'Deletes a group, with its consumers and its list of pending entries.',
    ],
    run: (store, { key, name }) => {
      streamOf(store, key);
      const isRemoved = store.update(key, Stream, (stream) => stream.removeGroup(name), false);
      return integerReply(isRemoved ? 1 : 0);
    },
  },
  createconsumer: {
    access: 'RW insert',
    argCount: 3,
    help: [
      '<key> <groupname> <consumer>',
      'Adds a consumer to a group, and returns 1 if it is new.',
    ],
    run: (store, { key, name, rest: [consumer = ''], nowMs }) => {
      if (groupOf(store, key, name).consumer(consumer)) return integerReply(0);
      checkNewName(store, consumer);
      changeGroup(store, key, name, (group) => seeConsumer(store, group, consumer, nowMs));
      return integerReply(1);
    },
  },
  delconsumer: {
    access: 'RW delete',
    argCount: 3,
    help: [
      '<key> <groupname> <consumer>',
      'Deletes a consumer, and returns how many pending entries it gave up.',
    ],
    run: (store, { key, name, rest: [consumer = ''] }) => {
      if (!groupOf(store, key, name).consumer(consumer)) return integerReply(0);
      return integerReply(changeGroup(store, key, name, (group) => group.removeConsumer(consumer)));
    },
  },
};

function streamOf(store: Store, key: ByteString): Stream {
  return (
    store.read(key, Stream) ??
    refuseCommand(
      'ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to use the ' +
        'MKSTREAM option to create an empty stream automatically.',
    )
  );
}

export function groupOf(store: Store, key: ByteString, name: ByteString): ConsumerGroup {
  return (
    streamOf(store, key).group(name) ??
    refuseCommand(`NOGROUP No such consumer group '${name}' for key name '${key}'`)
  );
}

/** Changes a group, which must exist. */
export function changeGroup<T>(
  store: Store,
  key: ByteString,
  name: ByteString,
  change: (group: ConsumerGroup, stream: Stream) => T,
): T {
  return store.update(
    key,
    Stream,
    (stream) =>
      stream.changeGroup(name, (group) => {
        const { consumerCount } = group;
        const result = change(group, stream);
        if (group.consumerCount > consumerCount)
          store.owner.events?.consumerMade(store.number, key);
        return result;
      }),
    false,
  );
}

/** Records that a consumer has tried to read or claim, and creates it if it is new. */
export function seeConsumer(
  { owner }: Store,
  group: ConsumerGroup,
  consumer: ByteString,
  nowMs: number,
): void {
  // Earlier rule sets keep one time for both purposes.
  const activeMs = owner.rules.keepsStreamsAs72 ? group.consumer(consumer)?.activeMs : nowMs;
  group.see(consumer, nowMs, activeMs ?? null);
}

/** Sees the consumer that a read or a claim names, even if it gets no entry. The group must exist. */
export function meetConsumer(
  store: Store,
  key: ByteString,
  name: ByteString,
  consumer: ByteString,
  nowMs: number,
): void {
  const { followsStreamsOf72, keepsStreamsAs72 } = store.owner.rules;
  const known = groupOf(store, key, name).consumer(consumer);
  if (known ? keepsStreamsAs72 && known.seenMs !== nowMs : followsStreamsOf72)
    changeGroup(store, key, name, (group) => seeConsumer(store, group, consumer, nowMs));
}

function refuseForm(word: ByteString): never {
  return refuseCommand(
    `ERR unknown subcommand or wrong number of arguments for '${word}'. Try XGROUP HELP.`,
  );
}

/** Refuses repeated options, which Redis notices by their number, after it has looked at the key. */
function checkWordCount({ word, rest }: GroupCall, wordsMax: number, rules: RuleSet): void {
  if (rules.repliesAs72 && rest.length > wordsMax) refuseForm(word);
}

function readGroupOptions(
  { word, rest: [, ...words] }: GroupCall,
  mayCreate: boolean,
  rules: RuleSet,
) {
  const refuse = () => (rules.repliesAs72 ? refuseForm(word) : refuseSyntax());
  const given = readOptions(
    words,
    {
      mkstream: mayCreate,
      entriesread: (next) => {
        const count = integerOf(next());
        if (count < -1n) refuseCommand('ERR value for ENTRIESREAD must be positive or -1');
        return count < 0n ? null : count;
      },
    },
    refuse,
  );
  return { isCreated: given.mkstream ?? false, entriesRead: given.entriesread ?? null };
}

/**
 * The maximum length of a group or consumer name. Long names would be costly, because snapshots repeat them, and
 * commands compare them once for each pending entry.
 */
export const nameBytesMax = 1024;

/** Refuses a name that is too long. Must be called before creating a consumer group or a consumer. */
export function checkNewName({ owner }: Store, name: ByteString): void {
  if (name.length > nameBytesMax && owner.rules.countsSizes)
    refuseAtLimit(`ERR the name of a group or consumer may have at most ${nameBytesMax} bytes`);
}

function createGroup(store: Store, call: GroupCall): Reply {
  const { key, name } = call;
  const [id] = call.rest;
  const { isCreated, entriesRead } = readGroupOptions(call, true, store.owner.rules);
  const stream = isCreated ? store.read(key, Stream) : streamOf(store, key);
  checkWordCount(call, 4, store.owner.rules);
  const lastId = id === '$' ? (stream?.lastId ?? 0n) : readId(id, store.owner.rules);
  if (stream?.group(name)) refuseCommand('BUSYGROUP Consumer Group name already exists');
  checkNewName(store, name);
  store.update(
    key,
    Stream,
    (changed) => changed.addGroup(name, new ConsumerGroup(lastId, entriesRead)),
    false,
  );
  return okReply;
}

function setGroupId(store: Store, call: GroupCall): Reply {
  const { key, name } = call;
  const [id] = call.rest;
  const { entriesRead } = readGroupOptions(call, false, store.owner.rules);
  groupOf(store, key, name);
  checkWordCount(call, 3, store.owner.rules);
  const lastId = id === '$' ? streamOf(store, key).lastId : readIdOrEnd(id, store.owner.rules);
  changeGroup(store, key, name, (group) => {
    group.lastId = lastId;
    group.entriesRead = entriesRead;
  });
  return okReply;
}

function runXgroup(store: Store, [word = '', ...args]: Args, nowMs: number): Reply {
  const [key = '', name = '', ...rest] = args;
  const { run } = assertPresent(subcommands[word.toLowerCase()], 'an unchecked subcommand');
  return run(store, { word, key, name, rest, nowMs });
}

function runXack(store: Store, [key = '', name = '', ...words]: Args): Reply {
  if (!store.read(key, Stream)?.group(name)) return integerReply(0);
  const ids = words.map((word) => readId(word, store.owner.rules));
  return integerReply(
    changeGroup(store, key, name, (group) => ids.filter((id) => group.acknowledge(id)).length),
  );
}

function readPending([, , ...words]: Args, rules: RuleSet) {
  if (words.length === 0) return null;
  if (words.length < 3 || words.length > 6) refuseSyntax();
  const hasIdle = words[0]?.toLowerCase() === 'idle';
  const idleMsMin = hasIdle ? numberOf(words[1]) : 0;
  if (hasIdle && words.length < 5) refuseSyntax();
  const [start, end, count, consumer] = hasIdle ? words.slice(2) : words;
  const countMax = Math.max(0, numberOf(count));
  return {
    idleMsMin,
    start: readRangeStart(start, rules),
    end: readRangeEnd(end, rules),
    countMax,
    consumer,
  };
}

function runXpending(store: Store, args: Args, nowMs: number): Reply {
  const range = readPending(args, store.owner.rules);
  const [key = '', name = ''] = args;
  const group =
    store.read(key, Stream)?.group(name) ??
    refuseCommand(`NOGROUP No such key '${key}' or consumer group '${name}'`);
  if (!range) return pendingSummary(group);
  const consumer = range.consumer === undefined ? undefined : group.consumer(range.consumer);
  if (range.consumer !== undefined && !consumer) return arrayReply([]);
  const found: Reply[] = [];
  for (const { id, consumer: owner, deliveredMs, deliveries } of group.pendingFrom(
    range.start,
    consumer,
  )) {
    if (id > range.end || found.length >= range.countMax) break;
    const idleMs = Math.max(0, nowMs - deliveredMs);
    if (idleMs < range.idleMsMin) continue;
    const counts = [integerReply(idleMs), integerReply(deliveries)];
    found.push(arrayReply([idReply(id), bulkReply(owner), ...counts]));
  }
  return arrayReply(found);
}

function pendingSummary(group: ConsumerGroup): Reply {
  const { first, last } = group;
  if (!first || !last) return arrayReply([integerReply(0), nullReply, nullReply, nullArrayReply]);
  const owners = group.consumers
    .filter(({ ids }) => ids.size > 0)
    .map(({ name, ids }) => arrayReply([bulkReply(name), bulkReply(String(ids.size))]));
  return arrayReply([
    integerReply(group.pendingCount),
    idReply(first.id),
    idReply(last.id),
    arrayReply(owners),
  ]);
}

export const streamGroupCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'xgroup',
    arity: -2,
    keys: null,
    since: '5.0.0',
    summary:
      'Creates, repositions and deletes consumer groups, and adds or removes their consumers.',
    findKeys: keyAfterSubcommand,
    access: ([word = '']) => subcommands[word.toLowerCase()]?.access ?? 'RW update',
    // `changeGroup` announces a new consumer, whichever command creates it.
    event: ([word = '']) =>
      /^createconsumer$/i.test(word) ? null : `xgroup-${word.toLowerCase()}`,
    cost: { elements: releasedEntries, namesakes: membersOfKey(1), inScripts: ['estimated'] },
    ...withSubcommands('xgroup', subcommands, runXgroup),
  },
  {
    ...removal,
    name: 'xack',
    arity: -4,
    since: '5.0.0',
    summary: 'Marks entries as processed, so that they are no longer pending in a group.',
    categories: ['fast'],
    event: null,
    cost: { elements: null, namesakes: membersOfKey(0), inScripts: ['quick', 'searching'] },
    run: runXack,
  },
  {
    ...read,
    name: 'xpending',
    arity: -3,
    since: '5.0.0',
    summary: 'Summarizes or lists the entries that a group has delivered and that await XACK.',
    cost: {
      elements: pendingEntries,
      sizes: [summedMembers],
      namesakes: membersOfKey(0),
      inScripts: ['estimated'],
    },
    check: checkBy(readPending),
    run: runXpending,
  },
];
