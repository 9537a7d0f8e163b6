/** The process that runs test files, one after the other. Its arguments are their compiled files. */

import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { nextFileTitle } from './reporter.js';

// See lifeline.cjs.
process.env.TEST_OWNER_PID = String(process.pid);

for (const [at, file] of process.argv.slice(2).entries()) {
  if (at > 0) await test(nextFileTitle, () => {});
  try {
    await import(pathToFileURL(file).href);
  } catch (error) {
    await test('the file loads', () => Promise.reject(error));
  }
}
