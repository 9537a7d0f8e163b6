/**
 * Tests that recordings of a cluster's run load completely in each format version. The fixtures of both versions record
 * partitions, kills, a crash, pauses, link and disk faults, snapshots, leadership transfers, membership changes, and
 * single steps while the clock is stopped.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterEvent,
  entryHistoryInView,
  toStatus,
} from '../../../src/core/control/index.ts';
import { linesOfText, Recording } from '../../../src/engines/recording/index.ts';
import { episodesOf, messageWords } from '../../../src/screens/picture/index.ts';
import { reportPage, summarize } from '../../../src/screens/report/index.ts';
import { fixtureText, newerError } from './format-fixtures.ts';

const version1 = fixtureText('7d4de23', 'recording.jsonl.gz');
const version2 = fixtureText('eeee35a', 'recording.jsonl.gz');

function open(text: string): Recording {
  return new Recording(linesOfText('run.jsonl', text));
}

function linesOf(text: string) {
  return text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
}

function eventsOf(recording: Recording): ClusterEvent[] {
  return summarize(recording).events.map(({ event }) => event);
}

/** Returns the events as they appear in the file. */
function writtenEvents(text: string): Record<string, unknown>[] {
  return linesOf(text).flatMap(({ view, telemetry }) => view?.events ?? telemetry?.event ?? []);
}

/** Returns a recording in format version 1: the fixture's header and initial cluster state, followed by `lines`. */
function version1With(...lines: readonly object[]): string {
  const all = [...linesOf(version1).slice(0, 2), ...lines];
  return all.map((line) => `${JSON.stringify(line)}\n`).join('');
}

const [, { t: firstMs, view: firstView }] = linesOf(version1);

function oldEvent(event: string, details: object = {}) {
  return { at: '2030-01-01T00:00:00.000Z', node: 'n1', event, ...details };
}

function oldEventLine(event: object, later?: number) {
  return { t: firstMs, telemetry: { type: 'event', event, later } };
}

