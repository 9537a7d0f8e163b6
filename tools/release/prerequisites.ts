/** Checks the programs, the clone and the accounts that a publication needs, before it changes anything. */

import { globSync } from 'node:fs';
import { lookUp, outputOf, ReleaseError, tryOutputOf } from './commands.ts';

/** The first version whose `gh run list` has `--commit`. */
const ghVersionMin = '2.40';

export function checkGh(): void {
  const version = /\d+\.\d+\.\d+/.exec(tryOutputOf(['gh', '--version']) ?? '')?.[0];
  if (version && version.localeCompare(ghVersionMin, 'en', { numeric: true }) >= 0) return;
  throw new ReleaseError(
    `This tool needs GitHub's CLI, gh, in version ${ghVersionMin} or later, and found ${version ?? 'none'}. ` +
      'Install it from https://cli.github.com.',
  );
}

export function checkOnMain(): void {
  if (outputOf(['git', 'branch', '--show-current']) !== 'main')
    throw new ReleaseError('Releases are published from main. Run "git switch main" first.');
}

export function checkClone(version: string): void {
  if (outputOf(['git', 'status', '--porcelain']) !== '')
    throw new ReleaseError('The clone has uncommitted changes. Commit or stash them first.');
  checkOnMain();
  if (!hasFixtures(version))
    throw new ReleaseError(
      `${version} has no fixtures yet. Follow docs/internals/releasing.md from step 1.`,
    );
  if (tryOutputOf(['git', 'var', 'GIT_COMMITTER_IDENT']) === null)
    throw new ReleaseError('git cannot commit. Set user.name and user.email with "git config".');
}

/** Each folder of fixtures is named after the commit that wrote them. */
function hasFixtures(version: string): boolean {
  return globSync('*', { cwd: 'test/product/releases/fixtures' }).some((commit) => {
    const manifest = tryOutputOf(['git', 'show', `${commit}:package.json`]);
    return manifest !== null && JSON.parse(manifest).version === version;
  });
}

export function checkAccounts(name: string, repository: string): void {
  const user = tryOutputOf(['npm', 'whoami']);
  if (user === null) throw new ReleaseError('You are not logged in to npm. Run "npm login" first.');
  // The list is empty before the first publication.
  const owners = lookUp(['npm', 'owner', 'ls', name]).match(/^\S+/gm) ?? [];
  if (owners.length > 0 && !owners.some((owner) => owner === user))
    throw new ReleaseError(
      `On npm, ${name} belongs to ${owners.join(', ')}. Ask an owner to add ${user}.`,
    );
  const visibility = ['repo', 'view', repository, '--json', 'visibility', '--jq', '.visibility'];
  if (tryOutputOf(['gh', ...visibility]) !== 'PUBLIC')
    throw new ReleaseError(
      `GitHub's CLI finds no public repository ${repository}. Run "gh auth login". ` +
        `If the repository does not exist yet, run "gh repo create ${repository} --public".`,
    );
}
