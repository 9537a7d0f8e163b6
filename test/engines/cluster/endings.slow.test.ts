/** Tests that a failed start, a stop and a close come to an end, and lose nothing, when a disk or a client is in the way. */

import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import files from 'node:fs/promises';
import { createRequire } from 'node:module';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import { LetoError } from '../../../src/core/base/index.ts';
import {
  type AdminCommand,
  type NodeSettings,
  planCluster,
} from '../../../src/core/control/index.ts';
import {
  ClusterFolder,
  openClusterFolder,
} from '../../../src/engines/cluster/data/cluster-folder.ts';
import { Board, DiskHandle, LocalCluster } from '../../../src/engines/cluster/index.ts';
import { KeptConnections } from '../../../src/engines/cluster/primary/kept-connections.ts';
import { drainMsMax } from '../../../src/engines/cluster/primary/leader-connection.ts';
import { ControlServer } from '../../../src/engines/cluster/socket/control-server.ts';
import {
  makeClusterHome,
  readHomeRecord,
  socketPath,
  writeHomeRecord,
} from '../../../src/engines/cluster/socket/home.ts';
import { DiskThread } from '../../../src/engines/cluster/threads/disk-thread.ts';
import {
  Incarnation,
  type IncarnationResources,
} from '../../../src/engines/cluster/threads/incarnation.ts';
import { listen } from '../../../src/node/platform/index.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { watchTimers } from '../../node/runtime/stopped-time.ts';
import { n2, replaceBuiltIn, setVariable, stub } from './fakes.ts';
import { write } from './fault-cluster.ts';

const anyPort = { host: '127.0.0.1', port: 0, flag: '--port' };

test('the folder is synced after cluster.json is replaced, so that a power loss cannot bring back the old one', {
  skip: process.platform === 'win32' && 'Windows cannot sync a folder',
}, async (t) => {
  const dataDir = temporaryFolder(t);
  const folder = await endWithTest(t, openClusterFolder(planCluster({ dataDir })));
  const { open } = files;
  let synced = '{}';
  replaceBuiltIn(t, files, 'open', async (...args: Parameters<typeof open>) => {
    const handle = await open(...args);
    if (args[0] !== folder.path) return handle;
    const sync = async () => {
      synced = readFileSync(join(dataDir, 'cluster.json'), 'utf8');
    };
    return Object.assign(handle, { sync });
  });
  await folder.removeNode(n2);
  assert.deepEqual(JSON.parse(synced).former, [n2]);
});

test('a request to a node whose thread has just ended is answered with nothing, and does not wait', async (t) => {
  const { port1: disk } = endWithTest(t, new MessageChannel());
  const pool = Object.assign(new EventEmitter(), { run: async () => {} });
  const clock = { setHung: () => {} };
  const memories = { counters: {}, rows: {}, ledger: {} };
  const resources = stub<IncarnationResources>({
    pool,
    clock,
    worker: new URL('file:///'),
    ...memories,
  });
  const incarnation = new Incarnation(resources, stub<NodeSettings>({}), disk, () => {});
  await incarnation.death;
  assert.equal(await incarnation.ask({ type: 'log', node: 'n1', from: 1, to: 1 }), null);
  assert.equal(await incarnation.admin(stub<AdminCommand>({})), null);
  assert.equal(await incarnation.restoreDefaultUser(), false);
  await incarnation.drainClients();
});

test('a failed start deletes its new folder, even if it lacks the descriptors to check that folder', async (t) => {
  const dataDir = join(temporaryFolder(t), 'new');
  const folder = await endWithTest(t, openClusterFolder(planCluster({ dataDir })));
  const shortage = new LetoError('LETO_DATA_UNWRITABLE', 'too many open files');
  t.mock.method(folder, 'checkInPlace', () => Promise.reject(shortage));
  await folder.discardIfNew();
  assert.equal(existsSync(dataDir), false);
});

