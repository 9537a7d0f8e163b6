/**
 * Reads the memory and CPU usage of processes from Linux's /proc. On other systems each figure is
 * NaN, which the tables show as a dash.
 */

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

/**
 * Returns user time plus system time from a process's `stat` file. `userField` is the index of the
 * user time, counting from the state field, and the system time follows it.
 */
function statMs(pid: number | 'self' | undefined, userField: number): number {
  const fields = readProc(`${pid}/stat`).split(') ')[1]?.split(' ') ?? [];
  const msPerTick = 10;
  return msPerTick * (Number(fields[userField]) + Number(fields[userField + 1]));
}

/** Returns the CPU time that all threads of a process have used so far. */
export function cpuMs(pid: number | undefined): number {
  return statMs(pid, 11);
}

/** Returns the CPU time of a process's live threads. Unlike `cpuMs`, it is not rounded to ticks of 10 ms. */
export function threadsCpuUs(pid: number | undefined): number {
  const threads = readProc(`${pid}/stat`) === '' ? [] : readdirSync(`/proc/${pid}/task`);
  const ranNs = threads.map((id) => Number(readProc(`${pid}/task/${id}/schedstat`).split(' ')[0]));
  return ranNs.length === 0 ? Number.NaN : ranNs.reduce((sum, ns) => sum + ns) / 1000;
}

/** Returns the CPU time of the descendants that have ended and were waited for. */
export function endedChildrenCpuMs(): number {
  return statMs('self', 13);
}
