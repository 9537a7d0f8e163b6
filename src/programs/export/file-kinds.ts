/** Detects easily confused data files (RDB, backup, export, raw RESP), and names the command that loads each. */

import { open } from 'node:fs/promises';
import { decodeText } from '../../core/base/index.js';
import { readPart } from '../../node/platform/index.js';

const headBytes = 256;

/** What each kind of file starts with, by its description. */
const kinds = Object.entries({
  'an RDB file; start a redis-server on it, and run leto-cluster import redis://host:port':
    /^(REDIS|VALKEY)\d{3}/,
  'a backup; use leto-cluster restore': /^\{"format":"leto-backup"/,
  'an export; use leto-cluster import': /^\*2\n[^{]*\{"format":"leto-export"/,
  'a list of commands that leto-cluster export did not write; use redis-cli --pipe': /^\*\d+\n/,
});

/** Returns the file's kind and advice, worded to follow "<path> is". Null for an unknown or unreadable file. */
export async function describeDataFile(path: string): Promise<string | null> {
  try {
    const file = await open(path, 'r');
    const head = decodeText(await readPart(path, file, 0, headBytes).finally(() => file.close()));
    return kinds.find(([, start]) => start.test(head))?.[0] ?? null;
  } catch {
    return null;
  }
}
