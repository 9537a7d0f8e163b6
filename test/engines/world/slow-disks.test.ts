import assert from 'node:assert/strict';
import { test } from 'node:test';
import { armedFaultTexts, toStatus } from '../../../src/core/control/index.ts';
import {
  createWorld,
  replayWorld,
  type World,
  type WorldOptions,
} from '../../../src/engines/world/index.ts';
import { statusTable } from '../../../src/programs/cli/cluster/verbs/status-table.ts';
import { momentOf } from '../../product/releases/world-moment.ts';

const statusOf = (world: World) => toStatus(world.view, world.nowMs);
const handoversOf = ({ view }: World) =>
  view.events.filter(({ reason }) => reason?.type === 'diskHung');

/** Returns a simulated cluster whose leader is n1, with one node for each disk delay. */
function worldWithSlowDisks(delaysMs: readonly number[], options: WorldOptions = {}): World {
  const world = createWorld({ nodes: delaysMs.length, ...options });
  world.advance(2000);
  if (statusOf(world).leader !== 'n1') world.act({ type: 'transfer', target: 'n1' });
  world.advance(1000);
  for (const [at, delayMs] of delaysMs.entries())
    if (delayMs > 0)
      world.act({ type: 'disk', target: `n${at + 1}`, fault: { type: 'slow', delayMs } });
  return world;
}

function write(world: World, thenMs: number): string {
  const request = world.request('leader', 'INCR count');
  world.advance(thenMs);
  return request.state;
}

function electsWithin(world: World, ms: number): boolean {
  for (let leftMs = ms; leftMs > 0 && statusOf(world).leader === null; leftMs -= 2000)
    world.advance(Math.min(leftMs, 2000));
  return statusOf(world).leader !== null;
}

for (const preVote of [true, false]) {
  for (const delaysMs of [
    [0, 700, 0],
    [0, 280, 280],
    [0, 60_000, 0],
    [0, 0, 0, 900, 5000],
    Array(9).fill(2000),
  ]) {
    test(`with PreVote ${preVote ? 'on' : 'off'}, a new leader is elected when the nodes' disk delays are [${delaysMs.join(', ')}] ms`, () => {
      for (let seed = 1; seed <= 3; seed += 1) {
        const world = worldWithSlowDisks(delaysMs, { preVote, seed });
        world.act({ type: 'kill', target: 'n1' });
        assert.ok(electsWithin(world, 10 * Math.max(...delaysMs)), `seed ${seed}`);
      }
    });
  }
}

test('a leader is elected even if two of the four running nodes have disks with a 3 s delay', () => {
  for (let seed = 1; seed <= 12; seed += 1) {
    const world = worldWithSlowDisks([0, 0, 0, 3000, 3000], { seed });
    for (const target of ['n5', 'n1']) world.act({ type: 'kill', target });
    world.advance(400 + 100 * seed);
    world.act({ type: 'restart', target: 'n5' });
    // Run for the whole time, because a slow node could depose an early leader.
    world.advance(30_000);
    assert.notEqual(statusOf(world).leader, null, `seed ${seed}`);
  }
});

test('a leader whose disk hangs keeps committing writes, and then transfers leadership to another node', () => {
  const world = worldWithSlowDisks([60_000, 0, 0]);
  assert.equal(write(world, 2000), 'done');
  assert.match(statusTable(statusOf(world)), /leader n1 .*; slow disk on n1\n/);
  const { view } = world;
  const uninjected = { ...view, faults: { ...view.faults, disks: [] } };
  assert.deepEqual(armedFaultTexts(uninjected, 0), ['disk n1 slow']);
  world.advance(6000);
  assert.match(statusOf(world).leader ?? '', /n[23]/);
  world.act({ type: 'disk', target: 'n1', fault: { type: 'ok' } });
  assert.equal(write(world, 60_000), 'done');
  assert.equal(handoversOf(world).length, 1);
  assert.doesNotMatch(statusTable(statusOf(world)), /slow/);
});

for (const [why, delaysMs] of Object.entries({
  'its disk is slow but does not hang': [5000, 0, 0],
  'all disks hang': [20_000, 8000, 9000],
  'the nodes with fast disks are not a majority': [20_000, 0, 9000],
  'it has only one follower': [20_000, 0],
  'it is the only node': [20_000],
})) {
  test(`a leader with a slow disk keeps its leadership if ${why}`, () => {
    const world = worldWithSlowDisks(delaysMs);
    const { term } = statusOf(world);
    for (const thenMs of [25_000, ...Array(60).fill(400)]) write(world, thenMs);
    assert.deepEqual([handoversOf(world), statusOf(world).term], [[], term]);
  });
}

const cut = { type: 'link', oneWay: false, drop: 1, delayMs: 0, jitterMs: 0 } as const;

for (const [nodes, cutOff, delayMs] of [
  [3, ['n2'], 60_000],
  [3, ['n2'], 6100],
  [4, ['n2'], 60_000],
  [5, ['n2', 'n3'], 60_000],
] as const)
  test(`in a cluster of ${nodes}, a leader whose disk takes ${delayMs} ms steps down if it is cut off from ${cutOff.join(' and ')}`, () => {
    const world = worldWithSlowDisks([delayMs, ...Array(nodes - 1).fill(0)]);
    for (const to of cutOff) world.act({ ...cut, from: 'n1', to });
    assert.equal(write(world, 8000), 'uncertain');
    assert.match(
      handoversOf(world)[0]?.text ?? '',
      /^n1 stepped down as leader of term \d: its disk hangs, and it commits nothing$/,
    );
    assert.equal(write(world, 100), 'done');
  });

