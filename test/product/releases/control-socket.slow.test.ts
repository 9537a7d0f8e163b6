/**
 * Runs every subcommand that needs a running cluster, mixing this build with the real programs of
 * each release.
 */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { ControlClient } from '../../../src/engines/cluster/index.ts';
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

async function programOf(commit: string | null): Promise<string> {
  return commit === null ? programFile : join(await releaseBuild(commit), 'bin', 'leto-cluster.js');
}

/**
 * Starts a cluster with the CLI of the commit `cluster`, to be controlled with the CLI of the commit `client`. Null
 * stands for the current build.
 */
async function upWith(t: TestContext, cluster: string | null, client: string | null) {
  const [clusterFile, clientFile] = [await programOf(cluster), await programOf(client)];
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
  const up = async () => {
    const { code, stderr } = await start(clusterFile, `up -d ${flags}`);
    assert.equal(code, 0, stderr);
  };
  await up();
  process.env.LETO_CLUSTER_HOME = env.LETO_CLUSTER_HOME;
  return { up, run: (line: string) => start(clientFile, line), dataDir: join(cwd, 'data') };
}

type Pair = Awaited<ReturnType<typeof upWith>>;

async function assertListsStopsAndDestroys({ up, run, dataDir }: Pair): Promise<void> {
  assert.match((await run('ps')).stdout, /default +running +3 /);
  assert.equal((await run('down')).stdout, 'stopped default\n');
  assert.match((await run('ps')).stdout, /default +stopped/);
  await up();
  assert.equal((await run('destroy')).code, 0);
  assert.equal(existsSync(dataDir), false);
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

test('if the running cluster was started by release 7d4de23, subcommands fail with a one-line error that says to restart the cluster', async (t) => {
  const pair = await upWith(t, '7d4de23', null);
  for (const line of [...verbLines, 'attach --web', 'events -f', 'logs n1 -f']) {
    const { code, stdout, stderr } = await pair.run(line.replace('<message>', '1'));
    assert.deepEqual([code, stdout], [1, ''], line);
    assert.match(stderr, /^leto-cluster: .* older leto-cluster; restart the cluster: .*\n$/, line);
  }
  await assertListsStopsAndDestroys(pair);
});

for (const [cluster, client] of [
  ['eeee35a', null],
  [null, 'eeee35a'],
  ['e392ced', null],
  [null, 'e392ced'],
  ['f3c0a47', null],
  [null, 'f3c0a47'],
  ['1bd065a', null],
  [null, '1bd065a'],
  ['79c388d', null],
  [null, '79c388d'],
  ['351d965', null],
  [null, '351d965'],
  ['03b5fc3', null],
  [null, '03b5fc3'],
] as const) {
  test(`the CLI of ${client ? `release ${client}` : 'this build'} controls a cluster started by ${cluster ? `release ${cluster}` : 'this build'}`, async (t) => {
    const pair = await upWith(t, cluster, client);
    for (const line of verbLines) {
      const number = line.includes('<message>') ? await heldMessage(t) : 0;
      const { code, stdout, stderr } = await pair.run(line.replace('<message>', String(number)));
      assert.equal(code, 0, `${line}: ${stderr}`);
      assert.doesNotMatch(stdout, /undefined|NaN/, line);
    }
    await assertListsStopsAndDestroys(pair);
  });
}
