/** Job control: lets the parts of a program prepare for Ctrl-Z (SIGTSTP), and recover once `fg` continues it. */

import { hasJobControl } from './signals.ts';

export interface SuspensionHooks {
  /** Called just before the process stops. */
  readonly leave: () => void;
  /** Called when the process continues. After SIGSTOP, which cannot be caught, `leave` was not called. */
  readonly resume: () => void;
  /** True if the terminal is in raw mode. It then stops nobody, so parents such as npm get the signal from here. */
  readonly stopsParents?: boolean;
}

/** The program continues after this long if SIGTSTP had no effect, as happens without a job-control shell. */
const stopMsMax = 200;

const registered = new Set<SuspensionHooks>();
let timer: NodeJS.Timeout | undefined;

/** Calls the hooks around each suspension, until the returned function is called. The latest hooks resume first. */
export function onSuspension(hooks: SuspensionHooks): () => void {
  registered.add(hooks);
  listen();
  return () => {
    registered.delete(hooks);
    listen();
  };
}

/** Suspends the program, as Ctrl-Z does. */
export function suspendProgram(): void {
  if (!hasJobControl) return;
  for (const { leave } of registered) leave();
  // Without a listener, the signal stops the process.
  process.off('SIGTSTP', suspendProgram);
  clearTimeout(timer);
  timer = setTimeout(resumeProgram, stopMsMax);
  const isForGroup = registered.values().some(({ stopsParents }) => stopsParents);
  process.kill(isForGroup ? 0 : process.pid, 'SIGTSTP');
}

function resumeProgram(): void {
  clearTimeout(timer);
  listen();
  // After `bg`, taking the terminal stops the process again, so the cluster's clock must wait for the UI.
  for (const { resume } of [...registered].reverse()) resume();
}

function listen(): void {
  if (!hasJobControl) return;
  const listeners = [
    ['SIGTSTP', suspendProgram],
    ['SIGCONT', resumeProgram],
  ] as const;
  for (const [signal, listener] of listeners) {
    if (registered.size === 0) process.off(signal, listener);
    else if (!process.listeners(signal).includes(listener)) process.on(signal, listener);
  }
}
