import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterView,
  foldTelemetry,
  type HeldEvent,
  isReady,
  leaderOf,
} from '../../../src/core/control/index.ts';
import { createWorld, replayWorld, type World } from '../../../src/engines/world/index.ts';

/** Returns a simulated cluster that has a leader, and in which every node has applied its first entry. */
function readyWorld(options: Parameters<typeof createWorld>[0] = {}): World {
  const world = createWorld(options);
  world.advance(1000);
  assert.ok(isReady(world.view));
  return world;
}

function leaderIn({ view }: World): string {
  const leader = leaderOf(view);
  assert.ok(leader, 'there is a leader');
  return leader.id;
}

function eventsIn({ view }: World): string[] {
  return view.events.map(({ at, text }) => `${at} ${text}`);
}

/** Returns the parts of a view that do not depend on how often the view was polled. */
function factsOf({ notes, rates, ...facts }: ClusterView): unknown {
  return JSON.parse(JSON.stringify(facts));
}

/** Isolates the leader, sends it a write that cannot commit, and then heals the network. */
function loseLeader(world: World): void {
  world.request('leader', 'SET lamp on');
  world.advance(100);
  const [leader = ''] = world.act({ type: 'isolate', target: 'leader' });
  world.request(leader, 'SET lamp off');
  world.advance(2000);
  world.act({ type: 'heal' });
  world.advance(1000);
}

test('node names are case-insensitive, and are recorded in their canonical spelling', () => {
  const worlds = [String, (name: string) => name.toUpperCase()].map((spell) => {
    const world = readyWorld();
    world.request(spell('leader'), 'SET lamp on');
    world.act({ type: 'partition', groups: [[spell('n1')], [spell('n2')]] });
    world.act({ type: 'heal', between: [spell('n1'), spell('n2')] });
    world.act({ type: 'kill', target: spell('leader') });
    world.act({ type: 'undo' });
    assert.throws(() => world.act({ type: 'cut', from: spell('n1'), to: 'n1', oneWay: false }), {
      message: /both are n1/,
    });
    world.advance(1000);
    return factsOf(world.view);
  });
  assert.deepEqual(worlds[1], worlds[0]);
});

test('a write is answered once a majority has it, and can be read everywhere', () => {
  const world = readyWorld();
  const write = world.request('leader', 'SET lamp "on and on"');
  assert.equal(write.state, 'pending');
  world.advance(100);
  assert.deepEqual([write.state, write.reply], ['done', { type: 'simple', text: 'OK' }]);
  const reads = ['n1', 'n2', 'n3'].map((node) => world.request(node, ['GET', 'lamp']));
  world.advance(100);
  for (const { reply } of reads) assert.deepEqual(reply, { type: 'bulk', bytes: 'on and on' });
});

test('a write to a follower, a request to a dead node and a malformed command are rejected immediately', () => {
  const world = readyWorld();
  const follower = ['n1', 'n2', 'n3'].find((id) => id !== leaderIn(world)) ?? '';
  const refused = world.request(follower, 'SET a 1');
  assert.equal(refused.state, 'refused');
  assert.deepEqual(refused.reply, {
    type: 'error',
    text: `not leader, leader is ${leaderIn(world)}`,
  });
  world.act({ type: 'kill', target: follower });
  assert.equal(world.request(follower, 'GET a').state, 'refused');
  assert.match(JSON.stringify(world.request('leader', 'FLY').reply), /unknown command 'FLY'/);
  assert.throws(() => world.request('leader', 'SET "a'), { code: 'LETO_BAD_OPTION' });
  assert.throws(() => world.request('n9', 'GET a'), { code: 'LETO_NO_SUCH_NODE' });
});

test('applying the changes from takeChanges() to an earlier view of the cluster reproduces the current view', () => {
  const world = createWorld();
  let { view } = world;
  world.takeChanges();
  const follow = () => {
    for (const change of world.takeChanges()) view = foldTelemetry(view, change);
  };
  for (let frame = 0; frame < 100; frame += 1) {
    world.advance(16);
    follow();
  }
  loseLeader(world);
  follow();
  assert.deepEqual(view, world.view);
});

