/**
 * Runs `npm run tool -- publish <owner>/<name>`, the last step of docs/internals/releasing.md. Each step is safe to
 * repeat, so the tool can be run again after a failure.
 *
 * The README on main is the repository's front page. So the commit that sends readers to npm and to the site waits on a
 * branch of its own until both exist.
 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lookUp, outputOf, ReleaseError, run, runTool } from './commands.ts';
import { waitForLaptops } from './laptops.ts';
import { checkAccounts, checkClone, checkGh, checkOnMain } from './prerequisites.ts';
import { publishedFiles, siteOf } from './publication.ts';
import { packAndCheck, readManifest } from './tarball.ts';
import { onHold, runsOf, waitForRun } from './workflows.ts';

const { name, version } = readManifest();
const tag = `v${version}`;
const releaseBranch = `release-${version}`;

interface Release {
  readonly repository: string;
  /** The tip of main when the tool began. Work in the clone may go on while the tool waits. */
  readonly base: string;
  /** The commit to publish. It differs from `base` only in the first publication. */
  readonly commit: string;
  /** A temporary checkout of `commit`. */
  readonly folder: string;
}

function repositoryFrom(args: readonly string[]): string {
  const [repository = ''] = args;
  if (args.length === 1 && /^\w[\w-]*\/[\w.-]+$/.test(repository)) return repository;
  throw new ReleaseError('Name the repository on GitHub: npm run tool -- publish <owner>/<name>');
}

function urlOf(repository: string): string {
  return `https://github.com/${repository}.git`;
}

/** Describes the tip of the release branch in one of git's formats. Empty if there is no such branch. */
function branchField(format: string): string {
  return outputOf(['git', 'branch', '--list', `--format=${format}`, releaseBranch]);
}

/** Checks out the commit to publish in `folder`. A later run finds the same commit, so that its tests still count. */
function checkOutRelease(repository: string, base: string, folder: string): string {
  const files = publishedFiles('.', repository);
  const subject = `Name the package on npm and the repository ${repository}`;
  const isCommitted = branchField('%(parent) %(subject)') === `${base} ${subject}`;
  run(['git', 'worktree', 'add', '--detach', folder, isCommitted ? releaseBranch : base]);
  if (files.size > 0 && !isCommitted) {
    for (const [file, text] of files) writeFileSync(join(folder, file), text);
    run(['git', 'commit', '--all', '--message', subject], folder);
    run(['git', 'branch', '--force', releaseBranch], folder);
  }
  return outputOf(['git', 'rev-parse', 'HEAD'], folder);
}

function isTagged(commit: string): boolean {
  if (outputOf(['git', 'tag', '--list', tag]) === '') return false;
  if (outputOf(['git', 'rev-parse', `${tag}^{commit}`]) === commit) return true;
  throw new ReleaseError(
    `The tag ${tag} is on another commit. Set a new version, or run "git tag --delete ${tag}" if it was never pushed.`,
  );
}

/** A push to main deploys the site only if Pages was already turned on, so this starts the workflow itself. */
function deploySite({ repository, base }: Release): void {
  const pages = `repos/${repository}/pages`;
  if (lookUp(['gh', 'api', pages]) === '')
    run(['gh', 'api', '--method', 'POST', pages, '--raw-field', 'build_type=workflow']);
  const workflow = { repository, file: 'site.yml', branch: 'main', commit: base };
  const earlier = runsOf(workflow);
  if (earlier.some(({ conclusion }) => conclusion === 'success')) return;
  run(['gh', 'workflow', 'run', workflow.file, '--repo', repository]);
  const { conclusion, url } = waitForRun(
    workflow,
    ({ event, databaseId }) =>
      event === 'workflow_dispatch' && !earlier.some((one) => one.databaseId === databaseId),
  );
  if (conclusion !== 'success')
    throw onHold(`The site's workflow ended with "${conclusion}": ${url}\nFix the cause.`);
}

/** npm comes last, because a published version cannot be replaced. */
async function testAndPublish(release: Release): Promise<void> {
  const { repository, base, commit, folder } = release;
  const url = urlOf(repository);
  const needsTag = !isTagged(commit);
  run(['npm', 'ci', '--no-fund'], folder);
  run(['npm', 'run', 'tool', '--', 'site', '--base', siteOf(repository).pathname], folder);
  const tarball = packAndCheck(folder);
  // The first branch that GitHub gets becomes the front page.
  run(['git', 'push', url, `${base}:refs/heads/main`]);
  const branch = commit === base ? 'main' : releaseBranch;
  if (commit !== base) run(['git', 'push', url, `+${commit}:refs/heads/${branch}`]);
  await waitForLaptops({ repository, branch, commit });
  deploySite(release);
  // The tag comes after the tests, so that a fix can still be released under the same version.
  if (needsTag) run(['git', 'tag', '--annotate', '--message', version, tag, commit]);
  run(['git', 'push', url, tag]);
  run(['npm', 'publish', tarball]);
}

/** Returns the commit that it has published. */
async function publishFromMain(repository: string): Promise<string> {
  const base = outputOf(['git', 'rev-parse', 'HEAD']);
  const folder = mkdtempSync(join(tmpdir(), 'leto-release-'));
  try {
    const commit = checkOutRelease(repository, base, folder);
    await testAndPublish({ repository, base, commit, folder });
    return commit;
  } finally {
    rmSync(folder, { recursive: true, force: true });
    outputOf(['git', 'worktree', 'prune']);
  }
}

/** Returns the commit that an earlier run has published, or null if the version is not on npm. */
function alreadyPublished(): string | null {
  if (lookUp(['npm', 'view', `${name}@${version}`, 'version']) !== version) return null;
  const commit = branchField('%(objectname)') || outputOf(['git', 'rev-parse', 'HEAD']);
  if (isTagged(commit)) return commit;
  throw new ReleaseError(`${name} ${version} is already on npm. Set a new version.`);
}

async function publish(repository: string): Promise<void> {
  checkGh();
  checkClone(version);
  checkAccounts(name, repository);
  const commit = alreadyPublished() ?? (await publishFromMain(repository));
  run([
    'git',
    'push',
    urlOf(repository),
    `${commit}:refs/heads/main`,
    `:refs/heads/${releaseBranch}`,
  ]);
  checkOnMain();
  run(['git', 'merge', '--no-edit', commit]);
  run(['git', 'update-ref', '-d', `refs/heads/${releaseBranch}`]);
  process.stdout.write(
    `${name} ${version} is published, and its site is at ${siteOf(repository)}\n`,
  );
}

await runTool(() => publish(repositoryFrom(process.argv.slice(2))));
