/**
 * The test runner, for the project in the current folder.
 *
 *     run-tests.js                 the checks and the quick tier: `npm test`
 *     run-tests.js --slow          the slow tier: `npm run test:all`
 *     run-tests.js --pure          the pure folders: `npm run test:fast`
 *     run-tests.js raft e2e/leto   only these folders and files
 */

import { readFileSync } from 'node:fs';
import { availableParallelism, constants } from 'node:os';
import { allFiles, chooseFiles, groupsOf, isPure, isSlow, UnknownName } from './choose-files.js';
import { type FileRules, killAll, runFiles, runScript } from './processes.js';
import { Report } from './report.js';

type Job = () => Promise<void>;

/**
 * How many processes run at once. That keeps all cores busy while some tests wait. More would leave nodes
 * without a core for longer than an election timeout.
 */
const jobsAtOnce = Math.min(Math.ceil(1.5 * availableParallelism()), 16);

/** Scripts that must have run before some slow tests, and the files that need each. */
const preparations: Readonly<Record<string, RegExp>> = {
  'build:types': /^(docs|package)\/.*\.slow\.test\.ts$/,
  'site:tools': /^docs\/(api|site)\.slow\.test\.ts$/,
};

/** These run last, one at a time: they blame every election on the product, and other tests can hold up a leader. */
const filesAlone = ['e2e/long-commands.slow.test.ts'];

const quickRules: FileRules = {
  msMax: 600_000,
  skipIsFailure: '`npm test` skips nothing: move the test to a file that ends in .slow.test.ts',
};
const slowRules: FileRules = {
  msMax: 1_200_000,
  skipIsFailure: /^(|0|false)$/.test(process.env.CI ?? '') ? null : 'under CI every test must run',
};

const scripts: Record<string, string> = JSON.parse(readFileSync('package.json', 'utf8')).scripts;

process.once('exit', killAll);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.on(signal, () => process.exit(128 + constants.signals[signal]));

try {
  process.exitCode = await runTests(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UnknownName)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}

async function runTests(args: readonly string[]): Promise<number> {
  const names = args.filter((arg) => arg !== '--slow' && arg !== '--pure');
  const chosen = chooseFiles(allFiles(), names, args.includes('--slow') ? 'slow' : 'quick');
  const files = args.includes('--pure') ? chosen.filter(isPure) : chosen;
  const checks = Object.keys(scripts).filter((name) => args.length === 0 && /^check:/.test(name));
  const builds = preparationsOf(files);
  const report = new Report(files.length + checks.length + builds.length, print);
  const script = (name: string) => runScript(name, scripts[name] ?? '', report);

  const started = new Map<string, Promise<void>>();
  const jobOf = (group: string[]) => async () => {
    await Promise.all(preparationsOf(group).map((name) => started.get(name)));
    await runFiles(group, group.some(isSlow) ? slowRules : quickRules, report);
  };
  const jobs: Job[] = [
    ...groupsOf(files.filter(isPure)).map(jobOf),
    ...builds.map((name) => async () => {
      started.set(name, script(name));
      await started.get(name);
    }),
    ...checks.map((name) => () => script(name)),
    ...groupsOf(files.filter((file) => !isPure(file) && !filesAlone.includes(file))).map(jobOf),
  ];
  const work = async () => {
    for (let job = jobs.shift(); job; job = jobs.shift()) await job();
  };
  await Promise.all(Array.from({ length: jobsAtOnce }, work));
  for (const file of files.filter((name) => filesAlone.includes(name))) await jobOf([file])();
  report.printSummary();
  return report.hasFailed ? 1 : 0;
}

function preparationsOf(files: readonly string[]): string[] {
  return Object.entries(preparations)
    .filter(([, needing]) => files.some((file) => needing.test(file)))
    .map(([name]) => name);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
