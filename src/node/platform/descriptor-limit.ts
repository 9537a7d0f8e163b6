/** How many files and sockets this process may have open. All of its threads share them. */

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { isWindows } from './system.ts';

/** The open file limit to assume when the real one cannot be read. It is the macOS default. */
const defaultDescriptorsMax = 256;
const shellMsMax = 5000;
const sharedName = 'leto-cluster descriptorsMax';

/** Returns the soft limit on open files. Threads that start after the first call inherit the answer. */
export function readDescriptorsMax(): number {
  const shared = getEnvironmentData(sharedName);
  if (typeof shared === 'number') return shared;
  const descriptorsMax = askSystem();
  setEnvironmentData(sharedName, descriptorsMax);
  return descriptorsMax;
}

function askSystem(): number {
  // On Windows, sockets and LevelDB use handles, and a process may have millions of those.
  if (isWindows) return Number.POSITIVE_INFINITY;
  try {
    return parseDescriptorsMax(readFileSync('/proc/self/limits', 'latin1'));
  } catch {
    return askShellForLimit();
  }
}

export function parseDescriptorsMax(limits: string): number {
  return toLimit(/^Max open files\s+(\S+)/m.exec(limits)?.[1] ?? '');
}

/** Asks a shell for the open file limit. Avoids `process.report`, which crashes if threads call it concurrently. */
export function askShellForLimit(): number {
  try {
    const options = { encoding: 'latin1', timeout: shellMsMax, env: {} } as const;
    return toLimit(execFileSync('/bin/sh', ['-c', 'ulimit -n'], options).trim());
  } catch {
    return defaultDescriptorsMax;
  }
}

function toLimit(text: string): number {
  if (text === 'unlimited') return Number.POSITIVE_INFINITY;
  return /^\d+$/.test(text) ? Number(text) : defaultDescriptorsMax;
}
