/**
 * Tests the parts of the stage (the drawing of nodes, client and messages) that are computed
 * without a browser.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { foldTelemetry, leaderOf, nodeId } from '../../../src/core/control/index.ts';
import { toMessageNote } from '../../../src/core/telemetry/index.ts';
import { withoutClients } from '../../../src/engines/recording/index.ts';
import { createWorld, type World, type WorldOptions } from '../../../src/engines/world/index.ts';
import {
  fieldRows,
  type Layer,
  messageWords,
  slideOf,
  stepStartOf,
} from '../../../src/screens/picture/index.ts';
import { blocksOf } from '../../../src/screens/web/page/logs/log-layout.ts';
import {
  boxesMeet,
  crossingShare,
  distance,
  distanceToBox,
  grown,
  isInside,
  sharesIn,
} from '../../../src/screens/web/page/motion/geometry.ts';
import { requestsOf } from '../../../src/screens/web/page/motion/requests.ts';
import {
  chooseLines,
  latestLines,
  slideLines,
} from '../../../src/screens/web/page/stage/client-lines.ts';
import { type Flight, flightsFor } from '../../../src/screens/web/page/stage/flights.ts';
import { spotsOf } from '../../../src/screens/web/page/stage/message-spots.ts';
import { seatsAfter } from '../../../src/screens/web/page/stage/seats.ts';
import { shownKeys } from '../../../src/screens/web/page/stage/shown-keys.ts';
import {
  clientWayTo,
  laneBetween,
  layoutStage,
  type StageLayout,
} from '../../../src/screens/web/page/stage/stage-layout.ts';
import {
  hasPair,
  reconnectIntents,
  separatedPairs,
  wallPieces,
} from '../../../src/screens/web/page/stage/walls.ts';
import {
  appendEntries,
  appendEntriesReply,
  rejection,
  requestVote,
  requestVoteReply,
} from '../../core/raft/messages.ts';
import { entriesOf, n1, n2 } from '../../core/raft/node.ts';
import { recordingOf } from '../../engines/recording/fixtures.ts';
import { askedWith, nodeWith, requestOf, storeOf, viewOf } from '../picture/made-up.ts';

const plain = { hasClient: true, labelLines: 1 };
const onSlide = { hasClient: true, labelLines: 5 };
const controller = { width: 620, height: 400 };
const phone = { width: 390, height: 300 };
const slideSizes = [
  { width: 1240, height: 440 },
  { width: 800, height: 440 },
  { width: 390, height: 380 },
  { width: 390, height: 260 },
];

function readyWorld(options: WorldOptions = {}): { world: World; leader: string } {
  const world = createWorld({ seed: 2, ...options });
  world.advance(2000);
  return { world, leader: leaderOf(world.view)?.id ?? assert.fail('no leader') };
}

function run(world: World, node: string, command: string): void {
  world.request(node, command);
  world.advance(200);
}

function idsOf(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `n${at + 1}`);
}

function clientTexts({ view }: Pick<World, 'view'>): string[] {
  return chooseLines(requestsOf(view), 2).map(
    ({ command, state, reply }) => `${command}: ${reply || state}`,
  );
}

/** Checks that everything is on the stage, that the nodes run clockwise, and that each has its label beside it. */
function checkRing(layout: StageLayout, hasClient: boolean, where: string): void {
  const { size, places, labels, client, middle, radius, reach, em } = layout;
  const stage = grown({ ...size, x: size.width / 2, y: size.height / 2 }, -5);
  const nodes = [...places.values()].map((place) =>
    grown({ ...place, width: 0, height: 0 }, reach),
  );
  const parts = [...nodes, ...labels.values(), client];
  assert.ok(
    parts.every((box) => isInside(box, stage) && Math.min(box.width, box.height) > em),
    `${where}: a part is outside`,
  );
  assert.ok(
    em >= 13 && radius >= 1.25 * em && radius <= 2.6 * em && reach >= radius + 5,
    `${where}: sizes`,
  );
  for (const [at, node] of nodes.entries()) {
    const before = nodes.at(at - 1) ?? node;
    const turn =
      (before.x - middle.x) * (node.y - middle.y) - (before.y - middle.y) * (node.x - middle.x);
    const gapEms = (distanceToBox(node, labels.get(`n${at + 1}`) ?? stage) - reach) / em;
    assert.ok(
      nodes.length < 3 || (turn > 0 && distance(before, node) > 2 * radius),
      `${where}: no ring`,
    );
    assert.ok(gapEms > 0.29 && gapEms < 0.41, `${where}: a label is ${gapEms} em away`);
    assert.ok(!hasClient || !boxesMeet(node, client), `${where}: the client covers a node`);
  }
}

