/** How the programs behave when their output goes to a closed pipe or a full disk. */

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { reservePorts } from '../../helpers/ports.ts';
import { fileAppears, Program, programFile } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';

const letoFile = fileURLToPath(new URL('../../../bin/leto.js', import.meta.url));
const fullDisk = '/dev/full';
const skip = existsSync(fullDisk) ? false : 'this system has no /dev/full';

/** Runs a program in a shell, with `rest` after its name; the exit code is that of the program. */
function run(file: string, rest: string) {
  const line = `set -o pipefail; "${process.execPath}" "${file}" ${rest}`;
  const { status, stderr } = spawnSync('bash', ['-c', line], { encoding: 'utf8' });
  return { status, stderr };
}

test('leto and leto-cluster exit with code 0 when their stdout pipe is closed early', () => {
  assert.deepEqual(run(letoFile, '-h | true'), { status: 0, stderr: '' });
  assert.deepEqual(run(programFile, '-h | true'), { status: 0, stderr: '' });
});

test('the programs exit with code 1 and a one-line error when stdout is on a full disk', {
  skip,
}, () => {
  const reason = "can't write all of the output (ENOSPC); free space on its disk";
  const leto = run(letoFile, `-h > ${fullDisk}`);
  assert.deepEqual(leto, { status: 1, stderr: `leto: ${reason}\n` });
  const cluster = run(programFile, `-h > ${fullDisk}`);
  assert.deepEqual(cluster, { status: 1, stderr: `leto-cluster: ${reason}\n` });
});

test('a usage error exits with code 2 even when stderr cannot be written', { skip }, () => {
  assert.equal(run(letoFile, `-nonsense 2> ${fullDisk}`).status, 2);
  assert.equal(run(programFile, `nonsense 2> ${fullDisk}`).status, 2);
});

test('a cluster keeps running when its output goes to a full disk', { skip }, async (t) => {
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