test('replaying a saved simulation reaches the same cluster state as the original run', () => {
  const watched = readyWorld({ nodes: 5, seed: 42 });
  loseLeader(watched);
  for (let frame = 0; frame < 50; frame += 1) {
    watched.advance(16.7);
    watched.takeChanges();
  }
  const again = replayWorld(JSON.parse(JSON.stringify(watched.recipe)));
  assert.deepEqual(factsOf(again.view), factsOf(watched.view));
  assert.notDeepEqual(
    eventsIn(readyWorld({ nodes: 5, seed: 43 })),
    eventsIn(readyWorld({ nodes: 5, seed: 42 })),
  );
});

test('changing the speed or stepping through time does not change the events of a simulation', () => {
  const plain = readyWorld();
  plain.act({ type: 'kill', target: 'leader' });
  plain.advance(3000);
  const slow = readyWorld();
  slow.act({ type: 'kill', target: 'leader' });
  slow.act({ type: 'speed', factor: 0.1 });
  slow.advance(3000);
  assert.equal(slow.nowMs, 1300);
  slow.act({ type: 'speed', factor: 0 });
  slow.advance(3000);
  assert.equal(slow.nowMs, 1300);
  slow.act({ type: 'step', count: 20 });
  slow.act({ type: 'speed', factor: 1 });
  slow.advance(4000 - slow.nowMs);
  const ofNodes = (world: World) => world.view.events.filter(({ node }) => node !== null);
  const textsOf = (world: World) => ofNodes(world).map(({ at, text }) => `${at} ${text}`);
  assert.deepEqual(textsOf(slow), textsOf(plain));
});

test('a simulation forked from a time before the leader was killed keeps that leader', () => {
  const world = readyWorld();
  const leader = leaderIn(world);
  world.act({ type: 'kill', target: 'leader' });
  world.advance(2000);
  const other = world.fork(999);
  assert.equal(other.nowMs, 999);
  other.advance(2000);
  assert.equal(leaderIn(other), leader);
  assert.notEqual(leaderIn(world), leader);
});

test("an isolated leader's uncommitted entry is truncated, and appears in the history of dropped entries", () => {
  const world = readyWorld();
  loseLeader(world);
  const [{ index, entries } = { index: 0, entries: [] }] = world.view.dropped;
  assert.match(entries[0]?.title ?? '', /SET lamp off/);
  assert.deepEqual(world.ask({ type: 'why', index, node: null }).entries.length, 2);
  assert.ok(world.view.events.some(({ event }) => event === 'truncated'));
});

test('while the simulated clock is stopped, a pending message can be delivered, dropped or delayed', () => {
  const world = readyWorld();
  world.act({ type: 'speed', factor: 0 });
  world.act({ type: 'run', event: leaderIn(world) });
  const [first, second] = world.messages().filter(({ type }) => type === 'AppendEntries');
  assert.ok(first && second, 'the heartbeats are on their way');
  world.act({ type: 'lose', event: String(first.number) });
  world.act({ type: 'delay', event: String(second.number) });
  world.act({ type: 'run', event: String(second.number) });
  const left = world.messages();
  assert.equal(left.find(({ number }) => number === first.number)?.isLost, true);
  assert.equal(
    left.find(({ number }) => number === second.number),
    undefined,
  );
  assert.throws(() => world.act({ type: 'run', event: '1' }), { code: 'LETO_NODE_STATE' });
});

test('election timers that are set to expire together split the vote when the leader is killed', () => {
  for (let seed = 1; seed <= 10; seed += 1) {
    const world = readyWorld({ seed, nodes: 5 });
    world.act({ type: 'align' });
    assert.equal(world.view.faults.alignArmed, true);
    world.act({ type: 'kill', target: 'leader' });
    world.advance(2500);
    const failed = world.view.events.filter(({ event }) => event === 'electionFailed');
    assert.ok(failed.length >= 4, `seed ${seed}`);
    leaderIn(world);
  }
});

test('a leader that is cut off serves no read from its lease once the election timers have been forced', () => {
  const states = [false, true].map((isAligned) => {
    const world = readyWorld({ reads: 'lease' });
    if (isAligned) world.act({ type: 'align' });
    const [leader = ''] = world.act({ type: 'isolate', target: 'leader' });
    const read = world.request(leader, 'GET lamp');
    world.advance(50);
    return read.state;
  });
  assert.deepEqual(states, ['done', 'pending']);
});

