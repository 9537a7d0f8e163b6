/** Tests of the form of the lessons that come with the program; test/product/e2e/lesson.slow.test.ts runs them. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { findLesson, readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.js';
import { temporaryFolder } from '../../helpers/resources.js';

test('a lesson teaches one sentence, names its section, and directs every step', () => {
  for (const { name, teaches, section, steps } of readLessons()) {
    assert.match(teaches, /^[^.]+\.$/, name);
    assert.match(section, /^\d+(\.\d+)*$/, name);
    for (const { title, question, cues } of steps) {
      assert.match(question, /^$|\?$/, `${name}: ${title}`);
      assert.ok(cues, `${name}: ${title}`);
    }
  }
});

test('the texts of a step are short enough to leave room for its picture', () => {
  const over = (lengthMax: number, ...texts: readonly string[]) =>
    texts.filter(({ length }) => length > lengthMax);
  const tooLong = readLessons()
    .flatMap(({ steps }) => steps)
    .flatMap(({ instructions, question, choices, rebuttals, answer }) => [
      ...over(question === '' ? 230 : 150, instructions),
      ...over(70, question),
      ...over(50, ...choices),
      ...over(100, ...rebuttals),
      ...over(230, answer),
    ]);
  assert.deepEqual(tooLong, []);
});

test('the core lessons come first, run without PreVote, and ask for a prediction at every question', () => {
  const lessons = readLessons();
  const core = lessons.filter(({ track }) => track === 'core');
  assert.deepEqual(lessons.slice(0, core.length), core);
  assert.equal(core[0]?.name, 'basics');
  for (const { name, settings, steps } of core) {
    assert.equal(settings.preVote, false, name);
    const asking = steps.filter(({ question }) => question !== '');
    assert.ok(asking.length > 0 && asking.every(({ correct }) => correct !== null), name);
  }
});

const questions = readLessons().flatMap(({ name, track, steps }) =>
  steps.flatMap(({ title, choices, correct, rebuttals }) =>
    correct === null ? [] : { where: `${name}: ${title}`, track, choices, correct, rebuttals },
  ),
);

test('every wrong choice says why it is wrong', () => {
  const unexplained = questions.flatMap(({ where, choices, correct, rebuttals }) =>
    choices.filter((_, at) => at !== correct && !rebuttals[at]).map((one) => `${where}: ${one}`),
  );
  assert.deepEqual(unexplained, []);
});

/** Rates a choice without any knowledge of Raft. */
type Clue = (choice: string, at: number, all: readonly string[]) => number | boolean;

const clues: Record<string, Clue> = {
  length: (choice) => choice.length,
  'the first position': (_, at) => at === 0,
  'the second position': (_, at) => at === 1,
  'the third position': (_, at) => at === 2,
  'the last position': (_, at, all) => at === all.length - 1,
  'a reason': (choice) => /\b(because|since)\b|, (as|so|for) /.test(choice),
  'a second clause': (choice) => /[,:;]/.test(choice),
  'an absolute word': (choice) => /\b(all|always|every|never|only)\b/i.test(choice),
  'the answer No': (choice) => /^No(?:[,:]|$)/.test(choice),
};

/** How many standard deviations a blind strategy may score above random guessing. */
const deviationsMax = 2;

/** Scores a student who picks among the best-rated choices, on the questions where the ratings differ. */
function scoreOf(asked: typeof questions, clue: Clue, best: typeof Math.max) {
  const total = { score: 0, chance: 0, variance: 0 };
  for (const { choices, correct } of asked) {
    const ratings = choices.map(clue).map(Number);
    const picks = [...ratings.keys()].filter((at) => ratings[at] === best(...ratings));
    if (picks.length === choices.length) continue;
    const chance = 1 / choices.length;
    total.score += picks.includes(correct) ? 1 / picks.length : 0;
    total.chance += chance;
    total.variance += chance * (1 / picks.length - chance);
  }
  return total;
}

