/**
 * Under a low open-file limit, clients must not use up the descriptors that disks and peers need.
 */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type TestContext, test } from 'node:test';
import type { Status } from '../../../src/core/control/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';

const openFilesMax = 256;
const clientCount = 600;
const refusal = '-ERR max number of clients reached\r\n';

async function upWithFewFiles(program: Program, t: TestContext, ...args: string[]): Promise<void> {
  const command = `ulimit -n ${openFilesMax} && exec "$0" "$@"`;
  const words = ['-c', command, process.execPath, programFile, 'up', '-d', ...args];
  const child = endWithTest(t, spawn('sh', words, { env: program.env, stdio: 'ignore' }));
  assert.deepEqual(await once(child, 'close'), [0, null]);
}

async function statusOf(program: Program): Promise<Status> {
  return JSON.parse((await program.run('status', '--json')).stdout);
}

/** Connects, sends PING and resolves with the first reply. The connection stays open. */
async function firstAnswer(port: number, t: TestContext): Promise<string> {
  const socket = endWithTest(t, connect({ host: '127.0.0.1', port }));
  socket.on('error', () => {});
  socket.write(encodeRequest(['ping']));
  let answer = '';
  socket.on('data', (chunk) => {
    answer += chunk.toString('latin1');
  });
  await Promise.race([once(socket, 'data'), once(socket, 'close')]);
  return answer;
}

test('clients beyond the open-file limit are refused, and nodes keep running and can restart', async (t) => {
  const program = Program.create(t);
  const port = await reservePorts(3);
  await upWithFewFiles(program, t, '--port', `${port}`, ...steadyFlags);
  const before = await statusOf(program);
  const answers = await Promise.all(
    Array.from({ length: clientCount }, (_, at) => firstAnswer(port + (at % 3), t)),
  );
  const served = answers.filter((answer) => answer === '+PONG\r\n').length;
  assert.ok(served > 50, `${served} clients were served`);
  assert.ok(answers.includes(refusal), 'no client was refused');
  const others = answers.filter((answer) => !['+PONG\r\n', refusal, ''].includes(answer));
  assert.deepEqual(others, []);
  const follower = before.nodes.find(({ id }) => id !== before.leader)?.id ?? '';
  assert.equal((await program.run('kill', follower)).code, 0);
  assert.equal((await program.run('restart', follower)).code, 0);
  const after = await statusOf(program);
  assert.equal(after.term, before.term);
  assert.deepEqual(
    after.nodes.map(({ state }) => state),
    ['running', 'running', 'running'],
  );
});

test(`a nine-node cluster with a data folder accepts writes under a limit of ${openFilesMax} open files`, async (t) => {
  const dataDir = temporaryFolder(t);
  const program = Program.create(t);
  const port = await reservePorts(9);
  const cluster = ['--nodes', '9', '--data-dir', dataDir, '--port', `${port}`];
  await upWithFewFiles(program, t, ...cluster, ...steadyFlags);
  assert.equal((await statusOf(program)).ready, true);
  assert.equal((await program.run('send', 'leader', 'set', 'a', '1')).code, 0);
});