test('a write that a lying disk has lost does not complete a write of the restarted node', () => {
  const world = createWorld({ nodes: 1 });
  world.act({ type: 'disk', target: 'n1', fault: { type: 'lying' } });
  world.act({ type: 'timeout', target: 'n1' });
  world.act({ type: 'kill', target: 'n1' });
  world.act({ type: 'disk', target: 'n1', fault: { type: 'slow', delayMs: 200 } });
  world.act({ type: 'restart', target: 'n1' });
  world.act({ type: 'timeout', target: 'n1' });
  world.advance(100);
  assert.equal(leaderOf(world.view), null);
});

test('nodes can be added, promoted and removed in a simulated cluster', () => {
  const world = readyWorld();
  assert.deepEqual(world.act({ type: 'add', learner: true }), ['n4']);
  world.advance(1000);
  assert.equal(world.view.nodes[3]?.report?.role, 'learner');
  world.act({ type: 'promote', target: 'n4' });
  world.act({ type: 'remove', target: 'leader' });
  world.advance(3000);
  assert.equal(world.view.nodes.length, 3);
  assert.ok(isReady(world.view));
  const [added] = world.act({ type: 'add', learner: false });
  world.advance(2000);
  assert.equal(leaderOf(world.view)?.report?.voters.includes(added ?? ('' as never)), true);
});

