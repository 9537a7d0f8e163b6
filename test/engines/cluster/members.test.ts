/** What a membership change asks of the nodes, and what it notes in cluster.json. The nodes are fakes. */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type NodeId, planCluster } from '../../../src/core/control/index.ts';
import { openClusterFolder } from '../../../src/engines/cluster/data/cluster-folder.ts';
import { readFields } from '../../../src/engines/cluster/data/cluster-record.ts';
import { Departures } from '../../../src/engines/cluster/departures.ts';
import { Board } from '../../../src/engines/cluster/index.ts';
import { changeMembers, type Members } from '../../../src/engines/cluster/members.ts';
import { Promotions } from '../../../src/engines/cluster/promotions.ts';
import type { NodeHandle } from '../../../src/engines/cluster/threads/node-handle.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { eventually, n1, n2, n3, n4, reporting, skipPauses, stub } from './fakes.ts';

/** The nodes answer admin commands with the `outcomes`, and then with `done`. `log` lists all that they were told. */
async function membersWith(t: TestContext, ...outcomes: object[]) {
  const folder = await endWithTest(t, openClusterFolder(planCluster({})));
  const log: string[] = [];
  const nodes = new Map<NodeId, NodeHandle>();
  const createNode = (id: NodeId) => {
    const note = (...words: unknown[]) => void log.push([id, ...words].join(' '));
    const node = stub<NodeHandle>({
      state: 'running',
      start: () => note('start'),
      stop: () => note('stop'),
      close: (isForced: boolean) => note(isForced ? 'kill' : 'close'),
      admin: async (command: object) => {
        note(...Object.values(command));
        return outcomes.shift() ?? { type: 'done' };
      },
    });
    nodes.set(id, node);
    mkdirSync(join(folder.path, id), { recursive: true });
    return node;
  };
  folder.ids.forEach(createNode);
  const board = endWithTest(t, new Board(clusterView()));
  const members: Members = {
    board,
    folder,
    nodes,
    createNode,
    departures: new Departures(),
    forget: (id) => nodes.delete(id),
  };
  const recorded = async () => {
    const { nodes, joining, former, promoting = [] } = (await readFields(folder.path)) ?? {};
    return `nodes ${nodes}; joining ${joining}; former ${former}; promoting ${promoting}`;
  };
  return { ...members, members, log, recorded };
}

const add = { type: 'add', learner: false } as const;

test('a removed node is stopped and keeps its data, and its id is used again only with that data', async (t) => {
  const { members, folder, nodes, log, recorded } = await membersWith(t);
  for (const target of [n2, n3]) await changeMembers(members, { type: 'remove', target });
  assert.deepEqual(log.splice(0).slice(0, 3), ['n1 remove n2 false', 'n2 stop', 'n2 close']);
  assert.deepEqual([...nodes.keys()], [n1]);
  rmSync(join(folder.path, n2), { recursive: true });
  assert.deepEqual(await changeMembers(members, { ...add, force: true }), [n3]);
  assert.deepEqual(await changeMembers(members, { ...add, learner: true }), [n4]);
  assert.deepEqual(log, ['n3 start', 'n1 addVoter n3 true', 'n4 start', 'n1 addLearner n4 false']);
  assert.equal(await recorded(), 'nodes n1,n3,n4; joining ; former n2; promoting ');
  assert.deepEqual([...members.departures.expected], [n3, n4]);
});

test('a node that cannot start is not added, and its data is deleted unless it was a member before', async (t) => {
  const { members, folder, nodes, recorded } = await membersWith(t);
  const areNew: boolean[] = [];
  const createNode = (id: NodeId) => {
    areNew.push(folder.isJoining(id));
    return Object.assign(members.createNode(id), { start: () => assert.fail('no port') });
  };
  await assert.rejects(changeMembers({ ...members, createNode }, add), /no port/);
  await changeMembers(members, { type: 'remove', target: n2 });
  await assert.rejects(changeMembers({ ...members, createNode }, add), /no port/);
  assert.deepEqual(areNew, [true, false]);
  assert.deepEqual(
    [n4, n2].map((id) => existsSync(join(folder.path, id))),
    [false, true],
  );
  assert.deepEqual([...nodes.keys()], [n1, n3]);
  assert.equal(await recorded(), 'nodes n1,n3; joining ; former n2; promoting ');
});

