import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import {
  ClusterCounters,
  type FromNode,
  type NodeReport,
} from '../../../src/core/control/index.ts';
import type { Term } from '../../../src/core/raft/index.ts';
import { Reporter } from '../../../src/node/runtime/telemetry/reporter.ts';
import { exampleEvent } from '../../core/control/example-events.ts';
import { report } from '../../core/control/fixtures.ts';

const warned = exampleEvent('warned');

/**
 * Creates a Reporter for a node whose state the test controls, and records the messages that it
 * posts.
 */
function newReporter(t: TestContext) {
  mock.timers.enable({ apis: ['setTimeout'] });
  t.after(() => mock.timers.reset());
  const posts: FromNode[] = [];
  const node = { report: report({}) };
  const reporter = new Reporter(
    (message) => posts.push(message),
    () => node.report,
    () => 5,
    new ClusterCounters(),
  );
  return { posts, node, reporter };
}

function reported(next: NodeReport): FromNode {
  return { type: 'report', report: next };
}

test('a node sends a state report when it starts', (t) => {
  const { posts, node, reporter } = newReporter(t);
  reporter.start();
  assert.deepEqual(posts, [reported(node.report)]);
});

test('a node sends at most one state report per 100 ms, even if its state changes more often', (t) => {
  const { posts, node, reporter } = newReporter(t);
  reporter.start();
  for (const keys of [1, 2, 3]) {
    node.report = report({ keys });
    reporter.reportSoon();
    mock.timers.tick(33);
  }
  assert.equal(posts.length, 1);
  mock.timers.tick(1);
  assert.deepEqual(posts[1], reported(report({ keys: 3 })));
  assert.equal(posts.length, 2);
});

test('a node does not report its state to its supervisor again if nothing has changed', (t) => {
  const { posts, node, reporter } = newReporter(t);
  reporter.start();
  node.report = { ...node.report };
  reporter.reportSoon();
  mock.timers.tick(10_000);
  assert.equal(posts.length, 1);
});

test("a node's status reporter schedules a report only when reportSoon() is called, not periodically", (t) => {
  const { reporter } = newReporter(t);
  reporter.start();
  assert.ok(!reporter.isReportDue);
  reporter.reportSoon();
  assert.ok(reporter.isReportDue);
  mock.timers.tick(100);
  assert.ok(!reporter.isReportDue);
});

test('a node reports an event to its supervisor immediately, and then sends an updated state report', (t) => {
  const { posts, node, reporter } = newReporter(t);
  reporter.start();
  posts.length = 0;
  node.report = report({ term: 3 as Term });
  reporter.reportEvents([warned]);
  assert.deepEqual(posts, [
    { type: 'events', events: [warned], order: 1, atMs: 5 },
    reported(node.report),
  ]);
});

test('a node reports an event without an accompanying state report if its state has not changed', (t) => {
  const { posts, reporter } = newReporter(t);
  reporter.start();
  posts.length = 0;
  reporter.reportEvents([warned]);
  reporter.reportEvents([]);
  assert.deepEqual(posts, [{ type: 'events', events: [warned], order: 1, atMs: 5 }]);
});

test('a node sends no state report after reporting is stopped, even if one was scheduled', (t) => {
  const { posts, node, reporter } = newReporter(t);
  reporter.start();
  reporter.reportSoon();
  reporter.stop();
  node.report = report({ keys: 9 });
  reporter.reportSoon();
  mock.timers.tick(10_000);
  assert.equal(posts.length, 1);
});

test('a node reports the countdown of its election timer only while a UI is watching', (t) => {
  const { posts, node, reporter } = newReporter(t);
  reporter.start();
  const waiting = (leftMs: number) => report({ electionTimer: { leftMs, timeoutMs: 400 } });
  node.report = waiting(300);
  reporter.reportSoon();
  mock.timers.tick(1000);
  assert.equal(posts.length, 1);
  reporter.watch(true);
  reporter.report();
  node.report = waiting(200);
  reporter.report();
  assert.deepEqual(posts.slice(1), [reported(waiting(300)), reported(waiting(200))]);
});
