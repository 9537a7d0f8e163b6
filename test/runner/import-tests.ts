/** The process that runs test files, one after the other. Its arguments are their compiled files. */

import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { loadTitle, type Message, nextFileTitle } from './reporter.js';

const lifeline = new URL('../../../test/runner/lifeline.cjs', import.meta.url);
await import(lifeline.href);
process.env.TEST_OWNER_PID = String(process.pid);
process.env.NODE_OPTIONS += ` --require ${JSON.stringify(fileURLToPath(lifeline))}`;

for (const [at, file] of process.argv.slice(2).entries()) {
  if (at > 0) await test(nextFileTitle, () => {});
  process.send?.({ type: 'importing', at } satisfies Message);
  try {
    await import(pathToFileURL(file).href);
  } catch (error) {
    // Set the exit code as well, because a filter may exclude the failing test below.
    process.exitCode = 1;
    const options = process.execArgv.includes('--test-only') ? { only: true } : {};
    await test(loadTitle, options, () => Promise.reject(error));
  }
}
