/**
 * Installs the tarball with pnpm, Yarn and Bun, as docs/guides/install.md says, and runs a
 * failover. Each package manager comes from its official npm package, and keeps its caches in a
 * temporary folder.
 */

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, describe, type TestContext, test } from 'node:test';
import { fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { readDocument } from '../docs/documents.ts';
import { executeLine, offline, pack, shareDownloads, terminalEnvironment } from './packed.ts';

const commandMsMax = 300_000;

interface Manager {
  /** The npm package that has the program. */
  readonly name: string;
  readonly version: string;
  /**
   * `add`, `exec` and `run` are the commands that the manual gives for this package manager. They install the package
   * (SOURCE stands for its location), start one of our programs, and run a script.
   */
  readonly add: string;
  readonly exec: string;
  readonly run: string;
}

const pnpm = {
  add: 'pnpm add -D --allow-build=classic-level SOURCE',
  exec: 'pnpm',
  run: 'node',
};
const yarn = { add: 'yarn add -D leto-cluster@SOURCE', exec: 'yarn', run: 'yarn node' };
const bun = { name: 'bun', version: '1.5', add: 'bun add -d SOURCE', exec: 'bunx', run: 'bun' };
const nodeManagers: readonly Manager[] = [
  { name: 'pnpm', version: '11', ...pnpm },
  { name: 'pnpm', version: '12', ...pnpm },
  { name: 'yarn', version: '1', ...yarn },
  { name: '@yarnpkg/cli-dist', version: '4', ...yarn },
];

/** Defines `failover`, which returns the value that a client reads after the leader's death and restart. */
const failoverModule = `
import { startCluster } from 'leto-cluster';

export async function failover() {
  const cluster = await startCluster(${JSON.stringify(steadyTiming)});
  try {
    const client = cluster.client();
    await client.set('greeting', 'hello');
    const old = await cluster.leader();
    await old.kill();
    await cluster.waitForLeader({ not: old });
    await old.restart();
    await cluster.waitForReady();
    return await client.get('greeting');
  } finally {
    await cluster.close();
  }
}`;

const projectFiles = {
  'package.json': '{ "name": "project", "private": true, "type": "module" }',
  'failover.js': failoverModule,
  'script.js': `
    import { failover } from './failover.js';
    console.log(await failover(), 'from', process.versions.bun ? 'Bun' : 'Node');`,
  'failover.test.js': `
    import { expect, test } from 'bun:test';
    import { failover } from './failover.js';
    test('a write survives', async () => expect(await failover()).toBe('hello'));`,
};

const folder = temporaryFolder(fileScope(), 'managers');
const npmCache = join(folder, 'npm-cache');
let tarball: string;

/** Returns a function that runs a shell command in `cwd`, with the programs installed in the folder `tools` on the PATH. */
function shellIn(cwd: string, tools: string) {
  const env = {
    ...terminalEnvironment([join(tools, 'node_modules/.bin')]),
    LETO_CLUSTER_HOME: join(folder, 'home'),
    npm_config_cache: npmCache,
    XDG_CACHE_HOME: join(folder, 'cache'),
    XDG_DATA_HOME: join(folder, 'data'),
    XDG_STATE_HOME: join(folder, 'state'),
    YARN_GLOBAL_FOLDER: join(folder, 'yarn'),
    YARN_ENABLE_TELEMETRY: '0',
    BUN_INSTALL: join(folder, 'bun'),
    DO_NOT_TRACK: '1',
    // Yarn 1 and Bun leave files in the system's temporary folder.
    TMPDIR: folder,
  };
  return (line: string) =>
    executeLine(line, { cwd, env, timeout: commandMsMax }).catch(({ message, stdout }) =>
      assert.fail(`${message}\n${stdout}`),
    );
}

/**
 * Installs a package manager, and uses it to install the tarball in a new project. Returns a function that runs shell
 * commands in that project.
 */
async function installWith(t: TestContext, { name, version, add, exec }: Manager) {
  assert.ok(readDocument('docs/guides/install.md').includes(`\`${add}\``), `document ${add}`);
  const parent = temporaryFolder(t, 'manager');
  const [tools, project] = [join(parent, 'tools'), join(parent, 'project')];
  for (const each of [tools, project]) mkdirSync(each);

  // pnpm and Bun put their binaries in place with an install script, which npm 12 runs only if it is allowed.
  const manifest = { dependencies: { [name]: version }, allowScripts: { [name]: true } };
  writeFileSync(join(tools, 'package.json'), JSON.stringify(manifest));
  await shellIn(tools, tools)('npm install --no-audit --no-fund');

  for (const [file, text] of Object.entries(projectFiles)) writeFileSync(join(project, file), text);
  const shell = shellIn(project, tools);
  await shell(`${add.replace('SOURCE', `"file:${tarball}"`)} ioredis`);
  assert.match((await shell(`${exec} leto-cluster --version`)).stdout, /^\d+\.\d+\.\d+$/m);
  return shell;
}

describe('installing the package with pnpm, Yarn and Bun', { skip: offline() }, () => {
  before(async () => {
    [tarball] = await Promise.all([pack(folder), shareDownloads(npmCache)]);
  });

  for (const manager of nodeManagers) {
    const { name, version, run } = manager;
    test(`after installing the tarball with ${name}@${version}, a failover script runs successfully`, async (t) => {
      const shell = await installWith(t, manager);
      assert.match((await shell(`${run} script.js`)).stdout, /^hello from Node$/m);
    });
  }

  test('Bun installs the tarball, and runs a failover in a script and in bun test', async (t) => {
    const shell = await installWith(t, bun);
    assert.equal((await shell(`${bun.run} script.js`)).stdout, 'hello from Bun\n');
    const { stderr } = await shell(`bun test --timeout ${commandMsMax}`);
    assert.match(stderr, /\b1 pass\b/);
  });
});
