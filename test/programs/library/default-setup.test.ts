/** What `startCluster` plans by default, and what each option changes about that. No node is started. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import {
  type ClusterOptions,
  type ClusterPlan,
  type LessonOption,
  planCluster,
} from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { type StartOptions, startCluster } from '../../../src/programs/library/index.ts';
import { endWithTest } from '../../helpers/resources.ts';

async function planOf(t: TestContext, options: StartOptions): Promise<ClusterPlan> {
  const planned = new Error('planned');
  const plans: ClusterPlan[] = [];
  const plan = async (given: ClusterOptions) => {
    plans.push(planCluster(given));
    throw planned;
  };
  t.mock.method(LocalCluster, 'start', plan, { times: 1 });
  await endWithTest(t, startCluster(options)).catch((error) => {
    if (error !== planned) throw error;
  });
  return plans[0] ?? assert.fail('nothing was planned');
}

const managed = planCluster({ preset: 'managed-redis', port: 0 });
const tls = { cert: 'a', key: 'b', ca: 'c' };

type Case = readonly [given: StartOptions, changes: Partial<Record<keyof ClusterPlan, unknown>>];

/** For each option, all that it changes in the plan. The type demands a row for a new option. */
const cases: Record<Exclude<keyof ClusterOptions, LessonOption>, readonly Case[]> = {
  preset: [[{ preset: 'managed-redis' }, {}]],
  name: [[{ name: 'a' }, { name: 'a' }]],
  engine: [[{ engine: 'sentinel' }, { engine: 'sentinel', flush: true }]],
  nodes: [[{ nodes: 1 }, { ids: ['n1'], isSizeGiven: true }]],
  port: [[{ port: 7000 }, { port: 7000 }]],
  raftPort: [
    [
      { transport: 'tcp', raftPort: 7000 },
      { transport: 'tcp', raftPort: 7000 },
    ],
  ],
  httpPort: [[{ httpPort: 0 }, { httpPort: 0 }]],
  primaryPort: [[{ primaryPort: 7000 }, { primaryPort: 7000 }]],
  keepConnections: [[{ keepConnections: false }, { keepConnections: false }]],
  transport: [[{ transport: 'tcp' }, { transport: 'tcp' }]],
  dataDir: [[{ dataDir: 'data' }, { dataDir: 'data', flush: true }]],
  flush: [[{ flush: true }, { flush: true }]],
  appendfsync: [[{ engine: 'sentinel', appendfsync: 'no' }, { engine: 'sentinel' }]],
  follower: (['error', 'moved', 'proxy'] as const).map((follower) => [{ follower }, { follower }]),
  masterName: [[{ masterName: 'shop' }, { masterName: 'shop' }]],
  notifyKeyspaceEvents: [[{ notifyKeyspaceEvents: 'Ex' }, { notifyKeyspaceEvents: 'Ex' }]],
  reads: [
    [{ reads: 'local' }, { reads: 'local' }],
    [{ reads: 'lease' }, { reads: 'lease', fastFailover: false }],
    [{ reads: 'lease', failover: 'fast' }, { reads: 'lease' }],
  ],
  electionTimeoutMs: [
    [{ electionTimeoutMs: [150, 300] }, { electionTimeoutMsMin: 150, electionTimeoutMsMax: 300 }],
  ],
  heartbeatMs: [[{ heartbeatMs: 500 }, { heartbeatIntervalMs: 500 }]],
  failover: [[{ failover: 'timeout' }, { fastFailover: false }]],
  preVote: [[{ preVote: false }, { preVote: false }]],
  checkQuorum: [[{ checkQuorum: false }, { checkQuorum: false }]],
  maxMemoryBytes: [[{ maxMemoryBytes: 1024 }, { maxMemoryBytes: 1024 }]],
  speed: [[{ speed: 0 }, { speed: 0 }]],
  password: [
    [{ password: 'sesame' }, { password: 'sesame' }],
    [{ password: false }, { asksForNoPassword: true }],
  ],
  tls: [[{ tls }, { tls }]],
  hideValues: [[{ hideValues: true }, { hideValues: true }]],
  record: [[{ record: 'run.jsonl' }, { record: 'run.jsonl' }]],
};

test('startCluster() plans the preset managed-redis on free ports, also if options are undefined', async (t) => {
  assert.deepEqual(await planOf(t, {}), managed);
  assert.deepEqual(await planOf(t, { preset: undefined, port: undefined } as never), managed);
});

for (const [option, rows] of Object.entries(cases)) {
  test(`the option ${option} overrides the default, and leaves the rest of the preset`, async (t) => {
    for (const [given, changes] of rows)
      assert.deepEqual(await planOf(t, given), { ...managed, ...changes });
  });
}

test('the engine sentinel refuses a follower mode that would have no effect on it', async (t) => {
  await assert.rejects(planOf(t, { engine: 'sentinel', follower: 'error' }), {
    code: 'LETO_BAD_OPTION',
    message: 'the engine sentinel does not support `follower`; leave that option out',
  });
});
