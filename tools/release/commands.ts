/** Runs git, npm and gh for the release tools, and shows every error that they report. */

import { type SpawnSyncOptions, spawnSync } from 'node:child_process';

type Words = readonly [string, ...string[]];

/** The log of a job that runs all quick tests has about a megabyte. */
const outputBytesMax = 256 * 1024 * 1024;

/** A step that failed. Its message says what to do, so it is printed without a stack trace. */
export class ReleaseError extends Error {}

function failureOf(words: Words): ReleaseError {
  return new ReleaseError(`"${words.join(' ')}" failed. Fix the cause, and run this tool again.`);
}

function start([program, ...args]: Words, options: SpawnSyncOptions) {
  const result = spawnSync(program, args, {
    ...options,
    encoding: 'utf8',
    maxBuffer: outputBytesMax,
  });
  if (result.error) process.stderr.write(`${result.error.message}\n`);
  return result;
}

/** Runs a program in the user's terminal, where npm can ask for a second factor. */
export function run(words: Words, cwd = '.'): void {
  process.stdout.write(`> ${words.join(' ')}\n`);
  if (start(words, { cwd, stdio: 'inherit' }).status !== 0) throw failureOf(words);
}

/** Returns a program's output, or null if the program fails, takes too long or is not installed. */
export function tryOutputOf(words: Words, cwd = '.', msMax?: number): string | null {
  const { status, stdout } = start(words, {
    cwd,
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: msMax,
  });
  return status === 0 ? stdout.trim() : null;
}

/** @throws {ReleaseError} if the program fails */
export function outputOf(words: Words, cwd = '.'): string {
  const output = tryOutputOf(words, cwd);
  if (output === null) throw failureOf(words);
  return output;
}

/**
 * Returns the answer of npm or gh, which is empty if the server does not know the thing that was asked for.
 * @throws {ReleaseError} after any other failure
 */
export function lookUp(words: Words): string {
  const { status, stdout, stderr } = start(words, { stdio: ['ignore', 'pipe', 'pipe'] });
  if (status !== 0 && /\b(E|HTTP )404\b/.test(stderr ?? '')) return '';
  process.stderr.write(stderr ?? '');
  if (status !== 0) throw failureOf(words);
  return stdout.trim();
}

/** Runs a tool's main function, and turns a `ReleaseError` into a message and exit code 1. */
export async function runTool(main: () => unknown): Promise<void> {
  try {
    await main();
  } catch (error) {
    if (!(error instanceof ReleaseError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 1;
  }
}
