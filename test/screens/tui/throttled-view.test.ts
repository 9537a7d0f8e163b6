import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import { frameMs, restFrameMs, ThrottledView } from '../../../src/screens/tui/throttled-view.ts';
import { change, FakeCluster, healthy, makeEvent, makeReport, withEvents } from './fixtures.ts';

/** Replaces the global timers. At most one timer may be pending at a time, and `elapse` fires it. */
class FakeTimer {
  #due: (() => void) | null = null;
  /** The delay of the last timer. */
  ms = 0;

  constructor(context: TestContext) {
    mock.method(globalThis, 'setTimeout', (callback: () => void, ms: number) => {
      assert.equal(this.#due, null, 'there is one timer at most');
      this.#due = callback;
      this.ms = ms;
      return this;
    });
    mock.method(globalThis, 'clearTimeout', () => {
      this.#due = null;
    });
    context.after(() => mock.restoreAll());
  }

  elapse(): void {
    const due = this.#due;
    this.#due = null;
    due?.();
  }
}

function follow(context: TestContext) {
  const timer = new FakeTimer(context);
  const cluster = new FakeCluster(healthy());
  const view = new ThrottledView(cluster);
  const listener = mock.fn();
  const stop = view.subscribe(listener);
  timer.elapse();
  listener.mock.resetCalls();
  return { timer, cluster, view, listener, stop };
}

const changed = withEvents(healthy(), makeEvent(20, 'n2', 'killed'));

test('a thousand cluster changes within one frame cause a single UI update, with the latest cluster state', (context) => {
  const { timer, cluster, view, listener } = follow(context);
  for (let speed = 0; speed < 1000; speed += 1) cluster.become({ ...changed, speed });
  assert.equal(listener.mock.callCount(), 0);
  assert.deepEqual(view.current(), healthy());
  timer.elapse();
  assert.equal(listener.mock.callCount(), 1);
  assert.equal(view.current().speed, 999);
});

test('the terminal UI gets one update per frame while the cluster state keeps changing', (context) => {
  const { timer, cluster, listener } = follow(context);
  for (let frame = 1; frame <= 3; frame += 1) {
    cluster.become({ ...changed, speed: frame });
    assert.equal(listener.mock.callCount(), frame - 1);
    timer.elapse();
    assert.equal(listener.mock.callCount(), frame);
  }
});

test('while the cluster is idle, the UI keeps updating at a reduced frame rate', (context) => {
  const { timer, view, listener } = follow(context);
  for (let frame = 1; frame <= 3; frame += 1) {
    const before = view.current();
    assert.equal(timer.ms, restFrameMs);
    timer.elapse();
    assert.equal(listener.mock.callCount(), frame);
    assert.notEqual(view.current(), before);
  }
});

test('the UI receives a cluster change that happened just before it subscribed to updates', (context) => {
  const timer = new FakeTimer(context);
  const cluster = new FakeCluster(healthy());
  const view = new ThrottledView(cluster);
  cluster.become(changed);
  view.subscribe(() => {});
  timer.elapse();
  assert.equal(view.current(), changed);
});

test('unsubscribing from cluster updates cancels the pending UI update and leaves no listener on the cluster', (context) => {
  const { timer, cluster, listener, stop } = follow(context);
  cluster.become(changed);
  stop();
  timer.elapse();
  assert.equal(cluster.listeners, 0);
  assert.equal(listener.mock.callCount(), 0);
});

test('the terminal UI raises its frame rate after a cluster event, and lowers it once the cluster is idle', (context) => {
  let nowMs = 0;
  mock.method(performance, 'now', () => nowMs);
  const { timer, cluster } = follow(context);
  const beat = () => cluster.become({ ...cluster.view(), rates: [] });
  beat();
  assert.equal(timer.ms, restFrameMs);
  cluster.become(changed);
  assert.equal(timer.ms, frameMs);
  timer.elapse();
  nowMs = 1999;
  beat();
  assert.equal(timer.ms, frameMs);
  timer.elapse();
  nowMs = 2000;
  beat();
  assert.equal(timer.ms, restFrameMs);
  for (const news of [
    { state: 'paused' },
    { store: null },
    { requests: null },
    { report: makeReport({ votedFor: null }) },
  ] as const) {
    nowMs += 2000;
    cluster.become(change(cluster.view(), 'n2', news));
    assert.equal(timer.ms, frameMs, Object.keys(news).join());
    timer.elapse();
  }
});

test("the UI switches to its fast frame rate while a node's election timer is running out", (context) => {
  const { timer, cluster } = follow(context);
  const report = makeReport({ electionTimer: { leftMs: 100, timeoutMs: 400 } });
  cluster.become(change(healthy(), 'n2', { report }));
  assert.equal(timer.ms, frameMs);
});

test('with a long election timeout, the UI raises its frame rate only when a follower stops receiving heartbeats', (context) => {
  const withTimer = (leftMs: number, timeoutMs: number) =>
    change(cluster.view(), 'n2', { report: makeReport({ electionTimer: { leftMs, timeoutMs } }) });
  let nowMs = 0;
  mock.method(performance, 'now', () => nowMs);
  const { timer, cluster } = follow(context);
  cluster.become(withTimer(8000, 8000));
  timer.elapse();
  nowMs = 5000;
  cluster.become(withTimer(6950, 7000));
  assert.equal(timer.ms, restFrameMs);
  cluster.become(withTimer(6700, 7000));
  assert.equal(timer.ms, frameMs);
});
