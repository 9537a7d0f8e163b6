/**
 * Gives a process a unique name with which to mark the folders that it creates. A later process can then tell whether
 * their creator is still running, so cleaning up abandoned folders does not depend on a signal handler.
 */

import { createHash } from 'node:crypto';
import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';

/** Returns a unique name for this process: `<hash of host and pid namespace>-<pid>-<start time>`. */
export function ownProcess(): string {
  const { pid } = process;
  return `${processSpace()}-${pid}-${startOf(pid) ?? 0}`;
}

/** Returns whether the named process is running, or `unknown` if it belongs to another host or container. */
export function stateOfProcess(name: string): 'running' | 'gone' | 'unknown' {
  const [space, pid, start] = name.split('-');
  if (space !== processSpace()) return 'unknown';
  return isRunning(Number(pid), Number(start)) ? 'running' : 'gone';
}

function isRunning(pid: number, start: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  return (startOf(pid) ?? start) === start;
}

/** Returns a process's start time in ticks since boot, to detect a reused pid. Null where it is not available. */
function startOf(pid: number): number | null {
  const text = readIfThere(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  // The start time is field 22. Skip past the program name, which is in parentheses and may contain anything.
  return text === '' ? null : Number(text.slice(text.lastIndexOf(')') + 2).split(' ')[19]);
}

/** Identifies the host and pid namespace. Containers may share a folder while their pids are unrelated. */
function processSpace(): string {
  const space = readIfThere(() => readlinkSync('/proc/self/ns/pid'));
  return createHash('sha256').update(`${hostname()} ${space}`).digest('hex').slice(0, 8);
}

function readIfThere(read: () => string): string {
  try {
    return read();
  } catch {
    return '';
  }
}
