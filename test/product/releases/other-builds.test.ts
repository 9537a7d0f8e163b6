/**
 * How this build handles the clusters of other builds: their control socket (faked here), their
 * home.json and their cluster.json. control-socket.slow.test.ts uses the real programs.
 */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { planCluster } from '../../../src/core/control/index.ts';
import { openClusterFolder } from '../../../src/engines/cluster/data/cluster-folder.ts';
import {
  ControlClient,
  ControlServer,
  deleteClusterData,
  readHomeRecord,
  stoppedDataDirOf,
} from '../../../src/engines/cluster/index.ts';
import {
  ownVersions,
  toMessageConnection,
} from '../../../src/engines/cluster/socket/control-protocol.ts';
import { socketPath, writeHomeRecord } from '../../../src/engines/cluster/socket/home.ts';
import { listenLocally } from '../../../src/node/platform/index.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { fixtureText, newerError } from './format-fixtures.ts';

const name = 'default';

/**
 * Points LETO_CLUSTER_HOME, the folder in which clusters are registered, at `home`. Returns the path of the test
 * cluster's home.json there.
 */
function setHome(home: string): string {
  process.env.LETO_CLUSTER_HOME = home;
  const folder = dirname(socketPath(name));
  mkdirSync(folder, { recursive: true });
  return join(folder, 'home.json');
}

/** Serves a control socket with these methods and `down`. Returns a list that records the calls. */
async function fakeCluster(t: TestContext, answers: Record<string, unknown>): Promise<string[]> {
  const called: string[] = [];
  const server = endWithTest(t, createServer());
  const stop = await listenLocally(server, socketPath(name), (socket) => {
    const connection = toMessageConnection(socket.on('error', () => {}));
    for (const [method, answer] of Object.entries(answers)) {
      connection.onRequest(method, () => {
        called.push(method);
        return answer;
      });
    }
    connection.onRequest('down', () => {
      stop?.();
      socket.destroy();
    });
    connection.listen();
  });
  assert.ok(stop, 'the name is free');
  return called;
}

/** Returns a data folder with one node and this cluster.json. */
function dataWith(t: TestContext, record: string): string {
  const dataDir = join(temporaryFolder(t), 'data');
  mkdirSync(join(dataDir, 'n1'), { recursive: true });
  writeFileSync(join(dataDir, 'cluster.json'), record);
  return dataDir;
}

const kill = { type: 'kill', target: 'n1' } as const;

test('a cluster of any other version gets no request but `versions` and `down`', async (t) => {
  for (const [answers, starter] of [
    [{}, 'an older leto-cluster'],
    [{ versions: [2] }, 'an older leto-cluster'],
    [{ versions: [ownVersions[0], '99.0.1'] }, 'leto-cluster 99.0.1'],
  ] as const) {
    setHome(temporaryFolder(t));
    const called = await fakeCluster(t, { ...answers, status: null, dispatch: null });
    const client = await endWithTest(t, ControlClient.connect(name));
    const message = new RegExp(`started by ${starter}; .*restart the cluster: leto-cluster down, `);
    for (const request of [
      () => client.dispatch(kill),
      () => client.status(),
      () => client.watch(),
    ])
      await assert.rejects(request, { code: 'LETO_DATA_FOREIGN', message });
    assert.deepEqual(called, Object.keys(answers));
    await client.down();
  }
});

test('a cluster started by a newer build rejects commands and names its version, but can be listed and destroyed', async (t) => {
  const program = Program.create(t);
  const homeFile = setHome(program.env.LETO_CLUSTER_HOME ?? '');
  const dataDir = dataWith(t, '{"formatVersion":99,"nodes":["n1"],"former":[]}');
  writeFileSync(homeFile, JSON.stringify({ formatVersion: 99, dataDir, isTemporary: false }));
  const called = await fakeCluster(t, {
    versions: [99, '9.0.0'],
    status: 'other',
    dispatch: 'other',
  });
  const { code, stderr } = await program.run('kill', 'n1');
  assert.equal(code, 1);
  assert.match(
    stderr,
    /^leto-cluster: .* by leto-cluster 9\.0\.0; use that version, or restart.*\n$/,
  );
  assert.deepEqual(JSON.parse((await program.run('ps', '--json')).stdout), [
    { name, state: 'running', nodes: null, leader: null, port: null, dataDir },
  ]);
  assert.equal((await program.run('destroy')).code, 0);
  assert.deepEqual([existsSync(dataDir), existsSync(homeFile)], [false, false]);
  assert.deepEqual(new Set(called), new Set(['versions']));
});

test('home.json and cluster.json from releases 7d4de23 and eeee35a can still be read', async (t) => {
  for (const commit of ['7d4de23', 'eeee35a']) {
    writeFileSync(setHome(temporaryFolder(t)), fixtureText(commit, 'home.json'));
    assert.equal(stoppedDataDirOf(await readHomeRecord(name)), '/tmp/leto-demo');
    const dataDir = dataWith(t, fixtureText(commit, 'cluster.json'));
    const { ids, isComplete } = await endWithTest(t, openClusterFolder(planCluster({ dataDir })));
    assert.deepEqual([ids, isComplete], [['n1'], true]);
  }
});

test('a starting cluster refuses to overwrite its metadata file, home.json, if the file has a newer format version', async (t) => {
  const file = setHome(temporaryFolder(t));
  await writeHomeRecord(name, { pid: 1, dataDir: 'data', isTemporary: false });
  const newer = readFileSync(file, 'utf8').replace('"formatVersion":1', '"formatVersion":99');
  writeFileSync(file, newer);
  const claimed = ControlServer.claim(name, () => {});
  atEnd(t, () => claimed.then((server) => server.release(true)).catch(() => {}));
  await assert.rejects(claimed, newerError);
  assert.equal(readFileSync(file, 'utf8'), newer);
});

test("a cluster's data folder cannot be opened or deleted if its cluster.json has a newer format version", async (t) => {
  const record = '{"formatVersion":99,"nodes":[{"id":"n1"}],"former":[]}';
  const dataDir = dataWith(t, record);
  await assert.rejects(openClusterFolder(planCluster({ dataDir })), newerError);
  await assert.rejects(deleteClusterData(dataDir), newerError);
  assert.equal(readFileSync(join(dataDir, 'cluster.json'), 'utf8'), record);
});
