import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import {
  ClusterCounters,
  type FromNode,
  type TrafficReport,
} from '../../../src/core/control/index.ts';
import { notesReportedMax, SentMessages } from '../../../src/core/telemetry/sent-messages.ts';
import { ClientWatch } from '../../../src/node/runtime/telemetry/client-watch.ts';
import { NodeTelemetry } from '../../../src/node/runtime/telemetry/node-telemetry.ts';
import { report } from '../../core/control/fixtures.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';
import { vote } from '../transport/messages.ts';
import { drive } from './driven-node.ts';

function start(t: TestContext) {
  const { replica, driver } = drive(t);
  driver.stop();
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const reports: TrafficReport[] = [];
  const post = (message: FromNode) => {
    if (message.type === 'traffic') reports.push(message.report);
  };
  const clients = new ClientWatch(post, replica, false);
  const telemetry = new NodeTelemetry(
    post,
    () => report({}),
    undefined,
    new ClusterCounters(),
    clients,
  );
  return { reports, telemetry, endInterval: () => t.mock.timers.tick(100) };
}

test('a node does not record the Raft messages it sends while no UI is watching', (t) => {
  const { reports, telemetry, endInterval } = start(t);
  telemetry.messageSent(vote(1), false);
  endInterval();
  telemetry.watch('heartbeats');
  endInterval();
  assert.deepEqual(reports, []);
});

test("a node's telemetry lists the Raft messages it sent and marks the lost ones", (t) => {
  const { reports, telemetry, endInterval } = start(t);
  telemetry.watch('heartbeats');
  telemetry.messageSent(vote(1), false);
  telemetry.messageSent(vote(2, n1, n3), true);
  endInterval();
  const [{ notes, sent, overMs } = {} as TrafficReport] = reports;
  assert.deepEqual(
    notes.map(({ to, term, isLost }) => [to, term, isLost]),
    [
      [n2, 1, false],
      [n3, 2, true],
    ],
  );
  assert.deepEqual(sent, [
    { to: n2, count: 1 },
    { to: n3, count: 1 },
  ]);
  assert.ok(overMs > 0);
});

test("a node's telemetry counts all sent Raft messages but lists only the latest ones", (t) => {
  const { reports, telemetry, endInterval } = start(t);
  telemetry.watch('heartbeats');
  for (let term = 1; term <= 1000; term += 1) telemetry.messageSent(vote(term), false);
  endInterval();
  const terms = reports[0]?.notes.map(({ term }) => term) ?? [];
  assert.deepEqual(
    terms,
    Array.from({ length: notesReportedMax }, (_, at) => 1000 - notesReportedMax + 1 + at),
  );
  assert.deepEqual(reports[0]?.sent, [{ to: n2, count: 1000 }]);
});

test('a node stops reporting its Raft traffic after ten reporting intervals in which it sent no messages', (t) => {
  const { reports, telemetry, endInterval } = start(t);
  telemetry.watch('heartbeats');
  telemetry.messageSent(vote(1), false);
  for (let count = 0; count < 50; count += 1) endInterval();
  assert.equal(reports.length, 11);
  assert.ok(reports.slice(1).every(({ notes }) => notes.length === 0));
  assert.ok(reports.slice(0, 10).every(({ sent }) => sent[0]?.count === 1));
  assert.deepEqual(reports.at(-1)?.sent, []);
});

test('a node sends no report of its Raft messages once no UI is watching it', (t) => {
  const { reports, telemetry, endInterval } = start(t);
  telemetry.watch('heartbeats');
  telemetry.messageSent(vote(1), false);
  telemetry.watch('none');
  telemetry.messageSent(vote(2), false);
  endInterval();
  assert.deepEqual(reports, []);
});

test('SentMessages.thinOut keeps only the latest message to each peer, but still counts all of them', () => {
  const traffic = new SentMessages(0);
  traffic.add(vote(1), false);
  traffic.takeReport(100);
  for (const term of [2, 3, 4]) traffic.add(vote(term), false);
  traffic.thinOut();
  const thinned = traffic.takeReport(200);
  assert.deepEqual(
    thinned?.notes.map(({ term }) => term),
    [4],
  );
  assert.deepEqual(thinned?.sent, [{ to: n2, count: 3 }]);
});
