/** How a `leto` node finds out whether it is a member, and when it may join or leave. The other member is a fake. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { NamedCluster } from '../../../src/programs/cli/leto/named-cluster.ts';
import { OwnMembership } from '../../../src/programs/cli/leto/own-membership.ts';
import { planLeto } from '../../../src/programs/cli/leto/plan.ts';
import { report } from '../../core/control/fixtures.ts';
import { fakeRedis, n1, n2, skipPauses } from '../../engines/cluster/fakes.ts';
import { holdPort, reservePorts } from '../../helpers/ports.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

const without = {
  clusterId: 'c1',
  voters: ['n1'],
  learners: [],
  term: 2,
  lastLogIndex: 9,
  commitIndex: 9,
};
const asVoter = { ...without, voters: ['n1', 'n2'] };
const asLearner = { ...without, learners: ['n2'] };
const foreign = { ...without, clusterId: 'c2' };

/** Starts a member that gives these statuses in turn, and repeats the last. */
async function memberWith(t: TestContext, statuses: readonly object[], joinReply: unknown = 'OK') {
  const requests: string[] = [];
  const left = [...statuses];
  const { host, port } = await fakeRedis(t, (line) => {
    if (line === 'exists leto') return 0;
    requests.push(line.replace('raft ', ''));
    if (line !== 'raft status') return joinReply;
    return left.length > 1 ? left.shift() : left[0];
  });
  return { requests, member: { host, port, password: null, tls: null } };
}

interface Case {
  readonly title: string;
  readonly standing: 'voter' | 'joining';
  readonly mayJoin?: true;
  readonly hearsLeader?: true;
  readonly seconds?: number;
  readonly statuses: readonly object[];
  readonly joinReply?: Error;
  readonly requests: readonly string[];
  readonly says: RegExp;
}

const joining = 'join 127.0.0.1:7 n2';
const cases: readonly Case[] = [
  {
    title: 'a voter that hears a leader asks nobody',
    standing: 'voter',
    hearsLeader: true,
    statuses: [without],
    requests: [],
    says: /^$/,
  },
  {
    title: 'a removed node says so once, and does not join again',
    standing: 'voter',
    statuses: [without],
    requests: ['status'],
    says: /^n2 has left .*JOIN 127.0.0.1:7 n2 .*$/,
  },
  {
    title: 'a replaced node says so once, and does not finish the join of its successor',
    standing: 'joining',
    mayJoin: true,
    statuses: [{ ...asLearner, storeIds: { n2: 'other' } }],
    requests: Array(4).fill('status'),
    says: /^n2 has been replaced .*$/,
  },
  {
    title: 'a node finishes a join that the cluster has not seen',
    standing: 'joining',
    mayJoin: true,
    hearsLeader: true,
    statuses: [without],
    requests: ['status', joining],
    says: /^n2 is not a voter yet.*\nn2 has joined the cluster$/,
  },
  {
    title: 'a node that was listed as a voter does not undo a later LEAVE',
    standing: 'joining',
    mayJoin: true,
    statuses: [asVoter, without],
    requests: ['status', 'status'],
    says: /^n2 has joined.*\nn2 has left.*$/,
  },
  {
    title: 'a node that was listed as a learner does not undo a later LEAVE',
    standing: 'voter',
    mayJoin: true,
    statuses: [asLearner, without],
    requests: ['status', 'status'],
    says: /^n2 has left.*$/,
  },
  {
    title: 'a node that finds itself a learner waits once before it asks for its promotion',
    standing: 'voter',
    statuses: [asLearner, asLearner, asVoter],
    requests: ['status', 'status', joining, 'status'],
    says: /has joined the cluster$/,
  },
  {
    title: 'a join that was refused for good is not repeated',
    standing: 'joining',
    mayJoin: true,
    statuses: [without],
    joinReply: new Error('ERR full'),
    requests: ['status', joining, 'status'],
    says: /not joined yet: .*ERR full\nn2 hears from no leader/,
  },
  {
    title: 'a voter keeps quiet about five checks that fail',
    standing: 'voter',
    seconds: 6,
    statuses: [foreign],
    requests: Array(5).fill('status'),
    says: /^$/,
  },
  {
    title: 'a voter reports the sixth check that fails',
    standing: 'voter',
    seconds: 7,
    statuses: [foreign],
    requests: Array(6).fill('status'),
    says: /^n2 cannot confirm/,
  },
  {
    title: 'a node never joins through a member of another cluster, and says so once',
    standing: 'joining',
    mayJoin: true,
    statuses: [foreign],
    requests: Array(4).fill('status'),
    says: /^n2 cannot confirm .*another cluster$/,
  },
];

