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

/**
 * - `gone`: no process has the pid.
 * - `maybeGone`: the process with the pid has another start time. Usually the pid has been reused, but an emulator such
 *   as QEMU also tells a process another start time than others see. If it holds a folder's lock, we can see that lock.
 * - `unknown`: the process belongs to another host or container.
 */
type ProcessState = 'running' | 'gone' | 'maybeGone' | 'unknown';

export function stateOfProcess(name: string): ProcessState {
  const [space, pidText, startText] = name.split('-');
  const [pid, start] = [Number(pidText), Number(startText)];
  if (space !== processSpace()) return 'unknown';
  if (!isPidInUse(pid)) return 'gone';
  if ((startOf(pid) ?? start) === start) return 'running';
  // On Linux, a folder's lock is visible only within one network namespace.
  return namespaceOf(pid, 'net') === namespaceOf('self', 'net') ? 'maybeGone' : 'unknown';
}

function isPidInUse(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}

/** Returns a process's start time in ticks since boot, to detect a reused pid. Null where it is not available. */
function startOf(pid: number): number | null {
  const text = readIfThere(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  // The start time is field 22. Skip past the program name, which is in parentheses and may contain anything.
  return text === '' ? null : Number(text.slice(text.lastIndexOf(')') + 2).split(' ')[19]);
}

/** Identifies the host and pid namespace. Containers may share a folder while their pids are unrelated. */
function processSpace(): string {
  const space = namespaceOf('self', 'pid');
  return createHash('sha256').update(`${hostname()} ${space}`).digest('hex').slice(0, 8);
}

function namespaceOf(pid: number | 'self', kind: 'pid' | 'net'): string {
  return readIfThere(() => readlinkSync(`/proc/${pid}/ns/${kind}`));
}

function readIfThere(read: () => string): string {
  try {
    return read();
  } catch {
    return '';
  }
}
