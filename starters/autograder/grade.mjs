// Grades a Raft node: node grade.mjs FOLDER [RESULTS]
// It checks the node with the public seed, the default of "lab check", and prints that feedback.
// With RESULTS, it also checks with the secret seed in seed.txt, and writes Gradescope's JSON there.
// It then needs root, and runs the node as an unprivileged user.
// setup.sh runs "node grade.mjs --check-setup [--feedback]", so that the teacher's mistakes fail the build.

import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import {
  chmodSync,
  existsSync,
  readdirSync,
  readFileSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { basename, delimiter, dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

/** Exactly these stages are run, so remove those that you do not teach. The first to fail ends the check. */
const points = {
  election: 20,
  replication: 20,
  persistence: 15,
  kv: 15,
  retries: 15,
  snapshots: 15,
};

/**
 * When students see their points and the report for the secret seed on Gradescope: 'after_due_date',
 * 'after_published' or 'visible'. That report gives the seed away. They always see the one for the public seed.
 */
const visibility = 'after_due_date';

/** Two checks and one build must stay below Gradescope's time limit, which is 10 minutes by default. */
const checkSecondsMax = 220;
const buildSecondsMax = 120;

/** setup.sh installs it. With a full path, the system's older Python can never take its place. */
const python = fileURLToPath(new URL('tools/python/bin/python3', import.meta.url));

/** A submission is recognized by its first file. Remove the languages that you do not accept. */
const languages = [
  { files: ['raft.mjs', 'plumbing.mjs'], command: [process.execPath, 'raft.mjs'] },
  { files: ['raft.py', 'plumbing.py'], command: [python, 'raft.py'] },
  {
    files: ['raft.go', 'messages.go', 'plumbing.go', 'go.mod'],
    build: ['go', 'build', '-buildvcs=false', '-o', 'raft'],
    command: ['./raft'],
  },
];

/** Students often zip their folder instead of its files. */
const folderDepthMax = 2;
/** How many files of a submission in the wrong shape are searched for its node, and how many a report names. */
const pathsSearchedMax = 2000;
const pathsShownMax = 20;
const outputBytesMax = 2 ** 26;

/** Students try the low seeds themselves. */
const seedMin = 1000;
const seedMax = 2 ** 32 - 1;

/** The user and the group of a student's program: nobody. */
const studentId = 65534;
/** setpriv still has root's rights when it looks for a program, so env does that. */
const asStudent = [
  'setpriv',
  `--reuid=${studentId}`,
  `--regid=${studentId}`,
  '--clear-groups',
  '--no-new-privs',
  'env',
];

/** Windows PowerShell writes UTF-16, and Notepad offers both byte orders. The byte order mark's first byte tells which. */
const markedEncodings = { 255: 'utf-16le', 254: 'utf-16be' };
/** Matches seed.txt, an editor's backup of it, and what editors save instead, such as seed.txt.txt. */
const seedNames = /^seed(\.(txt|rtf|doc).*)?$/i;

const visibilities = ['after_due_date', 'after_published', 'visible'];
/** The lab allows a check one day. */
const secondsMax = 86_400;

const ownFolder = dirname(fileURLToPath(import.meta.url));
const seedFile = join(ownFolder, 'seed.txt');
const tools = join(ownFolder, 'tools');
const goHome = join(tools, 'go-home');

// A student's program inherits these, and none of the service's variables, which may hold tokens.
process.env = {
  PATH: `${join(tools, 'go/bin')}${delimiter}${process.env.PATH}`,
  GOCACHE: join(goHome, 'cache'),
  GOPATH: join(goHome, 'path'),
};

// Unlike "lab check --seed", the library keeps the seed out of the list of processes.
const lab = createRequire(join(tools, 'package.json')).resolve('leto-cluster/lab');
const { checkLab } = await import(pathToFileURL(lab));

function run([program, ...words], cwd, timeout) {
  return spawnSync(program, words, { cwd, timeout, encoding: 'utf8', maxBuffer: outputBytesMax });
}

/** Returns the names of the files that may hold the seed. */
function seedCopies() {
  return readdirSync(ownFolder).filter((name) => seedNames.test(name));
}

/** An error never quotes the file, because it ends up in a log. */
function readSeed() {
  const advice = `Write a secret number from ${seedMin} to ${seedMax} into seed.txt beside grade.mjs, with nothing but its digits.`;
  if (!existsSync(seedFile)) {
    const [misnamed] = seedCopies();
    if (!misnamed) throw new Error(`There is no seed.txt. ${advice}`);
    throw new Error(
      `There is no seed.txt, but there is ${misnamed}. Save it as plain text under the name seed.txt. Your file manager may hide the last ending of a name.`,
    );
  }
  const bytes = readFileSync(seedFile);
  const digits = new TextDecoder(markedEncodings[bytes[0]] ?? 'utf-8').decode(bytes).trim();
  if (!/^\d+$/.test(digits))
    throw new Error(`seed.txt does not hold just one number. ${advice} Save it as UTF-8.`);
  const seed = Number(digits);
  if (seed >= seedMin && seed <= seedMax) return seed;
  throw new Error(`The number in seed.txt is too ${seed < seedMin ? 'small' : 'large'}. ${advice}`);
}

function requireTool(tool, wrapper = []) {
  if (run([...wrapper, 'sh', '-c', 'command -v "$0"', tool]).status !== 0)
    throw new Error(`Install ${tool} in setup.sh, where all users can run it.`);
}

/** Throws if a setting at the top of this file is wrong. */
async function checkSettings() {
  const expect = (isRight, name, wanted) => {
    if (!isRight) throw new Error(`At the top of grade.mjs, set ${name} to ${wanted}.`);
  };
  const isList = (list, isItem) => Array.isArray(list) && list.length > 0 && list.every(isItem);
  const isWords = (list) => isList(list, (word) => typeof word === 'string');
  // The lab knows its stages, and checks its options before it looks at the signal. So this starts nothing.
  const stages = Object.keys(points ?? {});
  const signal = AbortSignal.abort();
  const refusal = await checkLab({ command: ['true'], stages, signal }).catch((error) => error);
  expect(refusal === signal.reason, 'points', `the points of each stage (${refusal.message})`);
  for (const [stage, score] of Object.entries(points))
    expect(Number.isFinite(score) && score >= 0, `points.${stage}`, 'a number of 0 or more');
  expect(visibilities.includes(visibility), 'visibility', `one of '${visibilities.join("', '")}'`);
  for (const [name, seconds] of Object.entries({ checkSecondsMax, buildSecondsMax })) {
    const isRight = Number.isInteger(seconds) && seconds >= 1 && seconds <= secondsMax;
    expect(isRight, name, `a whole number of seconds from 1 to ${secondsMax}`);
  }
  const isLanguage = (each) =>
    isWords(each?.files) && isWords(each.command) && (!each.build || isWords(each.build));
  expect(
    isList(languages, isLanguage),
    'languages',
    'a list of one or more languages, whose files, command and optional build are lists of strings',
  );
  // With a build, the command names a program that does not exist yet.
  for (const { build, command } of languages) requireTool((build ?? command)[0]);
}

function checkGradescopeFiles() {
  readSeed();
  const file = join(ownFolder, 'run_autograder');
  if (!existsSync(file))
    throw new Error('Put run_autograder beside grade.mjs, with no ending on its name.');
  const script = readFileSync(file, 'utf8');
  if (!script.startsWith('#!') || script.includes('\r')) {
    throw new Error(
      'Save run_autograder with Unix line ends (LF, not CRLF), as UTF-8 without a byte order mark, and with #! at its start.',
    );
  }
  requireTool('setpriv');
}

function checkSeedIsAbsent() {
  const name = seedCopies().find((copy) => !/\.(example|sample|template)$/i.test(copy));
  if (!name) return;
  throw new Error(
    `Students can read autograder/${name}. Remove it from this repository, and give Gradescope a new seed.`,
  );
}

/** Prints each mistake without a stack, and all at once, because a build takes minutes. */
async function checkSetup(isFeedback) {
  for (const checkPart of [checkSettings, isFeedback ? checkSeedIsAbsent : checkGradescopeFiles]) {
    try {
      await checkPart();
    } catch (error) {
      process.stderr.write(`${error.message}\n`);
      process.exitCode = 1;
    }
  }
}

/** Gives the student's user the submission and Go's cache. Throws unless the rest is out of its reach. */
function confine(submission, resultsFile) {
  if (process.getuid() !== 0)
    throw new Error('Run this as root, so that it can start the node as another user.');
  for (const name of seedCopies()) chmodSync(join(ownFolder, name), 0o600);
  if (existsSync(resultsFile)) unlinkSync(resultsFile);
  const expect = (test, advice) => {
    const { status, error, stderr } = run([...asStudent, 'test', ...test]);
    if (error || stderr) throw new Error(`setpriv of util-linux failed: ${error ?? stderr}`);
    if (status !== 0) throw new Error(`The user ${studentId} ${advice}.`);
  };
  expect(['!', '-r', seedFile], `can read ${seedFile}. Make root its owner`);
  for (const folder of [dirname(resultsFile), ownFolder])
    expect(['!', '-w', folder], `can write to ${folder}. Let only root write there`);
  // With -h, a link in the submission does not give away the file that it points to.
  execFileSync('chown', ['-hR', `${studentId}:${studentId}`, submission, goHome]);
  for (const path of [submission, process.execPath])
    expect(['-x', path], `cannot reach ${path}. Let all users enter the folders above it`);
}

/** Returns the nodes that are nearest to the top of the submission. */
function findNodes(folders, depth = 0) {
  const nodes = folders.flatMap((folder) =>
    languages
      .filter(({ files }) => existsSync(join(folder, files[0])))
      .map((language) => ({ ...language, folder })),
  );
  if (nodes.length > 0 || depth === folderDepthMax) return nodes;
  const inner = folders.flatMap((folder) =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => join(folder, name)),
  );
  return findNodes(inner, depth + 1);
}

/** Returns the paths of the files in a folder and its subfolders, nearest to the top first. */
function pathsIn(top) {
  const paths = [];
  const folders = ['.'];
  for (const folder of folders) {
    if (paths.length + folders.length > pathsSearchedMax) break;
    for (const entry of readdirSync(join(top, folder), { withFileTypes: true })) {
      const path = join(folder, entry.name);
      const isOwn = entry.name === '.git' || join(top, path) === ownFolder;
      if (!isOwn) (entry.isDirectory() ? folders : paths).push(path);
    }
  }
  return paths;
}

/** The quotes show a stray space, and keep a name with a line break on its line. */
function listOf(paths) {
  const shown = paths.slice(0, pathsShownMax).map((path) => JSON.stringify(path));
  return `${shown.join(', ')}${paths.length > pathsShownMax ? ' and more' : ''}`;
}

/** Says which files the submission has, and which of them may be meant as one of `names`. */
function contentsOf(submission, names) {
  const paths = pathsIn(submission);
  const hints = names.flatMap((name) => {
    const path = paths.find((each) => basename(each).toLowerCase() === name.toLowerCase());
    if (!path) return [];
    const isMisnamed = basename(path) !== name;
    return isMisnamed
      ? `Rename ${listOf([path])} to ${name}.`
      : `${listOf([path])} is in the wrong folder.`;
  });
  return [
    ...hints,
    paths.length > 0
      ? `The submission has the files ${listOf(paths)}.`
      : 'The submission is empty.',
  ];
}

/** Returns what is wrong with the shape of a submission in which `nodes` were found, or null. */
function shapeProblem(submission, nodes) {
  const names = languages.map(({ files }) => files[0]);
  const wanted = `Hand in exactly one of ${names.join(', ')}`;
  if (nodes.length > 1) {
    const paths = nodes.map(({ folder, files }) => relative(submission, join(folder, files[0])));
    return `${wanted}. This submission has ${nodes.length}: ${listOf(paths)}. Remove all but one.`;
  }
  if (nodes.length === 0) {
    const problem = `${wanted}, at most ${folderDepthMax} folders deep. This submission has 0.`;
    return [problem, ...contentsOf(submission, names)].join('\n');
  }
  const [{ folder, files }] = nodes;
  const missing = files.filter((name) => !existsSync(join(folder, name)));
  if (missing.length === 0) return null;
  const problem = `Hand in ${missing.join(', ')} as well, beside ${files[0]}.`;
  return [problem, ...contentsOf(submission, missing)].join('\n');
}

/**
 * Returns the `program` of a submission, or a `report` on why it has none. Throws if the grader is at fault, so that
 * nobody gets 0 for it.
 */
function prepare(submission, wrapper = []) {
  const nodes = findNodes([submission]);
  const problem = shapeProblem(submission, nodes);
  if (problem) return { report: problem };
  const [{ folder, build, command }] = nodes;
  // Behind the wrapper, a tool that is missing would look like the student's mistake.
  requireTool((build ?? command)[0], wrapper);
  if (build) {
    const { status, signal, stderr, error } = run(
      [...wrapper, ...build],
      folder,
      buildSecondsMax * 1000,
    );
    if (error) throw error;
    // Go runs the compiler and the linker as processes of their own, and reports it when one is killed.
    if (signal === 'SIGKILL' || /: signal: killed$/m.test(stderr)) {
      throw new Error(
        'The compiler was killed, probably for lack of memory. Give the autograder more memory, and run it again.',
      );
    }
    if (status !== 0) return { report: `Your node does not compile.\n\n${stderr}` };
  }
  return { program: { command: [...wrapper, ...command], cwd: folder } };
}

/** Checks these stages of a prepared submission, and returns the `name`, `status` and `output` of each. */
async function check({ program, report }, names, seed) {
  const timeoutMs = checkSecondsMax * 1000;
  const grade = program && (await checkLab({ ...program, stages: names, seed, timeoutMs }));
  const { stages = [], departures = [], failure } = grade ?? {};
  const firstFailed = stages.find(({ status }) => status === 'failed')?.stage ?? names[0];
  return names.map((name) => {
    if (stages.some(({ stage, status }) => stage === name && status === 'passed')) {
      const warnings = departures.flatMap(({ stage, lines }) =>
        stage === name ? ['', ...lines] : [],
      );
      return { name, status: 'passed', output: ['Passed.', ...warnings].join('\n') };
    }
    const why = report ?? failure.lines.join('\n');
    const output = name === firstFailed ? why : `Not graded, because ${firstFailed} failed.`;
    return { name, status: 'failed', output };
  });
}

/** A stage earns its points if it passes with both seeds. */
async function gradeForGradescope(submission, resultsFile) {
  const seed = readSeed();
  confine(submission, resultsFile);
  const node = prepare(submission, asStudent);
  // The public check comes first, or the node could keep the secret one's inputs in a file and print them there.
  const open = await check(node, Object.keys(points));
  const passed = open.filter(({ status }) => status === 'passed').map(({ name }) => name);
  const secret = passed.length > 0 ? await check(node, passed, seed) : [];
  const graded = open.map(({ name }) => {
    const test = secret.find((each) => each.name === name) ?? {
      name,
      status: 'failed',
      output: 'This stage did not pass with the public seed.',
    };
    return { ...test, score: test.status === 'passed' ? points[name] : 0, max_score: points[name] };
  });
  const feedback = open.map((test) => ({
    ...test,
    name: `${test.name}, with the public seed (no points)`,
    score: 0,
    max_score: 0,
    visibility: 'visible',
  }));
  const tests = [...feedback, ...graded];
  writeFileSync(resultsFile, JSON.stringify({ test_output_format: 'text', visibility, tests }));
}

async function printFeedback(submission) {
  const tests = await check(prepare(submission), Object.keys(points));
  // Between these two lines, GitHub takes nothing that a node has printed for a workflow command.
  const token = randomUUID();
  const reports = tests.map(({ name, output }) => `== ${name}\n${output}\n`);
  process.stdout.write(`::stop-commands::${token}\n${reports.join('\n')}::${token}::\n`);
  const passed = tests.filter(({ status }) => status === 'passed').length;
  process.stdout.write(
    `${passed} of ${tests.length} stages passed. This is feedback, not a grade.\n`,
  );
  if (passed < tests.length) process.exitCode = 1;
}

const [first, second] = process.argv.slice(2);
if (first === '--check-setup') await checkSetup(second === '--feedback');
else if (second) await gradeForGradescope(resolve(first), resolve(second));
else await printFeedback(resolve(first));
