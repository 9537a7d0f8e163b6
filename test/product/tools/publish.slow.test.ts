/**
 * Runs the publishing tool in a small repository. A local bare repository stands in for GitHub, and scripts stand in for
 * gh, npm, npx and sleep, so that nothing leaves this machine and nothing waits.
 */

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.js';
import { root } from '../style/source-files.js';

const tool = join(root, 'dist/tools/release/run-publish.js');
const url = 'https://github.com/course/leto-cluster.git';

/** The rewrite of one page, which stands for all. The tests of the docs check the rewrites against the real pages. */
const page = 'docs/README.md';

/**
 * Logs each call, and fails if the call starts with the text in $FAILING.
 * `gh run list` knows only the commit that was pushed. It answers with the next line of $POLLS, and repeats the last.
 */
const standIn = `#!/bin/sh
call="$(basename "$0") $*"
echo "$call" >>"$STATE/calls"
case "$call" in
  "$FAILING"*) exit 1 ;;
  'npm publish'*) touch "$STATE/published" ;;
  'npm whoami') echo teacher ;;
  'npm owner ls'*) test -n "$OWNER" && echo "$OWNER <owner@localhost>" ;;
  'npm view'*) test -e "$STATE/published" && echo 1.2.3 ;;
  npx*--version) echo 1.2.3 ;;
  'gh run list --repo course/leto-cluster --workflow laptops.yml --commit '*)
    test "$8" = "$(git -C "$STATE/remote" rev-parse main)" &&
      echo "$POLLS" | head -n "$(grep -c '^gh run list' "$STATE/calls")" | tail -n 1 | grep -vx null ;;
  sleep*) eval "$MEANWHILE" ;;
  'gh repo view'*) echo PUBLIC ;;
  'gh api --method POST'*) touch "$STATE/pages" ;;
  'gh api'*) test -e "$STATE/pages" && echo https://course.example/leto-cluster/ ;;
esac
`;

function workflowRun(status: string, conclusion = '', event = 'push') {
  return { databaseId: 7, event, status, conclusion, url: 'https://course.example/runs/7' };
}

const passed = workflowRun('completed', 'success');
const failed = workflowRun('completed', 'failure');

/** The runs that gh lists at each poll, newest first. Null makes gh fail. */
type Polls = readonly (readonly (typeof passed)[] | null)[];

function createRelease(t: CleanupScope) {
  const state = temporaryFolder(t);
  const [clone, remote, bin] = [join(state, 'clone'), join(state, 'remote'), join(state, 'bin')];
  const env = {
    ...process.env,
    PATH: `${bin}${delimiter}${process.env.PATH}`,
    STATE: state,
    GIT_CONFIG_GLOBAL: join(state, 'gitconfig'),
    GIT_ALLOW_PROTOCOL: 'file',
  };
  const git = (cwd: string, line: string) =>
    execFileSync('git', line.split(' '), { cwd, env, encoding: 'utf8' }).trim();
  const surface = join(clone, 'test/product/releases/surface/1.2.3');
  for (const folder of [surface, join(clone, 'docs'), remote, bin])
    mkdirSync(folder, { recursive: true });
  for (const name of ['gh', 'npm', 'npx', 'sleep'])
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

  /** Returns the tool's result, and the calls that reached the stand-ins during this run. */
  function publish({
    failing = 'nothing',
    repository = 'course/leto-cluster',
    owner = '',
    polls = [[passed]] as Polls,
    meanwhile = '',
  } = {}) {
    const log = join(state, 'calls');
    rmSync(log, { force: true });
    const options = {
      cwd: clone,
      env: {
        ...env,
        FAILING: failing,
        OWNER: owner,
        POLLS: polls.map((runs) => JSON.stringify(runs)).join('\n'),
        MEANWHILE: meanwhile,
      },
      encoding: 'utf8',
    } as const;
    const result = spawnSync(process.execPath, [tool, repository], options);
    return { ...result, calls: existsSync(log) ? readFileSync(log, 'utf8') : '' };
  }
  return { clone, remote, surface, git, publish };
}

test('the publish tool writes the repository URL to package.json, pushes the tag, enables GitHub Pages and publishes to npm', (t) => {
  const { remote, git, publish } = createRelease(t);
  const { status, stdout, stderr, calls } = publish();
  assert.equal(status, 0, stderr);
  assert.equal(git(remote, 'rev-parse v1.2.3^{commit}'), git(remote, 'rev-parse main'));
  const { repository } = JSON.parse(git(remote, 'show v1.2.3:package.json'));
  assert.deepEqual(repository, { type: 'git', url: `git+${url}` });
  assert.equal(git(remote, `show v1.2.3:${page}`), 'npx leto-cluster');
  assert.match(
    calls,
    /check --seconds 5.*build_type=workflow.*run site\.yml.*npm publish \S+3\.tgz/s,
  );
  assert.match(stdout, /site will be at https:\/\/course\.example\/leto-cluster\/\n$/);
});

test('rerunning the publish tool after a failure finishes the release without repeating completed steps', (t) => {
  const { remote, git, publish } = createRelease(t);
  assert.match(publish({ failing: 'gh workflow' }).stderr, /run this tool again/);
  const second = publish();
  assert.equal(second.status, 0, second.stderr);
  assert.match(second.calls, /run site\.yml.*npm publish/s);
  assert.doesNotMatch(second.calls, /POST/);
  assert.equal(git(remote, 'rev-list --count main'), '2');
  const third = publish({ owner: 'teacher' });
  assert.equal(third.status, 0, third.stderr);
  assert.doesNotMatch(third.calls, /npm publish/);
});

