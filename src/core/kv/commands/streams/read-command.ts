/** XREAD and XREADGROUP, which read several streams from an ID on, or wait for entries. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  nullArrayReply,
  type Reply,
} from '../../../base/index.ts';
import type { Args } from '../../arguments/arguments.ts';
import type { CommandSpec } from '../../command-spec/command.ts';
import { membersOfFirstStream } from '../../costs/size-estimates.ts';
import { refuseCommand, unlessRefused } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import type { ConsumerGroup } from '../../values/consumer-group.ts';
import { advance } from '../../values/group-lag.ts';
import { Stream } from '../../values/stream.ts';
import { formatId, idMax, readId } from '../../values/stream-id.ts';
import type { StreamEntry } from '../../values/stream-node.ts';
import { checkTimeout, waitReply } from '../waiting.ts';
import { readableEntries } from './entry-estimates.ts';
import { entryReply, idReply } from './entry-reply.ts';
import { fieldsRead } from './field-estimates.ts';
import { changeGroup, checkNewName, meetConsumer, seeConsumer } from './group-commands.ts';
import type { Reading } from './reading.ts';
import { readReading } from './reading.ts';

/** Builds the reply from each stream's entries: an array of [key, entries] pairs in RESP2, and a map in RESP3. */
function streamsReply(found: readonly (readonly [key: ByteString, entries: Reply])[]): Reply {
  if (found.length === 0) return nullArrayReply;
  return arrayReply(
    found.map(([key, entries]) => arrayReply([bulkReply(key), entries])),
    'map',
  );
}

function runXread(store: Store, args: Args): Reply {
  const { countMax, sources, timeoutMs } = readReading(args, false, store.owner.rules);
  checkTimeout(timeoutMs, store.owner.rules);
  const positions = sources.map(({ key, from }) => ({ key, after: positionOf(store, key, from) }));
  const found: [ByteString, Reply][] = [];
  for (const { key, after } of positions) {
    const entries = store.read(key, Stream)?.range(after + 1n, idMax, countMax) ?? [];
    if (entries.length > 0) found.push([key, arrayReply(entries.map(entryReply))]);
  }
  if (found.length > 0 || timeoutMs === null) return streamsReply(found);
  // A blocked XREAD is run again when entries arrive. Replace `$` with the stream's current last ID, or that second run
  // would skip the new entries.
  const known = positions.map(({ after }) => formatId(after));
  const keys = sources.map(({ key }) => key);
  const again = [...args.slice(0, -known.length), ...known];
  return waitReply('stream', { keys, afterIds: known, timeoutMs, args: again });
}

/** Returns the ID after which a stream is to be read; `$` means from now on. */
function positionOf(store: Store, key: ByteString, from: ByteString): bigint {
  const stream = store.read(key, Stream);
  if (from === '$') return stream?.lastId ?? 0n;
  if (from === '>')
    refuseCommand(
      'ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.',
    );
  return readId(from, store.owner.rules);
}

function runXreadGroup(store: Store, args: Args, nowMs: number): Reply {
  const reading = readReading(args, true, store.owner.rules);
  checkTimeout(reading.timeoutMs, store.owner.rules);
  const { name = '', consumer = '' } = reading.group ?? {};
  for (const { key, from } of reading.sources) checkGroupSource(store, key, name, from);
  if (reading.sources.some(({ key }) => !store.read(key, Stream)?.group(name)?.consumer(consumer)))
    checkNewName(store, consumer);
  const found: [ByteString, Reply][] = [];
  for (const { key, from } of reading.sources) {
    meetConsumer(store, key, name, consumer, nowMs);
    const stream = store.read(key, Stream);
    const lastId = stream?.group(name)?.lastId ?? 0n;
    if (from === '>' && !(stream?.last && stream.last.id > lastId)) continue;
    const entries = changeGroup(store, key, name, (group, changed) => {
      // In Redis 7.2, neither NOACK nor a second reading of pending entries counts as activity.
      if (from === '>' && !reading.isAcknowledged) group.see(consumer, nowMs, nowMs);
      else seeConsumer(store, group, consumer, nowMs);
      return from === '>'
        ? deliverNew(changed, group, consumer, reading, nowMs, store.owner.rules)
        : deliverAgain(
            changed,
            group,
            consumer,
            readId(from, store.owner.rules),
            reading.countMax,
            nowMs,
          );
    });
    found.push([key, arrayReply(entries)]);
  }
  const { sources, countMax, timeoutMs } = reading;
  if (found.length > 0 || timeoutMs === null) return streamsReply(found);
  const keys = sources.map(({ key }) => key);
  return waitReply('stream', { keys, group: name, countMax, timeoutMs, args });
}

