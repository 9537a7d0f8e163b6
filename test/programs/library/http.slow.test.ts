/** The HTTP ports of a cluster's nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { leaderOf } from '../../../src/core/control/index.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { waitTimeoutMs } from '../../engines/cluster/fault-cluster.ts';
import { holdPort, reservePorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { ask } from '../../node/server/http-node.ts';

test('there is no HTTP unless it is asked for', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  assert.deepEqual(
    cluster.status().nodes.map(({ httpPort }) => httpPort),
    [null, null, null],
  );
});

test('HTTP ports are counted up from the first, and kept through restarts', async () => {
  const httpPort = await reservePorts(3);
  await using cluster = await startCluster({ ...steadyTiming, port: 0, httpPort });
  await cluster.waitForReady();
  const ports = () => cluster.status().nodes.map((node) => node.httpPort);
  assert.deepEqual(ports(), [httpPort, httpPort + 1, httpPort + 2]);
  await cluster.kill('n2');
  await cluster.restart('n2');
  assert.deepEqual(ports(), [httpPort, httpPort + 1, httpPort + 2]);
});

test("a node's GET /status agrees with cluster.status()", async () => {
  await using cluster = await startCluster({
    ...steadyTiming,
    nodes: 3,
    port: 0,
    httpPort: 0,
    transport: 'tcp',
  });
  await cluster.waitForReady();
  for (const known of cluster.status().nodes) {
    const { text } = await ask(known.httpPort ?? 0, 'GET /status');
    const told = JSON.parse(text);
    assert.deepEqual(Object.keys(told), Object.keys(known));
    const same = ['id', 'state', 'role', 'term', 'votedFor', 'leader', 'snapshotIndex', 'voter'];
    const where = ['respPort', 'raftPort', 'httpPort', 'dataDir'];
    for (const field of [...same, ...where] as (keyof typeof known)[]) {
      assert.equal(told[field], known[field], field);
    }
    assert.equal(told.peers.length, known.peers.length);
  }
});

test('an HTTP port that is taken is named, with the option that chooses another', async (t) => {
  const port = await holdPort(t, (await reservePorts(2)) + 1);
  const message = `port ${port} is in use by another program; choose another \`httpPort\``;
  const start = endWithTest(t, startCluster({ nodes: 2, port: 0, httpPort: port - 1 }));
  await assert.rejects(start, { code: 'LETO_PORT_TAKEN', message });
});

test('a leader that stops gracefully gives no HTTP client an uncertain answer', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0, httpPort: 0 });
  await cluster.waitForReady();
  const leader = leaderOf(cluster.view());
  const statuses: number[] = [];
  const writing = (async () => {
    for (;;) {
      const reply = await ask(leader?.httpPort ?? 0, 'PUT /db/a', 'x').catch(() => null);
      if (!reply) return;
      statuses.push(reply.status);
    }
  })();
  await cluster.waitFor(
    ({ nodes }) => nodes.every(({ report }) => (report?.lastApplied ?? 0) > 20),
    { timeoutMs: waitTimeoutMs, what: 'some writes' },
  );
  await cluster.stop('leader');
  await writing;
  assert.ok(statuses.length > 0);
  assert.deepEqual(
    statuses.filter((status) => status !== 200 && status !== 307),
    [],
  );
});