test("each node's label has room for a line of text, and overlaps no link, node or other label", () => {
  for (const size of [controller, phone, { width: 740, height: 330 }, ...slideSizes]) {
    const isSlide = slideSizes.includes(size);
    for (let count = 1; count <= 9; count += 1) {
      const ids = idsOf(count);
      // Leave out the client on slides with more than five nodes, because on a phone the node labels need its space. No
      // lesson has that many nodes.
      const needs = isSlide ? { ...onSlide, hasClient: count <= 5 } : plain;
      const layout = layoutStage(ids, size, needs);
      const where = `${count} nodes in ${size.width}x${size.height}`;
      const labels = [...layout.labels.values()];
      const lanes = ids.flatMap((from) => ids.flatMap((to) => laneBetween(layout, from, to) ?? []));
      checkRing(layout, needs.hasClient, where);
      assert.equal(labels.length, count, where);
      assert.ok(layout.labelLines >= 1, where);
      for (const label of labels) {
        assert.ok(
          [...labels, ...(needs.hasClient ? [layout.client] : [])].every(
            (box) => box === label || !boxesMeet(box, label),
          ),
          where,
        );
        assert.ok(
          lanes.every((lane) => !sharesIn(lane, label)),
          where,
        );
        assert.ok(
          [...layout.places.values()].every((at) => distanceToBox(at, label) >= layout.reach),
          where,
        );
      }
    }
  }
});

test('nodes keep their positions when one is removed, and the next added node takes the free position', () => {
  const after = seatsAfter(idsOf(5), ['n1', 'n3', 'n4', 'n5']);
  const { places } = layoutStage(idsOf(5), controller, plain);
  assert.deepEqual(
    [...layoutStage(after, controller, plain).places],
    [...places].filter(([id]) => id !== 'n2'),
  );
  assert.deepEqual(seatsAfter(after, ['n1', 'n3', 'n4', 'n5', 'n6']), [
    'n1',
    'n6',
    'n3',
    'n4',
    'n5',
  ]);
  assert.deepEqual(seatsAfter(idsOf(5), idsOf(3)), idsOf(3));
});

test('for any partition of five nodes, the line drawn between the sides crosses every cut link', () => {
  const ids = idsOf(5);
  const layout = layoutStage(ids, controller, plain);
  const world = createWorld({ nodes: 5 });
  const halves = Array.from({ length: 15 }, (_, bits) => [
    ids.filter((_, at) => (bits + 1) & (1 << at)),
  ]);
  for (const groups of [...halves, [['n1'], ['n2', 'n3']]]) {
    world.act({ type: 'partition', groups });
    const pairs = separatedPairs(world.view);
    const wall = wallPieces(layout, pairs);
    for (const { from, to } of world.view.links) {
      const lane = laneBetween(layout, from, to) ?? assert.fail();
      assert.ok(hasPair(pairs, from, to));
      assert.ok(
        wall.some((piece) => crossingShare(lane, piece) !== null),
        `${groups}: ${from} ${to}`,
      );
    }
  }
  world.act({ type: 'heal' });
  world.act({ type: 'cut', from: 'n1', to: 'n2', oneWay: false });
  assert.deepEqual(separatedPairs(world.view), []);
});

