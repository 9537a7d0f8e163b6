/**
 * The test runner, for the project in the current folder.
 *
 *     run-tests.js                    the quick tier: `npm test`
 *     run-tests.js --slow --nightly   these tiers instead: `npm run test:all`
 *     run-tests.js --pure             only the folders that use no sockets, threads or files
 *     run-tests.js raft e2e/http      only these groups, folders and files
 */

import { availableParallelism, constants } from 'node:os';
import {
  allFiles,
  chooseFiles,
  groupsOf,
  isPure,
  tierOf,
  tiers,
  UnknownName,
} from './choose-files.js';
import { type FileRules, killAll, runFiles, runScript } from './processes.js';
import { Report } from './report.js';

/**
 * How many processes run at once. That keeps all cores busy while some tests wait. More would leave nodes
 * without a core for longer than an election timeout.
 */
const jobsAtOnce = Math.min(Math.ceil(1.5 * availableParallelism()), 16);

/** Scripts that must have run before some slow tests, and the files that need each. */
const preparations: Readonly<Record<string, RegExp>> = {
  'tools/install.mjs test': /\.(slow|nightly)\.test\.ts$/,
  'tools/declarations.mjs': /^product\/(docs|package)\/.*\.(slow|nightly)\.test\.ts$/,
  'tools/install.mjs tools/site': /^product\/docs\/(api|site)\.slow\.test\.ts$/,
};

/** These run last, one at a time: they blame every election on the product, and other tests can hold up a leader. */
const filesAlone = ['product/e2e/long-commands.slow.test.ts'];

const quickRules: FileRules = {
  msMax: 600_000,
  skipIsFailure: '`npm test` skips nothing: move the test to a file that ends in .slow.test.ts',
};
const slowRules: FileRules = {
  msMax: 1_200_000,
  skipIsFailure: /^(|0|false)$/.test(process.env.CI ?? '') ? null : 'under CI every test must run',
};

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
  const flags = [...tiers, 'pure'].map((word) => `--${word}`);
  const names = args.filter((arg) => !flags.includes(arg));
  const wanted = tiers.filter((tier) => args.includes(`--${tier}`));
  const chosen = chooseFiles(allFiles(), names, wanted.length > 0 ? wanted : ['quick']);
  const files = args.includes('--pure') ? chosen.filter(isPure) : chosen;
  const scripts = preparationsOf(files);
  const report = new Report(files.length + scripts.length, print);

  await Promise.all(scripts.map((line) => runScript(line, report)));
  if (!report.hasFailed) await runGroups(files, report);
  report.printSummary();
  return report.hasFailed ? 1 : 0;
}

async function runGroups(files: readonly string[], report: Report): Promise<void> {
  const run = (group: string[]) =>
    runFiles(group, tierOf(group[0] ?? '') === 'quick' ? quickRules : slowRules, report);
  const waiting = groupsOf(files.filter((file) => !filesAlone.includes(file)));
  const work = async () => {
    for (let group = waiting.shift(); group; group = waiting.shift()) await run(group);
  };
  await Promise.all(Array.from({ length: jobsAtOnce }, work));
  for (const file of files.filter((name) => filesAlone.includes(name))) await run([file]);
}

function preparationsOf(files: readonly string[]): string[] {
  return Object.entries(preparations)
    .filter(([, needing]) => files.some((file) => needing.test(file)))
    .map(([name]) => name);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
