/**
 * Checks the contents and types of the packed npm package. examples.nightly.test.ts also installs it and runs each
 * example with it.
 */

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { publint } from 'publint';
import { fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { root } from '../style/source-files.ts';
import { createProject, execute, executeLine, pack, unpack } from './packed.ts';

const folder = temporaryFolder(fileScope());
const unpacked = join(folder, 'unpacked');
let tarball: string;
before(async () => {
  tarball = await pack(folder);
  await unpack(tarball, unpacked);
});

test("the package's code and types resolve in every module resolution mode", async () => {
  const data = await readFile(tarball);
  const { messages } = await publint({ pack: { tarball: new Uint8Array(data).buffer } });
  assert.deepEqual(messages, []);
  const analysis = await checkPackage(createPackageFromTarballData(data));
  assert.ok(analysis.types);
  // Ignore the warning that `require` resolves to an ES module. The I/O-free entry points ship only as ES modules, and
  // `require` can load those.
  const problems = analysis.problems.filter(({ kind }) => kind !== 'CJSResolvesToESM');
  assert.deepEqual(problems, []);
});

test('the package contains no source maps and no references to them', () => {
  const built = join(unpacked, 'dist/app');
  const names = readdirSync(built, { recursive: true, encoding: 'utf8' });
  const code = names.filter((name) => /\.c?js$/.test(name));
  assert.ok(code.includes(join('node', 'node.cjs')));
  const mentionsMaps = (name: string) =>
    /sourceMappingURL|map-stacks/.test(readFileSync(join(built, name), 'utf8'));
  assert.deepEqual(
    [...names.filter((name) => name.endsWith('.map')), ...code.filter(mentionsMaps)],
    [],
  );
});

test('every relative link in a page of the package points to a file in the package', () => {
  const linked = readdirSync(unpacked, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .flatMap((name) => linkedFiles(join(unpacked, name)));
  assert.ok(linked.includes(join(unpacked, 'docs/guides/install.md')));
  const missing = linked.filter((file) => !existsSync(file));
  assert.deepEqual([...new Set(missing.map((file) => relative(unpacked, file)))], []);
});

test("in a published package, a link to a file that it lacks leads to the release's tag", async () => {
  const { packedPage } = await import(pathToFileURL(join(root, 'tools/package-links.mjs')).href);
  const manifest = { version: '1.2.3', repository: { url: 'git+https://course.example/a.git' } };
  const text = packedPage('docs/guides/test-suites.md', ['examples/README.md'], manifest);
  assert.ok(text.includes('](https://course.example/a/blob/v1.2.3/docs/guides/install.md)'));
  assert.ok(text.includes('](../../examples)'));
});

test('the package ships NOTICE', () => assert.ok(existsSync(join(unpacked, 'NOTICE'))));

function linkedFiles(document: string): string[] {
  const text = readFileSync(document, 'utf8').replace(/^(`{3,})[\s\S]*?^\1$/gm, '');
  return [...text.matchAll(/(?:\]\(|\b(?:src|href)=")(?![a-z]+:)([^)"#\s]+)/g)].map(
    ([, target = '']) => join(dirname(document), target),
  );
}

const compiler = join(root, 'test/node_modules/typescript/bin/tsc');
const strictWithoutNode = ['--strict', '--noEmit', '--module', 'nodenext', '--typeRoots', 'none'];

/** A program that uses every export of release 7d4de23. */
const oldProgram = `
import {
  type Cluster, type ClusterEvent, type ClusterOptions, type ClusterView, ControlClient, ControlServer,
  clusterHome, deleteClusterData, type DiskFault, DiskThread, forgetCluster, type Intent, knownNames,
  LetoError, logPath, type NodeStatus, readHomeRecord, startCluster, type Status,
} from 'leto-cluster';

const options: ClusterOptions = { port: 0, name: 'old' };
const cluster: Cluster = await startCluster(options);
const fault: DiskFault = { type: 'full' };
const intent: Intent = { type: 'disk', target: 'n1', fault };
const server: ControlServer = await ControlServer.take(cluster.name, () => {});
const client: ControlClient = await ControlClient.connect(cluster.name);
const status: Status = await client.status();
export const node: NodeStatus | undefined = status.nodes[0];
export const pending: Promise<void>[] = [
  server.serve(cluster), client.dispatch(intent), cluster.dispatch(intent), cluster.waitForReady(1000),
  cluster.waitUntil((view: ClusterView) => view.speed === 1, 1000, 'real time'),
  deleteClusterData(cluster.dataDir), forgetCluster('old'),
];
export const stops: (() => void)[] = [
  cluster.onEvent(({ event }: ClusterEvent) => event), cluster.onChange(() => {}),
  cluster.onLines('n1', (lines) => lines.length), cluster.watch((it) => it.type === 'event' && it.later),
];
export const port: number = cluster.addresses()[0].port;
export const count: number = (await cluster.ask({ type: 'keys', node: 'n1', prefix: '', max: 1 })).count;
export const texts: string[] = [clusterHome('old'), logPath('old'), ...(await knownNames())];
export const pid: number | undefined = (await readHomeRecord('old'))?.pid;
export const isCrash = (it: unknown) => it instanceof LetoError && it.code === 'LETO_NODE_CRASHED';
export const disk: DiskThread = new DiskThread(new URL('file:///disk-worker.js'), {
  folder: 'n1', clusterId: 'old', nodeId: 'n1', voters: ['n1'], isNew: true,
});
`;

test('the npm tarball works with the node:test example, and its types still accept a program written for 0.1.0', async () => {
  const project = await createProject('node-test', folder, tarball);
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const { stdout } = await executeLine('npm test', { cwd: project, env });
  assert.match(stdout, /pass 1\b/);
  await writeFile(join(project, 'old.mts'), oldProgram);
  await execute(process.execPath, [compiler, ...strictWithoutNode, 'old.mts'], { cwd: project });
});