test('the simulator refuses to remove the last voter, and emits an event that says why', () => {
  const world = readyWorld({ nodes: 1 });
  world.act({ type: 'remove', target: 'n1' });
  world.advance(100);
  assert.match(world.view.events.at(-1)?.text ?? '', /can't remove: it is the last voter/);
  world.act({ type: 'kill', target: 'n1' });
  assert.throws(() => world.act({ type: 'add', learner: false }), /no leader: n1 is down/);
});

test('a node crashes if its disk is full, and a killed node loses entries if its disk only pretended to sync', () => {
  const world = readyWorld();
  const leader = leaderIn(world);
  const [full = '', lying = ''] = ['n1', 'n2', 'n3'].filter((id) => id !== leader);
  world.act({ type: 'disk', target: full, fault: { type: 'full' } });
  world.act({ type: 'disk', target: lying, fault: { type: 'lying' } });
  world.request('leader', 'SET a 1');
  world.advance(100);
  const stateOf = (id: string) => world.view.nodes.find((node) => node.id === id);
  assert.match(stateOf(full)?.error ?? '', /No space left on device/);
  const lastIndex = stateOf(lying)?.report?.lastLogIndex ?? 0;
  world.act({ type: 'isolate', target: lying });
  world.act({ type: 'kill', target: lying });
  world.act({ type: 'restart', target: lying });
  assert.equal(stateOf(lying)?.report?.lastLogIndex, lastIndex - 1);
});

test('the leader resends entries that a follower acknowledged but then lost, and emits a followerLostEntries event', () => {
  const world = readyWorld();
  const leader = leaderIn(world);
  const [target = ''] = ['n1', 'n2', 'n3'].filter((id) => id !== leader);
  world.act({ type: 'disk', target, fault: { type: 'lying' } });
  world.request('leader', 'SET a 1');
  world.advance(200);
  world.act({ type: 'kill', target });
  world.act({ type: 'restart', target });
  world.advance(500);
  const repairs = world.view.events.filter(({ event }) => event === 'followerLostEntries');
  assert.deepEqual(
    repairs.map(({ node, follower }) => [node, follower]),
    [[leader, target]],
  );
  const { pairs } = world.ask({ type: 'keys', node: target, prefix: '', max: 10 });
  assert.deepEqual(
    pairs.map(({ key }) => key),
    ['a'],
  );
});

test('undo reverts a kill and a partition in reverse order', () => {
  const world = readyWorld();
  world.act({ type: 'partition', groups: [['n1'], ['n2', 'n3']] });
  world.act({ type: 'kill', target: 'n3' });
  assert.deepEqual(world.act({ type: 'undo' }), ['n3']);
  assert.equal(world.view.nodes[2]?.state, 'running');
  world.act({ type: 'undo' });
  assert.deepEqual(world.view.links, []);
  assert.throws(() => world.act({ type: 'undo' }), /no fault left to undo/);
});

test('a paused leader is replaced, and rejoins as a follower when it resumes', () => {
  const world = readyWorld();
  const [paused = ''] = world.act({ type: 'pause', target: 'leader' });
  world.advance(3000);
  assert.notEqual(leaderIn(world), paused);
  world.act({ type: 'resume', target: paused });
  world.advance(200);
  assert.ok(isReady(world.view));
});

test("a simulated node crashes if a new leader's log conflicts with entries that the node has committed", () => {
  const world = readyWorld();
  const leader = leaderIn(world);
  const [liar = '', honest = ''] = ['n1', 'n2', 'n3'].filter((id) => id !== leader);
  for (const target of [leader, liar]) {
    world.act({ type: 'disk', target, fault: { type: 'lying' } });
  }
  world.request('leader', 'SET a 1');
  world.advance(200);
  world.act({ type: 'isolate', target: honest });
  for (const target of [leader, liar]) {
    world.act({ type: 'kill', target });
    world.act({ type: 'restart', target });
  }
  world.advance(2000);
  world.act({ type: 'heal' });
  world.advance(2000);
  const { state, error } = world.view.nodes.find(({ id }) => id === honest) ?? {};
  assert.deepEqual([state, typeof error], ['dead', 'string']);
  assert.notEqual(leaderIn(world), honest);
});

test('the simulator supports client sessions that deduplicate writes, and local reads that may be stale', () => {
  const world = readyWorld();
  const session = { id: 'shop', serial: 1 };
  const writes = [1, 2].map(() => world.request('leader', 'INCR orders', { session }));
  world.advance(100);
  for (const { reply } of writes) assert.deepEqual(reply, { type: 'integer', value: 1n });
  const [lonely = ''] = world.act({ type: 'isolate', target: 'leader' });
  world.advance(2000);
  world.request('leader', 'INCR orders');
  world.advance(100);
  const stale = world.request(lonely, 'GET orders', { reads: 'local' });
  assert.deepEqual(stale.reply, { type: 'bulk', bytes: '1' });
  const again = world.fork().request(lonely, 'GET orders', { reads: 'local' });
  assert.deepEqual(again.reply, stale.reply);
});

test('the cluster simulator rejects a misspelled option or an option of the wrong type', () => {
  const refused: readonly (readonly [options: object, message: RegExp])[] = [
    [{ nodez: 3 }, /no option nodez; use nodes or/],
    [{ latencyMs: 5 }, /latency is 5; it must be a pair/],
    [{ electionTimeoutMs: 500 }, /election timeout is 500; it must be a pair/],
    [{ preVote: 'no' }, /pre-vote is no; it must be one of true, false/],
    [{ speed: '1' }, /speed is 1; it must be/],
  ];
  for (const [options, message] of refused) {
    assert.throws(() => createWorld(options), { code: 'LETO_BAD_OPTION', message });
  }
  const world = readyWorld();
  const slow = { type: 'link', from: 'n1', to: 'n2', oneWay: false, drop: 0, jitterMs: 0 } as const;
  assert.throws(() => world.act({ ...slow, delayMs: '5' as never }), /delay is 5; it must be/);
});

test('the simulator rejects a client request with invalid session or read options, and the nodes keep running', () => {
  const world = readyWorld();
  const refused: readonly object[] = [
    { read: 'local' },
    { reads: 'stale' },
    { session: 5 },
    { session: { id: '', serial: 1 } },
    { session: { id: 'a', serial: -1 } },
  ];
  for (const options of refused) {
    assert.throws(() => world.request('leader', 'SET a 1', options), { code: 'LETO_BAD_OPTION' });
  }
  world.advance(100);
  assert.ok(isReady(world.view));
});

test('a simulation cannot be forked at, or replayed to, a negative, non-finite or future time', () => {
  const world = readyWorld();
  for (const ms of [-1, Number.NaN, Number.POSITIVE_INFINITY, world.nowMs + 1]) {
    assert.throws(() => world.fork(ms), { code: 'LETO_BAD_OPTION' });
    assert.throws(() => replayWorld(world.recipe, ms), { code: 'LETO_BAD_OPTION' });
  }
});

/** Kills one follower, and requests the removal of the other. */
function removeWhileOneIsDead(world: World, force: boolean): void {
  const [dead = '', target = ''] = ['n1', 'n2', 'n3'].filter((id) => id !== leaderIn(world));
  world.act({ type: 'kill', target: dead });
  world.act({ type: 'remove', target, force });
  world.advance(2000);
}

test('removing a node is rejected if the remaining nodes would have no quorum', () => {
  const world = readyWorld();
  removeWhileOneIsDead(world, false);
  assert.match(eventsIn(world).join(), /can't remove: n\d is not answering/);
  assert.equal(leaderOf(world.view)?.report?.voters.length, 3);
  assert.equal(leaderOf(replayWorld({ ...world.recipe, version: 2 }).view), null);
});

test('a node leaves the cluster when its removal finally commits, even though the `remove` request has already timed out', () => {
  const world = readyWorld({ checkQuorum: false });
  removeWhileOneIsDead(world, true);
  world.advance(60_000);
  assert.match(eventsIn(world).join(), /it may still happen/);
  assert.equal(world.view.nodes.length, 3);
  world.act({ type: 'restart', target: 'all' });
  world.advance(2000);
  assert.equal(world.view.nodes.length, 2);
});

test('a timed-out membership change is not retried, and does not block the next one', () => {
  const world = readyWorld();
  world.act({ type: 'add', learner: false });
  world.act({ type: 'kill', target: 'n4' });
  world.advance(30_000);
  const old = leaderIn(world);
  world.act({ type: 'kill', target: old });
  world.advance(31_000);
  world.act({ type: 'remove', target: old });
  world.advance(1000);
  assert.equal(leaderOf(world.view)?.report?.voters.length, 2);
});

test('a seed, a latency and a step in time are accepted up to their limits, and refused beyond them', () => {
  const code = 'LETO_BAD_OPTION';
  createWorld({ seed: 0, latencyMs: [0.001, 10_000] });
  const world = createWorld({ seed: 2 ** 32 - 1, latencyMs: [5, 5], speed: 0 });
  for (const seed of [-1, 1.5, 2 ** 32]) assert.throws(() => createWorld({ seed }), { code });
  for (const latencyMs of [
    [0, 1],
    [2, 1],
    [1, 10_001],
  ] as const)
    assert.throws(() => createWorld({ latencyMs }), { code });
  world.advance(3_600_000);
  for (const ms of [-1, 3_600_001]) assert.throws(() => world.advance(ms), { code });
  world.request('n1', 'SET a 1', { session: { id: 'a', serial: 0 } });
  assert.throws(() => world.request('n1', 'SET a 1', { session: { id: 'a', serial: 0.5 } }), {
    code,
  });
});

test("a write takes a round trip and a disk write, and a node's death leaves writes uncertain and reads refused", () => {
  const world = readyWorld({ latencyMs: [10, 10] });
  const first = world.request('leader', ['SET', 'a', 'é']);
  world.advance(100);
  assert.deepEqual([first.sentAtMs, first.words[2]], [1000, '\xc3\xa9']);
  assert.ok(Math.abs(Number(first.answeredAtMs) - 1021) <= 0.5);
  const requests = ['SET a 2', 'GET a', 'GET'].map((line) => world.request('leader', line));
  assert.equal(leaderOf(world.view)?.report?.clients, 2);
  world.advance(1);
  const [dead = ''] = world.act({ type: 'kill', target: 'leader' });
  assert.deepEqual(
    [first.state, ...requests.map(({ state, answeredAtMs }) => `${state} ${answeredAtMs}`)],
    ['done', 'uncertain 1101', 'refused 1101', 'done 1100'],
  );
  assert.match(JSON.stringify(requests[2]?.reply), /wrong number of arguments/);
  assert.throws(() => world.ask({ type: 'keys', node: dead, prefix: '', max: 1 }), /is dead/);
  const { lines } = world.ask({ type: 'lines', node: dead });
  assert.ok(lines.every((line) => line.includes(dead)));
  assert.equal(lines.at(-1), `1970-01-01T00:00:01.101Z ${dead} was killed`);
  assert.equal(world.view.events.filter(({ event }) => event === 'ready').length, 1);
});

test('held events are listed as they fall due, and a delayed message arrives after the others', () => {
  const world = readyWorld();
  const leader = leaderIn(world);
  const refused = { code: 'LETO_NODE_STATE' };
  assert.equal(world.view.held.length, 0);
  assert.throws(() => world.act({ type: 'run', event: leader }), refused);
  assert.throws(() => world.act({ type: 'step', count: 1 }), refused);
  world.act({ type: 'speed', factor: 0 });
  while (world.messages().length > 0) world.act({ type: 'step', count: 1 });
  world.act({ type: 'run', event: leader });
  const [first, second] = world
    .messages()
    .toSorted((a, b) => a.dueAtMs - b.dueAtMs)
    .map(({ number }) => number);
  const [one, other, timer] = world.view.held.map((event: HeldEvent) =>
    event.type === 'timer' ? event.inMs : event.number,
  );
  assert.deepEqual([one, other], [first, second]);
  // The time to the next heartbeat is rounded up.
  assert.ok(timer === 50 || timer === 51);
  world.act({ type: 'delay', event: String(first) });
  const arrivals: unknown[] = [];
  for (let steps = 0; steps < 3; steps += 1) {
    world.act({ type: 'step', count: 1 });
    arrivals.push(
      ...[first, second].filter((each) => !world.messages().some(({ number }) => number === each)),
    );
  }
  assert.deepEqual([...new Set(arrivals)], [second, first]);
  assert.throws(() => world.act({ type: 'lose', event: leader }), /a timer cannot/);
  assert.throws(() => world.act({ type: 'timeout', target: leader }), refused);
  world.act({ type: 'kill', target: 'all' });
  assert.throws(() => world.act({ type: 'timeout', target: leader }), refused);
  assert.throws(() => world.act({ type: 'step', count: 1 }), refused);
});

test('the options of a simulated cluster set its heartbeat, read mode and memory limit', () => {
  const sentIn = (heartbeatMs: number) => {
    const world = readyWorld({ heartbeatMs, nodes: 2, latencyMs: [10, 10] });
    const numbers = new Set<number>();
    for (let step = 0; step < 60; step += 1) {
      world.advance(5);
      for (const { number, type } of world.messages())
        if (type === 'AppendEntries') numbers.add(number);
    }
    return Math.round(numbers.size / 3);
  };
  assert.deepEqual([sentIn(25), sentIn(100)], [4, 1]);

  const world = readyWorld({ reads: 'local', maxMemoryBytes: 1000 });
  const writes = ['a', 'b'].map((key) => {
    const write = world.request('leader', ['SET', key, 'x'.repeat(2000)]);
    world.advance(100);
    return write;
  });
  assert.match(JSON.stringify(writes[1]?.reply), /OOM/);
  const [lonely = ''] = world.act({ type: 'isolate', target: 'leader' });
  const read = world.request(lonely, 'GET c');
  world.advance(1);
  assert.equal(read.state, 'done');
});

test('with fast failover, simulated followers campaign as soon as their leader dies', () => {
  const campaignsSoon = (failover: 'fast' | 'timeout') => {
    const world = readyWorld({ failover });
    const { term = 0 } = leaderOf(world.view)?.report ?? {};
    world.act({ type: 'kill', target: 'leader' });
    world.advance(200);
    return world.view.nodes.some(({ report }) => Number(report?.term) > term);
  };
  assert.deepEqual([campaignsSoon('fast'), campaignsSoon('timeout')], [true, false]);
});

test('without PreVote, an isolated node of a simulated cluster raises its term', () => {
  const raisesTerm = (preVote: boolean) => {
    const world = readyWorld({ preVote, nodes: 2 });
    world.act({ type: 'isolate', target: 'leader' });
    const { term = 0 } = leaderOf(world.view)?.report ?? {};
    world.advance(1000);
    return world.view.nodes.some(({ report }) => Number(report?.term) > term);
  };
  assert.deepEqual([raisesTerm(true), raisesTerm(false)], [false, true]);
});

test('the options of a simulated cluster set its speed and its election timeout', () => {
  const world = createWorld({ speed: 0.5, electionTimeoutMs: [2000, 4000] });
  world.advance(10_000);
  assert.equal(world.nowMs, 5000);
  const timeoutsMs = world.view.nodes.flatMap(
    ({ report }) => report?.electionTimer?.timeoutMs ?? [],
  );
  assert.ok(timeoutsMs.length > 0 && timeoutsMs.every((ms) => ms >= 2000 && ms <= 4000));
});
