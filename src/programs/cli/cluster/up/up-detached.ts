/** Implements `up -d`: starts the cluster in a detached background process, which runs up.ts. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Status } from '../../../../core/control/index.ts';
import {
  isClusterRunning,
  logPath,
  makeClusterHome,
  openLog,
  processOptions,
} from '../../../../engines/cluster/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { print, printError, printJson } from '../../shell/output.ts';
import { withOwnCommand } from '../own-command.ts';
import { showPageLine } from '../show/web-page.ts';
import { statusTable } from '../verbs/status-table.ts';
import type { GlobalOptions } from '../verbs/verb.ts';
import type { BackgroundMessage } from './up.ts';

/** This environment variable marks the process that runs in the background. */
const backgroundVariable = 'LETO_CLUSTER_IN_BACKGROUND';

export function isInBackground(): boolean {
  return process.env[backgroundVariable] === '1' && process.connected === true;
}

/**
 * Reruns this `up` command in a child process, and waits until the cluster is ready or has failed. Returns the exit
 * code, which is 4 if the cluster runs but a node could not start.
 */
export async function upDetached(
  argv: readonly string[],
  { name, json }: GlobalOptions,
): Promise<number> {
  // Called only because it throws if the cluster's control socket is unusable.
  // That way, we fail before creating the cluster's folder and log file.
  await isClusterRunning(name);
  await makeClusterHome(name);
  const log = openLog(name);
  const { execArgv, env } = processOptions();
  const child = spawn(process.execPath, [...execArgv, ...argv.slice(1)], {
    detached: true,
    windowsHide: true,
    stdio: ['ignore', log, log, 'ipc'],
    env: { ...env, [backgroundVariable]: '1' },
  });
  const exited = once(child, 'exit').then((): BackgroundMessage => {
    return {
      type: 'failed',
      message: `the cluster ended before it was ready; see ${logPath(name)}`,
      exitCode: 1,
    };
  });
  const reported = once(child, 'message').then(([message]) => message as BackgroundMessage);
  const outcome = await Promise.race([reported, exited]);
  if (outcome.type === 'failed') {
    await exited;
    printError(withOwnCommand(outcome.message));
    return outcome.exitCode;
  }
  child.disconnect();
  child.unref();
  show(outcome.status, json);
  for (const line of outcome.pageLines) showPageLine(line, { json });
  if (outcome.warning !== null) printError(outcome.warning);
  if (outcome.failure === null) return exitCodes.done;
  printError(withOwnCommand(outcome.failure));
  return exitCodes.timedOut;
}

function show(status: Status, json: boolean): void {
  if (json) printJson(status);
  else print(statusTable(status));
}
