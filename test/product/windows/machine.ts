/** Runs Node on Wine or on this system, for the tools in this folder. */

import { type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CleanupScope, Cleanups, endWithTest } from '../../helpers/resources.ts';

export interface Machine {
  /** The folder that is drive C of the Windows installation. */
  readonly drive: string;
  /** The command that starts Node. */
  readonly node: readonly [string, ...string[]];
  readonly env: NodeJS.ProcessEnv;
}

/** Runs a tool's main function, which resolves with the exit code, and cleans up however it ends. */
export async function runWithCleanups(
  main: (cleanups: CleanupScope, signal: AbortSignal) => Promise<number>,
): Promise<void> {
  const cleanups = new Cleanups();
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => stop.abort());
  try {
    process.exitCode = await main(cleanups, stop.signal);
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n`);
    process.exitCode = 1;
  } finally {
    await cleanups.run();
  }
}

/** Resolves with 0 if Node succeeds, and otherwise with 1. Its output is printed when it ends. */
export async function runNode(
  owner: CleanupScope,
  { drive, node: [program, ...flags], env }: Machine,
  words: readonly string[],
  options: SpawnOptions,
): Promise<number> {
  // Use a file, because Node under Wine cannot write to a Linux pipe.
  const outputPath = join(drive, 'output.txt');
  const output = openSync(outputPath, 'w');
  const child = spawn(program, [...flags, ...words], {
    ...options,
    env: { ...env, ...options.env },
    stdio: ['ignore', output, output],
  });
  try {
    const [code] = await once(endWithTest(owner, child), 'exit');
    return code === 0 ? 0 : 1;
  } finally {
    closeSync(output);
    process.stdout.write(readFileSync(outputPath));
  }
}
