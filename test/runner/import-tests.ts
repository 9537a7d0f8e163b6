/** The process that runs test files, one after the other. Its arguments are their paths. */

import { after, test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { keepMockedTimersApart } from './mocked-timers.ts';
import { trackHandles } from './open-handles.ts';
import { endTitle, loadTitle, type Message, nextFileTitle } from './reporter.ts';

const lifeline = new URL('lifeline.cjs', import.meta.url);
await import(lifeline.href);
process.env.TEST_OWNER_PID = String(process.pid);
process.env.NODE_OPTIONS += ` --require ${JSON.stringify(fileURLToPath(lifeline))}`;

// The real timers, taken before a test mocks them.
const { setImmediate, setTimeout } = globalThis;
const exitMsMax = Number(process.env.TEST_EXIT_MS_MAX);
let currentFile = 0;
const openHandles = trackHandles(() => currentFile);
keepMockedTimersApart();

for (const [at, file] of process.argv.slice(2).entries()) {
  if (at > 0) await test(nextFileTitle, () => {});
  // The reporter needs a turn of the event loop, which synchronous tests never give it. Without one, the runner would
  // blame an earlier file for this file's time, or for its crash.
  await new Promise((resolve) => setImmediate(resolve));
  currentFile = at;
  process.send?.({ type: 'importing', at } satisfies Message);
  try {
    await import(pathToFileURL(file).href);
  } catch (error) {
    await test(loadTitle, () => Promise.reject(error));
  }
}

// This hook is the last one, so it runs once the files' own hooks have cleaned up.
after(() => {
  const report = () => process.send?.({ type: 'held', by: openHandles() } satisfies Message);
  setTimeout(report, exitMsMax).unref();
});
// Node runs the hooks when a last test ends, and all other tests may have ended already.
test(endTitle, () => {});
