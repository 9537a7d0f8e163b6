/**
 * Runs the scripts that `lab init --autograder` writes, as Gradescope and the GitHub workflow would, using the grader
 * of this checkout.
 */

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { before, describe, type TestContext, test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import { labStages } from '../../../src/lab/harness/index.ts';
import { writeNewFiles } from '../../../src/programs/cli/cluster/lab/init-files.ts';
import {
  autograderFiles,
  type StarterLanguage,
  starterOf,
} from '../../../src/programs/cli/cluster/lab/init-starter.ts';
import { programFile } from '../../helpers/program.ts';
import { fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';

const cwd = temporaryFolder(fileScope());
const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
const skip =
  (process.getuid?.() !== 0 && 'it needs root') ||
  ['bash', 'go', 'python3', 'setpriv'].map(missing).find(Boolean);
const seed = '804613927';
const nobody = 65534;

/**
 * Stand-ins for curl and npm, so that the test needs no network. npm links this checkout as the package. curl returns
 * an archive whose only file runs the system's Python, and tells it which address was downloaded.
 */
const stubs = new Map([
  [
    'curl',
    `#!/bin/sh
for url; do :; done
mkdir -p top/bin top/lib
case "$url" in *cpython*)
  printf '#!/bin/sh\\nINSTALLED=%s exec python3 "$@"\\n' "$url" >top/bin/python3
  chmod 700 top/bin/python3
esac
tar -cz top && rm -r top`,
  ],
  [
    'npm',
    `#!/bin/sh\nmkdir -p "$3/node_modules" && ln -sfn "$OWN_PACKAGE" "$3/node_modules/leto-cluster"`,
  ],
]);
const env = {
  ...process.env,
  PATH: `${join(cwd, 'stand-ins')}:${process.env.PATH}`,
  OWN_PACKAGE: dirname(dirname(programFile)),
  SERVICE_TOKEN: 'secret',
};

/**
 * Copies this Node and its bundled libraries, because it may be installed where only root can run
 * it.
 */
function installNode(): void {
  const folder = join(cwd, 'source/tools/node');
  copyFileSync(process.execPath, join(folder, 'bin/node'));
  const libraries = spawnSync('ldd', [process.execPath], { encoding: 'utf8' }).stdout;
  for (const [path] of libraries.matchAll(/\S+\/bin\/\.\.\/lib\/\S+/g))
    copyFileSync(path, join(folder, 'lib', basename(path)));
  // A Node that is installed where only root can read it also refuses to start without access to its openssl.cnf, so
  // give it an empty one.
  const grader = read('source/grade.mjs').replace(
    "execPath, 'raft.mjs'",
    "execPath, '--openssl-config=/dev/null', 'raft.mjs'",
  );
  writeFileSync(join(cwd, 'source/grade.mjs'), grader);
}

async function setUp(): Promise<void> {
  await writeNewFiles(cwd, autograderFiles());
  await writeNewFiles(join(cwd, 'stand-ins'), stubs);
  renameSync(join(cwd, 'autograder'), join(cwd, 'source'));
  copyFileSync(join(cwd, 'source/run_autograder'), join(cwd, 'run_autograder'));
  mkdirSync(join(cwd, 'results'));
  const early = spawnSync('source/setup.sh', { cwd, env, encoding: 'utf8' });
  assert.match(early.stderr, /Put exactly one leto-cluster-\*\.tgz beside/);
  writeFileSync(join(cwd, 'source/leto-cluster-1.0.0.tgz'), '');
  writeFileSync(join(cwd, 'source/seed.txt'), `${seed}\r\n`);
  // Make everything writable, to check that the autograder does not rely on the initial
  // permissions.
  execFileSync('chmod', ['-R', 'a+rwX', cwd]);
  execFileSync('source/setup.sh', { cwd, env });
  installNode();
}

/** Replaces, adds or, with null, removes a file of the autograder until the test ends. */
function put(t: TestContext, name: string, content: string | Buffer | null): void {
  const path = join(cwd, 'source', name);
  const write = (data: string | Buffer | null) =>
    data === null ? rmSync(path) : writeFileSync(path, data);
  const original = existsSync(path) ? readFileSync(path) : null;
  t.after(() => write(original));
  write(content);
}

/** Edits a file of the autograder until the test ends. */
function edit(t: TestContext, name: string, before: string | RegExp, after: string): void {
  const text = read(`source/${name}`);
  assert.notEqual(text.replace(before, after), text);
  put(t, name, text.replace(before, after));
}

/** Builds the autograder again. Returns what setup.sh printed, which never contains the seed. */
function build(expectedStatus: number, ...flags: string[]): string {
  const options = { cwd, env, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync('bash', ['source/setup.sh', ...flags], options);
  assert.equal(status, expectedStatus, stderr);
  assert.ok(!`${stdout}${stderr}`.includes(seed));
  return stderr;
}

function solution(language: StarterLanguage, right = '', wrong = '') {
  const { files, ownFile } = starterOf(language, true);
  return new Map(files).set(ownFile, files.get(ownFile)?.replace(right, wrong) ?? '');
}

async function submit(files: ReadonlyMap<string, string>, folder = '.'): Promise<void> {
  await rm(join(cwd, 'submission'), { recursive: true, force: true });
  mkdirSync(join(cwd, 'submission'));
  await writeNewFiles(join(cwd, 'submission', folder), files);
}

function gradescope() {
  execFileSync('./run_autograder', { cwd, env, stdio: 'pipe' });
  const results = read('results/results.json');
  assert.ok(!results.includes(seed));
  const { tests, ...settings } = JSON.parse(results) as {
    tests: { name: string; score: number; output: string; visibility?: string }[];
  };
  assert.deepEqual(settings, { test_output_format: 'text', visibility: 'after_due_date' });
  const shown = tests.filter(({ visibility }) => visibility === 'visible');
  const graded = tests.filter(({ visibility }) => visibility === undefined);
  assert.ok(shown.every(({ score }) => score === 0));
  return {
    shown,
    names: graded.map(({ name }) => name),
    scores: graded.map(({ score }) => score),
    output: shown.map(({ output }) => output).join('\n'),
    laterOutput: graded.map(({ output }) => output).join('\n'),
  };
}

/** Grades the submission by running the last step of the GitHub workflow. */
function github() {
  const step = /run: (.*) \.\n$/.exec(read('.github/workflows/lab.yml'))?.[1] ?? '';
  const command = `${step.replaceAll('autograder/', 'source/')} submission`;
  return spawnSync(command, { cwd, env, shell: true, encoding: 'utf8' });
}

/** A submission that runs `code` and exits, so that the report shows its stderr. */
const script = (code: string) => new Map([...solution('js'), ['raft.mjs', code]]);

/** A submission whose report shows a number that depends on the seed. */
const printsItsDraw = () =>
  script(`process.stdin.once('data', (line) => {
    console.error('drew', JSON.parse(line).random);
    process.exit(1);
  });`);
const firstDraw = (digits: string) => new Prng(Number(digits)).next();
const drawn = (report: string) => /drew [\d.]+/.exec(report)?.[0] ?? assert.fail(report);

async function assertNoPoints(files: ReadonlyMap<string, string>, reason: RegExp): Promise<void> {
  await submit(files);
  const { scores, output } = gradescope();
  assert.deepEqual(scores, [0, 0, 0, 0, 0, 0]);
  assert.match(output, reason);
}

if (!skip) before(setUp);

describe('autograder scoring', { skip }, () => {
  test('the autograder compiles the Go reference solution as user nobody and gives it full points, even when submitted in a subfolder', async () => {
    await submit(solution('go'), 'my raft');
    const { names, scores } = gradescope();
    assert.deepEqual(names, labStages);
    assert.deepEqual(scores, [20, 20, 15, 15, 15, 15]);
    assert.equal(statSync(join(cwd, 'submission/my raft/raft')).uid, nobody);
  });

  test('the autograder credits the stages that a submission passes and shows why the next one failed, on Gradescope and GitHub', async () => {
    await submit(solution('js', 'this.log.push(', 'this.log.psuh('));
    const { scores, output } = gradescope();
    assert.deepEqual(scores, [20, 0, 0, 0, 0, 0]);
    assert.match(output, /psuh.*Not graded, because replication failed/s);
    const { status, stdout } = github();
    assert.equal(status, 1);
    assert.match(stdout, /== election\nPassed.*psuh.*\n1 of 6 stages passed/s);
  });

  test('a submission without snapshot support scores 0 for the snapshots stage, and keeps its points for the election stage', async (t) => {
    edit(t, 'grade.mjs', /points = \{.*?\}/s, 'points = { snapshots: 3, election: 2 }');
    const files = solution('js');
    const plumbing = files.get('plumbing.mjs')?.replace('hasSnapshots ? 3', 'hasSnapshots ? 2');
    await submit(files.set('plumbing.mjs', plumbing ?? ''));
    const { scores, output } = gradescope();
    assert.deepEqual(scores, [0, 2]);
    assert.match(output, /^Your node does not declare version 3/);
  });

  test("the autograder's GitHub workflow succeeds when a submission passes every graded stage of the lab", async (t) => {
    edit(t, 'grade.mjs', /points = \{.*?\}/s, 'points = { election: 1 }');
    await submit(solution('js'));
    assert.equal(github().status, 0);
  });

  test('a submission that does not compile scores 0 with an explanation', async () => {
    await assertNoPoints(solution('go', 'r.Role', 'r.Rol'), /does not compile.*raft\.go:\d+/s);
    await assertNoPoints(solution('python', 'def ', 'de '), /SyntaxError/);
  });

  test('a submission in Python runs on the version that setup.sh pins, on Gradescope and GitHub', async () => {
    const version = /^python_version=(.*)$/m.exec(read('source/setup.sh'))?.[1];
    const code = 'import os, sys; sys.exit(f"{os.getuid()} runs {os.getenv(\'INSTALLED\')}")';
    await submit(new Map([...solution('python'), ['raft.py', code]]));
    assert.match(gradescope().output, new RegExp(`${nobody} runs \\S+/cpython-${version}%`));
    assert.match(github().stdout, new RegExp(`0 runs \\S+/cpython-${version}%`));
  });

  test('a submission that exceeds the time limit scores 0 with a timeout message', async (t) => {
    edit(t, 'grade.mjs', /checkSecondsMax = \d+/, 'checkSecondsMax = 1');
    await assertNoPoints(solution('js', 'run(Raft);', 'for (;;);'), /\b1 ?s\b/);
  });
});

describe('a submission in the wrong shape', { skip }, () => {
  for (const [shape, paths, message] of [
    ['is empty', [], /exactly one of raft\.mjs.*has 0\.\nThe submission is empty\./],
    ['has two languages', ['raft.mjs', 'raft.go'], /has 2: "raft\.mjs", "raft\.go"\. Remove all/],
    ['has two folders', ['new/raft.py', 'old/raft.py'], /has 2: "new\/raft\.py", "old\/raft\.py"/],
    ['has a capital letter', ['Raft.py', 'plumbing.py'], /Rename "Raft\.py" to raft\.py\./],
    [
      'is nested too deep',
      ['a/b/c/raft.py'],
      /2 folders deep.*\n"a\/b\/c\/raft\.py" is in the wrong/,
    ],
    [
      'has other names',
      ['a\nb.zip', 'src/raft.js'],
      /has the files "a\\nb\.zip", "src\/raft\.js"\./,
    ],
    ['has many files', Array.from({ length: 30 }, (_, at) => `${at + 10}`), /"29" and more\./],
    ['is incomplete', ['raft.py'], /Hand in plumbing\.py as well, beside raft\.py\./],
    ['is split', ['raft.py', 'lib/plumbing.py'], /"lib\/plumbing\.py" is in the wrong folder/],
  ] as const) {
    test(`a submission that ${shape} scores 0, and is told which files were found`, async () => {
      await assertNoPoints(new Map(paths.map((path) => [path, ''])), message);
    });
  }
});

describe('autograder sandbox', { skip }, () => {
  test("a submission runs as user nobody, and sees neither the grading service's environment variables nor the random seed", async () => {
    const code = `import { readFileSync } from 'node:fs';
      const grader = readFileSync('/proc/' + process.ppid + '/cmdline', 'utf8');
      console.error(process.getuid(), process.getgroups().join(), process.env.SERVICE_TOKEN);
      console.error(grader.split('\\0').slice(1).join(' '));`;
    await assertNoPoints(script(code), /65534 65534 undefined.*grade\.mjs submission results/s);
  });

  test('a submission cannot write the results, read the seed, or modify or signal the grader', async () => {
    const code = `import fs from 'node:fs';
      const outcome = (act) => { try { act(); return 'done'; } catch ({ code }) { return code; } };
      console.error([
        () => fs.writeFileSync('../results/results.json', '{}'),
        () => fs.renameSync('../results', '../moved'),
        () => fs.readFileSync('../source/seed.txt'),
        () => fs.readFileSync('link'),
        () => fs.appendFileSync('../source/grade.mjs', ''),
        () => fs.writeFileSync('../source/tools/node/bin/new', ''),
        () => process.kill(process.ppid, 0),
      ].map(outcome).join(' '));`;
    await submit(script(code));
    symlinkSync('../source/seed.txt', join(cwd, 'submission/link'));
    assert.match(gradescope().output, /(EACCES ){6}EPERM/);
  });
});

describe('autograder setup', { skip }, () => {
  test('a student at once sees the full report for the public seed, as on GitHub', async () => {
    await submit(printsItsDraw());
    const { output, laterOutput } = gradescope();
    assert.equal(drawn(output), `drew ${firstDraw('1')}`);
    assert.equal(drawn(github().stdout), drawn(output));
    assert.match(laterOutput, /^This stage did not pass with the public seed/);
  });

  test('the secret seed decides the points, and changes nothing that a student sees before the due date', async (t) => {
    edit(t, 'grade.mjs', /points = \{.*?\}/s, 'points = { election: 1 }');
    const failsWithSeed = `onStart() { if (this.random === ${firstDraw(seed)}) throw new Error('drew ' + this.random);`;
    await submit(solution('js', 'onStart() {', failsWithSeed));
    const caught = gradescope();
    assert.deepEqual([caught.scores, drawn(caught.laterOutput)], [[0], `drew ${firstDraw(seed)}`]);
    edit(t, 'seed.txt', seed, '123456789');
    const missed = gradescope();
    assert.deepEqual([missed.scores, missed.output], [[1], 'Passed.']);
    assert.deepEqual(caught.shown, missed.shown);
  });

  test('without a seed, the autograder grades nothing on Gradescope, but still gives feedback on GitHub', async (t) => {
    await submit(new Map());
    put(t, 'seed.txt', null);
    assert.throws(gradescope, /Write a secret number from 1000 to/);
    put(t, 'seed.txt.example', 'put nine digits here');
    build(0, '--feedback');
    assert.match(github().stdout, /0 of 6 stages passed/);
  });

  test("a submission cannot read an editor's backup of the seed", async (t) => {
    put(t, 'seed.txt~', seed);
    const code = "import fs from 'node:fs'; console.error(fs.readFileSync('../source/seed.txt~'));";
    await assertNoPoints(script(code), /EACCES/);
  });

  test('a misconfigured autograder exits with an error instead of giving the student 0 points', async (t) => {
    await submit(solution('python'));
    edit(t, 'grade.mjs', '[python,', "['no-such-python',");
    assert.throws(gradescope, /Install no-such-python in setup\.sh/);
    t.after(() => chmodSync(join(cwd, 'source'), 0o755));
    chmodSync(join(cwd, 'source'), 0o777);
    assert.throws(gradescope, /can write to .*source\. Let only root/);
    assert.equal(existsSync(join(cwd, 'results/results.json')), false);
  });
});

describe('an autograder that runs out of memory', { skip }, () => {
  test('a grader that is killed tells the teacher to give it more memory', (t) => {
    put(t, 'grade.mjs', "process.kill(process.pid, 'SIGKILL');");
    assert.throws(gradescope, /The grader was killed, probably for lack of memory\. Give/);
  });

  for (const [victim, standIn] of [
    ['the go command', 'kill -s KILL $$'],
    ["Go's compiler", 'echo "raft: /go/pkg/tool/compile: signal: killed" >&2; exit 1'],
  ] as const) {
    test(`a submission gets no grade, instead of 0 points, if ${victim} is killed`, async (t) => {
      edit(t, 'grade.mjs', /build: \[.*\]/, 'build: ["sh", "../source/compiler"]');
      put(t, 'compiler', standIn);
      await submit(solution('go'));
      assert.throws(gradescope, /The compiler was killed, probably for lack of memory\. Give/);
      assert.equal(existsSync(join(cwd, 'results/results.json')), false);
    });
  }
});

describe("the autograder's seed", { skip }, () => {
  const utf16 = (text: string) => Buffer.from(text, 'utf16le');
  before(() => submit(printsItsDraw()));

  for (const [form, content] of [
    ['UTF-16, as Windows PowerShell writes it', utf16(`\ufeff${seed}\r\n`)],
    ['big-endian UTF-16', utf16(`\ufeff${seed}\r\n`).swap16()],
    ['UTF-8 with a byte order mark', `\ufeff${seed}`],
    ['a padded number among spaces and empty lines', `\n\t00${seed}\u00a0 \r\n\r\n`],
  ] as const) {
    test(`seed.txt gives the same seed when it is saved as ${form}`, (t) => {
      put(t, 'seed.txt', content);
      build(0);
      // Go on to the secret seed although the public one fails, which saves a whole stage.
      edit(t, 'grade.mjs', /const passed = open.*/, 'const passed = Object.keys(points);');
      assert.equal(drawn(gradescope().laterOutput), `drew ${firstDraw(seed)}`);
    });
  }

  for (const [mistake, content, message] of [
    ['is missing', null, /There is no seed\.txt\. Write a secret number from 1000 to 4294967295/],
    ['is empty', '', /does not hold just one number\. Write/],
    ['has quotes', `"${seed}" \r\n`, /nothing but its digits/],
    ['has two numbers', `${seed}\n${seed}\n`, /just one number/],
    ['is too small', '999', /too small\. Write/],
    ['is too large', `${seed}0`, /too large\. Write/],
  ] as const) {
    test(`the autograder does not build if the seed ${mistake}`, (t) => {
      put(t, 'seed.txt', content);
      assert.match(build(1), message);
    });
  }

  test('the autograder does not build with a seed that was saved as seed.txt.txt, and says to rename it', (t) => {
    put(t, 'seed.txt', null);
    put(t, 'seed.txt.txt', seed);
    assert.match(build(1), /there is seed\.txt\.txt\. Save it as plain text under the name seed/);
    assert.match(build(1, '--feedback'), /Students can read autograder\/seed\.txt\.txt\. Remove/);
  });

  test('the GitHub workflow refuses a repository in which students can read the seed', () => {
    assert.match(build(1, '--feedback'), /Students can read autograder\/seed\.txt\. Remove/);
  });
});

describe("the autograder's build", { skip }, () => {
  for (const [mistake, right, wrong, message] of [
    ['a misspelled stage', 'election:', 'elections:', /set points to .*election, replication/],
    ['no stages', /points = \{.*?\}/s, 'points = {}', /set points to .*one or more/],
    ['points that are not a number', 'kv: 15', "kv: 'ten'", /set points\.kv to a number/],
    [
      'an unknown visibility',
      "= 'after_due_date'",
      "= 'after_due'",
      /visibility to .*'after_due_date'/,
    ],
    ['a time limit with a unit', '= 220', "= '7m'", /checkSecondsMax to a whole number of/],
    ['no time to compile', '= 120', '= 0', /buildSecondsMax to a whole number of/],
    ['a command that is not a list', "['./raft']", "'./raft'", /set languages to a list/],
    ['a language that is not installed', '[python,', "['pypy9',", /Install pypy9 in setup\.sh/],
    ['a syntax error', 'kv: 15,', 'kv: 15', /grade\.mjs:\d+.*SyntaxError.*was not built/s],
  ] as const) {
    test(`the autograder does not build if grade.mjs has ${mistake}`, (t) => {
      edit(t, 'grade.mjs', right, wrong);
      assert.match(build(1), message);
    });
  }

  test("the autograder does not build with the system's Python in place of the pinned one", (t) => {
    edit(t, 'setup.sh', 'unpack python', 'unpack elsewhere');
    t.after(() => build(0));
    rmSync(join(cwd, 'source/tools/python'), { recursive: true });
    assert.match(build(1), /Install .*tools\/python\/bin\/python3 in setup\.sh/);
  });

  for (const name of ['setup.sh', 'run_autograder']) {
    test(`the autograder does not build if ${name} has Windows line ends`, (t) => {
      edit(t, name, /\n/g, '\r\n');
      assert.match(build(1), new RegExp(`^Save ${name} with Unix line ends`));
    });
  }

  test('the autograder does not build if run_autograder starts with a byte order mark', (t) => {
    edit(t, 'run_autograder', /^/, '\ufeff');
    assert.match(build(1), /without a byte order mark/);
  });

  test('the autograder builds if grade.mjs has a byte order mark and Windows line ends', (t) => {
    put(t, 'grade.mjs', `\ufeff${read('source/grade.mjs').replaceAll('\n', '\r\n')}`);
    assert.equal(build(0), '');
  });
});