for (const [at, text] of [version1, version2].entries()) {
  test(`a recorded cluster run in format version ${at + 1} can be rewound and rendered as an HTML report`, () => {
    const recording = open(text);
    assert.equal(recording.head.version, at + 1);
    assert.equal(recording.durationMs, linesOf(text).at(-1).t);
    const lastViews = new Map([...recording.moments()].map(({ t, view }) => [t, view]));
    for (const [t, view] of [...lastViews].filter((_, count) => count % 20 === 0).reverse()) {
      assert.deepEqual(recording.viewAt(t), view);
      const { nodes } = toStatus(view, recording.clockMsAt(t));
      assert.ok(nodes.every(({ uptimeMs }) => uptimeMs >= 0 && uptimeMs <= t + 1000));
    }
    assert.doesNotMatch(reportPage(summarize(recording)), /undefined|NaN|null|\[object/);
  });
}

test('the events of a version 2 recording are read unchanged', () => {
  assert.deepEqual(eventsOf(open(version2)), writtenEvents(version2));
});

test('observations that 0.6.0 recorded only as sentences give the episodes that 0.6.0 showed', () => {
  const story = [
    'n1 is unreachable: silent',
    'n2 knows no leader in term 2',
    'n2 is a candidate in term 3',
    'n2 is the leader of term 3',
    'n3 follows n2 in term 3',
    'n3 is the leader of term 4',
    'n1 has restarted',
    'n1 follows n3 in term 4',
    'n4 has joined as a learner',
    'n4 is now a voter',
    'n1 has a snapshot up to index 9',
    'n1 is reachable again',
    'n4 has left the cluster',
    "n2's Sentinel gets no reply from the master n1 (+sdown)",
    "n2's Sentinel has a quorum that n1 is down (+odown)",
    "n2's Sentinel leads the failover (+elected-leader)",
    "n2's Sentinel has promoted n3 to master (+promoted-slave)",
    "n2's Sentinel now sends clients to n3 (+switch-master)",
    "n3's Sentinel now sends clients to n3 (+switch-master)",
    "n1 discards its data, and loads its master's (Flushing old data)",
    "n2's Sentinel has promoted n1 to master (+promoted-slave)",
  ];
  const events = story.map((text, order) => {
    const reason = { type: 'observation', message: text };
    return oldEvent('observed', { node: text.slice(0, 2), reason, order, text });
  });
  const [head, { t, view }] = linesOf(version2);
  const lines = [
    head,
    { t, view: { ...view, supports: [], events: events.slice(0, 4) } },
    ...events.slice(4).map((event) => ({ t, telemetry: { type: 'event', event } })),
  ];
  const recording = open(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  const episodes = episodesOf(recording.viewAt(t), false).map(({ lines }) =>
    lines.map(({ text, isAlert }) => (isAlert ? `! ${text}` : text)).join(' '),
  );
  assert.deepEqual(episodes, [
    '! n1 is unreachable: silent. n2 is a candidate in term 3. n2 is the leader of term 3.',
    'n3 is the leader of term 4.',
    'n1 has restarted. n1 follows n3 in term 4.',
    'n4 has joined as a learner. n4 is now a voter.',
    'n1 has a snapshot up to index 9.',
    'n1 is reachable again.',
    'n4 has left the cluster.',
    "n2's Sentinel gets no reply from the master n1. n2's Sentinel has promoted n3 to master. " +
      "n2's Sentinel now sends clients to n3. ! n1 discards its data, and loads its master's.",
    "n2's Sentinel has promoted n1 to master.",
  ]);
});

test('messages that 0.1.0 recorded without fields are still told apart', () => {
  for (const text of [version1, version2]) {
    const notes = [...open(text).moments()].flatMap(({ view }) => view.notes);
    const kindsOf = (start: string) =>
      new Set(
        notes
          .filter(({ details }) => details.startsWith(start))
          .map((note) => messageWords(note).kind),
      );
    assert.deepEqual(
      ['heartbeat', 'prev', 'match', 'granted'].map((start) => [...kindsOf(start)].join()),
      ['heartbeat', 'entries', 'yes', 'yes'],
    );
  }
});

test('the events of a version 1 recording keep their fields when converted to the current format', () => {
  const events = eventsOf(open(version1));
  const written = writtenEvents(version1);
  assert.equal(events.length, written.length);
  assert.equal(new Set(events.map(({ event }) => event)).size, 25);
  for (const [at, { order, text, reason, ...facts }] of events.entries()) {
    const { reason: message, ...old } = written[at] ?? {};
    const asked = facts.event === 'becamePreCandidate' ? { term: Number(old.term) + 1 } : {};
    assert.deepEqual(facts, { ...old, ...asked });
    if (message !== undefined) assert.deepEqual(reason, { type: 'error', message });
    if (/^(became|steppedDown|votedFor|truncated)/.test(facts.event)) assert.ok(!reason, text);
  }
});

test('events that arrived late in a version 1 recording are replayed in display order, not in file order', () => {
  const [, { view }, ...lines] = linesOf(version1);
  const shown: ClusterEvent[] = view.events;
  for (const { telemetry } of lines.filter((line) => line.telemetry.type === 'event')) {
    shown.splice(shown.length - telemetry.later, 0, telemetry.event);
  }
  const { events } = open(version1).viewAt(Number.POSITIVE_INFINITY);
  assert.deepEqual(
    events.map(({ order, at, node, event }) => [order, at, node, event]),
    shown.map(({ at, node, event }, place) => [place + 1, at, node, event]),
  );
});

test('replaying a version 1 recording shows the disk faults and undelivered Raft messages of the recorded cluster', () => {
  const views = [...open(version1).moments()].map(({ view }) => view);
  const faults = views.map(({ faults }) => faults.disks.map(({ type }) => type).join());
  const changes = faults.filter((now, at) => now !== faults[at - 1]);
  assert.deepEqual(changes, ['', 'slow', 'slow,failing', 'slow']);
  const held = views.flatMap((view) => view.held).filter((event) => event.type === 'message');
  assert.ok(held.length > 0 && held.every(({ number }) => number > 0));
});

test('replaying a version 1 recording can still show which node discarded a given log entry', () => {
  const { note } = entryHistoryInView(open(version1).viewAt(Number.POSITIVE_INFINITY), 3);
  assert.match(note ?? '', /^n1 dropped an entry at this index/);
});

test('events missing from a version 1 recording are recovered from the next full cluster state in the file, without duplicates', () => {
  const warning = oldEvent('warned', { reason: 'a stranger called' });
  const missedEvent = oldEvent('diskChanged', { fault: 'slow', delayMs: 5 });
  const recording = open(
    version1With(
      oldEventLine(warning),
      { t: firstMs, missed: { messages: 2, changes: 1 } },
      { t: firstMs, view: { ...firstView, events: [...firstView.events, warning, missedEvent] } },
    ),
  );
  assert.deepEqual(
    eventsOf(recording)
      .slice(firstView.events.length)
      .map(({ text }) => text),
    ['n1 warns: a stranger called', "n1's disk is slow: every write takes 5 ms longer"],
  );
  assert.deepEqual(summarize(recording).missed, { messages: 2, changes: 1 });
  const { disks } = recording.viewAt(firstMs).faults;
  assert.deepEqual(disks, [{ node: 'n1', type: 'slow', delayMs: 5 }]);
});

test("events in the current format are read unchanged even if the recording's header says version 1", () => {
  const relabelled = version2.replace('"version":2', '"version":1');
  assert.deepEqual(eventsOf(open(relabelled)), writtenEvents(version2));
});

test('a damaged line in a version 1 recording is rejected with its line number', () => {
  const lines = [
    { t: firstMs, view: { events: [null] } },
    { t: firstMs, telemetry: { type: 'event' } },
    { t: firstMs, telemetry: { type: 'node', id: 'n1', change: null } },
    oldEventLine(oldEvent('exploded')),
    oldEventLine(oldEvent('crashed')),
    { t: firstMs },
  ];
  for (const line of lines) {
    const expected = { code: 'LETO_DATA_DAMAGED', message: /line 3: this is not a line/ };
    assert.throws(() => open(version1With(line)), expected, JSON.stringify(line));
  }
});

test('a recording with a newer format version is rejected with an upgrade hint', () => {
  assert.throws(() => open('{"format":"leto-cluster recording","version":99}\n?\n'), newerError);
});
