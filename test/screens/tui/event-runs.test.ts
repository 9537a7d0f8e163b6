import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterEvent } from '../../../src/core/control/index.ts';
import { eventRuns } from '../../../src/screens/picture/index.ts';
import { eventsPanel } from '../../../src/screens/tui/panels/events-panel.ts';
import { healthy, makeEvent } from './fixtures.ts';
import { cutLink, linesOf, sceneOf, textOf } from './panel-fixtures.ts';

const asks = (second: number, node: string) =>
  makeEvent(second, node, 'becamePreCandidate', { term: 2 });
const cutEvent = (second: number, from: string, to: string) =>
  makeEvent(second, null, 'linkChanged', { ...cutLink(from, to), oneWay: false });

function listOf(events: readonly ClusterEvent[]): string[] {
  return textOf(
    linesOf(eventsPanel, sceneOf({ ...healthy(), events }, { focus: 'events' }), 140, 9),
  )
    .split('\n')
    .slice(1);
}

test('repeated events are collapsed into one line per node, with their count and latest time', () => {
  const events = [1, 2, 3].flatMap((second) => [asks(second, 'n1'), asks(second, 'n2')]);
  assert.deepEqual(listOf([...events, makeEvent(4, 'n3', 'killed')]), [
    '03:04:01  n1 asks for PreVotes for term 2: it heard no leader for 431 ms ×3, latest 03:04:03',
    '03:04:01  n2 asks for PreVotes for term 2: it heard no leader for 431 ms ×3, latest 03:04:03',
    '03:04:04  n3 was killed',
  ]);
});

test("the events panel lists a node's repeated events separately if the node did something else in between", () => {
  const campaigns = makeEvent(2, 'n1', 'becameCandidate', { term: 3 });
  const runs = eventRuns([asks(1, 'n1'), campaigns, asks(3, 'n1')], '');
  assert.deepEqual(
    runs.map(({ count }) => count),
    [1, 1, 1],
  );
});

test('the events panel collapses consecutive "link is cut" events into one line', () => {
  const events = [
    cutEvent(1, 'n1', 'n2'),
    cutEvent(1, 'n1', 'n3'),
    asks(2, 'n1'),
    cutEvent(3, 'n2', 'n3'),
  ];
  assert.deepEqual(listOf(events), [
    '03:04:01  the link between n1 and n2 is cut; same for 1 more link',
    '03:04:02  n1 asks for PreVotes for term 2: it heard no leader for 431 ms',
    '03:04:03  the link between n2 and n3 is cut',
  ]);
});

const failed = (node: string, granted: string[], term = 3) =>
  makeEvent(2, node, 'electionFailed', {
    term,
    reason: { type: 'tooFewVotes', granted, refused: [], silent: [], needed: 3 },
  });

test("the events panel shows a split vote as one line with each candidate's vote count", () => {
  const events = [failed('n1', ['n1', 'n4']), asks(2, 'n1'), failed('n2', ['n2'])];
  assert.deepEqual(listOf(events), [
    '03:04:02  term 3 ended without a leader: n1 got 2 votes, n2 got 1 vote',
    '03:04:02  n1 asks for PreVotes for term 2: it heard no leader for 431 ms',
  ]);
});

test('the events panel does not merge losing candidates into one line if the election had a winner', () => {
  const events = [failed('n1', ['n1'], 2), failed('n2', ['n2'], 2)];
  assert.equal(eventRuns([...events, makeEvent(3, 'n3', 'becameLeader')], '').length, 3);
});

test('the events panel can scroll back to the oldest event, even if newer events span several lines', () => {
  const long = makeEvent(2, 'n3', 'paused');
  const events = [makeEvent(1, 'n1', 'resumed'), long, makeEvent(3, 'n2', 'killed')];
  const scene = sceneOf({ ...healthy(), events }, { focus: 'events', scroll: { events: 99 } });
  assert.match(
    textOf(linesOf(eventsPanel, scene, 60, 4)),
    /\n03:04:01 {2}n1 resumed\n03:04:02 {2}n3 is paused/,
  );
});

test('the events panel collapses repeated events into one line if the filter hides the events between them', () => {
  const events = [asks(1, 'n1'), makeEvent(2, 'n1', 'paused'), asks(3, 'n1')];
  assert.equal(eventRuns(events, 'no LEADER')[0]?.count, 2);
});

test('the events panel treats its filter as plain text, so a pathological regular expression cannot hang the UI', () => {
  const reason = { message: `${'a'.repeat(50)}!` };
  assert.deepEqual(eventRuns([makeEvent(1, 'n1', 'crashed', { reason })], '(a+)+$'), []);
});

test('the events panel collapses a node\'s "committed entry" events into one line, with the time of the latest', () => {
  const [first, second] = [2, 4].map((index) =>
    makeEvent(index, 'n1', 'entryCommitted', { index, term: 1 }),
  );
  assert.ok(first && second);
  const [killed = '', line = '', ...others] = listOf([first, makeEvent(3, 'n2', 'killed'), second]);
  assert.match(killed, /^03:04:03 {2}n2 was killed/);
  assert.match(line, /^03:04:04 {2}n1 committed entry 4 of term 1, after earlier ones/);
  assert.deepEqual(others, []);
});

const typesIn = (events: readonly ClusterEvent[], filter = '') =>
  eventRuns(events, filter).map(({ first }) => first.event);
const start = [...healthy().events, makeEvent(3, null, 'ready')];
const stop = makeEvent(1, null, 'speedChanged', { speed: 0 });

test("the event list hides routine events: speed changes, and the steps that lead to the first leader's election", () => {
  const events = [...start, stop, makeEvent(9, 'n4', 'started')];
  assert.deepEqual(typesIn(events), ['becameLeader', 'started']);
});

test('the events panel shows the first election in detail if the election is unfinished or the user has stopped the clock', () => {
  const election = ['becamePreCandidate', 'becameCandidate', 'votedFor', 'becameLeader'];
  assert.deepEqual(typesIn(start.slice(0, -1)), [...election, 'becameFollower']);
  assert.deepEqual(typesIn([stop, ...start]), [...election, 'becameFollower']);
});

test('searching the events panel also finds events that are hidden by default', () => {
  assert.deepEqual(typesIn([...start, stop], 'stopped'), ['speedChanged']);
});

test('the events panel shows one line when several nodes adopt the same membership change', () => {
  const adopts = (node: string, index: number) =>
    makeEvent(1, node, 'configurationChanged', { index, voters: ['n1', 'n2'], learners: [] });
  const [shared, next] = listOf([adopts('n1', 4), adopts('n2', 4), adopts('n1', 5)]);
  assert.match(shared ?? '', /n1 now uses .* index 4; same for 1 more node: voters n1, n2$/);
  assert.match(next ?? '', /index 5: voters n1, n2$/);
});
