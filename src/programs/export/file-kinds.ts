/** Recognizes the files that people mistake for each other, and says what to do with each. */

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

/** Completes the sentence "<path> is ...". Null for any other file, and for one that cannot be read. */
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
