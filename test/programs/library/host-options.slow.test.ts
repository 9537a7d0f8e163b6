/** Tests that the library works whichever Node flags the user's program was started with. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { execute } from '../../product/package/packed.ts';
import { root } from '../../product/style/source-files.ts';

const folder = temporaryFolder(fileScope());
const library = JSON.stringify(join(root, 'dist/app/library/index.cjs'));

/**
 * Returns a script that starts and closes a cluster. It throws if a worker thread runs it, because each thread would
 * otherwise start yet another cluster.
 */
const job = (require: string) => `
if (!${require}('node:worker_threads').isMainThread) throw new Error('a thread ran the set-up');
${require}(${library}).startCluster({ nodes: 1 }).then(async (cluster) => {
  await cluster.kill('n1');
  await cluster.restart('n1');
  await cluster.close();
  process.stdout.write('done');
})`;
const moduleJob = `import { createRequire } from 'node:module';${job('createRequire(import.meta.url)')}`;

writeFileSync(join(folder, 'job.cjs'), job('require'));
writeFileSync(join(folder, 'job.mjs'), moduleJob);
writeFileSync(join(folder, 'empty.cjs'), '');
writeFileSync(join(folder, 'job.env'), 'NODE_OPTIONS="--import ./job.mjs"');

const hosts: Record<string, { args: string[]; env?: NodeJS.ProcessEnv }> = {
  'in a file preloaded with --import': { args: ['--import', './job.mjs', 'empty.cjs'] },
  'in a file preloaded with --require': { args: ['-r', './job.cjs', 'empty.cjs'] },
  'in a file preloaded through NODE_OPTIONS': {
    args: ['empty.cjs'],
    env: { NODE_OPTIONS: '--require=./job.cjs' },
  },
  'in a file preloaded through --env-file': {
    args: ['--env-file=job.env', 'empty.cjs'],
    env: { NODE_OPTIONS: undefined },
  },
  'when Node runs with --input-type': { args: ['--input-type=module', '-e', moduleJob] },
  'when Node runs with flags that worker threads reject': {
    args: ['--expose-gc', '--title=host', 'job.cjs'],
    env: { NODE_OPTIONS: '--max-old-space-size=500 --use-openssl-ca' },
  },
};

for (const [where, { args, env }] of Object.entries(hosts)) {
  test(`startCluster works ${where}`, async () => {
    const options = { cwd: folder, env: { ...process.env, ...env } };
    assert.equal((await execute(process.execPath, args, options)).stdout, 'done');
  });
}
