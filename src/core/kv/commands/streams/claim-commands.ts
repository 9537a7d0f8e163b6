/** XCLAIM and XAUTOCLAIM, which let a consumer take over the pending entries of other consumers. */

import { arrayReply, type ByteString, type Reply } from '../../../base/index.ts';
import {
  type Args,
  numberOf,
  type OptionReaders,
  positiveOf,
  readOptions,
} from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { membersOfKey, repeatedOptions } from '../../costs/size-estimates.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import type { ConsumerGroup } from '../../values/consumer-group.ts';
import { Stream } from '../../values/stream.ts';
import { parseId, readId, readRangeStart } from '../../values/stream-id.ts';
import type { StreamEntry } from '../../values/stream-node.ts';
import { attemptsPerEntry, autoClaimedDefault, autoClaimedEntries } from './entry-estimates.ts';
import { entryReply, idReply } from './entry-reply.ts';
import { autoClaimedFields, claimedFields } from './field-estimates.ts';
import { changeGroup, checkNewName, meetConsumer } from './group-commands.ts';

const autoClaimedMax = 100_000;
/** The largest COUNT that XAUTOCLAIM accepts. Redis has this limit to avoid an integer overflow. */
const acceptedMax = 2 ** 59;
/** The cap on RETRYCOUNT, so that the delivery count stays a safe integer as it keeps increasing. */
const deliveriesMax = 2 ** 52;

/** The options that XCLAIM or XAUTOCLAIM applies to each claimed entry. */
interface Claim {
  readonly consumer: ByteString;
  readonly idleMsMin: number;
  readonly deliveredMs: number;
  /** The new delivery count, from RETRYCOUNT. If null, the count is incremented, except with JUSTID. */
  readonly deliveries: number | null;
  readonly returnsIds: boolean;
}

function checkGroup(store: Store, key: ByteString, name: ByteString, consumer: ByteString): void {
  const group =
    store.read(key, Stream)?.group(name) ??
    refuseCommand(`NOGROUP No such key '${key}' or consumer group '${name}'`);
  if (!group.consumer(consumer)) checkNewName(store, consumer);
}

/** Claims an entry. Returns null when it is not pending, or has not been idle for long enough. */
function claim(
  group: ConsumerGroup,
  entry: StreamEntry,
  given: Claim,
  nowMs: number,
  isForced: boolean,
): Reply | null {
  const { consumer, idleMsMin, deliveredMs, returnsIds } = given;
  const pending = group.find(entry.id);
  if (!pending && !isForced) return null;
  if (pending && nowMs - pending.deliveredMs < idleMsMin) return null;
  group.see(consumer, nowMs, nowMs);
  const before = pending?.deliveries ?? 1;
  const deliveries = given.deliveries ?? before + (returnsIds ? 0 : 1);
  group.deliver({ id: entry.id, consumer, deliveredMs, deliveries });
  return returnsIds ? idReply(entry.id) : entryReply(entry);
}

function readClaim({ owner }: Store, [, , consumer = '', idle, ...words]: Args, nowMs: number) {
  const { rules } = owner;
  const idleMsMin = Math.max(0, numberOf(idle, 'ERR Invalid min-idle-time argument for XCLAIM'));
  const end = words.findIndex((word) => parseId(word, rules) === null);
  const idCount = end < 0 ? words.length : end;
  let deliveredMs = nowMs;
  const optionOf = (word: ByteString, name: string) =>
    numberOf(word, `ERR Invalid ${name} option argument for XCLAIM`);
  const readers = {
    force: true,
    justid: true,
    idle: (next) => {
      deliveredMs = nowMs - optionOf(next(), 'IDLE');
    },
    time: (next) => {
      // TIME is a Unix time, which is ahead of `nowMs`.
      deliveredMs = optionOf(next(), 'TIME') - (owner.dateAheadMs ?? 0);
    },
    retrycount: (next) => optionOf(next(), 'RETRYCOUNT'),
    lastid: (next) => readId(next(), rules),
  } satisfies OptionReaders;
  const refuse = (word: ByteString) => refuseCommand(`ERR Unrecognized XCLAIM option '${word}'`);
  const { retrycount = -1, ...given } = readOptions(words.slice(idCount), readers, refuse);
  if (retrycount > deliveriesMax && rules.keepsStreamsAs72)
    refuseCommand('ERR RETRYCOUNT may be at most 2^52');
  const deliveries = retrycount < 0 ? null : Math.min(retrycount, deliveriesMax);
  // Redis ignores a time before 1970. A time before the cluster's start is valid, and is negative on its clock.
  const earliestMs = rules.repliesAs72 ? -(owner.dateAheadMs ?? 0) : 0;
  if (deliveredMs < earliestMs || deliveredMs > nowMs) deliveredMs = nowMs;
  const ids = words.slice(0, idCount).map((word) => readId(word, rules));
  const claim = { consumer, idleMsMin, deliveredMs, deliveries, returnsIds: given.justid ?? false };
  return { ids, claim, isForced: given.force ?? false, lastId: given.lastid ?? 0n };
}