test('an `add` that timed out is finished once its node is a learner', async (t) => {
  const { members, board, log, recorded } = await membersWith(
    t,
    { type: 'timedOut' },
    { type: 'failed' },
  );
  const pausesMs = skipPauses(t);
  await assert.rejects(changeMembers(members, add), { code: 'LETO_TIMED_OUT' });
  const tasks: Promise<void>[] = [];
  const promotions = new Promotions(members, async (task) => {
    tasks.push(task());
    await tasks.at(-1);
  });
  promotions.proceed();
  assert.match(await recorded(), /promoting n4$/);
  assert.equal(log.length, 2);
  board.change(n1, reporting('n1', { learners: [n4] }));
  promotions.proceed();
  promotions.proceed();
  await eventually(() => tasks.length === 2);
  await Promise.all(tasks);
  assert.match(await recorded(), /promoting $/);
  assert.deepEqual([log.slice(2), pausesMs], [['n1 promote n4', 'n1 promote n4'], [1000]]);
});

test('a change that reaches a deposed leader is sent to the next one', async (t) => {
  const { members, board, log } = await membersWith(t, { type: 'notLeader' });
  const promoted = changeMembers(members, { type: 'promote', target: n3 });
  await nextTurn();
  board.change(n2, reporting('n2', { role: 'leader', term: 3 }));
  await promoted;
  assert.deepEqual(log, ['n1 promote n3 false', 'n2 promote n3 false']);
});

test('`leader` names the node that leads now, although the view has not heard of it yet', async (t) => {
  const { members, board } = await membersWith(t);
  t.mock.method(board, 'refreshRows', () =>
    board.change(n2, reporting('n2', { role: 'leader', term: 3 })),
  );
  assert.deepEqual(await changeMembers(members, { type: 'remove', target: 'leader' }), [n2]);
});

test('an `add` succeeds once its node is a voter, even if cluster.json cannot note that', async (t) => {
  const { members, folder } = await membersWith(t);
  t.mock.method(folder, 'markPromoted', async () => assert.fail('the disk is full'));
  assert.deepEqual(await changeMembers(members, add), [n4]);
});

test('`snapshot all` leaves out paused nodes, and a node with nothing new counts as done', async (t) => {
  const { members, nodes, log } = await membersWith(
    t,
    { type: 'timedOut' },
    { type: 'nothingNew' },
  );
  Object.assign(nodes.get(n2) ?? {}, { state: 'paused' });
  const snapshot = () => changeMembers(members, { type: 'snapshot', target: 'all' });
  await assert.rejects(snapshot(), /n1 did not finish its snapshot/);
  assert.deepEqual(await snapshot(), [n1, n3]);
  assert.equal(log.at(-1), 'n3 snapshot');
});

test('nothing is removed from a cluster whose cluster.json was replaced', async (t) => {
  const { members, folder, log } = await membersWith(t);
  writeFileSync(join(folder.path, 'cluster.json'), '{}');
  await assert.rejects(changeMembers(members, { type: 'remove', target: n2 }), {
    code: 'LETO_DATA_FOREIGN',
  });
  assert.deepEqual(log, []);
});

test('a node has departed only when the latest leader has committed a configuration without it', () => {
  const departures = new Departures();
  const withoutN3 = { voters: [n1, n2], peers: [{ id: n2 }], termStartIndex: 9 };
  const find = (change = {}) =>
    departures.find(clusterView(reporting('n1', { ...withoutN3, ...change })));
  const withPeer = { peers: [{ id: n2 }, { id: n3 }] };
  assert.deepEqual(find(), [n3]);
  for (const doubt of [
    { term: 1 },
    { commitIndex: 8 },
    { termStartIndex: null },
    { learners: [n3] },
    withPeer,
  ])
    assert.deepEqual(find(doubt), [], JSON.stringify(doubt));
  departures.expected.add(n3);
  assert.deepEqual([find(), find(withPeer), find()], [[], [], [n3]]);
  departures.expected.add(n3);
  assert.deepEqual(find({ term: 3 }), [n3]);
});
