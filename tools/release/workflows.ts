/** Waits for a run of a workflow on GitHub. */

import { ReleaseError, tryOutputOf } from './commands.ts';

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

/** A workflow, such as `laptops.yml`, and the commit that it runs for, which is the tip of `branch`. */
export interface Workflow {
  readonly repository: string;
  readonly file: string;
  readonly branch: string;
  readonly commit: string;
}

/** Returns the newest run first. There are none if gh fails, as it does until GitHub has registered a new workflow. */
export function runsOf({ repository, file, commit }: Workflow): WorkflowRun[] {
  const filters = ['--repo', repository, '--workflow', file, '--commit', commit];
  const fields = ['--json', 'databaseId,event,status,conclusion,url'];
  return JSON.parse(
    tryOutputOf(['gh', 'run', 'list', ...filters, ...fields], '.', requestMsMax) ?? '[]',
  );
}

export function onHold(reason: string): ReleaseError {
  return new ReleaseError(`The release is on hold. ${reason} Then run this tool again.`);
}

/**
 * Returns the latest of the wanted runs once it has ended, whatever its result.
 * @throws {ReleaseError} if there is no such run, or it takes too long
 */
export function waitForRun(
  workflow: Workflow,
  isWanted: (run: WorkflowRun) => boolean,
): WorkflowRun {
  const { repository, file, branch, commit } = workflow;
  let listedAtSeconds = 0;
  let lastState = '';
  for (let seconds = 0; seconds < waitMinutesMax * 60; seconds += pollIntervalSeconds) {
    const run = runsOf(workflow).find(isWanted);
    if (run?.status === 'completed') return run;
    if (run) listedAtSeconds = seconds;
    else if (seconds - listedAtSeconds >= unlistedMinutesMax * 60)
      throw onHold(
        `gh finds no run of ${file} for ${commit}. Check that GitHub Actions is turned on, ` +
          `and start a run with "gh workflow run ${file} --ref ${branch} --repo ${repository}".`,
      );
    const state = run ? `${run.status}, ${run.url}` : 'gh finds no run';
    if (state !== lastState) process.stdout.write(`Waiting for ${file}: ${state}\n`);
    lastState = state;
    tryOutputOf(['sleep', String(pollIntervalSeconds)]);
  }
  throw onHold(`${file} has not finished after ${waitMinutesMax} minutes. Wait until it has.`);
}
