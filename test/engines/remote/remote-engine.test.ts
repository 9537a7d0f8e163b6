/** What `attach --join` makes of the replies of `leto` processes. The members are fakes. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { NodeView, Observation } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { describeFailure } from '../../../src/engines/remote/member-connection.ts';
import { memberObservations, nodeObservations } from '../../../src/engines/remote/observations.ts';
import { attachToMembers } from '../../../src/engines/remote/remote-engine.ts';
import { nodeView } from '../../core/control/fixtures.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { eventually, fakeRedis, n1, n2, n3, reporting, skipPauses } from '../cluster/fakes.ts';

const access = { password: null, tls: null };
const position = {
  term: 2,
  lastLogIndex: 9,
  lastLogTerm: 2,
  commitIndex: 8,
  lastApplied: 7,
  firstLogIndex: 3,
  snapshotIndex: 2,
};

/** Starts a member of a cluster in which n1 leads n2. The test may change `status` and `replies`. */
async function member(t: TestContext, id: string) {
  const status = {
    id,
    clusterId: 'c1',
    role: id === 'n1' ? 'leader' : 'follower',
    leader: 'n1',
    votedFor: 'n2',
    voters: ['n1', 'n2'],
    ...position,
  };
  const replies: Record<string, unknown> = {
    'raft status': status,
    'info server': 'run_id:first\r\nuptime_in_seconds:3600\r\n',
    'info keyspace': 'db0:keys=3,expires=1\r\ndb4:keys=20,expires=0\r\n',
  };
  for (let index = 3; index <= 9; index += 1)
    replies[`raft log ${index} ${index}`] = [[index, index < 6 ? 1 : 2]];
  return { status, replies, ...(await fakeRedis(t, (line) => replies[line])) };
}

async function attached(t: TestContext) {
  const [leader, follower] = [await member(t, 'n1'), await member(t, 'n2')];
  follower.replies['raft leader'] = ['n1', `127.0.0.1:${leader.port}`];
  leader.replies['sentinel sentinels mymaster'] = [
    { name: 'n2', ip: '127.0.0.1', port: `${follower.port}` },
  ];
  const peers = [{ id: 'n2', mode: 'probe', nextIndex: 6, matchIndex: 4, unhealthy: 'behind' }];
  Object.assign(leader.status, { peers, unhealthy: 'slowDisk' });
  const pausesMs = skipPauses(t);
  const engine = await attachToMembers(follower, access);
  const cluster = endWithTest(t, new LocalCluster(engine));
  await eventually(() => cluster.view().nodes.every((node) => node.report?.logTerms.length));
  const told = (text: string) =>
    eventually(() => cluster.view().events.some((event) => event.text.includes(text)));
  return { cluster, leader, follower, peers, pausesMs, told };
}

test('all members are found through one of them, and shown as they describe themselves', async (t) => {
  const { cluster, leader, follower, peers, pausesMs } = await attached(t);
  const logTerms = [
    { from: 3, term: 1 },
    { from: 6, term: 2 },
  ];
  const common = { ...position, logTerms, votedFor: n2, voters: [n1, n2], keys: 23 };
  assert.deepEqual(
    cluster.view().nodes.map((node) => node.report),
    [
      reporting('n1', {
        ...common,
        peers,
        termStartIndex: 6,
        unhealthy: 'slowDisk',
        slowDisk: true,
      }).report,
      reporting('n2', common).report,
    ],
  );
  const portsAndHours = cluster
    .status()
    .nodes.map(({ respPort, uptimeMs }) => [respPort, Math.round(uptimeMs / 3_600_000)]);
  assert.deepEqual(portsAndHours, [
    [leader.port, 1],
    [follower.port, 1],
  ]);
  assert.deepEqual(new Set(pausesMs), new Set([250]));
  assert.equal(cluster.view().events.length, 2);
});

test("a restart, a stranger at a member's address and a removal in the newest log are noticed", async (t) => {
  const { cluster, leader, follower, pausesMs, told } = await attached(t);
  leader.replies['info server'] = 'run_id:second\r\nuptime_in_seconds:0\r\n';
  await told('n1 has restarted');
  assert.ok((cluster.status().nodes[0]?.uptimeMs ?? 0) < 3_600_000);
  leader.status.clusterId = 'c2';
  await assert.rejects(cluster.snapshot('n1'), /another node answers at its address/);
  await told(
    `n1 is unreachable: 127.0.0.1:${leader.port}: the node there belongs to another cluster`,
  );
  assert.ok(pausesMs.includes(10_000));
  await assert.rejects(cluster.transfer('n2'), /no leader is reachable/);
  follower.replies.snapshot = new Error('nothing new to snapshot');
  assert.deepEqual(await cluster.snapshot('all'), { nodes: [n2] });
  Object.assign(leader.status, { clusterId: 'c1', voters: ['n1'], lastLogIndex: 10 });
  await told('n2 has left the cluster');
  assert.deepEqual(
    cluster.view().nodes.map(({ id, state }) => [id, state]),
    [[n1, 'running']],
  );
});

