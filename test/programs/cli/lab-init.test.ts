/** `lab init` writes either a complete starter or nothing. */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { labStages } from '../../../src/lab/harness/index.ts';
import { shellWord } from '../../../src/node/platform/index.ts';
import { writeNewFiles } from '../../../src/programs/cli/cluster/lab/init-files.ts';
import {
  autograderFiles,
  starterLanguages,
  starterOf,
} from '../../../src/programs/cli/cluster/lab/init-starter.ts';
import { programInProcess } from './in-process.ts';

const gradedWith = (readme = '') => /is graded with (.*)\.$/m.exec(readme)?.[1] ?? '';

test('`lab init` writes the starter code into a new folder, and prints the commands to run next', async (t) => {
  const program = programInProcess(t);
  const folder = join(program.home, 'new/my raft');
  const { code, stdout } = await program.run('lab', 'init', folder);
  assert.equal(code, 0);
  assert.deepEqual(readdirSync(folder).sort(), [
    '.gitignore',
    '.leto-lab',
    'README.md',
    'lab.mjs',
    'plumbing.mjs',
    'raft.mjs',
  ]);
  assert.match(stdout, /cd ['"].*my raft['"]\n {2}node lab\.mjs check --stage election\n$/);
});

test('`lab init` can write into a non-empty folder, but never overwrites a file', async (t) => {
  const program = programInProcess(t);
  const dir = join(program.home, 'used');
  mkdirSync(dir);
  writeFileSync(join(dir, 'raft.mjs'), 'mine');
  const refused = await program.run('lab', 'init', dir, '--solution');
  assert.equal(refused.code, 1);
  assert.match(refused.stderr, /already has raft\.mjs, so nothing was written; choose another/);
  assert.deepEqual(readdirSync(dir), ['raft.mjs']);
  const { stdout } = await program.run('lab', 'init', dir, '--lang', 'python', '--json');
  assert.deepEqual(JSON.parse(stdout), {
    dir,
    files: ['README.md', 'raft.py', 'plumbing.py', 'lab.mjs', '.gitignore'],
  });
  assert.equal(readFileSync(join(dir, 'raft.mjs'), 'utf8'), 'mine');
});

test("`lab init` and its upgrade keep the user's own .gitignore and lab.mjs, and give the script another name", async (t) => {
  const program = programInProcess(t);
  const dir = join(program.home, 'repository');
  const read = (name: string) => readFileSync(join(dir, name), 'utf8');
  const own = new Map([
    ['.gitignore', '__pycache__/\r\n'],
    ['lab.mjs', 'mine'],
  ]);
  await writeNewFiles(dir, own);
  const { stdout } = await program.run('lab', 'init', dir, '--lang', 'python');
  assert.match(stdout, /Add these lines to it:\n\n {2}lab-failures\/\n.*node lab2\.mjs check/s);
  assert.doesNotMatch(stdout, /pycache/);
  assert.match(read('README.md'), /^node lab2\.mjs check --stage election$/m);
  const edited = `${read('lab2.mjs')}// edited\n`;
  writeFileSync(join(dir, 'lab2.mjs'), edited);
  const upgrade = await program.run('lab', 'init', dir, '--upgrade', '--json');
  assert.deepEqual(JSON.parse(upgrade.stdout), {
    dir,
    files: ['lab2.mjs'],
    kept: ['lab2.mjs.old'],
  });
  assert.deepEqual([...own.keys(), 'lab2.mjs.old'].map(read), [...own.values(), edited]);
});

test('`lab init --autograder` adds grading scripts to a new or existing assignment folder, and overwrites nothing', async (t) => {
  const program = programInProcess(t);
  const init = (name: string, ...flags: string[]) =>
    program.run('lab', 'init', join(program.home, name), '--json', ...flags);
  const added = [...autograderFiles().keys()];
  const fresh = JSON.parse((await init('fresh', '--autograder')).stdout);
  assert.deepEqual(fresh.files, [
    'README.md',
    'raft.mjs',
    'plumbing.mjs',
    'lab.mjs',
    '.gitignore',
    ...added,
  ]);
  await init('begun', '--lang', 'go');
  assert.equal((await init('begun', '--autograder', '--lang', 'js')).code, 1);
  assert.deepEqual(JSON.parse((await init('begun', '--autograder')).stdout).files, added);
  const script = join(program.home, 'begun/autograder/grade.mjs');
  writeFileSync(script, 'mine');
  assert.equal((await init('begun', '--autograder')).code, 1);
  assert.equal(readFileSync(script, 'utf8'), 'mine');
});

test("a starter's README names the version of its language that the autograder pins, and the workflow installs no other", () => {
  const files = autograderFiles();
  const pinned = (name: string) =>
    new RegExp(`^${name}_version=(\\d+\\.\\d+\\.\\d+)$`, 'm').exec(
      files.get('autograder/setup.sh') ?? '',
    )?.[1];
  assert.deepEqual(
    starterLanguages.map((language) =>
      gradedWith(starterOf(language, false).files.get('README.md')),
    ),
    [`Node.js ${pinned('node')}`, `Python ${pinned('python')}`, `Go ${pinned('go')}`],
  );
  assert.ok(Number(pinned('python')?.split('.')[1]) >= 13);
  assert.doesNotMatch(files.get('.github/workflows/lab.yml') ?? '', /actions\/setup-/);
});

test("`lab init --upgrade` takes the README's version from the folder's own autograder, even an edited one", async (t) => {
  const program = programInProcess(t);
  const dir = join(program.home, 'course');
  await program.run('lab', 'init', dir, '--lang', 'python', '--autograder');
  const namedAfter = async (setup: string) => {
    writeFileSync(join(dir, 'autograder/setup.sh'), setup);
    await program.run('lab', 'init', dir, '--upgrade');
    return gradedWith(readFileSync(join(dir, 'README.md'), 'utf8'));
  };
  assert.equal(await namedAfter('node_version=22.14.0\npython_version="3.12"\r\n'), 'Python 3.12');
  assert.match(await namedAfter('node_version=22.14.0\n'), /the Python of the grading machine/);
});

test("`lab init --autograder` says how to renew an existing README that does not name the autograder's version", async (t) => {
  const program = programInProcess(t);
  const [current, earlier] = [join(program.home, 'current'), join(program.home, 'earlier')];
  for (const dir of [current, earlier]) await program.run('lab', 'init', dir, '--lang', 'python');
  writeFileSync(join(earlier, 'README.md'), 'You need Python 3.8 or later.');
  const add = async (dir: string) => (await program.run('lab', 'init', dir, '--autograder')).stdout;
  assert.doesNotMatch(await add(current), /--upgrade/);
  assert.match(await add(earlier), /autograder uses Python 3\..*lab init .*earlier.? --upgrade\n/s);
});

test('`lab init --autograder` asks the teacher to choose the secret random seed for grading instead of generating one', async (t) => {
  const program = programInProcess(t);
  const dir = join(program.home, 'seedless');
  const { stdout } = await program.run('lab', 'init', dir, '--autograder');
  assert.match(stdout, /secret number .* into autograder\/seed\.txt/);
  assert.equal(existsSync(join(dir, 'autograder/seed.txt')), false);
  assert.match(readFileSync(join(dir, 'autograder/.gitignore'), 'utf8'), /^\/seed\.txt$/m);
});

test("lab init --upgrade replaces the support files, backs up the old ones, and keeps the student's code", async (t) => {
  const program = programInProcess(t);
  const dir = join(program.home, 'earlier');
  const upgrade = () => program.run('lab', 'init', dir, '--upgrade', '--json');
  const read = (name: string) => readFileSync(join(dir, name), 'utf8');
  assert.match((await upgrade()).stderr, /has no such starter/);
  const old = ['raft.go', 'messages.go', 'go.mod', 'plumbing.go', 'plumbing.go.old'];
  await writeNewFiles(dir, new Map(old.map((name) => [name, `my ${name}`])));
  const files = ['README.md', 'snapshot.go', 'lab.mjs', '.gitignore', 'plumbing.go'];
  assert.deepEqual(JSON.parse((await upgrade()).stdout), {
    dir,
    files,
    kept: ['plumbing.go.old2'],
  });
  assert.equal(read('plumbing.go'), starterOf('go', false).files.get('plumbing.go'));
  assert.deepEqual(['raft.go', 'messages.go', 'plumbing.go.old', 'plumbing.go.old2'].map(read), [
    'my raft.go',
    'my messages.go',
    'my plumbing.go.old',
    'my plumbing.go',
  ]);
  assert.deepEqual(JSON.parse((await upgrade()).stdout).files, []);
});

test("if one of a starter's files cannot be written, no new files or folders are left behind", async (t) => {
  const program = programInProcess(t);
  const files = new Map(['a/b/first', 'second', 'a/../second'].map((name) => [name, '']));
  await assert.rejects(
    writeNewFiles(join(program.home, 'half/done'), files),
    /nothing was written/,
  );
  assert.equal(existsSync(join(program.home, 'half')), false);
});

test("the starter code's README shows how to check each stage of the assignment, and mentions only identifiers that exist", () => {
  for (const language of starterLanguages) {
    const { files } = starterOf(language, false);
    const [readme = '', ...code] = files.values();
    assert.doesNotMatch(readme, /\{\{|\}\}|¦|SCRIPT|GRADER|<!--|^\[(js|python|go)/m);
    for (const stage of labStages)
      assert.ok(readme.includes(`\nnode lab.mjs check --stage ${stage}\n`));
    const names = [...readme.matchAll(/`([A-Za-z][a-z]*(?:[A-Z_]\w+))[`(]/g)].map(
      ([, name = '']) => name,
    );
    assert.ok(names.length > 30);
    assert.deepEqual(
      names.filter((name) => !code.join('').includes(name)),
      [],
    );
  }
});

test('shell commands suggested to the user quote an argument only when needed, on Unix and Windows', () => {
  assert.equal(shellWord('über/raft-1', false), 'über/raft-1');
  assert.equal(shellWord("it's $HOME", false), "'it'\\''s $HOME'");
  assert.equal(shellWord('C:\\raft', true), 'C:\\raft');
  assert.equal(shellWord('C:\\my raft', true), '"C:\\my raft"');
});