test('the publish tool neither pushes to Git nor publishes to npm if the site does not build or the package fails its smoke test', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  for (const failing of [
    'npm run tool -- site --base /leto-cluster/',
    'npx --no-install leto-cluster check',
  ]) {
    const { status, calls } = publish({ failing });
    assert.equal(status, 1);
    assert.doesNotMatch(calls, /npm publish/);
    assert.deepEqual([git(clone, 'tag'), git(remote, 'for-each-ref')], ['', '']);
  }
});

test('the publish tool changes nothing if a rewrite no longer matches its page', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  writeFileSync(join(clone, page), 'Other words');
  git(clone, 'commit --quiet --all -m reword');
  assert.match(publish().stderr, /docs\/README\.md no longer has this passage/);
  assert.deepEqual([git(clone, 'status --porcelain'), git(remote, 'for-each-ref')], ['', '']);
});

test('after the first publication, the publish tool leaves the pages alone and refuses another repository', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  publish({ failing: 'npm run tool' });
  writeFileSync(join(clone, page), 'node bin/leto-cluster.js, in other words');
  git(clone, 'commit --quiet --all -m reword');
  assert.match(publish({ repository: 'course/other' }).stderr, /To move to course\/other/);
  assert.equal(publish().status, 0);
  assert.equal(git(remote, 'log -1 --format=%s v1.2.3'), 'reword');
});

test('the publish tool refuses to start if a prerequisite, such as an npm login or a clean clone, is missing', (t) => {
  const { clone, surface, git, publish } = createRelease(t);
  assert.match(publish({ repository: url }).stderr, /<owner>\/<name>/);
  assert.match(publish({ failing: 'npm whoami' }).stderr, /"npm login"/);
  assert.match(publish({ failing: 'gh' }).stderr, /"gh repo create course\/leto-cluster --public"/);
  assert.match(publish({ owner: 'stranger' }).stderr, /belongs to stranger/);
  rmSync(surface, { recursive: true });
  assert.match(publish().stderr, /not frozen yet/);
  assert.equal(git(clone, 'status --porcelain'), '');
  writeFileSync(join(clone, 'notes.txt'), '');
  assert.match(publish().stderr, /uncommitted changes/);
  assert.equal(git(clone, 'rev-list --count main'), '1');
});

test('the publish tool refuses a release tag that is on an older commit or whose package.json has no repository URL', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  git(clone, 'tag v1.2.3');
  assert.match(publish().stderr, /names no repository/);
  git(clone, 'commit --quiet --allow-empty -m later');
  assert.match(publish().stderr, /v1\.2\.3 is on another commit/);
  assert.equal(git(remote, 'for-each-ref'), '');
});

test('the publish tool waits for the workflow laptops, and tags the commit that it tested', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  const running = Array.from({ length: 12 }, () => [workflowRun('in_progress')]);
  const polls = [null, [], [workflowRun('queued'), failed], ...running, null, [passed, failed]];
  const { status, stderr, calls } = publish({
    polls,
    meanwhile: 'git commit --allow-empty -m later',
  });
  assert.equal(status, 0, stderr);
  assert.equal(calls.match(/^sleep 30$/gm)?.length, polls.length - 1);
  assert.ok(calls.indexOf('npm publish') > calls.lastIndexOf('gh run list'));
  assert.equal(git(remote, 'rev-parse v1.2.3^{commit}'), git(remote, 'rev-parse main'));
  assert.notEqual(git(clone, 'rev-parse main'), git(remote, 'rev-parse main'));
});

test('the publish tool neither tags nor publishes until the workflow laptops passes, so a fix keeps the version', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  for (const [runs, message] of [
    [[failed, passed], /"failure": https:\S+\n.*"gh run rerun 7 /],
    [[workflowRun('completed', 'cancelled')], /"cancelled"/],
    [[workflowRun('completed', 'skipped')], /"skipped"/],
    [[workflowRun('completed', 'success', 'pull_request')], /finds no run/],
    [[], /finds no run.*"gh workflow run laptops\.yml /],
    [null, /finds no run/],
    [[workflowRun('queued')], /not finished after 90 minutes/],
  ] as const) {
    const { status, stderr, calls } = publish({ polls: [runs] });
    assert.equal(status, 1);
    assert.match(stderr, message);
    assert.doesNotMatch(calls, /npm publish|site\.yml/);
    assert.deepEqual([git(clone, 'tag'), git(remote, 'tag')], ['', '']);
  }
  git(clone, 'commit --quiet --allow-empty -m fix');
  assert.match(publish().calls, /npm publish/);
  assert.equal(git(remote, 'rev-parse v1.2.3^{commit}'), git(clone, 'rev-parse main'));
});

test('the publish tool checks the workflow laptops even if the tag was already pushed', (t) => {
  const { remote, git, publish } = createRelease(t);
  publish({ failing: 'npm publish' });
  assert.equal(git(remote, 'tag'), 'v1.2.3');
  const { stderr, calls } = publish({ polls: [[failed]] });
  assert.match(stderr, /"failure"/);
  assert.doesNotMatch(calls, /npm publish/);
});

test('the workflow that the publish tool waits for runs the whole quick tier', () => {
  assert.match(
    readFileSync(join(root, '.github/workflows/laptops.yml'), 'utf8'),
    /- run: npm test$/m,
  );
});
