/**
 * Manages the child processes and folders of a benchmark run. All are removed when this process
 * exits, even after Ctrl-C or an error.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';

const root = mkdtempSync(join(tmpdir(), 'leto-peers-'));
/** Keeps the children's files inside `root`, and hides the user's own clusters from them. */
const env = { ...process.env, TMPDIR: root, LETO_CLUSTER_HOME: join(root, 'home') };
const running = new Set<ChildProcess>();

process.on('exit', () => {
  for (const child of running) killGroup(child);
  removeFolder(root);
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => process.exit(128 + constants.signals[signal]));
}

export function newFolder(): string {
  return mkdtempSync(join(root, 'data-'));
}

export function removeFolder(folder: string): void {
  // Retry, because a process that was just killed may still create a file.
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}

/** Starts a program in its own process group, so that its children can be killed with it. */
export function launch(
  command: readonly string[],
  stdout: 'pipe' | 'ignore' | 'inherit',
): ChildProcess {
  const [program = '', ...args] = command;
  const child = spawn(program, args, { env, detached: true, stdio: ['ignore', stdout, 'inherit'] });
  running.add(child);
  return child.on('exit', () => {
    killGroup(child);
    running.delete(child);
  });
}

export async function endProcess(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (running.has(child) && child.kill(signal)) await once(child, 'exit');
}

function killGroup({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // Ignore the error, which means that every process in the group has already ended.
  }
}
