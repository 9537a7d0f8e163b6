/**
 * Runs the commands in the docs as a user without root, who starts with a fresh clone. The tests depend on running in
 * order: those of the tarball and of the published pages need the tarball that an earlier test has written.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { cp, mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { before, describe, test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { shortPause } from '../../helpers/load.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { fileScope } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { copyWorkingTree, offline } from '../package/packed.ts';
import { serveTarball } from '../package/registry.ts';
import { blocksOfDocument, documents, firstSteps, readDocument } from './documents.ts';
import { OrdinaryUser } from './ordinary-user.ts';
import { isPublished, readPublished } from './published.ts';
import { Walk, walkNames } from './walk.ts';

const labPage = 'docs/teaching/lab.md';
const guide = 'docs/guides/test-suites.md';
const tarballName = `leto-cluster-${JSON.parse(readDocument('package.json')).version}.tgz`;
const scope = fileScope();
let user: OrdinaryUser;
let clone: string;
const tarball = () => join(user.home, 'my-tests', tarballName);

/** Types commands that must succeed, and returns the folder in which the user then is. */
async function type(lines: readonly string[], start: string): Promise<string> {
  let cwd = start;
  for (const line of lines) {
    const { code, output } = await user.run(line, cwd);
    assert.equal(code, 0, `${line}\n${output}`);
    if (line.startsWith('cd ')) cwd = resolve(cwd, line.slice('cd '.length));
  }
  return cwd;
}

/** Starts a cluster on free ports, kills its leader with `program`, waits for another, and stops the cluster. */
async function failOver(start: string, program: string, cwd: string): Promise<void> {
  const child = user.start(`${start} -p ${await reservePorts(3)}`, cwd);
  const ended = once(child, 'exit');
  const leaderOtherThan = async (old: string | null) => {
    for (;;) {
      assert.equal(child.exitCode, null, `${start} has ended`);
      const { code, output } = await user.run(`${program} status --json`, cwd);
      const leader = code === 0 ? (JSON.parse(output) as Status).leader : null;
      if (leader !== null && leader !== old) return leader;
      await shortPause();
    }
  };
  try {
    const old = await leaderOtherThan(null);
    await type([`${program} kill ${old}`], cwd);
    await leaderOtherThan(old);
  } finally {
    await user.run(`${program} down`, cwd);
  }
  assert.deepEqual(await ended, [0, null]);
}

/** Runs a check that must fail, and then the command with which its report says to replay the failure. */
async function failAndReplay(check: string, cwd: string): Promise<void> {
  const first = await user.run(check, cwd);
  assert.equal(first.code, 1, first.output);
  const [, replay] = /FAILED.*To replay it.*?\n +(.+?)$/ms.exec(first.output) ?? [];
  assert.ok(replay, first.output);
  assert.match((await user.run(replay, cwd)).output, /election\.html has steps that still fail/);
}

/** Takes the lab's page from the installed package to the first failure, and returns the starter's folder. */
async function startLab(installed: string, language: string, read = readDocument): Promise<string> {
  const lines = firstSteps(labPage, 'starter', read).map((line) =>
    line.replace('my-raft', `raft-${language}`).replace(/lab init .*/, `$& --lang ${language}`),
  );
  const check = lines.pop() ?? '';
  const starter = await type(lines, installed);
  assert.ok((await readFile(join(starter, 'README.md'), 'utf8')).includes(`\n${check}\n`));
  await failAndReplay(check, starter);
  return starter;
}

/** Saves the guide's test in the project, and runs it. */
async function passGuideTest(project: string): Promise<void> {
  const example = blocksOfDocument(guide).find(({ language }) => language === 'js');
  await writeFile(join(project, 'failover.test.js'), example?.text ?? '');
  await user.own(project);
  const [, run = ''] = /^Run `(.+?)` in `my-tests`/m.exec(readDocument(guide)) ?? [];
  assert.match((await user.run(run, project)).output, /Tests +1 passed/);
}

function testUnpublishedPages(): void {
  test('the README and the tour start a cluster in a clone', async () => {
    const [install, start] = firstSteps('README.md', 'start');
    assert.equal(install, 'npm ci');
    assert.deepEqual(firstSteps('docs/tour.md', 'start'), [start]);
    await failOver(`${start} --`, 'node bin/leto-cluster.js', clone);
  });

  test("the lab's page leads from a clone to the first failure and its replay", async () => {
    assert.deepEqual(firstSteps(labPage, 'clone'), firstSteps('README.md', 'start').slice(0, -1));
    const starter = await startLab(clone, 'js');
    await failAndReplay(
      `node "${clone}/bin/leto-cluster.js" lab check -- node 'raft.mjs' 'a b'`,
      starter,
    );
  });

  test('the guide to test suites leads from a clone to a passing test', async () => {
    // The guide says to skip this command if it has been run.
    const lines = firstSteps(guide, 'install').filter((line) => line !== 'npm ci');
    await passGuideTest(await type(lines, clone));
  });

  test("the lab's page unpacks a tarball as the installation page does", () => {
    assert.deepEqual(
      firstSteps(labPage, 'tarball'),
      firstSteps('docs/guides/install.md', 'tarball'),
    );
  });
}

