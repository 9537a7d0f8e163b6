/** The process signals for shutdown and reload on this platform, and whether it has job control. */

import { isWindows } from './system.ts';

/** The signals that ask a program to end. Windows raises SIGHUP when the console closes, and SIGBREAK for Ctrl-Break. */
export const endingSignals: readonly NodeJS.Signals[] = isWindows
  ? ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK']
  : ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** The signal that asks a server to read its configuration again. Windows has none. */
export const reloadSignal: NodeJS.Signals | null = isWindows ? null : 'SIGHUP';

/** Whether a shell can stop a program and continue it later. */
export const hasJobControl = !isWindows;
