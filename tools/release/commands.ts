/** Runs git, npm and gh for the release tools. */

import { spawnSync } from 'node:child_process';

/** A step that failed. Its message says what to do, so it is printed without a stack trace. */
export class ReleaseError extends Error {}

/** Runs a program in the user's terminal, where npm can ask for a second factor. */
export function run(words: readonly [string, ...string[]], cwd = '.'): void {
  const [program, ...args] = words;
  process.stdout.write(`> ${words.join(' ')}\n`);
  if (spawnSync(program, args, { cwd, stdio: 'inherit' }).status !== 0)
    throw new ReleaseError(`"${words.join(' ')}" failed. Fix the cause, and run this tool again.`);
}

/** Returns a program's output, or null if the program fails, takes too long or is not installed. */
export function outputOf(
  words: readonly [string, ...string[]],
  cwd = '.',
  msMax?: number,
): string | null {
  const [program, ...args] = words;
  const { status, stdout } = spawnSync(program, args, { cwd, encoding: 'utf8', timeout: msMax });
  return status === 0 ? stdout.trim() : null;
}

/** Runs a tool's main function, and turns a `ReleaseError` into a message and exit code 1. */
export function runTool(main: () => void): void {
  try {
    main();
  } catch (error) {
    if (!(error instanceof ReleaseError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
