/** Uses INFO to find out whether a running source has all its data, and whether that changes while it is read. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { RedisServer } from './redis-server.ts';
import { type InfoFields, infoFields, replyItems, replyText } from './replies.ts';
import { copyError } from './steps.ts';

/** Twice the default interval at which a master pings its replicas. */
const masterSilenceMsMax = 20_000;
const pollIntervalMs = 100;

export interface SourceState {
  readonly info: InfoFields;
  /** How often each write command was called, also by scripts or by a master. Null if the server does not say. */
  readonly writeCalls: ReadonlyMap<string, number> | null;
}

/** @throws {LetoError} LETO_TRANSFER_FAILED for a replica that has lost its master, or if the server restarted since `first` */
export async function readState(server: RedisServer, first?: SourceState): Promise<SourceState> {
  const info = await server.info();
  if (info.get('role') === 'slave' && info.get('master_link_status') === 'down') {
    throw copyError(
      `${server.label} is a replica whose link to its master is down, so it may lack data; name the master, or detach the replica with REPLICAOF NO ONE`,
    );
  }
  if (first && first.info.get('run_id') !== info.get('run_id'))
    throw copyError(`${server.label} restarted or failed over while it was read`);
  return { info, writeCalls: await countWriteCalls(server) };
}

async function countWriteCalls(server: RedisServer): Promise<SourceState['writeCalls']> {
  const [statistics] = await server.askAll([['INFO', 'commandstats']]);
  const calls = [...infoFields(statistics)]
    .filter(([field]) => field.startsWith('cmdstat_'))
    .map(([field, text]) => [field.slice('cmdstat_'.length), countIn(text, 'calls')] as const);
  if (calls.length === 0) return null;
  const [specs] = await server.askAll([['COMMAND', 'INFO', ...calls.map(([name]) => name)]]);
  if (specs?.type !== 'array') return null;
  // A renamed command has no spec, and may be a write. A leto node renames none, but has inner names for some reads.
  const mayWrite = specs.items.map((spec) =>
    spec.type === 'array'
      ? replyItems(spec.items[2]).map(replyText).includes('write')
      : !server.isNode,
  );
  return new Map(calls.filter((_, at) => mayWrite[at]));
}

/** Reads a number from a value of INFO such as `keys=5,expires=2`. */
export function countIn(text: string | undefined, name: string): number {
  return Number(new RegExp(`\\b${name}=(\\d+)`).exec(text ?? '')?.[1] ?? 0);
}

/**
 * Returns why the server may lack writes that its master has acknowledged, or null if it lacks none. A replica reports
 * a stalled link as up for a minute, so this waits until it hears from its master, whose earlier writes arrive first.
 */
export async function doubtAboutLag(server: RedisServer, first: SourceState) {
  const [role, offset] = [first.info.get('role'), 'slave_repl_offset'];
  if (!role)
    return 'does not show whether it is a replica, which may lack data; allow INFO or HELLO';
  if (role !== 'slave') return null;
  if (!first.info.has(offset))
    return 'is a replica that does not show whether it is up to date; allow INFO, or name the master';
  for (let waitedMs = 0; waitedMs < masterSilenceMsMax; waitedMs += pollIntervalMs) {
    const { info } = await readState(server, first);
    if (info.get(offset) !== first.info.get(offset)) return null;
    if (1000 * Number(info.get('master_last_io_seconds_ago')) >= masterSilenceMsMax) break;
    await sleep(pollIntervalMs);
  }
  return `is a replica that has not heard from its master for ${masterSilenceMsMax / 1000} s, so it may lack data; name the master`;
}

/** True if the data changed between two states, other than by expiry. Null if they do not show whether it did. */
export function changedBetween(before: SourceState, after: SourceState): boolean | null {
  const differs = (field: string) => before.info.get(field) !== after.info.get(field);
  const growth = (field: string) => Number(after.info.get(field)) - Number(before.info.get(field));
  const isNode = after.info.has('raft_last_log_index');
  const isReplica = after.info.get('role') === 'slave';
  const changes = isNode ? 'raft_last_log_index' : 'rdb_changes_since_last_save';
  // A node's log and a replica's count also grow when keys expire, and the log when a leader is elected.
  const mayExpire = before.info.values().some((text) => countIn(text, 'expires') > 0);
  const isExplained = ((isNode || isReplica) && mayExpire) || differs('raft_current_term');
  if (growth('evicted_keys') > 0 || (growth(changes) > 0 && !isExplained)) return true;
  // A write command may change nothing, like the BRPOP of an idle worker. A save resets the count of changes.
  const isIdle = growth(changes) === 0 && !['rdb_saves', 'rdb_last_save_time'].some(differs);
  const called = writesBetween(before, after);
  const isExpiry = (name: string) => isReplica && (name === 'del' || name === 'unlink');
  if (!isIdle && called?.some((name) => !isExpiry(name))) return true;
  // A node counts only the calls of its own clients.
  const isQuiet = isNode ? growth(changes) === 0 : called?.length === 0;
  return isQuiet ? false : null;
}

/** Returns the write commands that were called. Null if the server does not say, or CONFIG RESETSTAT has run. */
function writesBetween(before: SourceState, after: SourceState): string[] | null {
  const [earlier, later] = [before.writeCalls, after.writeCalls];
  const total = ({ info }: SourceState) => Number(info.get('total_commands_processed'));
  if (!earlier || !later || total(after) < total(before)) return null;
  if (earlier.entries().some(([name, calls]) => (later.get(name) ?? -1) < calls)) return null;
  return [...later.keys()].filter((name) => later.get(name) !== earlier.get(name));
}