test('a lesson draws the partition line around an isolated node without crossing the link between the other two nodes', () => {
  const world = createWorld({ nodes: 3 });
  world.act({ type: 'isolate', target: 'n1' });
  for (const size of [...slideSizes, { width: 370, height: 300 }]) {
    const layout = layoutStage(idsOf(3), size, onSlide);
    const lane = laneBetween(layout, 'n2', 'n3') ?? assert.fail();
    const crossings = wallPieces(layout, separatedPairs(world.view)).map((piece) =>
      crossingShare(lane, piece),
    );
    assert.deepEqual(crossings, [null], `${size.width}x${size.height}`);
  }
});

test("the client's arrow never passes its node and turns back", () => {
  for (const size of [controller, phone, { width: 1216, height: 380 }, ...slideSizes]) {
    for (const count of [2, 3, 4, 5]) {
      const layout = layoutStage(idsOf(count), size, onSlide);
      for (const id of idsOf(count)) {
        const [from, bend, to = bend] = clientWayTo(layout, id);
        assert.ok(from && bend && to);
        const onwards = (bend.x - from.x) * (to.x - bend.x) + (bend.y - from.y) * (to.y - bend.y);
        assert.ok(onwards > -0.01, `${id} of ${count} in ${size.width}x${size.height}`);
      }
    }
  }
});

test('reconnecting one isolated node leaves another isolated node cut off', () => {
  const world = createWorld({ nodes: 5 });
  for (const target of ['n1', 'n2']) world.act({ type: 'isolate', target });
  for (const intent of reconnectIntents(world.view, nodeId('n1'))) world.act(intent);
  assert.deepEqual(separatedPairs(world.view).map(String), ['n1,n2', 'n2,n3', 'n2,n4', 'n2,n5']);
});

test("a node's drawing shows keys with stale values first when there is no room for all keys", () => {
  const { world, leader } = readyWorld({ checkQuorum: false });
  for (let at = 0; at < 12; at += 1) world.request(leader, `SET key${at} ${at}`);
  run(world, leader, 'SET x old');
  world.act({ type: 'isolate', target: leader });
  world.advance(2000);
  for (const command of ['SET x new', 'SET key0 0']) run(world, 'leader', command);
  const keysOf = (node: string) =>
    shownKeys(world.view, world.view.nodes.find(({ id }) => id === node) ?? assert.fail(), 2);
  assert.deepEqual(keysOf(leader), {
    keys: [{ key: 'x', value: 'old', isStale: true }],
    moreCount: 12,
  });
  assert.deepEqual(keysOf(leaderOf(world.view)?.id ?? '')?.keys, [
    { key: 'x', value: 'new', isStale: false },
  ]);
  world.act({ type: 'kill', target: leader });
  assert.equal(keysOf(leader), null);
});

test('each client request is shown with "waiting", then with its reply, or with "no reply" if its node dies first', () => {
  const { world, leader } = readyWorld();
  run(world, leader, 'SET x 1');
  const earlierMs = world.nowMs - 1;
  run(world, leader === 'n1' ? 'n2' : 'n1', 'SET x 2');
  assert.deepEqual(clientTexts(world), ['SET x 1: OK', `SET x 2: not leader, try ${leader}`]);
  run(world, leader, 'GET x');
  world.request(leader, 'SET x 3');
  assert.deepEqual(clientTexts(world), ['GET x: "1"', 'SET x 3: waiting']);
  world.act({ type: 'kill', target: leader });
  assert.deepEqual(clientTexts(world), ['GET x: "1"', 'SET x 3: no reply']);
  const past = world.fork(earlierMs);
  assert.deepEqual(clientTexts(past), ['SET x 1: OK']);
});

test('rewinding a recording hides the requests, replies and stored values that came later', (t) => {
  const { world, leader } = readyWorld();
  const first = { t: 0, view: world.view };
  world.takeChanges();
  const linesAt = (ms: number) => world.takeChanges().map((telemetry) => ({ t: ms, telemetry }));
  world.request(leader, 'SET x 1');
  const sent = linesAt(10);
  world.advance(200);
  const recording = recordingOf(t, [first, ...sent, ...linesAt(20)]);
  const shown = [20, 10, 0].map((ms) => {
    const view = recording.viewAt(ms);
    return [
      ...clientTexts({ view }),
      ...(leaderOf(view)?.store?.pairs.map(({ value }) => value) ?? []),
    ];
  });
  assert.deepEqual(shown, [['SET x 1: OK', '1'], ['SET x 1: waiting'], []]);
});

