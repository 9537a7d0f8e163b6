/** Tests the publishing tool against stand-ins for GitHub and npm. */

import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../style/source-files.ts';
import { createRelease, failed, page, passed, url, workflowRun } from './release-rehearsal.ts';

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
  assert.match(stdout, /site is at https:\/\/course\.github\.io\/leto-cluster\/\n$/);
});

/** The clone's main counts too, because the person may push it. */
function checkFrontPage(
  { clone, remote, git, exists }: ReturnType<typeof createRelease>,
  call: string,
) {
  const branches = git(remote, 'branch --format=%(refname:short)');
  // Without main, GitHub would show another branch.
  assert.ok(branches === '' || branches.includes('main'), call);
  for (const place of branches === '' ? [clone] : [clone, remote])
    if (git(place, `show main:${page}`).includes('npx'))
      assert.ok(exists('published') && exists('site'), call);
}

test('whichever call fails, its error is shown, the front page stays true, and another run finishes the release', (t) => {
  const allCalls = createRelease(t).publish().calls.trim().split('\n');
  for (const [at, call] of allCalls.entries()) {
    const release = createRelease(t);
    const { clone, remote, git, publish, exists } = release;
    const first = publish({ failing: String(at + 1) });
    assert.match(first.stderr, /planted failure/, call);
    assert.doesNotMatch(first.stderr, /^ +at /m, call);
    checkFrontPage(release, call);

    const wasPublished = exists('published');
    const second = publish({ owner: wasPublished ? 'teacher' : '' });
    assert.equal(second.status, 0, `${call}\n${second.stderr}`);
    assert.equal(second.calls.includes('npm publish'), !wasPublished, call);
    for (const place of [clone, remote]) {
      assert.equal(git(place, 'branch --format=%(refname:short)'), 'main', call);
      assert.equal(git(place, 'rev-parse main'), git(remote, 'rev-parse v1.2.3^{commit}'), call);
    }
    assert.equal(git(remote, 'rev-list --count main'), '2', call);
    if (call !== 'git worktree prune')
      assert.equal(git(clone, 'worktree list').split('\n').length, 1, call);
  }
});

test('the publish tool does not publish until the site is deployed', (t) => {
  const { remote, git, publish, exists } = createRelease(t);
  assert.match(publish({ site: 'failure' }).stderr, /site's workflow ended with "failure"/);
  assert.deepEqual([exists('published'), git(remote, 'tag')], [false, '']);
  assert.equal(publish().status, 0);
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
  const manifest = { name: 'leto-cluster', version: '1.2.3', repository: { url: `git+${url}` } };
  writeFileSync(join(clone, 'package.json'), JSON.stringify(manifest));
  git(clone, 'commit --quiet --all -m later');
  assert.match(publish({ repository: 'course/other' }).stderr, /To move to course\/other/);
  assert.equal(publish().status, 0);
  assert.equal(git(remote, 'log -1 --format=%s v1.2.3'), 'later');
});

test('the publish tool refuses to start if a prerequisite, such as an npm login or a clean clone, is missing', (t) => {
  const { clone, fixtures, git, publish } = createRelease(t);
  assert.match(publish({ repository: url }).stderr, /<owner>\/<name>/);
  assert.match(publish({ failing: 'npm whoami' }).stderr, /"npm login"/);
  assert.match(publish({ failing: 'gh' }).stderr, /2\.40 or later, and found none/);
  assert.match(publish({ ghVersion: '2.23.0' }).stderr, /2\.40 or later, and found 2\.23\.0/);
  assert.match(
    publish({ failing: 'gh repo' }).stderr,
    /"gh repo create course\/leto-cluster --public"/,
  );
  assert.match(publish({ owner: 'stranger' }).stderr, /belongs to stranger/);
  rmSync(fixtures, { recursive: true });
  assert.match(publish().stderr, /1\.2\.3 has no fixtures yet/);
  assert.equal(git(clone, 'status --porcelain'), '');
  writeFileSync(join(clone, 'notes.txt'), '');
  assert.match(publish().stderr, /uncommitted changes/);
  assert.equal(git(clone, 'rev-list --count main'), '1');
});

test('the publish tool refuses a version whose tag is on another commit, or that is on npm without a tag', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  git(clone, 'tag v1.2.3');
  assert.match(publish().stderr, /v1\.2\.3 is on another commit/);
  assert.equal(git(remote, 'for-each-ref'), '');
  git(clone, 'tag --delete v1.2.3');
  assert.equal(publish().status, 0);
  git(clone, 'tag --delete v1.2.3');
  assert.match(publish().stderr, /already on npm/);
});

test('the publish tool waits for the workflow laptops, and tags the commit that it tested', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  const running = Array.from({ length: 12 }, () => [workflowRun('in_progress')]);
  const polls = [null, [], [workflowRun('queued'), failed], ...running, null, [passed, failed]];
  const { status, stderr, calls } = publish({
    polls,
    meanwhile: 'git commit --quiet --allow-empty -m later',
  });
  assert.equal(status, 0, stderr);
  // One more wait is for the site.
  assert.equal(calls.match(/^sleep 30$/gm)?.length, polls.length);
  assert.ok(calls.indexOf('npm publish') > calls.lastIndexOf('gh run list'));
  assert.equal(git(remote, 'rev-parse v1.2.3^{commit}'), git(remote, 'rev-parse main'));
  assert.notEqual(git(clone, 'rev-parse main'), git(remote, 'rev-parse main'));
});

test('the publish tool neither tags nor publishes until the package has passed on the laptops, so a fix keeps the version', (t) => {
  const { clone, remote, git, publish } = createRelease(t);
  for (const [runs, message] of [
    [[failed, passed], /"failure": https:\S+\n.*"gh run rerun 7 /],
    [[workflowRun('completed', 'cancelled')], /has not passed/],
    [[workflowRun('completed', 'success', 'pull_request')], /finds no run/],
    [[], /finds no run.*"gh workflow run laptops\.yml --ref release-1\.2\.3 /],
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

test('if only npm test fails on a laptop, the publish tool names the tests, and goes on only after a yes', (t) => {
  const { publish, exists } = createRelease(t);
  const results = { polls: [[failed]], jobs: { package: 'success', tests: 'failure' } };
  for (const input of ['', '\n', 'no\n', 'yes\n']) {
    const { status, stdout } = publish({ ...results, input });
    assert.match(
      stdout,
      /tests \(windows-latest\) ended with "failure".*\n {2}a leader is elected \(test\/a\.test\.ts\)\n/,
    );
    assert.deepEqual([status, exists('published')], input === 'yes\n' ? [0, true] : [1, false]);
  }
});

test('no answer publishes a package that has not passed on a laptop', (t) => {
  const { publish, exists } = createRelease(t);
  for (const jobs of [
    { package: 'failure', tests: 'failure' },
    { package: 'cancelled' },
    { tests: 'failure' },
    {},
  ])
    assert.match(
      publish({ polls: [[failed]], jobs, input: 'yes\n' }).stderr,
      /installed package has not passed/,
    );
  assert.equal(exists('published'), false);
});

test('the workflow that the publish tool waits for tries the package in one job, and runs the quick tier in another', () => {
  assert.match(
    readFileSync(join(root, '.github/workflows/laptops.yml'), 'utf8'),
    /^ {2}package:$.* run: npm run tool -- native$.*^ {2}tests:$.* run: npm test$/ms,
  );
});