function testPublishedPages(): void {
  let folder: string;

  before(async () => {
    user.useRegistry(await serveTarball(scope, tarball()));
    folder = await type(['mkdir course-work', 'cd course-work'], user.home);
  });

  test('the README and the tour start a cluster', async () => {
    const [start = ''] = firstSteps('README.md', 'start', readPublished);
    assert.deepEqual(firstSteps('docs/tour.md', 'start', readPublished), [start]);
    // Two commands must not install at the same time.
    await type(['npx leto-cluster --version'], folder);
    await failOver(start, 'npx leto-cluster', folder);
  });

  test('the guide to test suites leads to a passing test', async () => {
    await passGuideTest(await type(firstSteps(guide, 'install', readPublished), folder));
  });

  for (const [language, skip] of [
    ['js', false],
    ['python', missing('python3')],
    ['go', missing('go')],
  ] as const) {
    test(`the lab's page leads to the first failure in ${language}, and git sees only the starter`, {
      skip,
    }, async () => {
      const starter = await startLab(folder, language, readPublished);
      const { output } = await user.run(
        'git init -q -b main && git add -A && git ls-files',
        starter,
      );
      for (const name of output.split('\n')) {
        assert.match(name, /^(\.gitignore|README\.md|go\.mod|\w+\.(mjs|py|go))$/);
        assert.ok(!(await readFile(join(starter, name), 'utf8')).includes(user.home), name);
      }
    });
  }
}

function testTarball(): void {
  let unpacked: string;

  test('an unpacked tarball starts a cluster', async () => {
    const downloads = join(user.home, 'Downloads');
    await cp(tarball(), join(downloads, tarballName));
    // npm installs into a folder further up if only that one has a package.json.
    await writeFile(join(user.home, 'package.json'), '{}');
    await user.own(downloads);
    const lines = firstSteps('docs/guides/install.md', 'tarball');
    unpacked = await type(lines.slice(0, -1), downloads);
    assert.match((await user.run('npm start', unpacked)).output, /is missing; run "npm install"/);
    await type(lines.slice(-1), unpacked);
    await failOver('npm start --', 'node bin/leto-cluster.js', unpacked);
  });

  if (!isPublished)
    test("the lab's page leads from a tarball to the first failure", async () => {
      await startLab(unpacked, 'js');
    });

  test("in a copy of a teacher's repository, the script says how to install the lab, and then works even after a move", async () => {
    const init = 'node bin/leto-cluster.js lab init ../course --solution --autograder';
    const course = await type([init, 'cd ../course'], unpacked);
    const handOut = 'git init -q && git add -A && git checkout-index -a --prefix ../copy/';
    await type([`cp "${tarball()}" autograder`, handOut], course);
    const copy = join(course, '../copy');
    const { code, output } = await user.run('node lab.mjs check', copy);
    assert.equal(code, 1);
    await type([output.split('\n').at(-1) ?? ''], copy);
    const moved = join(user.home, 'my raft');
    await rename(copy, moved);
    await failOver('node lab.mjs up', 'node lab.mjs', moved);
    assert.ok(!(await readdir(user.home)).includes('node_modules'));
  });
}

function testWalks(name: string): void {
  const skip = missing('redis-cli') || missing('curl') || missing('openssl');
  const blocks = blocksOfDocument(name);
  for (const walkName of walkNames(blocks)) {
    test(`the "${walkName}" sequence of shell commands in ${name} prints the documented output`, {
      skip,
    }, async () => {
      const walk = await Walk.begin(user, clone);
      try {
        for (const block of blocks) {
          if (block.use.type !== 'walk' || block.use.name !== walkName) continue;
          assert.deepEqual(await walk.take(block), []);
        }
      } finally {
        await walk.end();
      }
    });
  }
}

describe('a user without root', { skip: missing('git') || offline() }, () => {
  before(async () => {
    user = await OrdinaryUser.create(scope);
    clone = join(user.home, 'leto-cluster');
    await mkdir(clone);
    await copyWorkingTree(clone);
    await user.own(clone);
    await type(['npm ci'], clone);
    if (isPublished) await type(['npm run pack -- ../my-tests'], clone);
  });

  test('npm link fails for this user, so no page that needs it can pass', async () => {
    assert.match((await user.run('npm link --ignore-scripts', clone)).output, /code EACCES/);
  });

  if (!isPublished) testUnpublishedPages();
  testTarball();
  describe('with the package from npm', testPublishedPages);
  for (const name of documents()) testWalks(name);
});