test('a failed start reports its own cause, even if its cleanup fails too', async (t) => {
  const port = await listen(endWithTest(t, createServer()), anyPort);
  t.mock.method(ClusterFolder.prototype, 'discardIfNew', async () =>
    assert.fail('the folder is busy'),
  );
  await assert.rejects(endWithTest(t, LocalCluster.start({ nodes: 1, port })), {
    code: 'LETO_PORT_TAKEN',
  });
});

test('a node with a long log does not wait for a snapshot when it stops during a disk fault', async (t) => {
  await using cluster = await startCluster({ nodes: 1, port: 0, dataDir: temporaryFolder(t) });
  await cluster.waitForReady();
  await write(cluster, 'n1', 'key', 'x'.repeat(2 ** 20));
  await cluster.disk('n1', { type: 'slow', delayMs: 1 });
  for (const type of ['stop', 'restart'] as const) await cluster[type]('n1');
  await cluster.waitForReady();
  assert.equal(cluster.view().nodes[0]?.report?.snapshotIndex, 0);
});

test('the end of a node waits at most 5 s for a disk that hangs', async (t) => {
  const { port1: port } = endWithTest(t, new MessageChannel());
  t.mock.method(DiskThread, 'open', () => ({ port, threadEnd: new Promise(() => {}) }));
  const timers = watchTimers(t, 5000);
  const ended = new DiskHandle(stub({}), stub({})).nodeEnded();
  timers.fire(5000);
  await ended;
});

test('a former leader answers what it has received before a kept connection to it is closed', async (t) => {
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.on('error', () => {});
    socket.resume().once('end', () => socket.end('+OK\r\n'));
  });
  const respPort = await listen(endWithTest(t, server), anyPort);
  const kept = new KeptConnections(endWithTest(t, new Board(clusterView())), null, null);
  const socket = endWithTest(t, kept.connect(nodeView('n2', { host: anyPort.host, respPort })));
  await once(socket, 'connect');
  let received = '';
  socket.on('data', (chunk) => {
    received += chunk;
  });
  socket.write('SET a 1\r\n');
  watchTimers(t, drainMsMax);
  await kept.closeLeftBehind();
  assert.equal(received, '+OK\r\n');
});

test('a cluster loads the code for its control socket before any request, because an upgrade may replace the files', async (t) => {
  setVariable(t, 'LETO_CLUSTER_HOME', temporaryFolder(t));
  const server = await ControlServer.claim('shop', () => {});
  atEnd(t, () => server.release(false));
  await server.serve(stub<LocalCluster>({ dataDir: temporaryFolder(t), isTemporary: true }));
  const loaded = Object.keys(createRequire(import.meta.url).cache);
  assert.ok(loaded.some((path) => path.includes('vscode-jsonrpc')));
});

test("a test's cluster leaves the record of a stopped cluster with its name alone, because it may never release it", async (t) => {
  setVariable(t, 'LETO_CLUSTER_HOME', temporaryFolder(t));
  await makeClusterHome('shop');
  await writeHomeRecord('shop', { pid: 1, dataDir: temporaryFolder(t), isTemporary: false });
  const before = await readHomeRecord('shop');
  const server = await ControlServer.claim('shop', () => {});
  atEnd(t, () => server.release(false));
  await server.giveToTest();
  await server.serve(stub<LocalCluster>({ dataDir: temporaryFolder(t), isTemporary: true }));
  assert.deepEqual(await readHomeRecord('shop'), before);
});

test('a cluster closes although a client of its control socket never closes its end', {
  timeout: 50_000,
}, async (t) => {
  setVariable(t, 'LETO_CLUSTER_HOME', temporaryFolder(t));
  const server = await ControlServer.claim('shop', () => {});
  const client = endWithTest(t, connect({ path: socketPath('shop'), allowHalfOpen: true }));
  await once(
    client.on('error', () => {}),
    'connect',
  );
  // The server accepts the connection in the next turn at the latest.
  await nextTurn();
  await nextTurn();
  await server.release(false);
});