test('a transfer is sent to the leader, and a question about a log to its node', async (t) => {
  const { cluster, leader, follower } = await attached(t);
  leader.replies['raft transfer n2'] = new Error('ERR busy');
  await assert.rejects(cluster.transfer('n2'), { message: 'n1: ERR busy' });
  follower.replies['raft log 1 9'] = ['applied', 'committed', 'uncommitted'].map((state, at) => [
    7 + at,
    2,
    'DEL a',
    state,
  ]);
  const entry = { term: 2, command: 'DEL a' };
  assert.deepEqual(await cluster.ask({ type: 'log', node: 'n2', from: null, to: 9 }), {
    node: n2,
    firstLogIndex: 3,
    entries: [
      { ...entry, index: 7, committed: true, applied: true },
      { ...entry, index: 8, committed: true, applied: false },
      { ...entry, index: 9, committed: false, applied: false },
    ],
  });
});

test('attaching explains a refusal', async (t) => {
  const one = await member(t, 'n1');
  Object.assign(one.replies, { 'auth wrong': new Error('WRONGPASS') });
  await assert.rejects(
    attachToMembers(one, { ...access, password: 'wrong' }),
    /WRONGPASS; the user "default" was refused/,
  );
  for (const [status, message] of [
    [new Error('NOAUTH'), /NOAUTH; .* --user; .* --password-file$/],
    [undefined, /a Redis server, but not a leto node/],
    [{}, /it is not a leto node/],
    [{ id: 'n1' }, /it is not in a cluster yet/],
  ] as const) {
    one.replies['raft status'] = status;
    await assert.rejects(attachToMembers(one, access), message);
  }
});

test('a failed connection is explained by its likely cause', () => {
  const explain = (code: string, hasWorked = false) =>
    describeFailure(Object.assign(new Error(''), { code }), access, hasWorked);
  const causes = {
    ECONNREFUSED: /nothing listens/,
    EAI_AGAIN: /host name/,
    ENETUNREACH: /no route/,
    ERR_SSL_WRONG_VERSION_NUMBER: /does not use TLS/,
    ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED: /refused the certificate/,
    CERT_HAS_EXPIRED: /not valid at this time/,
    SELF_SIGNED_CERT_IN_CHAIN: /not signed by/,
    ECONNRESET: /whether it needs --tls-cert/,
    EOTHER: /^EOTHER$/,
  };
  for (const [code, words] of Object.entries(causes)) assert.match(explain(code), words);
  assert.equal(explain('ECONNRESET', true), 'the connection closed or timed out');
});

test('only what has changed between two polls is put into words', () => {
  const [usual, away] = [nodeView('n2'), nodeView('n2', { state: 'unreachable', error: 'silent' })];
  const said = ({ kind, message }: Observation) => `${kind}: ${message}`;
  const follows = 'follower: n2 follows n1 in term 2';
  const changes: readonly (readonly [NodeView, NodeView, ...string[]])[] = [
    [usual, reporting('n2', { role: 'preCandidate' })],
    [away, away],
    [usual, away, 'unreachable: n2 is unreachable: silent'],
    [away, usual, 'reachable: n2 is reachable again', follows],
    [{ ...away, report: null }, usual, 'reachable: n2 is reachable', follows],
    [usual, reporting('n2', { leader: null }), 'leaderless: n2 knows no leader in term 2'],
    [
      usual,
      reporting('n2', { role: 'candidate', term: 3 }),
      'candidate: n2 is a candidate in term 3',
    ],
    [usual, reporting('n2', { role: 'leader', term: 3 }), 'leader: n2 is the leader of term 3'],
    [usual, reporting('n2', { snapshotIndex: 1 }), 'snapshot: n2 has a snapshot up to index 1'],
  ];
  for (const [before, after, ...texts] of changes)
    assert.deepEqual(nodeObservations(before, after, false).map(said), texts);
  assert.deepEqual(nodeObservations(away, usual, true).map(said), [
    'restarted: n2 has restarted',
    follows,
  ]);
  assert.deepEqual(
    memberObservations({ voters: [n1], learners: [n2] }, { voters: [n2], learners: [n3] }),
    [
      [n1, { kind: 'left', message: 'n1 has left the cluster' }],
      [n2, { kind: 'membershipChanged', message: 'n2 is now a voter' }],
      [n3, { kind: 'joined', message: 'n3 has joined as a learner' }],
    ],
  );
});

test('the members are those of the log with the latest term, even if another log is longer', async (t) => {
  const { follower, told } = await attached(t);
  Object.assign(follower.status, { lastLogTerm: 3, lastLogIndex: 8, learners: ['n3'] });
  await told('n3 has joined as a learner');
});
