/** Runs the linter, the compiler and the other tools that check the code. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { root } from './source-files.ts';

/** Fails with the tool's output unless it succeeds. `script` is its path from the root. */
export async function runCheck(script: string, ...args: string[]): Promise<void> {
  await promisify(execFile)(process.execPath, [script, ...args], { cwd: root }).catch(
    ({ stdout, stderr, message }) => assert.fail(`${stdout}${stderr}` || message),
  );
}

/** `project` is a tsconfig.json, or its folder. */
export function checkTypes(project: string, ...flags: string[]): Promise<void> {
  const compiler = 'node_modules/@typescript/native/bin/tsc';
  // The compiler's threads repeat much of each other's work, and other tests keep the cores busy.
  return runCheck(compiler, '--singleThreaded', '--project', project, ...flags);
}
