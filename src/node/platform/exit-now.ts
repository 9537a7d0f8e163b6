/**
 * Ends the process even if one of its threads is stuck in a system call, as in a sync on a disk that hangs.
 * `process.exit` joins all worker threads and Node's thread pool, and runs no JavaScript meanwhile, so only another
 * process can limit that wait.
 */

import { spawn } from 'node:child_process';
import { isWindows } from './system.ts';

/** How long the exit may take. That is ample for the exit handlers, which restore the terminal and delete files. */
const exitMsMax = 2000;

/** The watchdog's input ends when its parent does. It compares the parent's id because an id can be reused. */
const watchdogScript = `
const [, pid, signal] = process.argv;
process.stdin.on('close', () => process.exit()).resume();
setTimeout(() => process.ppid === Number(pid) && process.kill(Number(pid), signal), ${exitMsMax});
`;

/** Runs the exit handlers and exits with `code`. If that takes too long, the process dies of `signal` instead. */
export function exitNow(code: number, signal: NodeJS.Signals = 'SIGKILL'): never {
  // Windows cannot send most signals, and terminates a process alike for all the others.
  const fatal = isWindows ? 'SIGKILL' : signal;
  process.removeAllListeners(fatal);
  // Without a watchdog, as when no descriptor is free, ending matters more than the code. This handler runs last.
  if (!startWatchdog(fatal)) process.on('exit', () => process.kill(process.pid, fatal));
  process.exit(code);
}

function startWatchdog(signal: NodeJS.Signals): boolean {
  try {
    const watchdog = spawn(process.execPath, ['-e', watchdogScript, `${process.pid}`, signal], {
      // A further Ctrl-C goes to the whole process group.
      detached: !isWindows,
      windowsHide: true,
      stdio: ['pipe', 'ignore', 'ignore'],
      env: { ...process.env, NODE_OPTIONS: '' },
    });
    return watchdog.pid !== undefined;
  } catch {
    return false;
  }
}
