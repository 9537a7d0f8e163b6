/** Uses INFO to find out whether a running source has all its data, and whether that changes while it is read. */

import type { RedisServer } from './redis-server.ts';
import { type InfoFields, infoFields, replyItems, replyText } from './replies.ts';
import { copyError } from './steps.ts';

/**
 * Returns the server's INFO, with the added field `writes` if it has a count of writes that no save resets.
 * @throws {LetoError} LETO_TRANSFER_FAILED for a replica that has lost its master, or if the server restarted since `first`
 */
export async function readState(server: RedisServer, first?: InfoFields): Promise<InfoFields> {
  const info = await server.info();
  if (info.get('role') === 'slave' && info.get('master_link_status') === 'down') {
    throw copyError(
      `${server.label} is a replica whose link to its master is down, so it may lack data; name the master, or detach the replica with REPLICAOF NO ONE`,
    );
  }
  if (first && first.get('run_id') !== info.get('run_id'))
    throw copyError(`${server.label} restarted or failed over while it was read`);
  const writes = info.get('raft_last_log_index') ?? (await countWriteCalls(server));
  return writes === null ? info : new Map(info).set('writes', writes);
}

/** Lists how often each write command was called, also by scripts or by a master. Null if the server does not say. */
async function countWriteCalls(server: RedisServer): Promise<string | null> {
  const [statistics] = await server.askAll([['INFO', 'commandstats']]);
  const calls = [...infoFields(statistics)].filter(([field]) => field.startsWith('cmdstat_'));
  if (calls.length === 0) return null;
  const names = calls.map(([field]) => field.slice('cmdstat_'.length));
  const [specs] = await server.askAll([['COMMAND', 'INFO', ...names]]);
  if (specs?.type !== 'array') return null;
  // A renamed command has no spec, and may be a write.
  const mayWrite = specs.items.map(
    (spec) => spec.type !== 'array' || replyItems(spec.items[2]).map(replyText).includes('write'),
  );
  const writeCalls = calls.filter((_, at) => mayWrite[at]);
  return writeCalls.sort().join();
}

/** True if the data changed between two results of `readState`. Null if they do not show whether it did. */
export function changedBetween(before: InfoFields, after: InfoFields): boolean | null {
  const differs = (field: string) => before.get(field) !== after.get(field);
  const unsaved = 'rdb_changes_since_last_save';
  if (differs('writes') || differs('evicted_keys')) return true;
  if (after.has('writes')) return false;
  if (Number(after.get(unsaved)) > Number(before.get(unsaved))) return true;
  const hasSaved = [unsaved, 'rdb_saves', 'rdb_last_save_time'].some(differs);
  return after.has(unsaved) && !hasSaved ? false : null;
}