/** After the minimum idle time, the word can only be the option: as an ID or an option's value, it fails the command. */
function hasJustId(args: Args): boolean {
  return args.some((word, at) => at > 3 && /^justid$/i.test(word));
}

function runXclaim(store: Store, args: Args, nowMs: number): Reply {
  const [key = '', name = '', consumer = ''] = args;
  checkGroup(store, key, name, consumer);
  const { ids, claim: given, isForced, lastId } = readClaim(store, args, nowMs);
  meetConsumer(store, key, name, consumer, nowMs);
  return changeGroup(store, key, name, (group, stream) => {
    if (lastId > group.lastId) group.lastId = lastId;
    const claimed: Reply[] = [];
    for (const id of ids) {
      const entry = stream.find(id);
      if (!entry) group.acknowledge(id);
      const reply = entry ? claim(group, entry, given, nowMs, isForced) : null;
      if (reply) claimed.push(reply);
    }
    return arrayReply(claimed);
  });
}

function readAutoClaim(
  [, , consumer = '', idle, start, ...words]: Args,
  nowMs: number,
  rules: RuleSet,
) {
  const error = 'ERR Invalid min-idle-time argument for XAUTOCLAIM';
  const idleMsMin = Math.max(0, numberOf(idle, error));
  const from = readRangeStart(start, rules);
  const { count: countMax = autoClaimedDefault, justid: returnsIds = false } = readOptions(words, {
    count: (next) => {
      const mustBePositive = 'ERR COUNT must be > 0';
      const count = positiveOf(next(), mustBePositive);
      return count > acceptedMax ? refuseCommand(mustBePositive) : Math.min(count, autoClaimedMax);
    },
    justid: true,
  });
  const given = { consumer, idleMsMin, deliveredMs: nowMs, deliveries: null, returnsIds };
  return { from, countMax, claim: given };
}

function runXautoClaim(store: Store, args: Args, nowMs: number): Reply {
  // Redis reports a missing key even if the options are wrong.
  store.owner.events?.missed(store.number, args[0] ?? '');
  const { from, countMax, claim: given } = readAutoClaim(args, nowMs, store.owner.rules);
  const [key = '', name = '', consumer = ''] = args;
  checkGroup(store, key, name, consumer);
  meetConsumer(store, key, name, consumer, nowMs);
  return changeGroup(store, key, name, (group, stream) => {
    const [claimed, deleted]: [Reply[], Reply[]] = [[], []];
    const attemptsMax = countMax * attemptsPerEntry;
    const ids = group.pendingIds(from, attemptsMax + 1);
    let tried = 0;
    for (const id of ids.slice(0, attemptsMax)) {
      if (claimed.length + deleted.length === countMax) break;
      tried += 1;
      const entry = stream.find(id);
      if (!entry) {
        group.acknowledge(id);
        deleted.push(idReply(id));
        continue;
      }
      const reply = claim(group, entry, given, nowMs, false);
      if (reply) claimed.push(reply);
    }
    return arrayReply([idReply(ids[tried] ?? 0n), arrayReply(claimed), arrayReply(deleted)]);
  });
}

const { removal } = basesOf('stream');

export const streamClaimCommands: readonly CommandSpec[] = [
  {
    ...removal,
    name: 'xclaim',
    arity: -6,
    since: '5.0.0',
    summary:
      'Reassigns the given pending entries to a consumer, if they have been idle long enough.',
    categories: ['fast'],
    access: (args, rules) =>
      rules.hidesDataFromWriters && !hasJustId(args) ? 'RW access update' : 'RW update',
    event: null,
    cost: {
      elements: null,
      fields: claimedFields,
      namesakes: membersOfKey(0),
      multiplies: true,
      delivers: true,
      inScripts: ['quick', 'searching'],
    },
    needsDate: (args) => args.some((arg) => /^(time|idle)$/i.test(arg)),
    run: runXclaim,
  },
  {
    ...removal,
    name: 'xautoclaim',
    arity: -6,
    since: '6.2.0',
    summary:
      "Searches a group's pending entries from an ID on, and reassigns the idle ones to a consumer.",
    categories: ['fast'],
    // Even with JUSTID it lists IDs that the caller does not know.
    access: (_, rules) => (rules.hidesDataFromWriters ? 'RW access delete' : 'RW delete'),
    event: null,
    cost: {
      elements: autoClaimedEntries,
      sizes: [repeatedOptions(0)],
      fields: autoClaimedFields,
      namesakes: membersOfKey(0),
      inScripts: ['quick', 'estimated'],
    },
    run: runXautoClaim,
  },
];
