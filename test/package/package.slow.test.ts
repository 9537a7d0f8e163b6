/** The package as its users get it. `npm run test:recipes` installs it in a project for each example. */

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { before, test } from 'node:test';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { publint } from 'publint';
import { fileEnding, temporaryFolder } from '../helpers/resources.js';
import { createProject, execute, pack } from './packed.js';

const folder = temporaryFolder(fileEnding());
let tarball: string;
before(async () => {
  tarball = await pack(folder);
});

test('every kind of resolution finds the code and the types of the package', async () => {
  const data = await readFile(tarball);
  const { messages } = await publint({ pack: { tarball: new Uint8Array(data).buffer } });
  assert.deepEqual(messages, []);
  const analysis = await checkPackage(createPackageFromTarballData(data));
  assert.ok(analysis.types);
  // The pure core is modules only, which `require` takes from Node 20.19 on.
  const problems = analysis.problems.filter(({ kind }) => kind !== 'CJSResolvesToESM');
  assert.deepEqual(problems, []);
});

test('a recipe passes in a project that has the packed package', async () => {
  const project = await createProject('node-test', folder, tarball);
  const manifest = join(project, 'node_modules/leto-cluster/package.json');
  assert.doesNotMatch(await readFile(manifest, 'utf8'), /"(scripts|devDependencies)"/);
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const { stdout } = await execute('npm', ['test'], { cwd: project, env });
  assert.match(stdout, /pass 1\b/);
});
