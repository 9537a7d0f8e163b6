/**
 * Installs the packed package in a new project for each example, as a user would, and runs its tests:
 * `npm run test:recipes`, or with the names of some examples. It needs the registry.
 */

import assert from 'node:assert/strict';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Endings, temporaryFolder } from '../helpers/resources.js';
import { root } from '../style/source-files.js';
import { executeLine, pack } from './packed.js';

const recipeMsMax = 300_000;

/** The example for Vitest, with nothing changed but the option `engine`. */
const onRedis = 'vitest-on-redis';

const endings = new Endings();
const folder = temporaryFolder(endings, 'recipes');
const chosen = process.argv.slice(2);
const all = readdirSync(join(root, 'examples')).filter((name) =>
  existsSync(join(root, 'examples', name, 'package.json')),
);

try {
  const tarball = await pack(folder);
  for (const name of chosen.length > 0 ? chosen : [...all, onRedis]) await run(name, tarball);
} finally {
  await endings.run();
}

async function run(name: string, tarball: string): Promise<void> {
  const cwd = join(folder, name);
  cpSync(join(root, 'examples', name === onRedis ? 'vitest' : name), cwd, { recursive: true });
  if (name === onRedis) switchToRedis(join(cwd, 'failover.test.js'));
  const options = { cwd, timeout: recipeMsMax };
  try {
    await executeLine(`npm install --no-audit --no-fund "${tarball}"`, options);
    await executeLine('npm test', options);
    process.stdout.write(`ok ${name}\n`);
  } catch (error) {
    const { stdout = '', stderr = '' } = error as { stdout?: string; stderr?: string };
    process.stdout.write(`not ok ${name}\n${stdout}${stderr}\n`);
    process.exitCode = 1;
  }
}

function switchToRedis(file: string): void {
  const text = readFileSync(file, 'utf8');
  assert.ok(text.includes('startCluster()'));
  writeFileSync(file, text.replace('startCluster()', "startCluster({ engine: 'sentinel' })"));
}
