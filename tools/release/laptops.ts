/** Waits for GitHub to test a commit on macOS and Windows, which no test on the maintainer's machine can do. */

import { createInterface } from 'node:readline';
import { outputOf, tryOutputOf } from './commands.ts';
import { onHold, type Workflow, waitForRun } from './workflows.ts';

interface Job {
  readonly databaseId: number;
  /** The job's key in the workflow and its place in the matrix, as in `tests (macos-latest)`. */
  readonly name: string;
  readonly conclusion: string;
  readonly url: string;
}

/**
 * A package that fails on a user's system must not be published. A test may fail there for reasons of its own, so that
 * is for the person to judge.
 * @throws {ReleaseError} unless the release may go on
 */
export async function waitForLaptops(target: Omit<Workflow, 'file'>): Promise<void> {
  const { repository } = target;
  // The run of a pull request tests a merge, not the commit itself.
  const run = waitForRun(
    { ...target, file: 'laptops.yml' },
    ({ event }) => event !== 'pull_request',
  );
  if (run.conclusion === 'success') return;
  const selection = [String(run.databaseId), '--repo', repository];
  const jobs: Job[] = JSON.parse(
    outputOf(['gh', 'run', 'view', ...selection, '--json', 'jobs']),
  ).jobs;
  const advice = `Commit a fix, or repeat the run with "gh run rerun ${selection.join(' ')}".`;
  const isOfPackage = ({ name }: Job) => name.startsWith('package');
  const failed = jobs.filter(({ conclusion }) => conclusion !== 'success');
  if (failed.some(isOfPackage) || !jobs.some(isOfPackage)) {
    const lines = failed.filter(isOfPackage).map((job) => `${resultOf(job)}\n`);
    throw onHold(
      `The installed package has not passed on macOS and Windows: ${run.url}\n${lines.join('')}${advice}`,
    );
  }
  process.stdout.write(
    'The installed package works on macOS and Windows, but "npm test" has not passed.\n',
  );
  for (const job of failed)
    process.stdout.write(`\n${resultOf(job)}\n${failedTestsOf(repository, job)}\n`);
  if (!(await agrees('\nPublish anyway?'))) throw onHold(advice);
}

function resultOf({ name, conclusion, url }: Job): string {
  return `${name} ended with "${conclusion}": ${url}`;
}

/** Reads the summary of the test runner. GitHub puts the time before each line. */
function failedTestsOf(repository: string, { databaseId }: Job): string {
  const log = tryOutputOf(['gh', 'api', `repos/${repository}/actions/jobs/${databaseId}/logs`]);
  const tests = [...(log ?? '').matchAll(/^\S+ failed: (.+)/gm)].map(([, test]) => `  ${test}`);
  return tests.join('\n') || '  No list of failed tests was found. Read the log at that address.';
}

/** Without a person at the terminal, the answer is no. */
async function agrees(question: string): Promise<boolean> {
  process.stdout.write(`${question} Type "yes" to go on: `);
  const lines = createInterface({ input: process.stdin });
  const { value } = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return value?.trim() === 'yes';
}
