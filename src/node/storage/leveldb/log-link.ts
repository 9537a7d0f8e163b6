/**
 * LevelDB's write-ahead log holds the latest snapshots, but its name ends in `.log`, so clean-up jobs delete it and git
 * ignores it, for all nodes at once. So the file has a second name, a hard link, from which it is put back.
 */

import { linkSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { deleteFileSync, isFlushing, renamePathSync } from '../../platform/index.ts';

const logEnding = '.log';
const linkEnding = '.kept';

/** Lists the write-ahead logs from number `first` on, in order. A log that has lost its own name goes by its link's. */
export function logsFrom(first: number, names: readonly string[]): string[] {
  const numberOf = (name: string) => Number.parseInt(name, 10);
  return names
    .filter((name) => /^\d+\.log$/.test(name) || (isLink(name) && !names.includes(logNameOf(name))))
    .filter((name) => numberOf(name) >= first)
    .sort((a, b) => numberOf(a) - numberOf(b));
}

/** Returns the name that LevelDB has for one of `logsFrom`. */
export function logNameOf(name: string): string {
  return name.replace(linkEnding, logEnding);
}

/** Gives `logs` their own names back. LevelDB would open without them, and lose their writes. */
export function restoreLogs(location: string, logs: readonly string[]): void {
  for (const name of logs.filter(isLink))
    renamePathSync(join(location, name), join(location, logNameOf(name)));
}

/** Links the latest log of an open database, and deletes the links of earlier ones. Temporary data needs none. */
export function linkLog(location: string): void {
  if (!isFlushing()) return;
  try {
    const names = readdirSync(location);
    const log = logsFrom(0, names).at(-1) ?? '';
    const link = log.replace(logEnding, linkEnding);
    for (const name of names)
      if (isLink(name) && name !== link) deleteFileSync(join(location, name));
    if (!names.includes(link)) linkSync(join(location, log), join(location, link));
  } catch {
    // Some file systems have no hard links. A start then refuses data that has lost its log.
  }
}

function isLink(name: string): boolean {
  return /^\d+\.kept$/.test(name);
}
