/** What processes use, from Linux's /proc. Elsewhere each figure is NaN, which a table shows as a dash. */

import { readdirSync, readFileSync } from 'node:fs';

/** Returns '' once the process has ended. */
function readProc(path: string): string {
  try {
    return readFileSync(`/proc/${path}`, 'latin1');
  } catch {
    return '';
  }
}

/** Returns the resident memory of a process: now (VmRSS), or at its peak (VmHWM). */
export function memoryMiB(pid: number | undefined, field: 'VmRSS' | 'VmHWM'): number {
  return Number(new RegExp(`${field}:\\s*(\\d+)`).exec(readProc(`${pid}/status`))?.[1]) / 1024;
}

/** Returns a process and its descendants. */
export function processTree(pid: number): number[] {
  if (readProc(`${pid}/stat`) === '') return [];
  const children = readdirSync(`/proc/${pid}/task`).flatMap(
    (thread) => readProc(`${pid}/task/${thread}/children`).match(/\d+/g) ?? [],
  );
  return [pid, ...children.map(Number).flatMap(processTree)];
}

/** Returns the sum of two neighbouring fields of a process's `stat`, counted from its state: a user and a system time. */
function statMs(pid: number | 'self' | undefined, userField: number): number {
  const fields = readProc(`${pid}/stat`).split(') ')[1]?.split(' ') ?? [];
  const msPerTick = 10;
  return msPerTick * (Number(fields[userField]) + Number(fields[userField + 1]));
}

/** Returns the CPU time that all threads of a process have used so far. */
export function cpuMs(pid: number | undefined): number {
  return statMs(pid, 11);
}

/** Returns the CPU time of the descendants that have ended and were waited for. */
export function endedChildrenCpuMs(): number {
  return statMs('self', 13);
}
