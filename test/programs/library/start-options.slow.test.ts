/** What the options of a cluster change, both as flags of `up` and as options of `startCluster`. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import {
  type Cluster,
  connectCluster,
  type StartOptions,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { setVariable } from '../../engines/cluster/fakes.ts';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { TestClient } from '../../node/server/test-client.ts';

/** The same settings in both spellings. */
type Settings = readonly [flags: string, options: StartOptions];

const starts = {
  startCluster: (t: TestContext, [, options]: Settings) => endWithTest(t, startCluster(options)),
  up: async (t: TestContext, [flags]: Settings) => {
    const program = Program.create(t);
    const { code, stderr } = await program.run('up', '--detach', '-p', '0', ...flags.split(' '));
    assert.equal(code, 0, stderr);
    setVariable(t, 'LETO_CLUSTER_HOME', `${program.env.LETO_CLUSTER_HOME}`);
    return endWithTest(t, connectCluster());
  },
};

/** Adds an election timeout so long that the leader stays in office. */
function withoutElections(flags: string, options: StartOptions): Settings {
  return [
    `--election-timeout 50-60s ${flags}`,
    { electionTimeoutMs: [50_000, 60_000], ...options },
  ];
}

const dial = (t: TestContext, cluster: Cluster, id: string) =>
  TestClient.connect(t, cluster.node(id).port);

for (const [way, startAny] of Object.entries(starts)) {
  /** Starts a cluster that n1 leads. On a busy machine, another node may win the first election. */
  const start = async (t: TestContext, settings: Settings) => {
    const cluster = await startAny(t, settings);
    if ((await cluster.leader()).id !== 'n1') await cluster.transfer('n1');
    await cluster.waitForReady();
    return cluster;
  };

  test(`${way} opens the Raft, HTTP and primary ports that it is given, and can keep connections on a former leader`, async (t) => {
    const raftPort = await reservePorts(5);
    const [httpPort, primaryPort] = [raftPort + 2, raftPort + 4];
    const ports = { raftPort, httpPort, primaryPort };
    // Over TCP, the first request for a vote is lost if the peer does not listen yet. The start then takes a whole
    // election timeout, which must fit into the wait for a ready cluster.
    const cluster = await start(t, [
      `--nodes 2 --transport tcp --election-timeout 4-6s --raft-port ${raftPort} --http-port ${httpPort} --primary-port ${primaryPort} --keep-connections`,
      {
        nodes: 2,
        transport: 'tcp',
        electionTimeoutMs: [4000, 6000],
        ...ports,
        keepConnections: true,
      },
    ]);
    assert.deepEqual(
      cluster.status().nodes.map((node) => [node.raftPort, node.httpPort]),
      [0, 1].map((at) => [raftPort + at, httpPort + at]),
    );
    const client = await TestClient.connect(t, primaryPort);
    await client.check(['set a 1', '+OK']);
    await cluster.transfer('n2');
    await client.check(['set a 2', /^-READONLY/]);
  });

  test(`${way} makes followers forward the writes of ACL users over TCP`, async (t) => {
    const cluster = await start(t, [
      '--transport tcp --raft-port 0 --election-timeout 4-6s --follower proxy',
      { transport: 'tcp', raftPort: 0, electionTimeoutMs: [4000, 6000], follower: 'proxy' },
    ]);
    for (const [at, url] of cluster.urls.entries()) {
      const client = await TestClient.connect(t, Number(new URL(url).port));
      await client.check(
        ['acl setuser app on >s ~* +@all', '+OK'],
        ['auth app s', '+OK'],
        ['incr n', at + 1],
      );
    }
  });

  test(`${way} sets the memory limit, the master's name, the follower and read modes, and hides values`, async (t) => {
    const cluster = await start(
      t,
      withoutElections(
        '--max-memory 10kb --master-name shop --follower moved --reads local --hide-values',
        {
          maxMemoryBytes: 10_240,
          masterName: 'shop',
          follower: 'moved',
          reads: 'local',
          hideValues: true,
        },
      ),
    );
    const [leader, follower] = [await dial(t, cluster, 'n1'), await dial(t, cluster, 'n2')];
    await leader.check(['set a secret', '+OK']);
    const { command = '' } = (await cluster.node('n1').log()).at(-1) ?? {};
    assert.match(command, /^SET a(?!.*secret)/);
    await follower.check(['set a 2', /^-MOVED /]);
    assert.match(`${await leader.ask('sentinel masters')}`, /^name,shop,/);
    await leader.ask(`set large ${'x'.repeat(20_000)}`);
    await leader.check([`set larger ${'x'.repeat(20_000)}`, /^-OOM /]);
    await cluster.isolate('n1');
    await leader.check(['get a', 'secret']);
  });

  test(`${way} sets the heartbeat and the election timeout, and can make followers campaign without PreVote as soon as the leader dies`, async (t) => {
    const cluster = await start(
      t,
      withoutElections('--heartbeat 2s --failover fast --no-pre-vote', {
        heartbeatMs: 2000,
        failover: 'fast',
        preVote: false,
      }),
    );
    const timer = cluster.view().nodes[1]?.report?.electionTimer;
    assert.ok(Number(timer?.timeoutMs) >= 50_000, JSON.stringify(timer));
    const leader = await dial(t, cluster, 'n1');
    await until(async () => /lag=[1-9]/.test(`${await leader.ask('info replication')}`));
    const earlier = cluster.view().events.length;
    const hasEvent = (name: string) =>
      cluster
        .view()
        .events.slice(earlier)
        .some(({ event }) => event === name);
    await cluster.kill('n1');
    // No election timer can expire within this wait.
    await cluster.waitFor(() => hasEvent('becameCandidate'), 30_000);
    assert.equal(hasEvent('becamePreCandidate'), false);
  });

  test(`${way} keeps lease reads with the preset, whose fast failover would turn them off`, async (t) => {
    const cluster = await start(
      t,
      withoutElections('--preset managed-redis --reads lease', { reads: 'lease' }),
    );
    const leader = await dial(t, cluster, 'n1');
    await leader.check(['set a 1', '+OK']);
    await cluster.isolate('n1');
    await leader.check(['get a', '1']);
  });

  test(`${way} can start with slowed time, record the run, and let a leader go on without a majority`, async (t) => {
    const record = join(temporaryFolder(t), 'run.jsonl');
    const cluster = await start(t, [
      `--nodes 2 --election-timeout 1-2s --speed 0.5 --no-check-quorum --record ${record}`,
      { nodes: 2, electionTimeoutMs: [1000, 2000], speed: 0.5, checkQuorum: false, record },
    ]);
    assert.equal(cluster.status().speed, 0.5);
    await cluster.speed(1);
    await cluster.cut('n1', 'n2');
    const leader = await dial(t, cluster, (await cluster.leader()).id);
    // With CheckQuorum, it would step down before it gives up on its follower.
    await until(async () => {
      const info = await leader.info('info replication');
      return info.role === 'master' && info.connected_slaves === 0;
    });
    await until(() => readFileSync(record, 'utf8').includes('linkChanged'));
  });
}

test('close() stops the nodes, and with `force` kills them', async (t) => {
  for (const force of [false, true]) {
    const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
    await cluster.close({ force });
    const last = cluster.view().events.findLast(({ node }) => node === 'n1');
    assert.equal(last?.event, force ? 'killed' : 'stopped');
  }
});
