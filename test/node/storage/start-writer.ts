/** Runs writer-process.ts. */

import { fork } from 'node:child_process';
import type { TestContext } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { DataOptions } from '../../../src/node/storage/data-folder.ts';
import { endWithTest } from '../../helpers/resources.ts';

/** Starts a process that writes until it is killed, and sends the index of each durable entry. */
export function startWriter(t: TestContext, options: DataOptions, { silent = false } = {}) {
  const file = fileURLToPath(new URL('./writer-process.ts', import.meta.url));
  return endWithTest(t, fork(file, [JSON.stringify(options)], { silent }));
}
