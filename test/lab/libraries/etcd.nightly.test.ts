/**
 * Grades etcd's Raft library (3.4.23, as packaged by Debian 12) through the adapter in
 * examples/lab-etcd.
 */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { labStages } from '../../../src/lab/harness/index.ts';
import { checkLab } from '../../../src/programs/library/lab.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { root } from '../../product/style/source-files.ts';
import { assertPassed } from './grades.ts';

const example = join(root, 'examples/lab-etcd');
const goPath = '/usr/share/gocode';
const importPath = 'go.etcd.io/etcd/raft';
const skip =
  missing('go') ||
  (!existsSync(join(goPath, 'src', importPath)) && 'golang-etcd-server-dev is not installed');

/**
 * Adapts the source to release 3.4, which has a different import path and stores a message's
 * snapshot by value.
 */
function forDebian(source: string): string {
  return source
    .replaceAll('go.etcd.io/raft/v3', importPath)
    .replace('m.Snapshot = &snapshot', 'm.Snapshot = snapshot');
}

/** Builds a copy of the adapter, and returns the path of the executable. */
function build(t: TestContext): string {
  const cwd = temporaryFolder(t);
  for (const name of readdirSync(example).filter((file) => file.endsWith('.go'))) {
    writeFileSync(join(cwd, name), forDebian(readFileSync(join(example, name), 'utf8')));
  }
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: goPath, GOCACHE: join(cwd, 'cache') };
  execFileSync('go', ['build', '-o', 'lab-etcd'], { cwd, env });
  return join(cwd, 'lab-etcd');
}

for (const flags of [[], ['-prevote', '-checkquorum', '-forward']]) {
  const options = flags.join(' ') || 'no option';
  test(`etcd's Raft library passes all of the grader's tests without a warning when run with ${options}`, {
    skip,
  }, async (t) => {
    assertPassed(await checkLab({ command: [build(t), ...flags], stages: labStages }));
  });
}

test("the grader finds the stale read that etcd's ReadIndex serves when a MsgReadIndex message is duplicated", {
  skip,
}, async (t) => {
  const { failure } = await checkLab({ command: [build(t), '-readindex'], stages: ['kv'] });
  assert.equal(failure?.guarantee, 'linearizability');
  assert.match(failure.lines.join('\n'), /A copy of n\d's MsgReadIndex/);
  assert.match(failure.cause?.text ?? '', /before a majority of the \d nodes had replied/);
});
