/**
 * Checks that the page's picture is true. The expected values come from the cluster, and never from code that draws.
 * These tests read the markup, and paint.slow.test.ts checks how a browser paints the same markup.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { checkLegend, checkLogs } from './check-logs.ts';
import { checkClient, checkNodes } from './check-nodes.ts';
import { checkDisks, checkLeases } from './check-subjects.ts';
import { checkVotes } from './check-votes.ts';
import type { Reading } from './reading.ts';
import { lessons, playLesson, playStory, type Scene, stories } from './scenes.ts';

class Findings {
  readonly faults: string[] = [];
  /** The kinds of checks that expected something to be there. */
  readonly kinds = new Set<string>();

  readonly visit = (scene: Scene): void => {
    const same: Reading['same'] = (kind, where, shown, actual) => {
      if (Array.isArray(actual) ? actual.length > 0 : actual) this.kinds.add(kind);
      if (isDeepStrictEqual(shown, actual)) return;
      const [seen, wanted] = [shown, actual].map((value) => JSON.stringify(value));
      this.faults.push(`${scene.name}: ${where}: ${kind} is ${seen}, but should be ${wanted}`);
    };
    const reading = { ...scene, same };
    for (const check of [checkNodes, checkVotes, checkClient, checkLegend]) check(reading);
    if (scene.shows('leases')) checkLeases(reading);
    else if (scene.shows('disks')) checkDisks(reading);
    else if (scene.shows('logs')) checkLogs(reading);
  };
}

/** Each run is played once, by the first test that needs it, so that any test can run alone. */
function once(play: (visit: Findings['visit']) => Promise<void>): () => Promise<Findings> {
  const findings = new Findings();
  let played: Promise<Findings> | undefined;
  return () => {
    played ??= play(findings.visit).then(() => findings);
    return played;
  };
}

const runs = [
  ...lessons.map((lesson) => ({
    title: `each step of the lesson ${lesson.name} shows the cluster as it is`,
    play: once((visit) => playLesson(lesson, visit)),
  })),
  ...Object.entries(stories).map(([name, story]) => ({
    title: `the dashboard shows the cluster as it is throughout a ${name}`,
    play: once((visit) => playStory(story, visit)),
  })),
];

const faultsListedMax = 12;

for (const { title, play } of runs) {
  test(title, async () => {
    const { faults } = await play();
    assert.equal(
      faults.length,
      0,
      [`${faults.length} faults:`, ...faults.slice(0, faultsListedMax)].join('\n'),
    );
  });
}

const kinds = [
  ...['nodes', 'name', 'headline', 'role', 'term', 'colour'],
  ...['leader', 'follower', 'candidate', 'preCandidate', 'paused', 'dead'].map(
    (role) => `shape of a ${role} node`,
  ),
  ...['value', 'stale value', 'number of keys', 'sessions'],
  ...['voters', 'voters out of reach', 'learners', 'size of a majority'],
  ...['nextIndex', 'matchIndex', 'commitIndex', 'lastApplied', 'index before the step'],
  ...['request', 'waiting request', 'done request', 'refused request', 'uncertain request'],
  ...['dots of the voters', 'vote', 'granted votes', 'winning votes', 'count of votes'],
  ...['vote in words', 'answer to RequestVote', 'answer to AppendEntries', 'consistency check'],
  ...['RequestVote', 'majorities', 'glyph beside a log', 'role beside a log', 'term beside a log'],
  ...['columns', 'fold', 'term of a cell', 'colour of a cell', 'command', 'legend'],
  ...['committed cell', 'uncommitted cell', 'plain cell', 'deleted cell', 'commitment in words'],
  ...['snapshot', 'keys of a snapshot', 'deleted entries', 'removed node'],
  ...['mark of nextIndex', 'mark of matchIndex'],
  ...['memory', 'term and vote on disk', 'cached entry', 'warning on disk'],
  ...['lease', 'promise', 'clock', 'fast clock', 'end of an earlier lease or promise'],
];

test('each kind of check has found something to compare', async () => {
  const unused = new Set(kinds);
  for (const { play } of runs) for (const kind of (await play()).kinds) unused.delete(kind);
  assert.deepEqual([...unused], []);
});