test('withoutClients() strips the values of client writes from a cluster recording', () => {
  const { world, leader } = readyWorld();
  run(world, leader, 'SET x secret');
  const changes = world.takeChanges();
  const source = withoutClients({
    view: () => world.view,
    nowMs: () => 0,
    watch: (listener) => {
      for (const change of changes) listener(change);
      return () => {};
    },
  });
  const recorded: unknown[] = [source.view()];
  source.watch((change) => recorded.push(change));
  assert.match(JSON.stringify([world.view, changes]), /secret/);
  assert.ok(recorded.length > 1);
  assert.doesNotMatch(JSON.stringify(recorded), /secret/);
});

test("the browser page keeps showing a GET's reply during repeated writes to another key", () => {
  const { world, leader } = readyWorld();
  run(world, leader, 'GET x');
  for (let at = 1; at <= 40; at += 1) {
    run(world, leader, `SET trickle ${at}`);
    assert.deepEqual(clientTexts(world), ['GET x: (nil)', `SET trickle ${at}: OK`]);
  }
});

test('each Raft message is shown with a short label and with the fields that Figure 2 of the Raft paper names', () => {
  const entries = entriesOf([2, 3, 3], 13);
  const messages = [
    appendEntries(n1, n2, 3, { prev: [12, 2], entries, commit: 11 }),
    appendEntriesReply(n2, n1, 3, { match: 15 }),
    appendEntriesReply(n2, n1, 3, { rejection: rejection(12, { term: 2, index: 9 }) }),
    requestVote(n1, n2, 3, [12, 2]),
    requestVoteReply(n2, n1, 3, false),
    appendEntries(n1, n2, 3, { prev: [12, 2], commit: 11 }),
  ];
  const texts = messages
    .map((message) => toMessageNote(message, false))
    .map(
      (note) =>
        `${messageWords(note).label}: ${fieldRows(note)
          .map((row) => row.join(' '))
          .join('; ')}`,
    );
  assert.deepEqual(texts, [
    'AppendEntries #13–15: term 3; leaderId n1; prevLogIndex 12; prevLogTerm 2; entries #13 (term 2), #14–15 (term 3); leaderCommit 11',
    'ack: term 3; success true; matchIndex 15',
    'reject: term 3; success false',
    'RequestVote: term 3; candidateId n1; lastLogIndex 12; lastLogTerm 2',
    'vote no: term 3; voteGranted false',
    'heartbeat: term 3; leaderId n1; prevLogIndex 12; prevLogTerm 2; entries none (a heartbeat); leaderCommit 11',
  ]);
});

test('a drawing of three nodes has room for the full label "AppendEntries #2" on undelivered messages, even on a phone', () => {
  const { world, leader } = readyWorld();
  world.act({ type: 'speed', factor: 0 });
  world.request(leader, 'SET x 1');
  const waiting = world.view.held.flatMap((event) =>
    event.type === 'message' && event.message.fields?.entryCount ? [event] : [],
  );
  for (const size of [controller, phone]) {
    const spots = [...spotsOf(layoutStage(idsOf(3), size, plain), waiting, new Map()).values()];
    assert.deepEqual(
      spots.map(({ label }) => label),
      ['AppendEntries #2', 'AppendEntries #2'],
    );
  }
});

test('on a small stage, undelivered messages give up their labels before they cover other words', () => {
  const layout = layoutStage(idsOf(3), { width: 584, height: 259 }, plain);
  for (let seed = 1; seed <= 5; seed += 1) {
    for (let atMs = 2000; atMs < 2100; atMs += 10) {
      const world = createWorld({ seed });
      world.advance(atMs);
      world.act({ type: 'speed', factor: 0 });
      world.request('leader', 'SET x 1');
      const waiting = world.view.held.filter((event) => event.type === 'message');
      const spots = [...spotsOf(layout, waiting, new Map()).values()];
      assert.equal(spots.length, waiting.length);
      for (const [at, spot] of spots.entries()) {
        const others = [...spots.slice(at + 1), ...layout.labels.values()];
        assert.ok(!others.some((box) => boxesMeet(spot, box)), `seed ${seed} at ${atMs} ms`);
      }
    }
  }
});

