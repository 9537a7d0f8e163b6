/**
 * Reads the whole state of a cluster over RESP, from any build since the first release. The result
 * depends neither on the date nor on the order in which a build stores things.
 */

import { createHash } from 'node:crypto';
import { Redis } from 'ioredis';
import { formatAllDigits } from '../../../src/core/kv/numbers/doubles.ts';

/** The words of a command, as byte strings. */
export type Words = readonly string[];

type Ask = (...words: Words) => Promise<unknown>;

/**
 * Commands that reveal state outside the keys, such as a session's cached reply, and the reply to
 * the last of them.
 */
type Probe = readonly [commands: readonly Words[], reply: unknown];

type Key = readonly [type: string, hoursLeft: number | null, value: unknown];

export interface StoredState {
  readonly voters: readonly string[];
  readonly probes: Record<string, Probe>;
  /** The non-empty databases. The thousands of filler keys that begin with `manyPrefix` are merged into one item. */
  readonly databases: Record<string, { readonly size: number; readonly keys: Record<string, Key> }>;
}

export const manyPrefix = 'many:';

const databaseCount = 16;
const hourMs = 3_600_000;
/** A longer value is replaced by its digest. */
const valueCharsMax = 1500;

/**
 * Calls `use` with a new connection. It uses RESP2, which all builds support. An error reply
 * rejects.
 */
export async function withConnection<T>(port: number, use: (ask: Ask) => Promise<T>): Promise<T> {
  const client = new Redis(port, '127.0.0.1', {
    protocol: 2,
    lazyConnect: true,
    retryStrategy: () => null,
    enableReadyCheck: false,
    disableClientInfo: true,
  });
  client.on('error', () => {});
  try {
    await client.connect();
    // ioredis transforms the replies of some commands, but only if their name is in lower case.
    return await use(async (name = '', ...args) => {
      const bytes = args.map((arg) => Buffer.from(arg, 'latin1'));
      return toStrings(await client.callBuffer(name.toUpperCase(), ...bytes));
    });
  } finally {
    client.disconnect();
  }
}

function toStrings(reply: unknown): unknown {
  if (reply instanceof Error) throw reply;
  if (Array.isArray(reply)) return reply.map(toStrings);
  return Buffer.isBuffer(reply) ? reply.toString('latin1') : reply;
}

/**
 * Reads the whole state from the leader. The `probes` commands run first: one may retry a write, and if that write is
 * wrongly applied again, the keys show it. `candidates` must list every key for early builds, which lack the KEYS
 * command and have only strings in one database.
 */
export async function readState(
  port: number,
  probes: Record<string, readonly [commands: readonly Words[], ...unknown[]]>,
  candidates: readonly string[] = [],
): Promise<StoredState> {
  const answered: StoredState['probes'] = {};
  for (const [name, [commands]] of Object.entries(probes)) {
    const replies = await withConnection(port, (ask) =>
      Promise.all(commands.map((words) => ask(...words))),
    );
    answered[name] = [commands, inOldWording(replies.at(-1))];
  }
  return withConnection(port, async (ask) => {
    const { voters } = await raftStatus(ask);
    const databases = await readDatabases(ask, candidates);
    return { voters: [...(voters as string[])].sort(), probes: answered, databases };
  });
}

/** Builds up to 0.7.0 lack the flag `sanitize-payload` in ACL LIST, and do not name the user in ACL DRYRUN. */
function inOldWording(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(inOldWording);
  if (typeof reply !== 'string') return reply;
  return reply.replace(' sanitize-payload ', ' ').replace(/^User \S+ has no /, 'This user has no ');
}

export async function raftStatus(ask: Ask): Promise<Record<string, unknown>> {
  return fieldsOf(await ask('raft', 'status'));
}

async function readDatabases(ask: Ask, candidates: Words): Promise<StoredState['databases']> {
  const databases: StoredState['databases'] = {};
  const hasKeys = (await ask('keys', 'none').catch(orElse(null))) !== null;
  for (let number = 0; number < (hasKeys ? databaseCount : 1); number += 1) {
    await ask('select', `${number}`);
    const size = (await ask('dbsize')) as number;
    if (size === 0) continue;
    const names = hasKeys
      ? ((await ask('keys', '*')) as string[])
      : await existing(ask, candidates);
    databases[number] = { size, keys: await readKeys(ask, names.sort()) };
  }
  return databases;
}

