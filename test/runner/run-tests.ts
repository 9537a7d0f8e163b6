/** The test runner, for the project in the current folder. `npm test -- --help` lists its options. */

import { availableParallelism, constants } from 'node:os';
import { allFiles, chooseFiles, groupsOf, isPure, tierOf, UnknownName } from './choose-files.ts';
import { type Options, parseOptions } from './options.ts';
import { type FileRules, killAll, runFiles, runScript } from './processes.ts';
import { Report } from './report.ts';

/**
 * The number of concurrent processes. It keeps all cores busy while some tests wait. With more,
 * nodes could go without CPU time for longer than an election timeout.
 */
const concurrency = Math.min(Math.ceil(1.5 * availableParallelism()), 16);

/** Scripts that must have run before some slow tests, and the files that need each. */
const preparations: Readonly<Record<string, RegExp>> = {
  'tools/install.mjs test': /\.(slow|nightly)\.test\.ts$/,
  'tools/declarations.mjs': /^product\/(docs|package)\/.*\.(slow|nightly)\.test\.ts$/,
  'tools/install.mjs tools/site':
    /^product\/docs\/(api|site|site-build)\.(slow|nightly)\.test\.ts$/,
};

/**
 * These files run last, one at a time: they treat every election as a bug, and concurrent tests
 * could stall a leader.
 */
const serialFiles = [
  'product/e2e/long-commands.slow.test.ts',
  'product/redis/failovers.slow.test.ts',
  'product/redis/all-failovers.nightly.test.ts',
];

/** Long enough for the sockets, threads and processes that are already closing, even on a busy machine. */
const exitMsMax = 4000;

const quickRules: FileRules = {
  msMax: 600_000,
  exitMsMax,
  skipIsFailure: '`npm test` skips nothing: move the test to a file that ends in .slow.test.ts',
};
const slowRules: FileRules = {
  msMax: 1_200_000,
  exitMsMax,
  skipIsFailure: /^(|0|false)$/.test(process.env.CI ?? '') ? null : 'under CI every test must run',
};
const rulesByTier = {
  quick: quickRules,
  slow: slowRules,
  nightly: { ...slowRules, msMax: 3_600_000 },
};

process.once('exit', killAll);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.on(signal, () => process.exit(128 + constants.signals[signal]));

try {
  process.exitCode = await runTests(parseOptions(process.argv.slice(2)));
} catch (error) {
  if (!(error instanceof UnknownName)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}

async function runTests(options: Options): Promise<number> {
  const chosen = chooseFiles(allFiles(), options.names, options.tiers);
  const files = options.isPure ? chosen.filter(isPure) : chosen;
  if (files.length === 0) throw new UnknownName('no test file matches');
  const scripts = preparationsOf(files);
  const report = new Report(files.length + scripts.length, print);

  await Promise.all(scripts.map((line) => runScript(line, report)));
  if (!report.hasFailed) await runGroups(files, options, report);
  report.printSummary();
  return report.hasFailed ? 1 : 0;
}

async function runGroups(
  files: readonly string[],
  { leftOut }: Options,
  report: Report,
): Promise<void> {
  const run = (group: string[]) =>
    runFiles(group, { ...rulesByTier[tierOf(group[0] ?? '')], leftOut }, report);
  const others = files.filter((file) => !serialFiles.includes(file));
  const waiting = groupsOf(others);
  const work = async () => {
    for (let group = waiting.shift(); group; group = waiting.shift()) await run(group);
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  for (const file of files.filter((name) => serialFiles.includes(name))) await run([file]);
}

function preparationsOf(files: readonly string[]): string[] {
  return Object.entries(preparations)
    .filter(([, needing]) => files.some((file) => needing.test(file)))
    .map(([name]) => name);
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
