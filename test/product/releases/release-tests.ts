/**
 * Runs an earlier release's own library and command-line tests against the current build. They
 * represent the programs written against that release. Its public entry points are replaced by the
 * current ones, and its tests are edited only as accepted-differences.ts lists.
 */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { atEnd, type CleanupScope, endWithTest, fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import type { Message } from '../../runner/reporter.ts';
import { root } from '../style/source-files.ts';
import { editsFor, type Release } from './accepted-differences.ts';
import { checkOut, transpile } from './release-build.ts';

const reporter = new URL('../../runner/reporter.ts', import.meta.url).href;
/** A test file that takes longer counts as hanging. */
const fileMsMax = 300_000;

/**
 * A release's tests import the library from its sources, and that path has changed twice. The first
 * match is used.
 */
const libraryEntries = ['src/programs/library/index', 'src/library/index', 'src/cluster/index'];

const wantedFolder =
  /(^|\/)(library|cli|e2e|transfer|export|cluster|sentinel|remote|grader)\/[^/]+\.test\.ts$/;
const usesPublicEntry =
  /\b(Program|LetoNodes|startCluster)\b|bin\/leto|dist\/app|'\.\/(engine|servers|program)\.js'/;
/**
 * Matches tests that start a cluster or copy data through internal modules. Such a test would run its own release's
 * code instead of the current build.
 */
const usesInternals = /\bLocalCluster\b|src\/(transfer|programs\/export)\//;

/** Test files that are not run, by reason. */
const leftOut: Readonly<Record<string, RegExp>> = {
  // Releases up to 0.3.0 name the tui-* files cockpit-*.
  'how a screen looks is not promised': /\/(attach|(cockpit|tui)-\w+|lesson-screen|terminal)\./,
  "they test the release's own files, or build other releases": /\/(deploy|saved-files)\./,
  'library-*.test.ts are copies of these tests of 7d4de23': /^cluster\/(?!stop-snapshot)/,
  'they take many minutes': /\/(lesson|stress)\./,
};
/**
 * The reason given for skipping tests that read the terminal UI's screen. It replaces the release's check for whether
 * tmux is installed.
 */
const screenSkip = 'it reads the screen';

/** Declares one test for each test file of the release. */
export async function testRelease(release: Release): Promise<void> {
  const folder = await prepare(fileScope(), release);
  const files = testFilesIn(folder);
  assert.ok(files.length > 0);
  for (const file of files) {
    test(`${file} from release ${release} passes against the current build`, {
      skip: missing('redis-server'),
    }, async (t) => {
      const failures = await failuresOf(t, folder, file);
      assert.ok(failures.length === 0, `${failures.join('\n\n')}\n\n${advice}`);
    });
  }
}

const advice =
  'If this corrects a wrong result of that release, or only rewords a message for people, list it in ' +
  'test/product/releases/accepted-differences.ts.';

/** Returns a checkout of the release in which the programs and the library are the current ones. */
async function prepare(scope: CleanupScope, release: Release): Promise<string> {
  // The checkout lies inside the project, so that it finds the project's packages.
  mkdirSync(join(root, 'dist/releases'), { recursive: true });
  const folder = mkdtempSync(join(root, `dist/releases/tests-${release}-`));
  atEnd(scope, () => rmSync(folder, { recursive: true, force: true }));
  await checkOut(release, folder);
  applyDifferences(folder, release);
  await transpile(folder, ['src', 'test']);
  keepFastCheck4(folder);
  for (const name of ['bin', 'package.json'])
    cpSync(join(root, name), join(folder, name), { recursive: true });
  symlinkSync(join(root, 'dist/app'), join(folder, 'dist/app'), 'junction');
  symlinkSync(join(root, 'test/node_modules'), join(folder, 'node_modules'), 'junction');
  const entry = libraryEntries.find((name) => existsSync(join(folder, `${name}.ts`)));
  useCurrent(folder, `dist/${entry}.js`, 'dist/app/library/index.cjs');
  // Some tests build a still earlier release, which only works from the root of the repository.
  const builder = 'dist/test/product/releases/release-build.js';
  if (existsSync(join(folder, builder))) useCurrent(folder, builder, builder);
  return folder;
}

/** Gives fast-check 4 to a release whose tests were written for it, and so do not await its functions. */
function keepFastCheck4(folder: string): void {
  const { devDependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  if (!devDependencies['fast-check'].startsWith('^4.')) return;
  mkdirSync(join(folder, 'dist/node_modules'));
  const fastCheck = join(root, 'test/node_modules/fast-check4');
  symlinkSync(fastCheck, join(folder, 'dist/node_modules/fast-check'), 'junction');
}

/** Replaces a module of the checkout in `folder` with one of the current build. */
function useCurrent(folder: string, replaced: string, current: string): void {
  const url = pathToFileURL(join(root, current)).href;
  writeFileSync(join(folder, replaced), `export * from ${JSON.stringify(url)};\n`);
}

function applyDifferences(folder: string, release: Release): void {
  // One test compares a program's output with an example in the README.
  const files = ['README.md', ...testFilesIn(folder).map((name) => join('test', name))];
  const texts = new Map(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
  const withoutScreens = ["missing('tmux')", JSON.stringify(screenSkip)] as const;
  for (const [before, after] of [...editsFor(release), withoutScreens]) {
    const found = [...texts].filter(([, text]) => text.includes(before));
    assert.ok(found.length > 0, `no test of ${release} contains ${before}`);
    for (const [file, text] of found)
      texts.set(
        file,
        text.replaceAll(before, () => after),
      );
  }
  for (const [file, text] of texts) writeFileSync(join(folder, file), text);
}

function testFilesIn(folder: string): string[] {
  const files = readdirSync(join(folder, 'test'), { recursive: true, encoding: 'utf8' });
  return files.sort().filter((file) => {
    if (!wantedFolder.test(file) || Object.values(leftOut).some((names) => names.test(file)))
      return false;
    const code = readFileSync(join(folder, 'test', file), 'utf8');
    return usesPublicEntry.test(code) && !usesInternals.test(code);
  });
}

async function failuresOf(t: CleanupScope, folder: string, file: string): Promise<string[]> {
  const compiled = join(folder, 'dist/test', file.replace(/ts$/, 'js'));
  const child = spawn(process.execPath, [`--test-reporter=${reporter}`, compiled], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    timeout: fileMsMax,
    killSignal: 'SIGKILL',
  });
  endWithTest(t, child);
  const failures: string[] = [];
  let [lastTest, stderr, results] = ['none', '', 0];
  child.stderr?.on('data', (text) => {
    stderr += text;
  });
  child.on('message', (message: Message) => {
    if (message.type === 'began') lastTest = message.title;
    // All the tests of a file may read the screen, so such a skip also shows that the file ran.
    if (message.type === 'passed' || (message.type === 'skipped' && message.reason === screenSkip))
      results += 1;
    else if (message.type === 'failed' || message.type === 'skipped')
      failures.push(`${message.type}: ${message.title}\n${message.reason}`);
  });
  const [code, signal] = await once(child, 'close');
  if (signal || (failures.length === 0 && (code !== 0 || results === 0)))
    failures.push(
      `it ends with ${signal ?? code} after ${results} tests; last begun: ${lastTest}\n${stderr}`,
    );
  return failures;
}
