/**
 * Yields the commands that recreate a Redis stream: first groups and consumers, then entries and their pending state,
 * then counters. Redis 7 features go into separate commands, so that an older server can accept the rest.
 */

import type { ByteString } from '../../core/base/index.ts';
import type { RespReply } from '../../node/client/index.ts';
import { dateOfTime, replyFields, replyItems, replyNumber, replyText } from './replies.ts';
import { askAboutKey, checkKeyReply, type Responder } from './responder.ts';
import { type CommandWords, pieceElementsMax, type Steps } from './steps.ts';
import type { FoundKey } from './value-forms.ts';

type Fields = ReadonlyMap<string, RespReply>;

/** A command that restores a stream entry (XADD) or its pending state in a group (XCLAIM). */
interface Restoring {
  readonly id: bigint;
  readonly command: CommandWords;
}

const serialBits = 64n;
const highestId = (1n << (2n * serialBits)) - 1n;

function idOfText(text: ByteString): bigint {
  const [ms = '', serial = ''] = text.split('-');
  return (BigInt(ms) << serialBits) + BigInt(serial);
}

function textOfId(id: bigint): ByteString {
  return `${id >> serialBits}-${BigInt.asUintN(Number(serialBits), id)}`;
}

/** Pages through a Redis stream's entries, or a consumer group's pending entries, in ID order. */
class Pages {
  fetched = 0;
  readonly #count: number;
  readonly #lastId: bigint;
  readonly #read: (range: CommandWords) => Promise<Restoring[]>;
  /** The current page's remaining XADD or XCLAIM commands, in reverse order so that `pop` returns the next one. */
  #page: Restoring[] = [];
  #from = 0n;

  constructor(count: number, lastId: bigint, read: (range: CommandWords) => Promise<Restoring[]>) {
    this.#count = count;
    this.#lastId = lastId;
    this.#read = read;
  }

  /** The next entry's ID, or a value above all IDs if none is left. Valid only while `needsFill` is false. */
  get nextId(): bigint {
    return this.#page.at(-1)?.id ?? highestId + 1n;
  }

  get needsFill(): boolean {
    return this.#page.length === 0 && this.#from <= this.#lastId;
  }

  async fill(): Promise<void> {
    const page = await this.#read([textOfId(this.#from), textOfId(this.#lastId), `${this.#count}`]);
    const last = page.length < this.#count ? undefined : page.at(-1);
    this.#from = (last?.id ?? this.#lastId) + 1n;
    this.fetched += page.length;
    this.#page = page.reverse();
  }

  take(id: bigint): CommandWords | undefined {
    return this.nextId === id ? this.#page.pop()?.command : undefined;
  }
}

/** Yields a stream's commands, and returns its length. Ignores entries added meanwhile, which might never end. */
export async function* readStream(source: Responder, found: FoundKey): Steps<number> {
  const { key } = found;
  const stream = replyFields(await askAboutKey(source, ['XINFO', 'STREAM', key]));
  const groups = replyItems(await askAboutKey(source, ['XINFO', 'GROUPS', key])).map(replyFields);
  const lastIdText = replyText(stream.get('last-generated-id'));
  const lastId = idOfText(lastIdText);
  // Create the empty stream through a temporary group: MKSTREAM is the only way to do so without an entry.
  yield [
    ['XGROUP', 'CREATE', key, 'leto', '0', 'MKSTREAM'],
    ['XGROUP', 'DESTROY', key, 'leto'],
  ];
  if (stream.has('iids-tracked') && replyNumber(stream.get('iids-tracked')) > 0)
    yield [{ what: 'the IDs by which XADD IDMP finds duplicates', name: key }];
  for (const group of groups) yield await groupCommands(source, key, group);
  const seen = { hasReleased: false };
  const pending = groups
    .filter((group) => replyNumber(group.get('pending')) > 0)
    .map((group) => pendingPages(source, key, replyText(group.get('name')), lastId, seen));
  const entries = entryPages(source, found, lastId);
  yield* mergeEntries(key, entries, pending);
  if (seen.hasReleased) yield [{ what: 'the marks of entries that XNACK has released', name: key }];
  const setId = ['XSETID', key, lastIdText];
  const counter = (name: string) => replyText(stream.get(name));
  yield [setId];
  if (!stream.has('entries-added')) return entries.fetched;
  const deletedId = counter('max-deleted-entry-id');
  // XSETID rejects a MAXDELETEDID above the stream's last ID, so omit it if the source's last ID was lowered.
  const deleted = idOfText(deletedId) <= lastId ? ['MAXDELETEDID', deletedId] : [];
  yield [[...setId, 'ENTRIESADDED', counter('entries-added'), ...deleted]];
  // Restore each consumer group's ENTRIESREAD last, because Redis 8 caps it at the stream's ENTRIESADDED.
  yield groups.filter((group) => group.has('entries-read')).map((group) => readCount(key, group));
  return entries.fetched;
}