function checkGroupSource(store: Store, key: ByteString, name: ByteString, from: ByteString): void {
  if (!store.read(key, Stream)?.group(name))
    refuseCommand(
      `NOGROUP No such key '${key}' or consumer group '${name}' in XREADGROUP with GROUP option`,
    );
  if (from === '$')
    refuseCommand(
      'ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history of this ' +
        'consumer by specifying a proper ID, or use the > ID to get new messages. The $ ID would just return ' +
        'an empty result set.',
    );
  if (from !== '>') readId(from, store.owner.rules);
}

/** Serves XREADGROUP with the ID `>`: delivers the entries that the consumer group has not read yet. */
function deliverNew(
  stream: Stream,
  group: ConsumerGroup,
  consumer: ByteString,
  { countMax, isAcknowledged }: Reading,
  nowMs: number,
  rules: RuleSet,
): Reply[] {
  return stream.range(group.lastId + 1n, idMax, countMax).map((entry) => {
    advance(stream, group, entry.id, rules);
    if (!isAcknowledged)
      group.deliver({ id: entry.id, consumer, deliveredMs: nowMs, deliveries: 1 });
    return entryReply(entry);
  });
}

/** Redelivers a consumer's pending entries. A deleted entry is returned with null fields. */
function deliverAgain(
  stream: Stream,
  group: ConsumerGroup,
  consumer: ByteString,
  after: bigint,
  countMax: number,
  nowMs: number,
): Reply[] {
  const ids = group.consumer(consumer)?.ids;
  if (!ids) return [];
  const start = ids.countBefore((id) => id <= after);
  return ids.slice(start, Math.min(ids.size, start + countMax)).map((id) => {
    const entry: StreamEntry | undefined = stream.find(id);
    if (!entry) return arrayReply([idReply(id), nullArrayReply]);
    const deliveries = (group.find(id)?.deliveries ?? 0) + 1;
    group.deliver({ id, consumer, deliveredMs: nowMs, deliveries });
    return entryReply(entry);
  });
}

function isBlock(word: ByteString): boolean {
  return word.length === 'block'.length && word.toLowerCase() === 'block';
}

function common(isGroup: boolean) {
  return {
    group: 'stream',
    growsMemory: false,
    since: '5.0.0',
    categories: ['blocking'],
    keys: null,
    hasMovableKeys: true,
    findKeys: (args) => readReading(args, isGroup).sources.map(({ key }) => key),
    // A node asks several times for each call, so spare those without BLOCK the parsing.
    timeout: (args) =>
      args.some(isBlock) ? unlessRefused(() => readReading(args, isGroup).timeoutPlace) : null,
  } satisfies Partial<CommandSpec>;
}

export const streamReadCommands: readonly CommandSpec[] = [
  {
    ...common(false),
    name: 'xread',
    kind: 'read',
    arity: -4,
    summary: 'Reads the entries after a given ID from each stream. With BLOCK it waits for some.',
    cost: { elements: readableEntries(false), fields: fieldsRead(false), inScripts: ['estimated'] },
    run: runXread,
  },
  {
    ...common(true),
    name: 'xreadgroup',
    kind: 'write',
    arity: -7,
    summary:
      "Delivers a group's unread entries to one consumer, or repeats that consumer's pending ones.",
    access: 'RO access',
    event: null,
    cost: {
      elements: readableEntries(true),
      fields: fieldsRead(true),
      namesakes: membersOfFirstStream,
      multiplies: true,
      delivers: true,
      inScripts: ['estimated'],
    },
    run: runXreadGroup,
  },
];
