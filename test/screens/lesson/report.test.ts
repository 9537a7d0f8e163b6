/** Tests of the Markdown report of a lesson. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeId } from '../../../src/core/raft/index.ts';
import {
  type LessonEvent,
  renderLessonReport,
  type TimedLessonEvent,
} from '../../../src/screens/lesson/index.ts';

function timed(events: readonly LessonEvent[]): TimedLessonEvent[] {
  return events.map((event, at) => ({ at: `2000-01-01T12:00:0${at}.000Z`, ...event }));
}

const firstEvents: readonly LessonEvent[] = [
  {
    type: 'lesson',
    name: 'first-write',
    title: 'What happens to a write?',
    teaches: 'A majority is enough.',
    section: '3.5',
    steps: 2,
    nodes: ['n1', 'n2'].map((id, at) => ({ id: nodeId(id), port: 5379 + at })),
  },
  {
    type: 'step',
    number: 1,
    title: 'Write a key',
    words: 'Write. See it.',
    question: 'Who has it?',
    commands: ['x'],
    choices: [],
    look: null,
    isDiscussion: false,
    isDoneHere: false,
    isComplete: false,
  },
  { type: 'notYet', why: 'no log has SET a 1' },
  { type: 'did', command: 'leto-cluster kill n3', by: 'student' },
  { type: 'did', command: 'redis-cli -p 5379 set a 1', by: 'program' },
  { type: 'reply', command: 'redis-cli -p 5379 set a 1', text: 'OK' },
  { type: 'trouble', message: 'there is no leader now' },
  {
    type: 'evidence',
    correct: null,
    rebuttals: [],
    number: 1,
    by: 'program',
    text: 'n1 and n2 hold it',
    answer: 'Two nodes.',
    next: null,
  },
];

const head = `# What happens to a write?

A majority is enough. (Ongaro's dissertation, 3.5)

Lesson \`first-write\`, 2 steps, started at 2000-01-01T12:00:00.000Z on a cluster of n1 at 127.0.0.1:5379, n2 at 127.0.0.1:5380.

## Step 1: Write a key

Write. See it.

*Who has it?*

    $ leto-cluster kill n3    # by the student
    $ redis-cli -p 5379 set a 1
    OK
    (there is no leader now; retrying)

Done by the program at 2000-01-01T12:00:07.000Z.

**Evidence:** n1 and n2 hold it.

Two nodes.
`;

test("a lesson's report shows each step's commands, replies, observed result and timestamps", () => {
  const outcome = {
    type: 'done',
    promises: ['each term had at most one leader', 'no node went back'],
  } as const;
  const end = `
## What held throughout

- each term had at most one leader
- no node went back

The last step was completed at 2000-01-01T12:00:08.000Z.
`;
  assert.equal(renderLessonReport(timed([...firstEvents, { type: 'end', outcome }])), head + end);
});

test('the report of an unfinished lesson states the step at which it stopped', () => {
  const outcome = { type: 'stopped', why: 'stopped in step 2 of 2' } as const;
  const end = `
## Not finished

The lesson ended at 2000-01-01T12:00:08.000Z: stopped in step 2 of 2.
`;
  assert.equal(renderLessonReport(timed([...firstEvents, { type: 'end', outcome }])), head + end);
});
