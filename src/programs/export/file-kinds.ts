/** Detects easily confused data files (RDB, backup, export, raw RESP), and names the command that loads each. */

import { open } from 'node:fs/promises';
import { readPart } from '../../node/platform/index.ts';

const headBytes = 256;

/** What each kind of file starts with, and its description. */
const kinds = [
  [
    'rdb',
    /^(REDIS|VALKEY)\d{3}/,
    'an RDB file; start a redis-server on it, and run leto-cluster import redis://host:port',
  ],
  ['backup', /^\{"format":"leto-backup"/, 'a backup; use leto-cluster restore'],
  ['export', /^\*2\r?\n[^{]*\{"format":"leto-export"/, 'an export; use leto-cluster import'],
  [
    'commands',
    /^\*\d+\r?\n/,
    'a list of commands that leto-cluster export did not write; use redis-cli --pipe',
  ],
] as const;

/** Returns the file's kind and advice, worded to follow "<path> is". Null if it is as `expected`, unknown or unreadable. */
export async function describeDataFile(path: string, expected?: 'backup'): Promise<string | null> {
  try {
    const file = await open(path, 'r');
    const head = String(await readPart(path, file, 0, headBytes).finally(() => file.close()));
    const [kind, , description = null] = kinds.find(([, start]) => start.test(head)) ?? [];
    return kind === expected ? null : description;
  } catch {
    return null;
  }
}
