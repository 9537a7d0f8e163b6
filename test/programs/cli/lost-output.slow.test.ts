/** What the programs do when nobody reads their output, or when it goes to a full disk. */

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { reservePorts } from '../../helpers/ports.js';
import { fileAppears, Program, programFile } from '../../helpers/program.js';
import { endWithTest } from '../../helpers/resources.js';

const letoFile = fileURLToPath(new URL('../../../../bin/leto.js', import.meta.url));
const fullDisk = '/dev/full';
const skip = existsSync(fullDisk) ? false : 'this system has no /dev/full';

/** Runs a program in a shell, with `rest` after its name; the exit code is that of the program. */
function run(file: string, rest: string) {
  const line = `set -o pipefail; "${process.execPath}" "${file}" ${rest}`;
  const { status, stderr } = spawnSync('bash', ['-c', line], { encoding: 'utf8' });
  return { status, stderr };
}

test('a reader that goes away is no error', () => {
  assert.deepEqual(run(letoFile, '-h | true'), { status: 0, stderr: '' });
  assert.deepEqual(run(programFile, '-h | true'), { status: 0, stderr: '' });
});

test('a full disk below the output is an error, and one line', { skip }, () => {
  const reason = "can't write all of the output (ENOSPC); free space on its disk";
  const leto = run(letoFile, `-h > ${fullDisk}`);
  assert.deepEqual(leto, { status: 1, stderr: `leto: ${reason}\n` });
  const cluster = run(programFile, `-h > ${fullDisk}`);
  assert.deepEqual(cluster, { status: 1, stderr: `leto-cluster: ${reason}\n` });
});

test('a mistake has its exit code also when nobody can be told about it', { skip }, () => {
  assert.equal(run(letoFile, `-nonsense 2> ${fullDisk}`).status, 2);
  assert.equal(run(programFile, `nonsense 2> ${fullDisk}`).status, 2);
});

test('a cluster goes on when the disk with its log is full', { skip }, async (t) => {
  const program = Program.create(t);
  const readyFile = join(program.home, 'ready.json');
  const args = ['up', '--headless', '-p', `${await reservePorts(3)}`, '--ready-file', readyFile];
  const log = openSync(fullDisk, 'w');
  const child = spawn(process.execPath, [programFile, ...args], {
    env: program.env,
    stdio: ['ignore', log, log],
  });
  const ended = new Promise((resolve) => endWithTest(t, child).once('exit', resolve));
  await Promise.race([fileAppears(readyFile), ended]);
  assert.equal(child.exitCode, null);
  assert.equal((await program.run('status')).code, 0);
  child.kill('SIGTERM');
  await ended;
});
