/** Packages take long to load, so the programs and the library load each only when they need it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { root } from '../style/source-files.ts';
import { execute } from './packed.ts';

/** Runs a script, and returns the files that it has loaded from npm packages. */
async function filesLoadedBy(script: string): Promise<string[]> {
  const report = `require('node:module').registerHooks({
    load: (url, context, next) => (console.error(url), next(url, context)),
  })`;
  const options = { cwd: root, env: { ...process.env, NODE_ENV: 'development' } };
  const { stderr } = await execute(process.execPath, ['-e', `${report}; ${script}`], options);
  return stderr.match(/(?<=node_modules\/).*/g) ?? [];
}

function packagesOf(files: readonly string[]): string[] {
  return [...new Set(files.map((file) => file.replace(/\/.*/, '')))].sort();
}

test("`leto-cluster --help` loads only commander and valibot, and selects React's production build", async () => {
  const files = await filesLoadedBy(`
    process.argv = ['node', 'leto-cluster', '--help'];
    import('./bin/leto-cluster.js');
    process.once('beforeExit', () => require('react'))`);
  assert.deepEqual(packagesOf(files), ['commander', 'react', 'valibot']);
  assert.ok(files.includes('react/cjs/react.production.js'));
});

test('importing the library loads no npm dependency except valibot, and does not change NODE_ENV', async () => {
  const files = await filesLoadedBy(`
    require('leto-cluster');
    require('node:assert').equal(process.env.NODE_ENV, 'development')`);
  assert.deepEqual(packagesOf(files), ['valibot']);
});