for (const tracks of [['core'], ['advanced'], ['core', 'advanced']]) {
  test(`no blind strategy scores much above chance in the ${tracks.join(' and ')} lessons`, () => {
    const asked = questions.filter(({ track }) => tracks.includes(track ?? ''));
    assert.ok(asked.length > 0);
    const winners = Object.entries(clues).flatMap(([name, clue]) =>
      Object.entries({ preferring: Math.max, avoiding: Math.min }).flatMap(([verb, best]) => {
        const { score, chance, variance } = scoreOf(asked, clue, best);
        if (score <= chance + deviationsMax * Math.sqrt(variance)) return [];
        return `${verb} ${name} scores ${score.toFixed(1)}, and chance ${chance.toFixed(1)}`;
      }),
    );
    assert.deepEqual(winners, []);
  });
}

/**
 * The steps of release 0.2.0, whose links carry step numbers and the positions of choices. `2/3` means that the second
 * of three choices is right, and `-` that the step has none.
 */
const releasedSteps = {
  basics: '- - - - - - - - 2/3 - - - - 1/3',
  'first-write': '2/3 1/2 2/2 1/3 2/3',
  election: '2/3 1/3 1/2 3/3 1/3 1/3',
  'split-vote': '1/3 3/3 2/3 3/3',
  minority: '2/3 3/3 3/3 1/2',
  'lost-entry': '2/2 3/3 2/3 2/3',
  'log-repair': '2/3 2/3 1/3 3/3 3/3',
  'leader-completeness': '1/2 2/2 1/3 2/2 2/2',
  'figure-8': '2/2 - 2/2 - 2/2 1/2 2/3 2/2',
  'stale-read': '3/3 1/3 2/3 3/4 1/2 3/3 3/3',
  lease: '3/3 - 2/2 2/2 1/2 2/2 2/3',
  fsync: '3/4 - 2/3 2/2 1/3 - 2/3 3/3',
  'exactly-once': '2/2 1/2 2/2 3/3 - 1/3 2/3',
  snapshot: '2/3 2/3 1/3 2/2 3/3 2/2 1/2',
  membership: '1/3 1/3 3/3 2/3 2/3 1/2',
  'pre-vote': '3/3 2/3 2/2 1/3 2/3 1/2',
  'check-quorum': '3/3 3/3 1/2 2/3 2/3 2/2',
  'why-raft': '3/3 3/3 1/3 1/3 2/3 2/2 3/3',
};

test('every step of release 0.2.0 has one successor, with the right choice at the same position', () => {
  for (const [name, released] of Object.entries(releasedSteps)) {
    const { steps } = findLesson(name);
    const isRenumbered = steps.some(({ formerNumber }) => formerNumber !== null);
    for (const [at, old] of released.split(' ').entries()) {
      const where = `${name}, former step ${at + 1}`;
      const [successor, ...others] = steps.filter(({ formerNumber }, now) =>
        isRenumbered ? formerNumber === at + 1 : now === at,
      );
      assert.ok(successor && others.length === 0, where);
      if (old === '-') continue;
      const [position, count] = old.split('/');
      assert.equal(successor.correct, Number(position) - 1, where);
      assert.ok(successor.choices.length >= Number(count), where);
    }
  }
});

test('an unknown lesson is a usage error that lists the lessons', () => {
  assert.equal(findLesson('election').title, 'Who leads, and why only one?');
  assert.throws(() => findLesson('elections'), {
    code: 'LETO_BAD_OPTION',
    message:
      /^there is no lesson elections; choose one of basics, first-write, election, .*, or name a file/,
  });
});

test('a lesson is read from a file of a teacher, and a missing file is an error', (t) => {
  const folder = temporaryFolder(t);
  const file = join(folder, 'my-lesson.md');
  writeFileSync(file, '# Mine\n\nNothing.\n\n## Wait\n\nWait.\n\n- until: there is a leader\n');
  assert.equal(findLesson(file).name, 'my-lesson');
  assert.throws(() => findLesson(join(folder, 'none.md')), { code: 'LETO_FILE_UNREADABLE' });
});
