import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ClusterCounters, ClusterRows } from '../../../src/core/control/index.ts';
import { Board } from '../../../src/engines/cluster/watch/board.ts';
import { exampleEvent } from '../../core/control/example-events.ts';
import { clusterView } from '../../core/control/fixtures.ts';

const n1 = 'n1' as never;
const sharedNowMs = performance.timeOrigin + performance.now();

function newBoard(counters = new ClusterCounters()): Board {
  return new Board({ ...clusterView(), events: [] }, counters, new ClusterRows());
}

/**
 * Returns a Board (the collected state and events of a cluster) that received these events in this order, each `agoMs`
 * after it happened.
 */
function boardOf(...events: readonly (readonly [order: number, agoMs: number])[]): Board {
  const board = newBoard();
  for (const [order, agoMs] of events) {
    board.record(n1, exampleEvent('killed'), order, sharedNowMs - agoMs);
  }
  return board;
}

/** Advances mocked time one second at a time, for at most 30 seconds, until `promise` resolves. */
async function passTimeUntil(t: TestContext, promise: Promise<void>, eachSecond = () => {}) {
  let isDone = false;
  void promise.then(() => (isDone = true));
  for (let seconds = 0; !isDone; seconds += 1) {
    assert.ok(seconds < 30, 'events are still held back');
    eachSecond();
    t.mock.timers.tick(1000);
    await nextTurn();
  }
}

const ordersOf = (board: Board) => board.view.events.map(({ order }) => order);

test("the cluster's event list does not show an event until all events with lower sequence numbers have arrived", () => {
  const board = boardOf([1, 4], [4, 1], [3, 2]);
  assert.deepEqual(ordersOf(board), [1]);
  board.record(n1, exampleEvent('killed'), 2, sharedNowMs - 3);
  assert.deepEqual(ordersOf(board), [1, 2, 3, 4]);
});

test('cluster event timestamps never decrease, even if a later event reports an earlier time', () => {
  const times = boardOf([1, 1], [2, 30], [3, 0.5]).view.events.map(({ at }) => Date.parse(at));
  assert.deepEqual(times, [...times].sort());
});

test("eventsComplete() resolves when the sequence numbers of the cluster's events have no gap", async () => {
  await boardOf([1, 1]).eventsComplete();
});

test("the cluster's event list skips a missing sequence number after a timeout, and fills the gap if that event arrives later", async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const board = boardOf([1, 1], [3, 1], [5, 1]);
  await passTimeUntil(t, board.eventsComplete());
  assert.deepEqual(ordersOf(board), [1, 3, 5]);
  board.record(n1, exampleEvent('killed'), 2);
  assert.deepEqual(ordersOf(board), [1, 2, 3, 5], 'late, it still gets its place');
});

test('the wait for a missing cluster event times out even while newer events keep arriving', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const board = boardOf([1, 1], [3, 1]);
  let order = 4;
  await passTimeUntil(t, board.eventsComplete(), () => {
    board.record(n1, exampleEvent('killed'), order);
    order += 1;
  });
  assert.deepEqual(ordersOf(board).slice(0, 3), [1, 3, 4]);
});

test("a node's `killed` event is ordered after all events that the node emitted before it died", () => {
  const counters = new ClusterCounters();
  const board = newBoard(counters);
  const killed = counters.takeEvents(1);
  board.record(n1, exampleEvent('becameLeader'), counters.takeEvents(1));
  board.record(n1, exampleEvent('killed'), board.endOf(n1, killed));
  assert.deepEqual(
    board.view.events.map(({ event }) => event),
    ['becameLeader', 'killed'],
  );
  const next = counters.takeEvents(1);
  assert.equal(board.endOf(n1, next), next);
});
