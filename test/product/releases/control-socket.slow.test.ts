/** What the subcommands and the library do with a running cluster, if this version or another one has started it. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ControlClient } from '../../../src/engines/cluster/index.ts';
import { connectCluster, startCluster } from '../../../src/programs/library/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program, programFile } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { releaseBuild } from './release-build.ts';

/** The subcommands to run. They are ordered so that each one succeeds whichever node is the leader at the start. */
const verbLines = [
  'status',
  'events',
  'log n1',
  'logs n1',
  'why',
  'why 1',
  'record run.jsonl',
  'backup monday.leto',
  'check --attach --seconds 1 --faults none',
  'snapshot all',
  'add --learner',
  'promote n4',
  'transfer n4',
  'remove n3',
  'disk n1 slow 1',
  'undo',
  'link n1 n2 --delay 1',
  'cut n1 n2',
  'isolate n1',
  'partition n1 n2,n4',
  'heal',
  'pause n1',
  'resume n1',
  'kill n1',
  'restart n1',
  'stop n1',
  'restart all',
  'speed 0',
  'step',
  'timeout n2',
  'delay <message>',
  'lose <message>',
  'run n2',
  'align',
  'record --stop',
];

/** Starts a cluster with the CLI in the file `starter`, to be controlled with this build. */
async function upWith(t: TestContext, starter: string) {
  const { env, home: cwd } = Program.create(t);
  const start = (file: string, line: string) => {
    return new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
      const args = [file, ...line.split(' ')];
      endWithTest(
        t,
        execFile(process.execPath, args, { env, cwd }, (error, stdout, stderr) =>
          resolve({ code: error ? error.code : 0, stdout, stderr }),
        ),
      );
    });
  };
  const port = await reservePorts(4);
  const flags = `--port ${port} --data-dir data --election-timeout 2000-3000 --wait-timeout 120`;
  const up = async (file: string) => {
    const { code, stderr } = await start(file, `up -d ${flags}`);
    assert.equal(code, 0, stderr);
  };
  await up(starter);
  process.env.LETO_CLUSTER_HOME = env.LETO_CLUSTER_HOME;
  return { up, run: (line: string) => start(programFile, line), dataDir: join(cwd, 'data') };
}

/**
 * While the cluster's clock is stopped, steps until a message is waiting for delivery, and returns that message's
 * number.
 */
async function heldMessage(t: TestContext): Promise<number> {
  const client = await endWithTest(t, ControlClient.connect('default'));
  for (;;) {
    const message = (await client.watch()).view().held.find((event) => event.type === 'message');
    if (message) {
      client.close();
      return message.number;
    }
    await client.dispatch({ type: 'step', count: 1 });
  }
}

test('a cluster of 0.7.0 is listed and keeps its data locked, but must be restarted before it is used', async (t) => {
  const starter = join(await releaseBuild('03b5fc3'), 'bin', 'leto-cluster.js');
  const { up, run, dataDir } = await upWith(t, starter);
  const advice = /older leto-cluster; .*restart the cluster: .* down, then up .*\n?$/;
  for (const line of [...verbLines, 'attach --web', 'events -f', 'logs n1 -f']) {
    const { code, stdout, stderr } = await run(line.replace('<message>', '1'));
    assert.deepEqual([code, stdout, stderr.split('\n').length], [1, '', 2], line);
    assert.match(stderr, advice, line);
  }
  await assert.rejects(connectCluster(), { code: 'LETO_DATA_FOREIGN', message: advice });
  await assert.rejects(endWithTest(t, startCluster({ dataDir })), { code: 'LETO_DATA_LOCKED' });
  const { code, stdout, stderr } = await run('ps');
  assert.equal(code, 0);
  assert.match(stdout, /default +running .*data\n/);
  assert.match(stderr, advice);
  assert.equal((await run('down')).stdout, 'stopped default\n');
  await up(programFile);
  assert.match((await run('ps')).stdout, /default +running +3 /);
});

test('every subcommand works on a cluster of this version', async (t) => {
  const { run, dataDir } = await upWith(t, programFile);
  for (const line of verbLines) {
    const number = line.includes('<message>') ? await heldMessage(t) : 0;
    const { code, stdout, stderr } = await run(line.replace('<message>', String(number)));
    assert.equal(code, 0, `${line}: ${stderr}`);
    assert.doesNotMatch(stdout, /undefined|NaN/, line);
  }
  assert.equal((await run('destroy')).code, 0);
  assert.equal(existsSync(dataDir), false);
});
