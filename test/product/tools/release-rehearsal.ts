/**
 * Runs the publishing tool in a small repository. A local bare repository stands in for GitHub, and a script stands in for
 * gh, npm, npx and sleep, so that nothing leaves this machine and nothing waits.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';
import { root } from '../style/source-files.ts';

const tool = join(root, 'tools/release/run-publish.ts');
export const url = 'https://github.com/course/leto-cluster.git';

/** The rewrite of one page, which stands for all. The tests of the docs check the rewrites against the real pages. */
export const page = 'docs/README.md';

/**
 * Logs each call, also of git. The call fails if it starts with the text in $FAILING, or if $FAILING is its number.
 * `gh run list` knows only commits that were pushed. For laptops.yml it answers with the next line of $POLLS, and
 * repeats the last. A run of site.yml fails at the push, and ends with $SITE at the second poll after it was started.
 */
const standIn = `#!/bin/sh
call="$(basename "$0") $*"
echo "$call" >>"$STATE/calls"
count() { grep -c "^$1" "$STATE/calls"; }
fail() { echo "$1" >&2; exit 1; }
siteRun() { echo "{ \\"databaseId\\": $1, \\"event\\": \\"$2\\", \\"status\\": \\"completed\\", \\"conclusion\\": \\"$3\\" }"; }
test "$(count '')" != "$FAILING" || fail 'planted failure'
case "$call" in
  "$FAILING"*) fail 'planted failure' ;;
  git*) PATH=$REAL_PATH exec git "$@" ;;
  'npm publish'*) touch "$STATE/published" ;;
  'npm whoami') echo teacher ;;
  'npm owner ls'*) test -n "$OWNER" || fail 'npm error code E404'; echo "$OWNER <owner@localhost>" ;;
  'npm view'*) test -e "$STATE/published" || fail 'npm error code E404'; echo 1.2.3 ;;
  npx*--version) echo 1.2.3 ;;
  sleep*) PATH=$REAL_PATH; eval "$MEANWHILE" ;;
  'gh --version') echo "gh version $GH_VERSION (2024-01-01)" ;;
  'gh repo view'*) echo PUBLIC ;;
  'gh run list --repo course/leto-cluster --workflow laptops.yml --commit '*)
    PATH=$REAL_PATH git -C "$STATE/remote" for-each-ref refs/heads | grep -q "^$8" || fail 'not pushed'
    echo "$POLLS" | head -n "$(count 'gh run list.*laptops')" | tail -n 1 | grep -vx null ;;
  'gh run view 7 '*) echo "$JOBS" ;;
  'gh workflow run site.yml'*) test -e "$STATE/pages" && echo . >>"$STATE/asked" ;;
  'gh run list --repo course/leto-cluster --workflow site.yml --commit '*)
    echo '['
    cat "$STATE/runs" 2>/dev/null
    siteRun 1 push failure
    echo ']'
    test -e "$STATE/asked" || exit 0
    rm "$STATE/asked"
    echo "$(siteRun $$ workflow_dispatch "$SITE"), $(cat "$STATE/runs" 2>/dev/null)" >"$STATE/next"
    mv "$STATE/next" "$STATE/runs"
    test "$SITE" != success || touch "$STATE/site" ;;
  'gh api '*/logs) printf '%s\\r\\n' '2027-01-01T00:00:00Z failed: a leader is elected (test/a.test.ts)' ;;
  'gh api --method POST'*) touch "$STATE/pages" ;;
  'gh api'*) test -e "$STATE/pages" || fail 'gh: Not Found (HTTP 404)'; echo '{}' ;;
esac
`;

export function workflowRun(status: string, conclusion = '', event = 'push') {
  return { databaseId: 7, event, status, conclusion, url: 'https://course.example/runs/7' };
}

export const passed = workflowRun('completed', 'success');
export const failed = workflowRun('completed', 'failure');

/** The runs of laptops.yml that gh lists at each poll, newest first. Null makes gh fail. */
type Polls = readonly (readonly (typeof passed)[] | null)[];

export function createRelease(t: CleanupScope) {
  const state = temporaryFolder(t);
  const [clone, remote, bin] = [join(state, 'clone'), join(state, 'remote'), join(state, 'bin')];
  const env = {
    ...process.env,
    STATE: state,
    GIT_CONFIG_GLOBAL: join(state, 'gitconfig'),
    GIT_ALLOW_PROTOCOL: 'file',
  };
  const git = (cwd: string, line: string) =>
    execFileSync('git', line.split(' '), { cwd, env, encoding: 'utf8' }).trim();
  for (const folder of [join(clone, 'docs'), remote, bin]) mkdirSync(folder, { recursive: true });
  for (const name of ['gh', 'git', 'npm', 'npx', 'sleep'])
    writeFileSync(join(bin, name), standIn, { mode: 0o755 });
  writeFileSync(
    env.GIT_CONFIG_GLOBAL,
    `[user]\nname = test\nemail = test@localhost\n[url "${remote}"]\ninsteadOf = ${url}\n`,
  );
  writeFileSync(join(clone, 'package.json'), '{ "name": "leto-cluster", "version": "1.2.3" }\n');
  writeFileSync(join(clone, page), 'node bin/leto-cluster.js');
  git(remote, 'init --quiet --bare');
  for (const line of ['init --quiet --initial-branch main', 'add .', 'commit --quiet -m release'])
    git(clone, line);
  const fixtures = addFixtures(clone, git(clone, 'rev-parse --short=7 HEAD'));

  /** Returns the tool's result, and the calls that reached the stand-ins during this run. */
  function publish({
    failing = 'nothing',
    repository = 'course/leto-cluster',
    owner = '',
    ghVersion = '2.100.0',
    polls = [[passed]] as Polls,
    jobs = { package: 'failure', tests: 'success' } as Record<string, string>,
    site = 'success',
    meanwhile = '',
    input = '',
  } = {}) {
    const log = join(state, 'calls');
    rmSync(log, { force: true });
    const listedJobs = Object.entries(jobs).map(([key, conclusion]) => {
      return {
        databaseId: 8,
        name: `${key} (windows-latest)`,
        conclusion,
        url: 'https://course.example/jobs/8',
      };
    });
    const variables = {
      PATH: `${bin}${delimiter}${process.env.PATH}`,
      REAL_PATH: process.env.PATH,
      FAILING: failing,
      OWNER: owner,
      GH_VERSION: ghVersion,
      POLLS: polls.map((runs) => JSON.stringify(runs)).join('\n'),
      JOBS: JSON.stringify({ jobs: listedJobs }),
      SITE: site,
      MEANWHILE: meanwhile,
    };
    const options = { cwd: clone, env: { ...env, ...variables }, input, encoding: 'utf8' } as const;
    const result = spawnSync(process.execPath, [tool, repository], options);
    return { ...result, calls: existsSync(log) ? readFileSync(log, 'utf8') : '' };
  }

  const exists = (thing: 'published' | 'site') => existsSync(join(state, thing));
  return { clone, remote, fixtures, git, publish, exists };
}

function addFixtures(clone: string, commit: string): string {
  const folder = join(clone, 'test/product/releases/fixtures', commit);
  mkdirSync(folder, { recursive: true });
  return folder;
}
