/**
 * Tests that the page animates events in their real order, and never shows something that has not
 * happened yet.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import {
  type ClusterView,
  type Intent,
  leaderOf,
  parseVerbLine,
} from '../../../src/core/control/index.ts';
import { createWorld, passStoppedTime, type World } from '../../../src/engines/world/index.ts';
import { messageWords, reportedTerm } from '../../../src/screens/picture/index.ts';
import { Pacer } from '../../../src/screens/web/page/motion/pacer.ts';
import type { Transition } from '../../../src/screens/web/page/motion/transition.ts';

const frameMs = 40;
const everything = { client: true, messages: true, logs: true };

/** A simulated cluster led by n1, together with the view that the page would draw for it. */
class AnimatedCluster {
  readonly world: World;
  readonly #pacer: Pacer;
  #nowMs = 0;
  #transition: Transition | null = null;
  shown: ClusterView;

  constructor(nodes = 3, seed = 2) {
    this.world = createWorld({ nodes, seed });
    this.world.act({ type: 'timeout', target: 'n1' });
    this.world.advance(1000);
    this.shown = this.world.view;
    this.#pacer = new Pacer(this.shown);
  }

  /** Advances real time, and returns each animation that played, with the logs drawn during it. */
  watch(ms: number, onFrame = () => {}): string[] {
    const movements = [];
    const isRunning = this.world.view.speed > 0;
    for (const endMs = this.#nowMs + ms; this.#nowMs < endMs; this.#nowMs += frameMs) {
      if (isRunning) this.world.advance(frameMs);
      const { view, transition } = this.#pacer.at(this.world.view, this.#nowMs, everything);
      const moving = transition && transition !== this.#transition ? movingIn(transition) : '';
      if (moving !== '') movements.push(`${moving}: ${logsOf(view)}`);
      [this.shown, this.#transition] = [view, transition];
      onFrame();
    }
    return movements;
  }
}

function movingIn({ request, entry, messages = [] }: Transition): string {
  return [
    ...(request ? [request.reply || request.command] : []),
    ...(entry ? [`${entry.node} appends ${entry.index}`] : []),
    ...new Set(messages.map(({ note }) => messageWords(note).label)),
  ].join(', ');
}

/**
 * Formats each log as a list of terms. Entries that the node does not know to be committed are in
 * parentheses.
 */
function logsOf({ nodes }: ClusterView): string {
  const logs = nodes.map(({ report }) =>
    Array.from({ length: report?.lastLogIndex ?? 0 }, (_, at) => {
      const term = reportedTerm(report, at + 1);
      return at < (report?.commitIndex ?? 0) ? term : `(${term})`;
    }).join(''),
  );
  return logs.join(' ');
}

for (const factor of [1, 0.1]) {
  test(`at speed ${factor}, a write is animated to the leader, then to the followers, then back to the client`, () => {
    const watched = new AnimatedCluster();
    watched.world.act({ type: 'speed', factor });
    watched.world.request('n1', 'SET x 8');
    assert.deepEqual(watched.watch(5000), [
      'SET x 8: 1 1 1',
      'n1 appends 2: 1 1 1',
      'AppendEntries #2: 1(1) 1 1',
      'ack: 1(1) 1(1) 1(1)',
      'OK, heartbeat: 11 1(1) 1(1)',
    ]);
    assert.equal(watched.shown, watched.world.view);
  });
}

test('a killed leader is shown as dead immediately, and the new leader appears only after the votes are animated', () => {
  const watched = new AnimatedCluster();
  watched.world.act({ type: 'kill', target: 'n1' });
  watched.watch(frameMs);
  assert.equal(watched.shown.nodes[0]?.state, 'dead');
  const movements = watched.watch(6000);
  const winner = leaderOf(watched.world.view)?.id;
  assert.deepEqual(
    movements.map((one) => one.split(':')[0]),
    ['RequestVote', 'vote yes', `${winner} appends 2`, 'AppendEntries #2', 'ack', 'heartbeat'],
  );
  assert.equal(watched.shown, watched.world.view);
});

test("a follower's conflicting entry is shown being removed before the leader's entries are added", () => {
  const watched = new AnimatedCluster();
  watched.world.act({ type: 'isolate', target: 'n1' });
  watched.world.request('n1', 'SET lost yes');
  watched.watch(8000);
  assert.equal(logsOf(watched.shown), '1(1) 12 12');
  watched.world.act({ type: 'heal' });
  // The message arrives first, then the old entry is removed, and then the new one is added.
  assert.deepEqual(watched.watch(4000).slice(0, 2), [
    'AppendEntries #2: 1(1) 12 12',
    'AppendEntries #2: 1 12 12',
  ]);
  assert.equal(logsOf(watched.shown), '12 12 12');
});

test('during a stream of writes, the browser page animates one write at a time from request to reply', () => {
  const watched = new AnimatedCluster();
  let count = 0;
  const movements = watched.watch(10_000, () => watched.world.request('n1', `SET n ${++count}`));
  const steps = movements.map((one) => one.replace(/:.*/, '').replace(/ #?\d+$/, ''));
  const round = ['SET n', 'n1 appends', 'AppendEntries', 'ack', 'OK, heartbeat'];
  assert.deepEqual(steps.slice(5, 15), [...round, ...round]);
});

test("in a paused simulation, the page shows a manually delivered AppendEntries arriving before the follower's log grows", () => {
  const watched = new AnimatedCluster();
  watched.world.request('n1', 'SET x 8');
  watched.watch(5 * frameMs);
  watched.world.act({ type: 'speed', factor: 0 });
  watched.watch(frameMs);
  assert.equal(watched.shown, watched.world.view);
  watched.world.request('n1', 'SET x 9');
  watched.watch(2000);
  const waiting = watched.world.view.held.find(
    (event) =>
      event.type === 'message' && event.message.to === 'n2' && event.message.fields?.entryCount,
  );
  assert.ok(waiting?.type === 'message');
  watched.world.act({ type: 'run', event: String(waiting.number) });
  assert.deepEqual(watched.watch(2000), ['AppendEntries #3: 11(1) 11 11']);
  assert.equal(logsOf(watched.shown), '11(1) 11(1) 11');
});

test('when two writes and a read are sent together, the animation skips the first write', () => {
  const watched = new AnimatedCluster();
  for (const command of ['SET a 1', 'SET b 2', 'GET b']) watched.world.request('n1', command);
  watched.world.advance(200);
  assert.deepEqual(watched.watch(8000), [
    'SET b 2: 11 11 11',
    'n1 appends 3: 11 11 11',
    'AppendEntries #3: 11(1) 11 11',
    'ack: 11(1) 11(1) 11(1)',
    'OK, heartbeat: 111 11(1) 11(1)',
    'GET b: 111 111 111',
    '"2": 111 111 111',
  ]);
});

test('the browser page stops animating a write when the user injects a fault', () => {
  const watched = new AnimatedCluster();
  watched.world.request('n1', 'SET x 8');
  watched.watch(8 * frameMs);
  watched.world.act({ type: 'isolate', target: 'n1' });
  watched.watch(frameMs);
  assert.equal(logsOf(watched.shown), '11 11 11');
});

test('a follower whose replies are dropped is never shown acknowledging an entry', () => {
  const watched = new AnimatedCluster();
  watched.world.act(parseVerbLine('link n3 n1 --one-way --drop 100%'));
  watched.watch(frameMs);
  watched.world.request('n1', 'SET x 8');
  watched.watch(5000, () => {
    const peer = leaderOf(watched.shown)?.report?.peers.find(({ id }) => id === 'n3');
    assert.equal(peer?.matchIndex, 1);
  });
});

test("after a node is added, the browser animation eventually shows the cluster's current state", () => {
  const watched = new AnimatedCluster();
  watched.world.act({ type: 'add', learner: false });
  assert.ok(watched.watch(12_000).length < 12);
  assert.equal(watched.shown, watched.world.view);
});

const faults: readonly Intent[] = [
  { type: 'add', learner: false },
  { type: 'remove', target: 'n4' },
  { type: 'transfer', target: 'n2' },
  { type: 'kill', target: 'leader' },
  { type: 'isolate', target: 'leader' },
  { type: 'pause', target: 'n2' },
  { type: 'timeout', target: 'n3' },
  { type: 'snapshot', target: 'leader' },
  { type: 'resume', target: 'all' },
  { type: 'restart', target: 'all' },
  { type: 'heal' },
];

function attempt(work: () => unknown): void {
  try {
    work();
  } catch {
    // Ignore the error. A random fault that targets the leader is rejected while there is no leader.
  }
}

/** Records the term of each committed entry, or null if only a snapshot has it. */
function noteCommits(committed: Map<number, number | null>, { nodes }: ClusterView): void {
  for (const { report } of nodes)
    for (let index = report?.commitIndex ?? 0; index > 0 && !committed.has(index); index--)
      committed.set(index, reportedTerm(report, index));
}

function assertCommitted(committed: Map<number, number | null>, shown: ClusterView, seed: number) {
  for (const { id, report } of shown.nodes) {
    if (!report?.commitIndex) continue;
    const [drawn, real] = [
      reportedTerm(report, report.commitIndex),
      committed.get(report.commitIndex),
    ];
    assert.ok(real !== undefined && (!drawn || !real || drawn === real), `seed ${seed}: ${id}`);
  }
}

test('under random faults, no entry is drawn as committed too early, and the animation eventually catches up', () => {
  for (let seed = 1; seed <= 3; seed++) {
    const [watched, prng] = [new AnimatedCluster(5, seed), new Prng(seed)];
    const { world } = watched;
    const committed = new Map<number, number | null>();
    watched.watch(12_000, () => {
      noteCommits(committed, world.view);
      assertCommitted(committed, watched.shown, seed);
      if (prng.below(5) === 0) attempt(() => world.request('leader', 'INCR n'));
      if (prng.below(30) === 0)
        attempt(() => world.act(faults[prng.below(faults.length)] as Intent));
    });
    for (const repair of faults.slice(-3)) attempt(() => world.act(repair));
    watched.watch(3000);
    for (let second = 0; second < 20 && watched.shown !== world.view; second++) watched.watch(1000);
    assert.ok(watched.shown === world.view, `seed ${seed}`);
  }
});

test('in a paused simulation, a removed leader stays on the page until it is shown committing its own removal', () => {
  const watched = new AnimatedCluster();
  const { world } = watched;
  world.act({ type: 'speed', factor: 0 });
  world.act({ type: 'remove', target: 'n1' });
  let last: string | undefined;
  const onFrame = () => {
    const report = watched.shown.nodes.find(({ id }) => id === 'n1')?.report;
    if (report) last = `${report.role} ${report.commitIndex} of ${report.lastLogIndex}`;
  };
  for (let steps = 0; steps < 20 && watched.shown.nodes.length === 3; steps += 1) {
    passStoppedTime(world, 4);
    watched.watch(2000, onFrame);
    world.act({ type: 'step', count: 1 });
  }
  assert.deepEqual([last, watched.shown.nodes.length], ['leader 2 of 2', 2]);
});