test('an undelivered Raft message is drawn clear of the arrow from the client to a node', () => {
  const layout = layoutStage(idsOf(3), { width: 400, height: 500 }, plain);
  const message = toMessageNote(
    appendEntries(n2, nodeId('n3'), 2, { entries: entriesOf([2], 1) }),
    false,
  );
  const waiting = [{ type: 'message', node: message.to, number: 1, message }] as const;
  const [from, to] = clientWayTo(layout, 'n1');
  assert.ok(from && to);
  const before = spotsOf(layout, waiting, new Map());
  const after = spotsOf(layout, waiting, before, [[from, to]]);
  assert.ok(sharesIn({ from, to }, before.get(1) ?? assert.fail()));
  assert.equal(sharesIn({ from, to }, after.get(1) ?? assert.fail()), null);
});

test("a lesson slide shows an earlier step's OK only beside a read of the same key", () => {
  for (const [command, expected] of [
    ['GET x', ['SET x 1', 'GET x']],
    [null, []],
    ['GET y', ['GET y']],
    ['SET y 2', ['SET y 2']],
  ] as const) {
    const { world, leader } = readyWorld();
    run(world, leader, 'SET x 1');
    const step = {
      subject: 'stage',
      pointers: [],
      moment: null,
      start: stepStartOf(world.view),
    } as const;
    if (command) world.request(leader, command);
    const shownWith = (layers: Layer[]) =>
      slideLines(world.view, slideOf(world.view, { ...step, layers })).map((line) => line.command);
    assert.deepEqual(shownWith(['client']), expected);
    assert.deepEqual(shownWith([]), []);
  }
});

test("an isolated leader's AppendEntries messages are marked as lost immediately, even while the simulation is paused", () => {
  const { world, leader } = readyWorld();
  world.act({ type: 'speed', factor: 0 });
  world.act({ type: 'isolate', target: leader });
  world.request(leader, 'SET x 1');
  const lost = world.view.notes.filter(({ isLost, fields }) => isLost && fields?.entryCount === 1);
  assert.equal(lost.length, 2);
});

test('at normal speed, heartbeats are animated to all followers together, one round at a time', () => {
  const { world } = readyWorld({ nodes: 5 });
  const flights: Flight[] = [];
  world.takeChanges();
  for (let nowMs = 0; nowMs < 5000; nowMs += 40) {
    world.advance(40);
    const notes = world
      .takeChanges()
      .flatMap((change) => (change.type === 'traffic' ? change.report.notes : []));
    flights.push(...flightsFor(flights, notes, nowMs, 1));
    const shown = flights.filter(({ endMs }) => endMs > nowMs);
    assert.ok(shown.length === 0 || shown.length === 4, `${shown.length} at ${nowMs} ms`);
  }
  assert.equal(new Set(flights.map(({ startMs }) => startMs)).size, 5);
});

test("on a phone, five nodes drawn above the logs span more than half of the screen's width", () => {
  const { places, labelLines } = layoutStage(idsOf(5), { width: 374, height: 228 }, plain);
  const xs = [...places.values()].map(({ x }) => x);
  assert.ok(Math.max(...xs) - Math.min(...xs) > 374 / 2);
  assert.equal(labelLines, 1);
});

test("a log's compacted entries are drawn as one block, which is split in two if the leader's nextIndex points into it", () => {
  const cells = Array.from({ length: 6 }, () => ({ type: 'compacted' }) as const);
  assert.deepEqual(blocksOf({ cells, marks: [[], ['matchIndex'], ['nextIndex'], [], [], []] }), [
    { at: 0, span: 2, isNamed: false },
    { at: 2, span: 4, isNamed: true },
  ]);
  assert.deepEqual(blocksOf({ cells, marks: [[], [], [], [], [], ['matchIndex']] }), [
    { at: 0, span: 6, isNamed: true },
  ]);
});