test('a leader whose disk hangs stays while it commits through slow followers', () => {
  const world = worldWithSlowDisks([60_000, 0, 1500]);
  for (let writes = 0; writes < 10; writes += 1) assert.equal(write(world, 2000), 'done');
  assert.deepEqual([handoversOf(world), statusOf(world).leader], [[], 'n1']);
});

for (const [from, to] of [
  ['n1', 'n2'],
  ['n2', 'n1'],
] as const)
  for (const preVote of [true, false])
    test(`with PreVote ${preVote ? 'on' : 'off'}, a leader whose disk hangs is replaced if only the messages from ${from} to ${to} are lost`, () => {
      const world = worldWithSlowDisks([60_000, 0, 0], { preVote });
      world.act({ ...cut, from, to, oneWay: true });
      write(world, 10_000);
      assert.equal(write(world, 100), 'done');
    });

for (const type of ['kill', 'pause', 'isolate'] as const)
  test(`after ${type} n3, a leader whose disk hangs stays and serves reads, because no majority could replace it`, () => {
    const world = worldWithSlowDisks([60_000, 0, 0]);
    write(world, 2000);
    world.act({ type, target: 'n3' });
    write(world, 20_000);
    assert.deepEqual([handoversOf(world), statusOf(world).leader], [[], 'n1']);
    const read = world.request('n2', 'GET count');
    world.advance(200);
    assert.equal(read.state, 'done');
  });

for (const delayMs of [8000, 60_000])
  test(`a leader whose disk hangs stays if the voter behind a cut takes ${delayMs} ms for a write`, () => {
    const world = worldWithSlowDisks([60_000, delayMs, 0]);
    world.act({ ...cut, from: 'n1', to: 'n2' });
    write(world, 50_000);
    assert.deepEqual([handoversOf(world), statusOf(world).leader], [[], 'n1']);
  });

test('a leader whose disk hangs steps down if it needs a link that is too slow to commit anything', () => {
  const world = worldWithSlowDisks([60_000, 0, 0]);
  world.act({ ...cut, from: 'n1', to: 'n2', drop: 0, delayMs: 5000 });
  world.advance(13_000);
  write(world, 8000);
  assert.equal(write(world, 100), 'done');
});

test('a leader whose disk hangs steps down once a dead voter returns behind a cut', () => {
  const world = worldWithSlowDisks([60_000, 0, 0]);
  world.act({ type: 'kill', target: 'n3' });
  write(world, 20_000);
  world.act({ ...cut, from: 'n1', to: 'n3' });
  world.act({ type: 'restart', target: 'n3' });
  world.advance(2000);
  assert.equal(write(world, 100), 'done');
});

test('a leader with a very slow disk keeps leading and commits if it is the only node that could be elected', () => {
  const world = worldWithSlowDisks([8000, 0, 0, 0]);
  const { term } = statusOf(world);
  world.act({ type: 'kill', target: 'n4' });
  world.act({ ...cut, from: 'n2', to: 'n3' });
  write(world, 20_000);
  assert.equal(statusOf(world).term, term);
  const { pairs } = world.ask({ type: 'keys', node: 'n2', prefix: '', max: 1 });
  assert.equal(pairs[0]?.value, '1');
});

test('replaying a simulation reproduces a leadership transfer caused by a hung disk', () => {
  const world = worldWithSlowDisks([60_000, 0, 0]);
  write(world, 10_000);
  assert.deepEqual(momentOf(world.fork()), momentOf(world));
  const old = replayWorld({ ...world.recipe, version: 2 });
  old.act({ type: 'disk', target: 'n2', fault: { type: 'slow', delayMs: 1 } });
  assert.equal(statusOf(old.fork()).leader, 'n1');
});

test('a simulated cluster recovers when its leader is restarted while still shutting down', () => {
  const world = worldWithSlowDisks([5, 0, 0]);
  world.act({ type: 'stop', target: 'n1' });
  while (world.view.nodes[0]?.state === 'running') world.advance(1);
  world.act({ type: 'restart', target: 'n1' });
  world.advance(5000);
  assert.equal(statusOf(world).ready, true);
});

test('with long election timeouts, a voter may take two of them for the write that permits a removal', () => {
  const world = createWorld({ electionTimeoutMs: [2000, 4000] });
  world.advance(10_000);
  const [slow = '', removed = ''] = ['n1', 'n2', 'n3'].filter(
    (id) => id !== statusOf(world).leader,
  );
  world.act({ type: 'disk', target: slow, fault: { type: 'slow', delayMs: 5500 } });
  world.act({ type: 'remove', target: removed });
  world.advance(20_000);
  const voters = world.view.nodes.find(({ id }) => id === slow)?.report?.voters;
  assert.deepEqual(voters, [slow, statusOf(world).leader].sort());
});