async function existing(ask: Ask, candidates: Words): Promise<string[]> {
  const names = [...new Set(candidates)];
  const counts = await Promise.all(names.map((name) => ask('exists', name)));
  return names.filter((_, at) => counts[at] === 1);
}

async function readKeys(ask: Ask, names: Words): Promise<Record<string, Key>> {
  const many = names.filter((name) => name.startsWith(manyPrefix));
  const others = names.filter((name) => !name.startsWith(manyPrefix));
  const keys = await Promise.all(others.map(async (name) => [name, await readKey(ask, name)]));
  if (many.length > 0) {
    keys.push([`${manyPrefix}*`, ['string', null, shorten([many, await ask('mget', ...many)])]]);
  }
  return Object.fromEntries(keys);
}

/** The remaining hours do not depend on a fixture's age, as long as its folders have no clock mark. */
async function readKey(ask: Ask, key: string): Promise<Key> {
  const type = (await ask('type', key).catch(orElse('string'))) as string;
  const leftMs = (await ask('pttl', key)) as number;
  const value = shorten(await readValue(ask, key, type));
  return [type, leftMs < 0 ? null : Math.round(leftMs / hourMs), value];
}

/** What builds up to 0.7.0 call the encoding of a small list or set. */
const namesOfSmall: Record<string, string> = { list: 'quicklist', set: 'hashtable' };

/** Builds up to 0.7.0 write scores with 17 digits. */
function inAllDigits(score: string): string {
  return score.endsWith('inf') ? score : formatAllDigits(Number(score));
}

async function readValue(ask: Ask, key: string, type: string): Promise<unknown> {
  if (type === 'string') return ask('get', key);
  if (type === 'stream') return readStream(ask, key);
  const named = await ask('object', 'encoding', key);
  const encoding = named === 'listpack' ? (namesOfSmall[type] ?? named) : named;
  if (type === 'list') return [encoding, await ask('lrange', key, '0', '-1')];
  if (type === 'set') return [encoding, ((await ask('smembers', key)) as string[]).sort()];
  if (type === 'zset') {
    const pairs = pairsOf(await ask('zrange', key, '0', '-1', 'withscores'));
    return [encoding, pairs.flatMap(([member, score]) => [member, inAllDigits(`${score}`)])];
  }
  if (type === 'hash') return [encoding, pairsOf(await ask('hgetall', key)).sort()];
  throw new Error(`no way to read a value of type ${type}`);
}

/** Leaves out how long entries and consumers have been idle. */
async function readStream(ask: Ask, key: string): Promise<unknown> {
  const stream = fieldsOf(await ask('xinfo', 'stream', key));
  const groups = ((await ask('xinfo', 'groups', key)) as unknown[]).map(async (fields) => {
    const { name, 'last-delivered-id': lastId, 'entries-read': read } = fieldsOf(fields);
    const consumers = (await ask('xinfo', 'consumers', key, `${name}`)) as unknown[];
    const pending = (await ask('xpending', key, `${name}`, '-', '+', '1000')) as unknown[][];
    return [
      [name, lastId, read],
      consumers.map((consumer) => fieldsOf(consumer).name),
      pending.map(([id, consumer, , deliveries]) => [id, consumer, deliveries]),
    ];
  });
  const counts = ['last-generated-id', 'max-deleted-entry-id', 'entries-added'];
  return Promise.all([counts.map((name) => stream[name]), ask('xrange', key, '-', '+'), ...groups]);
}

/** Returns an error handler that substitutes `reply` if an early build lacks the command. */
function orElse(reply: unknown): (error: Error) => unknown {
  return (error) => {
    if (error.message.startsWith('ERR unknown command')) return reply;
    throw error;
  };
}

function pairsOf(reply: unknown): [string, unknown][] {
  const items = reply as unknown[];
  return items.flatMap((item, at) => (at % 2 === 0 ? [[`${item}`, items[at + 1]]] : []));
}

function fieldsOf(reply: unknown): Record<string, unknown> {
  return Object.fromEntries(pairsOf(reply));
}

function shorten(value: unknown): unknown {
  const text = JSON.stringify(value);
  if (text.length <= valueCharsMax) return value;
  return `${text.length} chars with SHA-256 ${createHash('sha256').update(text).digest('hex')}`;
}
