/** Small projects for the tests of the runner. */

import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { TestContext } from 'node:test';
import { fileURLToPath } from 'node:url';
import { endWithTest, temporaryFolder } from '../helpers/resources.ts';

const runner = fileURLToPath(new URL('run-tests.ts', import.meta.url));
export const passes = "test('passes', () => {});";

/**
 * Writes a temporary project and returns its folder. `files` maps test file names to code that may use `test` and
 * `describe`. `install` is the code of the project's tools/install.mjs.
 */
export function project(t: TestContext, files: Record<string, string>, install = ''): string {
  const folder = temporaryFolder(t);
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  write('package.json', JSON.stringify({ type: 'module' }));
  write('tools/install.mjs', install);
  for (const [name, code] of Object.entries(files)) {
    write(`test/${name}.test.ts`, `import { describe, test } from 'node:test';\n${code}`);
  }
  return folder;
}

export function start(
  t: TestContext,
  cwd: string,
  args: string[] = [],
  more: NodeJS.ProcessEnv = {},
  nodeArgs = [runner],
) {
  const env = { ...process.env, CI: '', NODE_TEST_CONTEXT: undefined, ...more };
  const child = endWithTest(t, spawn(process.execPath, [...nodeArgs, ...args], { cwd, env }));
  let output = '';
  let seen = 0;
  const written = new EventEmitter();
  for (const pipe of [child.stdout, child.stderr]) {
    pipe.on('data', (text) => {
      output += text;
      written.emit('text');
    });
  }
  /** Resolves with the first match in the output that follows the previous call's match. */
  const printed = async (pattern: RegExp) => {
    while (!pattern.test(output.slice(seen))) await once(written, 'text');
    const match = pattern.exec(output.slice(seen)) as RegExpExecArray;
    seen += match.index + match[0].length;
    return match;
  };
  return { child, printed, ended: once(child, 'close').then(([code]) => ({ code, output })) };
}
