/** Waits for GitHub to test a commit on macOS and Windows, which no test on the maintainer's machine can do. */

import { outputOf, ReleaseError } from './commands.js';

const workflow = 'laptops.yml';
const pollIntervalSeconds = 30;
/** GitHub usually lists a run within seconds of the push. This also bounds an outage during the run. */
const unlistedMinutesMax = 5;
/** Twice the time limit of a job, which may have to queue for a runner. */
const waitMinutesMax = 90;
const requestMsMax = 30_000;

interface WorkflowRun {
  readonly databaseId: number;
  readonly event: string;
  readonly status: string;
  readonly conclusion: string;
  readonly url: string;
}

/** Returns null if there is no run, or if gh fails, as it does until GitHub has registered a new workflow. */
function latestRun(repository: string, commit: string): WorkflowRun | null {
  const filters = ['--repo', repository, '--workflow', workflow, '--commit', commit];
  const fields = ['--json', 'databaseId,event,status,conclusion,url'];
  const output = outputOf(['gh', 'run', 'list', ...filters, ...fields], '.', requestMsMax);
  const newestFirst: WorkflowRun[] = JSON.parse(output ?? '[]');
  // The run of a pull request tests a merge, not the commit itself.
  return newestFirst.find(({ event }) => event !== 'pull_request') ?? null;
}

function notPublished(reason: string): ReleaseError {
  return new ReleaseError(`The release is on hold. ${reason} Then run this tool again.`);
}

/** @throws {ReleaseError} unless the latest run for `commit` succeeds in time */
export function waitForLaptops(repository: string, commit: string): void {
  let listedAtSeconds = 0;
  let lastState = '';
  for (let seconds = 0; seconds < waitMinutesMax * 60; seconds += pollIntervalSeconds) {
    const run = latestRun(repository, commit);
    if (run?.status === 'completed') {
      if (run.conclusion === 'success') return;
      throw notPublished(
        `The workflow laptops ended with "${run.conclusion}": ${run.url}\n` +
          `Commit a fix, or repeat the run with "gh run rerun ${run.databaseId} --repo ${repository}".`,
      );
    }
    if (run) listedAtSeconds = seconds;
    else if (seconds - listedAtSeconds >= unlistedMinutesMax * 60)
      throw notPublished(
        `gh finds no run of the workflow laptops for ${commit}. Check that "gh run list --repo ${repository} ` +
          `--commit ${commit}" works, and start a run with "gh workflow run ${workflow} --repo ${repository}".`,
      );
    const state = run ? `${run.status}, ${run.url}` : 'gh finds no run';
    if (state !== lastState) process.stdout.write(`Waiting for the workflow laptops: ${state}\n`);
    lastState = state;
    outputOf(['sleep', String(pollIntervalSeconds)]);
  }
  throw notPublished(
    `The workflow laptops has not finished after ${waitMinutesMax} minutes. Wait until it has.`,
  );
}
