/**
 * Names a process in the name of a file or in a record, so that a later process can tell whether it still
 * runs, without a handler of signals.
 */

import { createHash } from 'node:crypto';
import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';

/** Returns the name of this process: `<space>-<pid>-<start>`. */
export function ownProcess(): string {
  const { pid } = process;
  return `${processSpace()}-${pid}-${startOf(pid) ?? 0}`;
}

/** Says whether the process of a name runs. Nobody can tell it of a process in another container. */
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

/**
 * Returns when a process started, in ticks since the machine did, since a later process may have the
 * same number. Null where the system does not tell.
 */
function startOf(pid: number): number | null {
  const text = readIfThere(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  // The name of the program stands in brackets and may hold anything; the start is the 22nd field.
  return text === '' ? null : Number(text.slice(text.lastIndexOf(')') + 2).split(' ')[19]);
}

/** Identifies where numbers of processes mean the same: containers may share a folder, but not these. */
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
