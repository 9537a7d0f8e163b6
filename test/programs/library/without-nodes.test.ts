/** The library's own decisions, on a cluster whose engine is a fake. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Intent, NodeView } from '../../../src/core/control/index.ts';
import {
  Board,
  type ClientSettings,
  type FaultEnd,
  type LocalCluster,
} from '../../../src/engines/cluster/index.ts';
import { Cluster } from '../../../src/programs/library/cluster.ts';
import { eventStream } from '../../../src/programs/library/event-stream.ts';
import { MissedFaults } from '../../../src/programs/library/missed-faults.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import {
  cutLink,
  fakeCluster,
  fakeRedis,
  n1,
  n2,
  n3,
  reporting,
  stub,
} from '../../engines/cluster/fakes.ts';

function libraryOn(view = clusterView(), access = {}) {
  const fake = fakeCluster(view, { restoreDefaultUser: async () => true });
  const callRelay = async () => undefined as never;
  return {
    ...fake,
    inner: fake.cluster,
    cluster: new Cluster(fake.cluster, stub<ClientSettings>({ access }), callRelay),
  };
}

test('each method asks for the action of the same name, with its options or their defaults', async (t) => {
  const { cluster, inner } = libraryOn();
  const dispatch = t.mock.method(inner, 'dispatchFault', async (_: Intent) => ({
    nodes: [],
    undo: null,
  }));
  const asks = async (call: Promise<unknown>, intent: Intent) => {
    await call;
    assert.deepEqual(dispatch.mock.calls.at(-1)?.arguments, [intent]);
  };
  const ends = { from: 'n1', to: 'n2' };
  const lossy = { drop: 0.1, delayMs: 2, jitterMs: 3, oneWay: true };
  for (const type of ['kill', 'stop', 'restart', 'pause', 'resume'] as const)
    await asks(cluster.node('N2')[type](), { type, target: 'n2' });
  for (const type of ['promote', 'remove'] as const)
    await asks(cluster[type]('n2', { force: true }), { type, target: 'n2', force: true });
  await asks(cluster.cut('n1', 'n2', { oneWay: true }), { type: 'cut', ...ends, oneWay: true });
  await asks(cluster.link('n1', 'n2', lossy), { type: 'link', ...ends, ...lossy });
  await asks(cluster.link('n1', 'n2'), {
    type: 'link',
    ...ends,
    drop: 0,
    delayMs: 0,
    jitterMs: 0,
    oneWay: false,
  });
  await asks(cluster.heal('n1', 'n2'), { type: 'heal', between: ['n1', 'n2'] });
  await asks(cluster.partition(['n1'], ['n2']), { type: 'partition', groups: [['n1'], ['n2']] });
  await asks(cluster.add({ force: true }), { type: 'add', learner: false, force: true });
  for (const target of ['n2', cluster.node('n2')])
    await asks(cluster.transfer(target), { type: 'transfer', target: 'n2' });
  await asks(cluster.transfer(), { type: 'transfer', target: 'any' });
  await asks(cluster.step(), { type: 'step', count: 1 });
});

test('URLs have the password and the scheme for TLS, and without a leader name a running node', () => {
  const view = clusterView(nodeView('n1', { state: 'dead', sentinelPort: 7 }));
  const secure = libraryOn({ ...view, primaryPort: 9 }, { password: 'a@b', tls: {} }).cluster;
  assert.deepEqual(
    [secure.url, secure.primaryUrl],
    ['rediss://:a%40b@127.0.0.1:5380', 'rediss://:a%40b@127.0.0.1:9'],
  );
  assert.deepEqual(
    secure.sentinels.map(({ port }) => port),
    [7, 5380, 5381],
  );
  const { cluster } = libraryOn();
  assert.throws(() => cluster.primaryUrl, /the primary port is off/);
  for (const command of ['', 'client list', []])
    assert.throws(() => cluster.loseNextReply({ command }), /a command's name/);
});

test('a quorum is more than half of the voters, which run, follow the leader and can reach it', async () => {
  const oneDead = (...more: NodeView[]) => clusterView(nodeView('n3', { state: 'dead' }), ...more);
  await libraryOn(oneDead()).cluster.waitForQuorum(1);
  for (const view of [
    oneDead(nodeView('n2', { state: 'paused' })),
    oneDead(reporting('n2', { leader: null })),
    oneDead(reporting('n1', { voters: [n1, n3], learners: [n2] })),
    oneDead(reporting('n1', { lastApplied: 4 })),
    { ...oneDead(), links: [cutLink(n2, n1)] },
    { ...oneDead(), speed: 0 },
  ])
    await assert.rejects(libraryOn(view).cluster.waitForQuorum(1), /waiting for a majority/);
});

test('a wait excludes a leader by any form of its name, and refuses an async predicate', async () => {
  const { cluster } = libraryOn();
  for (const not of ['N1', { id: 'n1' }])
    await assert.rejects(cluster.waitForLeader({ not, timeoutMs: 1 }), /other than n1$/);
  await assert.rejects(cluster.waitFor((async () => false) as never), /returned a promise/);
});

test('the status of a cluster or a node includes what the nodes have not reported yet', (t) => {
  const { cluster, board } = libraryOn();
  let term = 7;
  t.mock.method(board, 'refreshRows', () => board.change(n1, reporting('n1', { term })));
  assert.equal(cluster.node('n1').status().term, 7);
  term = 8;
  assert.equal(cluster.status().nodes[0]?.term, 8);
});

test('a lost reply counts as missed if it cannot have tested a write of the program', async (t) => {
  const specs: Record<string, unknown> = {
    get: ['get', 2, ['readonly']],
    set: ['set', 3, ['write']],
    multi: ['multi', 1, []],
    'client|list': ['client|list', -2, []],
  };
  const { port } = await fakeRedis(t, (line) =>
    line.endsWith('secret')
      ? new Error('NOPERM')
      : line
          .split(' ')
          .slice(2)
          .map((name) => specs[name] ?? null),
  );
  const misses = new MissedFaults(
    new Board({ ...clusterView(), nodes: [nodeView('n1', { respPort: port })] }),
    { access: {}, followingPort: 7 },
  );
  const cases: readonly (readonly [string[] | null, FaultEnd, RegExp])[] = [
    [null, { hit: ['set'], port: 8 }, /^$/],
    [null, { hit: ['get'] }, /^.*hit get, which only reads.*$/],
    [['get'], { hit: ['get'], port: 7 }, /^$/],
    [null, { hit: ['set'], port: 7 }, /hit set from cluster\.client\(\)/],
    [['set'], { hit: ['set'], didNothing: true }, /changed nothing/],
    [['set'], { hit: 'reset' }, /was reset$/],
    [['brpop'], { hit: 'closed' }, /was closed; .*consumer: true/],
    [['set'], { hit: ['set'], missedWaiting: true }, /already waiting.*consumer: true/],
    [['multi', 'sett'], { hit: [] }, /^.*can never hit "sett".*$/],
    [['client|list'], { hit: [] }, /can never hit "client\|list"/],
    [['secret'], { hit: [] }, /^$/],
    [['multi'], { hit: [] }, /name 'exec'$/],
  ];
  for (const [commands, end, expected] of cases) {
    const aim = { commands, key: null };
    assert.match(
      (await misses.checkNames(aim)) ?? (await misses.checkEnd(aim, end)) ?? '',
      expected,
    );
  }
});

test('a reader of events that falls behind loses all but the latest 10,000', async () => {
  const onEvent = (listener: (event: object) => void) => {
    for (let order = 1; order <= 10_001; order += 1) listener({ order });
    return () => {};
  };
  assert.deepEqual((await eventStream(stub<LocalCluster>({ onEvent })).next()).value, { order: 2 });
});

test('every wait method accepts a plain number as its timeout in milliseconds', async () => {
  const { cluster } = libraryOn(clusterView(nodeView('n1', { state: 'dead' })));
  const timedOut = { code: 'LETO_TIMED_OUT', message: /after 0\.01 s/ };
  await assert.rejects(
    cluster.waitFor(() => false, 10),
    timedOut,
  );
  for (const wait of ['leader', 'waitForLeader', 'waitForQuorum', 'waitForReady'] as const) {
    await assert.rejects(cluster[wait](10), timedOut);
  }
});

test('every wait method takes a negative timeout as 0, and rejects one that is not a number', async () => {
  const { cluster } = libraryOn(clusterView(nodeView('n1', { state: 'starting' })));
  for (const wait of ['leader', 'waitForQuorum', 'waitForReady', 'reset'] as const) {
    await assert.rejects(cluster[wait](-5), { code: 'LETO_TIMED_OUT', message: / 0 s/ });
    await assert.rejects(cluster[wait]({ timeoutMs: Number.NaN }), { code: 'LETO_BAD_OPTION' });
  }
});
