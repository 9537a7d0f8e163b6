/** Tests which clusters flush their data to the storage device, and which skip that. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { atEnd, endWithTest } from '../../helpers/resources.ts';

const fileOf = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const allKinds = ['batch', 'file', 'folder'];

/** Runs Node with `args`. `kinds` returns the kinds of flush that its threads have made so far. */
function run(t: TestContext, ...args: string[]) {
  const { home: cwd, env } = Program.create(t);
  const FLUSH_NOTES = join(cwd, 'flushes');
  writeFileSync(FLUSH_NOTES, '');
  const LETO_THREAD_OPTIONS = `--import=${new URL('./note-flushes.ts', import.meta.url)}`;
  const child = endWithTest(
    t,
    spawn(process.execPath, args, {
      cwd,
      env: { ...env, FLUSH_NOTES, LETO_THREAD_OPTIONS },
      stdio: 'ignore',
    }),
  );
  const exit = once(child, 'exit');
  // Stop the child with SIGTERM and wait for it, so that it deletes its cluster's temporary folder.
  atEnd(t, () => child.kill() && exit);
  const kinds = () => [...new Set(readFileSync(FLUSH_NOTES, 'utf8').match(/\w+/g))].sort();
  return { child, exit, kinds };
}

async function assertFlushes(t: TestContext, ...args: string[]): Promise<void> {
  const { child, kinds } = run(t, ...args);
  await until(() => kinds().length === allKinds.length || child.exitCode !== null);
  assert.deepEqual(kinds(), allKinds);
}

for (const [options, expected] of [
  ['{}', []],
  ['{ flush: true }', allKinds],
  ["{ dataDir: 'kept', flush: false }", allKinds],
] as const) {
  test(`startCluster(${options}) ${expected.length > 0 ? 'flushes its data' : 'flushes nothing'} to disk, even after a temporary cluster ran in the same process`, async (t) => {
    const script = `(async () => { for (const options of [{}, ${options}]) {
      const cluster = await require(process.argv[1]).startCluster({ nodes: 1, ...options });
      for (const verb of ['snapshot', 'kill', 'restart']) await cluster[verb]('n1');
      await cluster.close();
    } })()`;
    const { exit, kinds } = run(t, '-e', script, fileOf('dist/app/library/index.cjs'));
    assert.deepEqual(await exit, [0, null]);
    assert.deepEqual(kinds(), expected);
  });
}

for (const line of ['up --headless --port 0 -n 1 --flush', 'bench', 'check', 'stress'])
  test(`"leto-cluster ${line}" flushes its Raft log, files and folders to disk`, (t) =>
    assertFlushes(t, programFile, ...line.split(' ')));

test('leto flushes its Raft log, files and folders to disk', async (t) => {
  const port = await reservePorts(2);
  const node = ['-id', 'n1', '-listen', `127.0.0.1:${port}`, '-raftbind', `127.0.0.1:${port + 1}`];
  await assertFlushes(t, fileOf('bin/leto.js'), ...node, '-raftdir', 'kept');
});
