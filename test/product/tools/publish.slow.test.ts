/**
 * Runs the publishing tool in a small repository. A local bare repository stands in for GitHub, and scripts stand in for
 * gh, npm and npx, so that nothing leaves this machine.
 */

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.js';
import { root } from '../style/source-files.js';

const tool = join(root, 'dist/tools/release/run-publish.js');
const url = 'https://github.com/course/leto-cluster.git';
const pages = ['docs/guides/install.md', 'examples/README.md'];

/** Logs each call, and fails if the call starts with the text in $FAILING. Only `npm pkg` reaches the real npm. */
const standIn = `#!/bin/sh
call="$(basename "$0") $*"
echo "$call" >>"$STATE/calls"
case "$call" in
  "$FAILING"*) exit 1 ;;
  'npm pkg'*) PATH="$REAL_PATH" exec npm "$@" ;;
  'npm publish'*) touch "$STATE/published" ;;
  'npm whoami') echo teacher ;;
  'npm owner ls'*) test -n "$OWNER" && echo "$OWNER <owner@localhost>" ;;
  'npm view'*) test -e "$STATE/published" && echo 1.2.3 ;;
  npx*--version) echo 1.2.3 ;;
  'gh repo view'*) echo PUBLIC ;;
  'gh api --method POST'*) touch "$STATE/pages" ;;
  'gh api'*) test -e "$STATE/pages" && echo https://course.example/leto-cluster/ ;;
esac
`;

function createRelease(t: CleanupScope) {
  const state = temporaryFolder(t);
  const [clone, remote, bin] = [join(state, 'clone'), join(state, 'remote'), join(state, 'bin')];
  const env = {
    ...process.env,
    PATH: `${bin}${delimiter}${process.env.PATH}`,
    REAL_PATH: process.env.PATH,
    STATE: state,
    GIT_CONFIG_GLOBAL: join(state, 'gitconfig'),
    GIT_ALLOW_PROTOCOL: 'file',
  };
  const git = (cwd: string, line: string) =>
    execFileSync('git', line.split(' '), { cwd, env, encoding: 'utf8' }).trim();
  const surface = join(clone, 'test/product/releases/surface/1.2.3');
  for (const folder of [surface, remote, bin]) mkdirSync(folder, { recursive: true });
  for (const name of ['gh', 'npm', 'npx']) writeFileSync(join(bin, name), standIn, { mode: 0o755 });
  writeFileSync(
    env.GIT_CONFIG_GLOBAL,
    `[user]\nname = test\nemail = test@localhost\n[url "${remote}"]\ninsteadOf = ${url}\n`,
  );
  writeFileSync(join(clone, 'package.json'), '{ "name": "leto-cluster", "version": "1.2.3" }\n');
  for (const page of pages) cpSync(join(root, page), join(clone, page));
  git(remote, 'init --quiet --bare');
  for (const line of ['init --quiet --initial-branch main', 'add .', 'commit --quiet -m release'])
    git(clone, line);

  /** Returns the tool's result, and the calls that reached the stand-ins during this run. */
  function publish({ failing = 'nothing', repository = 'course/leto-cluster', owner = '' } = {}) {
    const log = join(state, 'calls');
    rmSync(log, { force: true });
    const options = {
      cwd: clone,
      env: { ...env, FAILING: failing, OWNER: owner },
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
  for (const page of pages) assert.doesNotMatch(git(remote, `show v1.2.3:${page}`), /npm registry/);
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

test('the publish tool neither pushes to Git nor publishes to npm if the package fails its smoke test', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  const { status, calls } = publish({ failing: 'npx --no-install leto-cluster check' });
  assert.equal(status, 1);
  assert.doesNotMatch(calls, /npm publish/);
  assert.deepEqual([git(clone, 'tag'), git(remote, 'for-each-ref')], ['', '']);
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
