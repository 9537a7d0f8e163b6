/** A cluster's data is locked against other threads, copies of the package and processes. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { deleteClusterData } from '../../../src/engines/cluster/index.ts';
import type * as Library from '../../../src/programs/library/index.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const locked = 'LETO_DATA_LOCKED';

function libraryIn(folder: string): string {
  return join(folder, 'dist', 'app', 'library', 'index.cjs');
}

function start(t: TestContext, folder: string, dataDir: string) {
  const { startCluster }: typeof Library = createRequire(import.meta.url)(libraryIn(folder));
  return endWithTest(t, startCluster({ nodes: 1, port: 0, dataDir }));
}

/** Returns a script that starts a cluster, closes it, and passes `started` or the code of the error to `report`. */
function startScript(folder: string, dataDir: string, report: string): string {
  const options = JSON.stringify({ nodes: 1, port: 0, dataDir });
  return `require(${JSON.stringify(libraryIn(folder))}).startCluster(${options})
    .then((cluster) => cluster.close().then(() => 'started'), (error) => error.code)
    .then((outcome) => ${report}(outcome))`;
}

/** Runs Node, and resolves with its stdout and stderr. */
async function run(...args: string[]): Promise<string> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args).catch((end) => end);
  return `${stdout}${stderr}`.trim();
}

function startInProcess(folder: string, dataDir: string): Promise<string> {
  return run('-e', startScript(folder, dataDir, 'console.log'));
}

/** Creates a second copy of the package, with a separate copy of the native module. */
function copyPackage(t: TestContext): string {
  const copy = temporaryFolder(t);
  const copied = ['level', 'classic-level'];
  mkdirSync(join(copy, 'node_modules'));
  for (const name of ['package.json', 'dist/app', ...copied.map((name) => `node_modules/${name}`)])
    cpSync(join(root, name), join(copy, name), { recursive: true });
  for (const name of readdirSync(join(root, 'node_modules')).filter((n) => !copied.includes(n)))
    symlinkSync(join(root, 'node_modules', name), join(copy, 'node_modules', name));
  return copy;
}

async function checkProgramsRefused(t: TestContext, dataDir: string): Promise<void> {
  const leto = [join(root, 'bin', 'leto.js'), '-raftdir', join(dataDir, 'n1')];
  const backup = join(temporaryFolder(t), 'backup');
  assert.match(await run(...leto, '-id', 'n1', '-verify'), /is in use by another process/);
  assert.match(await run(...leto, '-backup', backup), /is in use by another process/);
  assert.equal(await startInProcess(root, dataDir), locked);
}

test("a running cluster's data folder cannot be opened by another thread, another process or a second copy of the package", async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const first = await start(t, root, dataDir);
  symlinkSync(dataDir, `${dataDir}-link`, 'junction');
  for (const folder of [root, copyPackage(t)])
    for (const name of [dataDir, `${dataDir}-link`])
      await assert.rejects(start(t, folder, name), { code: locked });
  const script = startScript(
    root,
    dataDir,
    "require('node:worker_threads').parentPort.postMessage",
  );
  const worker = endWithTest(t, new Worker(script, { eval: true }));
  assert.deepEqual(await once(worker, 'message'), [locked]);
  await assert.rejects(deleteClusterData(dataDir), { code: locked });
  await checkProgramsRefused(t, dataDir);
  await first.close();
  assert.equal(await startInProcess(root, dataDir), 'started');
  await deleteClusterData(dataDir);
  assert.equal(existsSync(dataDir), false);
});
