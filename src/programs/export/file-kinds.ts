/** Detects easily confused data files (RDB, backup, export, raw RESP), and names the command that loads each. */

import { open } from 'node:fs/promises';
import { exportFormatName } from './export-format.js';

const headBytes = 256;

const kinds = [
  {
    start: /^(REDIS|VALKEY)\d{3}/,
    what: 'an RDB file; start a redis-server on it, and run leto-cluster import redis://host:port',
  },
  { start: /^\{"format":"leto-backup"/, what: 'a backup; use leto-cluster restore' },
  {
    start: new RegExp(`^\\*2\r\n[^{]*\\{"format":"${exportFormatName}"`),
    what: 'an export; use leto-cluster import',
  },
  {
    start: /^\*\d+\r\n/,
    what: 'a list of commands that leto-cluster export did not write; use redis-cli --pipe',
  },
];

/** Returns the file's kind and advice, worded to follow "<path> is". Null for an unknown or unreadable file. */
export async function describeDataFile(path: string): Promise<string | null> {
  try {
    const file = await open(path, 'r');
    const reading = file.read(Buffer.alloc(headBytes), 0, headBytes, 0);
    const head = (await reading.finally(() => file.close())).buffer.toString('latin1');
    return kinds.find(({ start }) => start.test(head))?.what ?? null;
  } catch {
    return null;
  }
}
