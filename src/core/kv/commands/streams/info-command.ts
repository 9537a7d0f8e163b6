/** XINFO, which describes a stream, its groups and their consumers. */

import { arrayReply, bulkReply, integerReply, nullReply, type Reply } from '../../../base/index.ts';
import { type Args, numberOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec, type SubcommandSpecs } from '../../command-spec/command.ts';
import { describedMembers, membersOfKey } from '../../costs/size-estimates.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import { fieldsReply } from '../../replies/reply-forms.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import type { ConsumerGroup, Pending } from '../../values/consumer-group.ts';
import { lagOf } from '../../values/group-lag.ts';
import { Stream } from '../../values/stream.ts';
import { idMax } from '../../values/stream-id.ts';
import { withSubcommands } from '../subcommands.ts';
import { keyAfterSubcommand } from '../users/key-access.ts';
import { describedEntries } from './entry-estimates.ts';
import { entryReply, idReply } from './entry-reply.ts';
import { describedFields } from './field-estimates.ts';
import { groupOf } from './group-commands.ts';

const shownDefault = 10;

/** Redis 7.2 reports a consumer's last success besides its last attempt. */
function hasActivity({ redisVersion }: RuleSet): boolean {
  return redisVersion !== '7.0.0';
}

function describeStream(stream: Stream) {
  return {
    length: stream.size,
    'radix-tree-keys': stream.nodeCount,
    // An estimate, because there is no radix tree.
    'radix-tree-nodes': stream.nodeCount + 1,
    'last-generated-id': idReply(stream.lastId),
    'max-deleted-entry-id': idReply(stream.deletedIdMax),
    'entries-added': stream.addedCount,
    'recorded-first-entry-id': idReply(stream.first?.id ?? 0n),
  };
}

function briefly(stream: Stream): Reply {
  const { first, last, groupCount } = stream;
  return fieldsReply({
    ...describeStream(stream),
    groups: groupCount,
    'first-entry': first ? entryReply(first) : nullReply,
    'last-entry': last ? entryReply(last) : nullReply,
  });
}

function inFull(stream: Stream, countMax: number, rules: RuleSet, aheadMs: number): Reply {
  const pendingReply = (all: Iterable<Pending>, hasNames: boolean): Reply => {
    const shown: Reply[] = [];
    for (const { id, consumer, deliveredMs, deliveries } of all) {
      if (shown.length >= countMax) break;
      const name = hasNames ? [bulkReply(consumer)] : [];
      const counts = [integerReply(deliveredMs + aheadMs), integerReply(deliveries)];
      shown.push(arrayReply([idReply(id), ...name, ...counts]));
    }
    return arrayReply(shown);
  };
  return fieldsReply({
    ...describeStream(stream),
    entries: arrayReply(stream.range(0n, idMax, countMax).map(entryReply)),
    groups: arrayReply(
      stream.groupNames.map((name) => {
        const group = stream.group(name) as ConsumerGroup;
        return fieldsReply({
          name,
          'last-delivered-id': idReply(group.lastId),
          'entries-read': group.entriesRead,
          lag: lagOf(stream, group, rules),
          'pel-count': group.pendingCount,
          pending: pendingReply(group.pendingFrom(0n), true),
          consumers: arrayReply(
            group.consumers.map((consumer) =>
              fieldsReply({
                name: consumer.name,
                'seen-time': consumer.seenMs + aheadMs,
                ...(hasActivity(rules) && {
                  'active-time': consumer.activeMs === null ? -1 : consumer.activeMs + aheadMs,
                }),
                'pel-count': consumer.ids.size,
                pending: pendingReply(group.pendingFrom(0n, consumer), false),
              }),
            ),
          ),
        });
      }),
    ),
  });
}

function describeGroups(stream: Stream, rules: RuleSet): Reply {
  return arrayReply(
    stream.groupNames.map((name) => {
      const group = stream.group(name) as ConsumerGroup;
      return fieldsReply({
        name,
        consumers: group.consumerCount,
        pending: group.pendingCount,
        'last-delivered-id': idReply(group.lastId),
        'entries-read': group.entriesRead,
        lag: lagOf(stream, group, rules),
      });
    }),
  );
}

function describeConsumers({ consumers }: ConsumerGroup, nowMs: number, rules: RuleSet): Reply {
  return arrayReply(
    consumers.map(({ name, ids, seenMs, activeMs }) =>
      fieldsReply({
        name,
        pending: ids.size,
        idle: Math.max(0, nowMs - seenMs),
        ...(hasActivity(rules) && {
          inactive: activeMs === null ? -1 : Math.max(0, nowMs - activeMs),
        }),
      }),
    ),
  );
}

function runStream(
  stream: Stream,
  [word, , ...options]: Args,
  rules: RuleSet,
  aheadMs: number,
): Reply {
  if (options.length === 0) return briefly(stream);
  const [full = '', count = 'count', digits = String(shownDefault)] = options;
  const isKnown = full.toLowerCase() === 'full' && count.toLowerCase() === 'count';
  if (!isKnown || options.length === 2 || options.length > 3)
    refuseCommand(
      `ERR unknown subcommand or wrong number of arguments for '${rules.repliesAs72 ? word : 'STREAM'}'. Try XINFO HELP.`,
    );
  const countMax = numberOf(digits);
  return inFull(stream, countMax < 0 ? shownDefault : countMax || Infinity, rules, aheadMs);
}

const subcommands: SubcommandSpecs = {
  stream: {
    argCount: { min: 1, max: Number.POSITIVE_INFINITY },
    help: [
      '<key> [FULL [COUNT <count>]]',
      "Reports a stream's length, IDs, and first and last entry. FULL lists its\nentries, groups and pending entries: 10 entries per list by default, or all\nfor COUNT 0.",
    ],
  },
  groups: {
    argCount: 1,
    help: ['<key>', "Lists a stream's groups, each with its position, lag and pending count."],
  },
  consumers: {
    argCount: 2,
    help: [
      '<key> <groupname>',
      "Lists a group's consumers, each with its pending count and idle time.",
    ],
  },
};

function runXinfo(store: Store, [word = '', ...args]: Args, nowMs: number): Reply {
  const subcommand = word.toLowerCase();
  const [key = '', name = ''] = args;
  const stream = store.read(key, Stream) ?? refuseCommand('ERR no such key');
  const { rules, isReading, dateAheadMs } = store.owner;
  // Earlier rule sets show log time in a log entry, and a script may have stored it.
  const aheadMs = isReading || rules.keepsStreamsAs72 ? (dateAheadMs ?? 0) : 0;
  if (subcommand === 'stream') return runStream(stream, [word, ...args], rules, aheadMs);
  if (subcommand === 'groups') return describeGroups(stream, rules);
  return describeConsumers(groupOf(store, key, name), nowMs, rules);
}

export const streamInfoCommand: CommandSpec = {
  ...basesOf('stream').read,
  name: 'xinfo',
  arity: -2,
  keys: null,
  since: '5.0.0',
  summary: 'Describes a stream, its groups or their consumers.',
  findKeys: keyAfterSubcommand,
  cost: {
    elements: describedEntries,
    sizes: [describedMembers],
    fields: describedFields,
    namesakes: membersOfKey(1),
    inScripts: ['estimated'],
  },
  ...withSubcommands('xinfo', subcommands, runXinfo),
};
