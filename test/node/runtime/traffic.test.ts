import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TrafficReport } from '../../../src/core/control/index.js';
import { notesReportedMax } from '../../../src/core/telemetry/sent-messages.js';
import { Traffic } from '../../../src/node/runtime/telemetry/traffic.js';
import { n1, n2, n3 } from '../../core/raft/node.js';
import { vote } from '../transport/messages.js';

function start() {
  const reports: TrafficReport[] = [];
  return { reports, traffic: new Traffic((report) => reports.push(report)) };
}

test('messages are neither reported nor kept while nobody observes', () => {
  const { reports, traffic } = start();
  traffic.note(vote(1), false);
  traffic.report();
  traffic.watch(true);
  traffic.report();
  assert.deepEqual(reports, []);
});

test('observers get the sent and the lost messages', () => {
  const { reports, traffic } = start();
  traffic.watch(true);
  traffic.note(vote(1), false);
  traffic.note(vote(2, n1, n3), true);
  traffic.report();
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

test('the latest of many messages are shown, and all are counted', () => {
  const { reports, traffic } = start();
  traffic.watch(true);
  for (let term = 1; term <= 1000; term += 1) traffic.note(vote(term), false);
  traffic.report();
  const terms = reports[0]?.notes.map(({ term }) => term) ?? [];
  assert.deepEqual(
    terms,
    Array.from({ length: notesReportedMax }, (_, at) => 1000 - notesReportedMax + 1 + at),
  );
  assert.deepEqual(reports[0]?.sent, [{ to: n2, count: 1000 }]);
});

test('messages count for ten reports, and an idle node sends one empty report', () => {
  const { reports, traffic } = start();
  traffic.watch(true);
  traffic.note(vote(1), false);
  for (let count = 0; count < 50; count += 1) traffic.report();
  assert.equal(reports.length, 11);
  assert.ok(reports.slice(1).every(({ notes }) => notes.length === 0));
  assert.ok(reports.slice(0, 10).every(({ sent }) => sent[0]?.count === 1));
  assert.deepEqual(reports.at(-1)?.sent, []);
});

test('a node that is no longer observed sends no report', () => {
  const { reports, traffic } = start();
  traffic.watch(true);
  traffic.note(vote(1), false);
  traffic.watch(false);
  traffic.note(vote(2), false);
  traffic.report();
  assert.deepEqual(reports, []);
});

test('a thinned report shows one message per peer, and counts all of its own interval', () => {
  const { reports, traffic } = start();
  traffic.watch(true);
  traffic.note(vote(1), false);
  traffic.report();
  for (const term of [2, 3, 4]) traffic.note(vote(term), false);
  traffic.thinOut();
  traffic.report();
  assert.deepEqual(
    reports[1]?.notes.map(({ term }) => term),
    [4],
  );
  assert.deepEqual(reports[1]?.sent, [{ to: n2, count: 3 }]);
});