test('the font of the stage grows with its size from 13 to 48 pixels, and a narrow stage has the client below the nodes', () => {
  for (const [width, height, em, isUpright] of [
    [419, 240, 13, true],
    [420, 240, 13, false],
    [700, 736, 20, false],
    [700, 737, 20, true],
    [900, 324, 20, false],
    [3000, 2000, 48, false],
  ] as const) {
    const layout = layoutStage(idsOf(2), { width, height }, plain);
    assert.deepEqual(
      [Math.round(layout.em), layout.isUpright],
      [em, isUpright],
      `${width}x${height}`,
    );
  }
});

test('a key that a node lacks is stale only if the node has reported all of its keys, and a wrong node is no measure', () => {
  const nodes = [
    nodeWith(1, '1|', {}, storeOf({ a: '1' })),
    nodeWith(2, '11|', {}, storeOf({ a: '1', b: '2' })),
    nodeWith(3, '1|', {}, storeOf({ a: '1' }, 2)),
    { ...nodeWith(4, '111|', {}, storeOf({ a: '9', b: '2' })), wrong: { indexes: [3] } as never },
  ];
  const texts = nodes.map((node) => {
    const { keys, moreCount } = shownKeys(viewOf(nodes), node, 2) ?? assert.fail();
    return `${keys.map(({ key, value, isStale }) => `${key}=${value}${isStale ? '!' : ''}`)} +${moreCount}`;
  });
  assert.deepEqual(texts, ['a=1,b=null! +0', 'a=1,b=2 +0', 'a=1 +1', 'a=9!,b=2 +0']);
});

test('no earlier reply passes for the latest once the node that gave that one is removed', () => {
  const view = viewOf([
    nodeWith(
      1,
      '|',
      {},
      askedWith(requestOf(1, 'GET a', 'done'), requestOf(2, 'SET b 1', 'waiting')),
    ),
    nodeWith(2, '|', {}, askedWith(requestOf(3, 'SET a 2', 'done'))),
    nodeWith(3, '|', {}, askedWith(requestOf(4, 'GET c', 'done'))),
  ]);
  const left = requestsOf(foldTelemetry(view, { type: 'nodeRemoved', id: nodeId('n2') }));
  assert.deepEqual(
    left.map(({ number }) => number),
    [2, 4],
  );
});

test("the dashboard's client keeps an earlier request only if it says something else, and no OK of a dead node", () => {
  const latest = nodeWith(2, '|', {}, askedWith(requestOf(2, 'SET a 2', 'done')));
  for (const [command, outcome, state, numbers] of [
    ['SET a 1', 'done', 'running', [2]],
    ['SET b 1', 'done', 'running', [1, 2]],
    ['SET a 1', 'refused', 'running', [1, 2]],
    ['SET b 1', 'uncertain', 'dead', [2]],
  ] as const) {
    const view = viewOf([
      nodeWith(1, '|', {}, { state, ...askedWith(requestOf(1, command, outcome)) }),
      latest,
    ]);
    assert.deepEqual(
      latestLines(view, requestsOf(view)).map(({ number }) => number),
      numbers,
    );
  }
  const dead = viewOf([{ ...latest, state: 'dead' }]);
  assert.deepEqual(latestLines(dead, requestsOf(dead)), []);
  // The read is older than the write that has left the picture, so it must not pass for the latest reply.
  const reader = nodeWith(1, '|', {}, askedWith(requestOf(1, 'GET a', 'done', '"1"')));
  const killed = viewOf([reader, { ...latest, state: 'dead' }]);
  assert.deepEqual(latestLines(killed, requestsOf(killed)), []);
  const restarted = viewOf([reader, latest]);
  assert.deepEqual(
    latestLines(restarted, requestsOf(restarted), ({ node }) => node === 'n2'),
    [],
  );
  const unsafe = viewOf(
    [
      latest,
      nodeWith(3, '|', {}, askedWith(requestOf(3, 'GET b', 'done'), requestOf(4, 'GET a', 'done'))),
    ],
    { supports: [] },
  );
  assert.deepEqual(
    latestLines(unsafe, requestsOf(unsafe)).map(({ number }) => number),
    [2, 4],
  );
});
