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

/** A program that uses the published types, in a project without Node's own. */
const typedProgram = `
import { type Cluster, type DiskFault, LetoError, type NodeStatus, startCluster } from 'leto-cluster';

const cluster: Cluster = await startCluster({ port: 0, name: 'typed' });
const fault: DiskFault = { type: 'full' };
await cluster.disk('n1', fault);
for (const target of [undefined, 'n2', cluster.node('n2')]) await cluster.transfer(target);
const node: NodeStatus = cluster.node('n1').status();
// @ts-expect-error It is null on the engine sentinel.
export const commitIndex: number = node.commitIndex;
export const stop: () => void = cluster.watch((change) => change.type === 'event' && change.event.text);
export const count: number = (await cluster.ask({ type: 'keys', node: 'n1', prefix: '', max: 1 })).count;
export const isLate = (it: unknown) => it instanceof LetoError && it.code === 'LETO_TIMED_OUT';
`;

test('the npm tarball works with the node:test example, and a strict TypeScript program compiles against its types', async () => {
  const project = await createProject('node-test', folder, tarball);
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined };
  const { stdout } = await executeLine('npm test', { cwd: project, env });
  assert.match(stdout, /pass 1\b/);
  await writeFile(join(project, 'typed.mts'), typedProgram);
  await execute(process.execPath, [compiler, ...strictWithoutNode, 'typed.mts'], { cwd: project });
});
