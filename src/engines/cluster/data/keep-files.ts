/**
 * Protects a folder from the system's cleaning of temporary files. macOS deletes those that nobody has read for three
 * days, and systemd and Windows have similar jobs. A node reads most of its files only when it starts.
 */

import { lstatSync, lutimesSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Access times are set this far into the future, because a cleaner may run as soon as a laptop wakes from a long sleep. */
const leadMs = 30 * 24 * 60 * 60_000;
/** How soon a new file is protected. */
const refreshIntervalMs = 60_000;
/** Timers stand still while the system sleeps, so a short one compares the date with the access time of one file. */
const checkIntervalMs = 1000;

/** Keeps the access times of everything in `folder` fresh, until the returned function is called. */
export function keepFiles(folder: string): () => void {
  let sample: string | undefined;
  const timer = setInterval(() => {
    if (!sample || isDue(sample)) sample = refresh(folder);
  }, checkIntervalMs).unref();
  return () => clearInterval(timer);
}

function isDue(path: string): boolean {
  try {
    return lstatSync(path).atimeMs < Date.now() + leadMs - refreshIntervalMs;
  } catch {
    return true;
  }
}

/** Returns the path of one file that it has refreshed. */
function refresh(folder: string): string | undefined {
  const accessed = new Date(Date.now() + leadMs);
  let sample: string | undefined;
  for (const path of pathsIn(folder)) {
    try {
      const stats = lstatSync(path);
      lutimesSync(path, accessed, stats.mtime);
      if (stats.isFile()) sample ??= path;
    } catch {
      // A node has deleted the file meanwhile, or holds it exclusively on Windows.
    }
  }
  return sample;
}

function pathsIn(folder: string): string[] {
  try {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    return ['.', ...names].map((name) => join(folder, name));
  } catch {
    // A subfolder has vanished during the listing, or no file descriptor is free. The next check tries again.
    return [];
  }
}
