/** Counts the system calls of one thread with strace, which is available only on Linux. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type CleanupScope, endWithTest } from '../../test/helpers/resources.ts';

/** The number of calls by name. */
export type Syscalls = ReadonlyMap<string, number>;

/** Returns the reason why system calls cannot be counted on this machine, or null if they can. */
export function whyNoSyscalls(): string | null {
  if (process.platform !== 'linux') return 'System calls are counted on Linux only.';
  const { error } = spawnSync('strace', ['-V'], { stdio: 'ignore' });
  if (error) return 'System calls are not counted: install strace.';
  if (process.getuid?.() === 0 || readPtraceScope() === '0') return null;
  return 'System calls are not counted: strace may attach only after `sudo sysctl kernel.yama.ptrace_scope=0`.';
}

/**
 * Returns the kernel's ptrace_scope setting. '0' means that users may trace all of their own
 * processes.
 */
function readPtraceScope(): string {
  try {
    return readFileSync('/proc/sys/kernel/yama/ptrace_scope', 'utf8').trim();
  } catch {
    return '0';
  }
}

/**
 * Starts counting a thread's system calls, which slows the thread down considerably. Returns a
 * function that stops counting.
 * @throws {Error} when the system does not let strace attach
 */
export async function beginSyscalls(
  t: CleanupScope,
  linuxId: number,
): Promise<() => Promise<Syscalls>> {
  const strace = endWithTest(t, spawn('strace', ['-c', '-p', String(linuxId)]));
  let output = '';
  strace.stderr.on('data', (chunk) => {
    output += chunk;
  });
  const closed = once(strace, 'close');
  while (!output.includes('attached')) {
    await Promise.race([once(strace.stderr, 'data'), closed]);
    if (strace.exitCode !== null) throw new Error(`strace cannot attach: ${output.trim()}`);
  }
  return async () => {
    strace.kill('SIGINT');
    await closed;
    return readSummary(output);
  };
}

/**
 * Parses the table of `strace -c`. Its columns are % time, seconds, microseconds per call, calls,
 * errors (optional) and name.
 */
function readSummary(text: string): Syscalls {
  const rows = text.matchAll(/^ *[\d.]+ +[\d.]+ +\d+ +(\d+) +(?:\d+ +)?(\w+)$/gm);
  return new Map(
    [...rows].flatMap(([, calls, name = '']) => (name === 'total' ? [] : [[name, Number(calls)]])),
  );
}