function readCount(key: ByteString, group: Fields): CommandWords {
  const field = (name: string) => replyText(group.get(name));
  const place = [key, field('name'), field('last-delivered-id')];
  return ['XGROUP', 'SETID', ...place, 'ENTRIESREAD', field('entries-read')];
}

async function groupCommands(source: Responder, key: ByteString, group: Fields) {
  const name = replyText(group.get('name'));
  const place = [key, name, replyText(group.get('last-delivered-id'))];
  const consumers = replyItems(await askAboutKey(source, ['XINFO', 'CONSUMERS', key, name]));
  return [
    ['XGROUP', 'CREATE', ...place],
    ...consumers
      .map((consumer) => replyText(replyFields(consumer).get('name')))
      .map((consumer) => ['XGROUP', 'CREATECONSUMER', key, name, consumer]),
  ];
}

function entryPages(source: Responder, { key, step }: FoundKey, lastId: bigint): Pages {
  return new Pages(step, lastId, async ([from = '', to = '', count = '']) => {
    const reply = await askAboutKey(source, ['XRANGE', key, from, to, 'COUNT', count]);
    return replyItems(reply).map((entry) => {
      const [id, fields] = replyItems(entry);
      const command = ['XADD', key, replyText(id), ...replyItems(fields).map(replyText)];
      return { id: idOfText(replyText(id)), command };
    });
  });
}

function pendingPages(
  source: Responder,
  key: ByteString,
  group: ByteString,
  lastId: bigint,
  seen: { hasReleased: boolean },
) {
  return new Pages(pieceElementsMax, lastId, async (range) => {
    const request = ['XPENDING', key, group, ...range];
    const [time, reply] = await source.askAll([['TIME'], request]);
    const nowMs = dateOfTime(time);
    return replyItems(checkKeyReply(source, request, reply)).map((pending) => {
      const [id = '', consumer = '', idleMs, deliveries = ''] = replyItems(pending).map(replyText);
      seen.hasReleased ||= idleMs === '-1' && consumer === '';
      const state = ['TIME', `${nowMs - Number(idleMs)}`, 'RETRYCOUNT', deliveries];
      const command = ['XCLAIM', key, group, consumer, '0', id, ...state, 'FORCE', 'JUSTID'];
      return { id: idOfText(id), command };
    });
  });
}

/** Yields an XADD per stream entry in ID order, each followed by the XCLAIMs that restore its pending state. */
async function* mergeEntries(
  key: ByteString,
  entries: Pages,
  pending: readonly Pages[],
): AsyncGenerator<CommandWords[]> {
  const all = [entries, ...pending];
  const firstId = await entries.fill().then(() => entries.nextId);
  let commands: CommandWords[] = [];
  for (;;) {
    const empty = all.filter((pages) => pages.needsFill);
    if (empty.length > 0 || commands.length >= pieceElementsMax) {
      yield commands;
      commands = [];
    }
    for (const pages of empty) await pages.fill();
    // biome-ignore lint/complexity/useMathMinMax: Math.min does not take bigints
    const id = all.map(({ nextId }) => nextId).reduce((low, next) => (next < low ? next : low));
    if (id > highestId) return yield commands;
    const entry = entries.take(id);
    const claims = pending.map((pages) => pages.take(id)).filter((claim) => claim !== undefined);
    commands.push(...(entry ? [entry, ...claims] : aroundDeleted(key, id, claims, id < firstId)));
  }
}

/** Recreates a deleted entry's pending state. XCLAIM needs the entry to exist, so it is added temporarily. */
function aroundDeleted(key: ByteString, id: bigint, claims: CommandWords[], isBeforeAll: boolean) {
  // Prefer XTRIM, because XDEL raises the stream's MAXDELETEDID, and XSETID cannot set that back to 0-0.
  const removal = isBeforeAll ? ['XTRIM', key, 'MAXLEN', '0'] : ['XDEL', key, textOfId(id)];
  return [['XADD', key, textOfId(id), 'deleted', ''], ...claims, removal];
}
