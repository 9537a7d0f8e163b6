/**
 * Runs `npm run tool -- publish <owner>/<name>`, the last step of docs/internals/releasing.md. Each step is safe to
 * repeat, so the tool can be run again after a failure. npm comes last, because a published version cannot be
 * replaced.
 */

import { existsSync, writeFileSync } from 'node:fs';
import { outputOf, ReleaseError, run, runTool } from './commands.js';
import { waitForLaptops } from './laptops.js';
import { publishedFiles, siteOf } from './publication.js';
import { packAndCheck, readManifest } from './tarball.js';

function repositoryFrom(args: readonly string[]): string {
  const [repository = ''] = args;
  if (args.length === 1 && /^\w[\w-]*\/[\w.-]+$/.test(repository)) return repository;
  throw new ReleaseError('Name the repository on GitHub: npm run tool -- publish <owner>/<name>');
}

function checkClone(version: string): void {
  if (outputOf(['git', 'status', '--porcelain']) !== '')
    throw new ReleaseError('The clone has uncommitted changes. Commit or stash them first.');
  if (outputOf(['git', 'branch', '--show-current']) !== 'main')
    throw new ReleaseError('Releases are published from main. Run "git switch main" first.');
  if (!existsSync(`test/product/releases/surface/${version}`))
    throw new ReleaseError(
      `${version} is not frozen yet. Follow docs/internals/releasing.md from step 1.`,
    );
  if (outputOf(['git', 'var', 'GIT_COMMITTER_IDENT']) === null)
    throw new ReleaseError('git cannot commit. Set user.name and user.email with "git config".');
}

function checkAccounts(name: string, repository: string): void {
  const user = outputOf(['npm', 'whoami']);
  if (user === null) throw new ReleaseError('You are not logged in to npm. Run "npm login" first.');
  // The list is empty before the first publication.
  const owners = outputOf(['npm', 'owner', 'ls', name])?.match(/^\S+/gm) ?? [];
  if (owners.length > 0 && !owners.some((owner) => owner === user))
    throw new ReleaseError(
      `On npm, ${name} belongs to ${owners.join(', ')}. Ask an owner to add ${user}.`,
    );
  const visibility = ['repo', 'view', repository, '--json', 'visibility', '--jq', '.visibility'];
  if (outputOf(['gh', ...visibility]) !== 'PUBLIC')
    throw new ReleaseError(
      `GitHub's CLI finds no public repository ${repository}. Install gh and run "gh auth login". ` +
        `If the repository does not exist yet, run "gh repo create ${repository} --public".`,
    );
}

/** Only the first publication has something to rewrite. */
function recordPublication(repository: string): void {
  const files = publishedFiles('.', repository);
  if (files.size === 0) return;
  for (const [file, text] of files) writeFileSync(file, text);
  run(['git', 'commit', '--all', '--message', 'Name the public repository and package']);
}

function headCommit(): string {
  const commit = outputOf(['git', 'rev-parse', 'HEAD']);
  if (commit === null) throw new ReleaseError('The clone has no commit. Commit the release first.');
  return commit;
}

function isTagged(tag: string): boolean {
  const tagged = outputOf(['git', 'rev-parse', '--verify', '--quiet', `${tag}^{commit}`]);
  if (tagged === null) return false;
  if (tagged === headCommit()) return true;
  throw new ReleaseError(
    `The tag ${tag} is on another commit. Set a new version, or run "git tag --delete ${tag}" if it was never pushed.`,
  );
}

/** A push to main deploys the site only if Pages was already turned on, so this also starts the workflow. */
function deploySite(repository: string): void {
  const pages = `repos/${repository}/pages`;
  if (outputOf(['gh', 'api', pages]) === null)
    run(['gh', 'api', '--method', 'POST', pages, '--raw-field', 'build_type=workflow']);
  run(['gh', 'workflow', 'run', 'site.yml', '--repo', repository]);
}

function publish(repository: string): void {
  const { name, version } = readManifest();
  const url = `https://github.com/${repository}.git`;
  const tag = `v${version}`;
  checkClone(version);
  checkAccounts(name, repository);
  const needsTag = !isTagged(tag);
  if (needsTag) recordPublication(repository);
  else if (readManifest().repository === undefined)
    throw new ReleaseError(
      `The commit of ${tag} names no repository in package.json. Run "git tag --delete ${tag}", and let this tool create the tag.`,
    );
  // The commit is named by its hash, because work in the clone may go on during the wait.
  const commit = headCommit();
  run(['npm', 'run', 'tool', '--', 'site', '--base', siteOf(repository).pathname]);
  const tarball = packAndCheck();
  run(['git', 'push', url, `${commit}:refs/heads/main`]);
  waitForLaptops(repository, commit);
  // The tag comes after the tests, so that a fix can still be released under the same version.
  if (needsTag) run(['git', 'tag', '--annotate', '--message', version, tag, commit]);
  run(['git', 'push', url, tag]);
  deploySite(repository);
  if (outputOf(['npm', 'view', `${name}@${version}`, 'version']) !== version)
    run(['npm', 'publish', tarball]);
  const site = outputOf(['gh', 'api', `repos/${repository}/pages`, '--jq', '.html_url']);
  process.stdout.write(`${name} ${version} is published. The site will be at ${site}\n`);
}

runTool(() => publish(repositoryFrom(process.argv.slice(2))));
