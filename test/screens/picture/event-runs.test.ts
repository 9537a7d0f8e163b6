/** Tests which events are news. The tests of the terminal's events panel cover how repeats are grouped. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dropsOf, eventRuns } from '../../../src/screens/picture/index.ts';
import { eventsOf, type Happening, viewOf } from './made-up.ts';

const eventsNamed = (types: Happening[2][]) => eventsOf(types.map((type, ms) => [ms, 'n1', type]));

test("a warning during a cluster's start is listed without the routine around it, and so is a node that starts later", () => {
  const cases: [Happening[2][], string][] = [
    [['started', 'warned', 'becameCandidate', 'becameLeader', 'ready'], 'warned becameLeader'],
    [['started', 'paused', 'becameCandidate', 'ready'], 'paused becameCandidate'],
    [['becameLeader', 'started', 'ready'], 'becameLeader'],
    [['becameLeader', 'started'], 'becameLeader started'],
    [['ready', 'started'], 'started'],
    [['started'], ''],
  ];
  for (const [types, listed] of cases)
    assert.equal(
      eventRuns(eventsNamed(types), '')
        .map(({ first }) => first.event)
        .join(' '),
      listed,
    );
});

test('all truncations since the latest election are marked, and none before it', () => {
  const countIn = (...types: Happening[2][]) =>
    dropsOf(viewOf([], { events: eventsNamed(types) })).length;
  assert.equal(countIn('truncated', 'truncated', 'truncated'), 3);
  assert.equal(countIn('becameLeader', 'truncated', 'becameLeader', 'truncated'), 1);
});