for (const { title, standing, mayJoin = false, seconds = 4, ...given } of cases) {
  test(title, async (t) => {
    const { member, requests } = await memberWith(t, given.statuses, given.joinReply);
    const stop = new AbortController();
    const pausesMs = skipPauses(t, (count) => count === seconds && stop.abort());
    const notices: string[] = [];
    const membership = new OwnMembership({
      id: n2,
      raft: { host: '127.0.0.1', port: 7 },
      clusterId: 'c1',
      storeId: 's2',
      standing,
      mayJoin,
      members: () => [member],
      notice: (text) => notices.push(text),
      signal: stop.signal,
    });
    membership.observe(report({ leader: given.hearsLeader ? n1 : null }));
    await membership.follow();
    assert.deepEqual(requests, given.requests);
    assert.match(notices.join('\n'), given.says);
    assert.deepEqual(pausesMs, Array(seconds).fill(1000));
  });
}

async function planWithoutData(t: TestContext) {
  const port = await reservePorts(2);
  const raftbind = `127.0.0.1:${port + 1}`;
  const flags = {
    id: 'n2',
    'cluster-id': 'c1',
    raftdir: join(temporaryFolder(t), 'n2'),
    listen: `:${port}`,
    raftbind,
  };
  return { plan: planLeto(new Map(Object.entries(flags))), raftbind };
}

test('a member that lost its data removes itself, and joins only once that removal is committed', async (t) => {
  const { plan, raftbind } = await planWithoutData(t);
  const pausesMs = skipPauses(t);
  const { member, requests } = await memberWith(t, [
    foreign,
    { ...asVoter, addresses: { n2: raftbind } },
    { ...without, lastLogIndex: 10 },
    { ...without, term: 3, lastLogIndex: 11, commitIndex: 10 },
    { ...without, term: 3, lastLogIndex: 12, commitIndex: 11 },
    without,
  ]);
  const cluster = new NamedCluster(plan, member, t.signal, () => {});
  await cluster.untilNoMember();
  assert.deepEqual(requests.splice(0), [
    'status',
    'status',
    'leave n2',
    'status',
    'status',
    'status',
  ]);
  assert.deepEqual(pausesMs, [50, 100, 200, 400]);
  assert.equal(existsSync(plan.folder), false);
  assert.deepEqual(
    [await cluster.askToJoin(() => true), await cluster.askToJoin(() => false)],
    [false, true],
  );
  assert.deepEqual(requests, ['status', `join ${raftbind} n2`]);
});

test('a node without data removes no member that has another address, or if it could not start itself', async (t) => {
  const { plan, raftbind } = await planWithoutData(t);
  const statuses = ['127.0.0.1:7', raftbind].map((address) => ({
    ...asVoter,
    addresses: { n2: address },
  }));
  const { member, requests } = await memberWith(t, statuses);
  const cluster = new NamedCluster(plan, member, t.signal, () => {});
  await assert.rejects(cluster.untilNoMember(), /n2 is already a member/);
  await holdPort(t, plan.listen.port);
  await assert.rejects(cluster.untilNoMember(), { code: 'LETO_PORT_TAKEN' });
  assert.deepEqual(requests, ['status', 'status']);
});
