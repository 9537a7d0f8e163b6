/**
 * Installs the working tree with the real npm in each way that the manual describes, and then runs
 * a write and a read. Packages come from npm's cache or the registry, as with `npm ci`. The paths
 * contain spaces.
 */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { before, describe, type TestContext, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import type { Status } from '../../../src/core/control/index.ts';
import { until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { atEnd, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import {
  copyWorkingTree,
  executeLine,
  offline,
  shareDownloads,
  terminalEnvironment,
  unpack,
} from './packed.ts';

const folder = temporaryFolder(fileScope(), 'install');
const repository = join(folder, 'source');
const prefix = join(folder, 'global packages');
const cache = join(folder, 'npm cache');
const otherNpm = join(folder, 'other npm');
const sources = { tarball: '', 'git URL': `"git+${pathToFileURL(repository)}"` };
const flags = { tarball: '', 'git URL': '--allow-git=all' };
const declarations = ['index.d.cts', 'raft.d.ts', 'replica.d.ts', 'world.d.ts', 'lab.d.ts'];

const env: NodeJS.ProcessEnv = {
  ...terminalEnvironment([join(prefix, 'bin'), prefix, join(otherNpm, 'bin'), otherNpm]),
  LETO_CLUSTER_HOME: join(folder, 'home'),
  npm_config_cache: cache,
  npm_config_prefix: prefix,
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
};

/** Runs a line in the system's shell, and returns its output. */
function shell(line: string, cwd: string) {
  return executeLine(line, { cwd, env });
}

/** Commits the files of the working tree, including those that are changed or new, to a new repository. */
async function commitWorkingTree(): Promise<void> {
  await copyWorkingTree(repository);
  const author = '-c user.name=test -c user.email=test@localhost -c commit.gpgsign=false';
  await shell(`git init -q && git add -A && git ${author} commit -q -m sources`, repository);
}

async function versionOfNpm(): Promise<number> {
  return Number.parseInt((await shell('npm --version', folder)).stdout, 10);
}

/** Returns the type declaration files that are missing from a built package. */
function missingTypesIn(packageFolder: string): string[] {
  return declarations.filter((name) => !existsSync(join(packageFolder, 'dist/app/library', name)));
}

function newFolder(name: string): string {
  mkdirSync(join(folder, name));
  return join(folder, name);
}

async function setAndGet(t: TestContext, port: number) {
  const client = connectTo(t, port);
  await until(() =>
    client.connect().then(
      () => true,
      () => false,
    ),
  );
  await until(async () => (await client.call('raft', 'leader')) !== null);
  assert.equal(await client.set('greeting', 'hello'), 'OK');
  assert.equal(await client.get('greeting'), 'hello');
  return client;
}

/**
 * Runs the installed programs `leto-cluster` and `leto`. The parameters `cluster` and `leto` are the shell commands
 * that start them.
 */
async function runPrograms(t: TestContext, cwd: string, cluster: string, leto: string) {
  const port = await reservePorts(5);
  const { stdout } = await shell(
    `${cluster} up -d -p ${port} ${steadyFlags.join(' ')} --json`,
    cwd,
  );
  atEnd(t, () => shell(`${cluster} down`, cwd));
  const { leader, nodes }: Status = JSON.parse(stdout);
  await setAndGet(t, nodes.find(({ id }) => id === leader)?.respPort ?? 0);

  const addresses = `-listen 127.0.0.1:${port + 3} -raftbind 127.0.0.1:${port + 4}`;
  const running = shell(`${leto} -id n1 -raftdir data ${addresses}`, cwd);
  const client = await Promise.race([
    setAndGet(t, port + 3),
    running.then(({ stderr }) => assert.fail(`leto has ended: ${stderr}`)),
  ]);
  // Kill leto by its own process id, because a signal sent to the shell that started it would not reach it.
  process.kill(Number(/process_id:(\d+)/.exec(await client.info('server'))?.[1]), 'SIGKILL');
  await assert.rejects(running);
}

const libraryJob = `
import { startCluster } from 'leto-cluster';
const cluster = await startCluster();
const client = cluster.client();
await client.set('greeting', 'hello');
process.stdout.write(await client.get('greeting'));
await cluster.close();`;

/** Defines the tests that work in a clone of the repository. They depend on running in order: install, link, then pack. */
function testClone(): void {
  test('npm ci in a clone builds working programs, without type declarations or install-script warnings', async (t) => {
    const { stderr } = await shell('npm ci', repository);
    assert.doesNotMatch(stderr, /install-scripts/);
    const bin = (name: string) => `node "${join(repository, 'bin', name)}"`;
    await runPrograms(t, newFolder('beside the clone'), bin('leto-cluster.js'), bin('leto.js'));
    await shell('npx leto-cluster --version', repository);
    assert.deepEqual(missingTypesIn(repository), declarations);
  });

  test('npm link puts the programs on the PATH, and builds the type declarations', async () => {
    await shell('npm link', repository);
    assert.match((await shell('leto-cluster --version', folder)).stdout, /^\d/);
    if ((await versionOfNpm()) >= 12) await shell('npm run prepare', repository);
    assert.deepEqual(missingTypesIn(repository), []);
    await shell(`npm uninstall --global --prefix "${prefix}" leto-cluster`, folder);
  });

  test('npm pack includes the type declarations, and neither it nor `npm run pack` modifies package.json', async () => {
    const { mtimeMs } = statSync(join(repository, 'package.json'));
    const plain = await shell(`npm pack --silent --pack-destination "${folder}"`, repository);
    await unpack(join(folder, plain.stdout.trim()), join(folder, 'plain'));
    assert.deepEqual(missingTypesIn(join(folder, 'plain')), []);
    const staged = await shell(`npm run --silent pack -- "${folder}"`, repository);
    sources.tarball = `"file:${staged.stdout.trim()}"`;
    assert.equal(statSync(join(repository, 'package.json')).mtimeMs, mtimeMs);
    assert.equal((await shell('git status --porcelain', repository)).stdout, '');
  });
}

function testSource(kind: keyof typeof sources): void {
  test(`installing from a ${kind} into a project provides the programs, the library and its types`, async (t) => {
    const cwd = newFolder(`project with ${kind}`);
    writeFileSync(join(cwd, 'package.json'), '{}');
    writeFileSync(join(cwd, 'job.mjs'), libraryJob);
    await shell(`npm install ${flags[kind]} --save-dev ioredis ${sources[kind]}`, cwd);
    await runPrograms(t, cwd, 'npx --no leto-cluster', 'npx --no -- leto');
    assert.equal((await shell('node job.mjs', cwd)).stdout, 'hello');
    assert.deepEqual(missingTypesIn(join(cwd, 'node_modules/leto-cluster')), []);
  });

  test(`installing globally from a ${kind} provides working programs`, async (t) => {
    const cwd = newFolder(`global ${kind}`);
    // The second install replaces the first, as an upgrade does.
    await shell(`npm install ${flags[kind]} --global --prefix "${prefix}" ${sources[kind]}`, cwd);
    await runPrograms(t, cwd, 'leto-cluster', 'leto');
    await shell(`npm ls --all --global --prefix "${prefix}"`, cwd);
  });

  test(`npx runs the programs from a ${kind}`, async (t) => {
    const npx = `npx --yes ${flags[kind]}`;
    const leto = `${npx} --package ${sources[kind]} leto`;
    await runPrograms(t, newFolder(`npx ${kind}`), `${npx} ${sources[kind]}`, leto);
  });
}

/** Defines the tests for a major version of npm, or with null for the npm on the PATH. Call it once in a process. */
export function testInstalls(npmVersion: number | null): void {
  const skip = missing('git') || offline();

  describe('installing the package with npm', { skip }, () => {
    before(async () => {
      await Promise.all([shareDownloads(cache), commitWorkingTree()]);
      if (npmVersion === null) return;
      await shell(`npm install --global --prefix "${otherNpm}" npm@${npmVersion}`, folder);
      assert.equal(await versionOfNpm(), npmVersion);
    });

    testClone();
    testSource('tarball');
    testSource('git URL');

    test("the tarball's package.json has no install scripts for npm to warn about", () => {
      const file = join(folder, 'project with tarball/node_modules/leto-cluster/package.json');
      const { scripts } = JSON.parse(readFileSync(file, 'utf8'));
      const atInstall = ['preinstall', 'install', 'postinstall', 'prepare'];
      assert.deepEqual(
        atInstall.filter((name) => name in scripts),
        [],
      );
    });
  });
}
