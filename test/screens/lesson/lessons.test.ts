/**
 * Checks the structure and wording of the built-in lessons. test/product/e2e/lesson.slow.test.ts
 * runs them.
 */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import {
  findLesson,
  readLessons,
  readLessonTexts,
} from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { fromLessonLink, toLessonLink } from '../../../src/screens/web/page/sources/lesson-link.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

const lessons = readLessons();

test('every built-in lesson has a one-sentence summary, names a section of the Raft dissertation, and says what each step shows', () => {
  for (const { name, teaches, section, steps } of lessons) {
    assert.match(teaches, /^[^.]+\.$/, name);
    assert.match(section, /^\d+(\.\d+)*$/, name);
    for (const { title, question, cues } of steps) {
      assert.match(question, /^$|\?$/, `${name}: ${title}`);
      assert.ok(cues, `${name}: ${title}`);
    }
  }
});

test('the texts of each built-in lesson step are short enough to leave room for the picture of the cluster', () => {
  const over = (lengthMax: number, ...texts: readonly string[]) =>
    texts.filter(({ length }) => length > lengthMax);
  const tooLong = lessons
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

test('the introductory lessons are listed first, run without PreVote, and define a correct answer for every question', () => {
  const core = lessons.filter(({ track }) => track === 'core');
  assert.deepEqual(lessons.slice(0, core.length), core);
  assert.equal(core[0]?.name, 'basics');
  for (const { name, settings, steps } of core) {
    assert.equal(settings.preVote, false, name);
    const asking = steps.filter(({ question }) => question !== '');
    assert.ok(asking.length > 0 && asking.every(({ correct }) => correct !== null), name);
  }
});

const questions = lessons.flatMap(({ name, track, steps }) =>
  steps.flatMap(({ title, choices, correct, rebuttals }) =>
    correct === null ? [] : { where: `${name}: ${title}`, track, choices, correct, rebuttals },
  ),
);

test('every wrong choice of a multiple-choice question has an explanation', () => {
  const unexplained = questions.flatMap(({ where, choices, correct, rebuttals }) =>
    choices.filter((_, at) => at !== correct && !rebuttals[at]).map((one) => `${where}: ${one}`),
  );
  assert.deepEqual(unexplained, []);
});

/** Rates a multiple-choice option by a superficial feature, without any knowledge of Raft. */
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

/**
 * The number of standard deviations by which guessing from a superficial feature of the choices may beat random
 * guessing.
 */
const deviationsMax = 2;

/**
 * Scores a student who always picks one of the choices that `clue` rates best. Questions whose choices all have the
 * same rating are skipped.
 */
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
  test(`in the ${tracks.join(' and ')} lessons, the length, position and wording of choices do not give away the correct answer`, () => {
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

test('in no lesson is the same position right for more than two thirds of the questions', () => {
  const lopsided = lessons.filter(({ steps }) => {
    const positions = steps.flatMap(({ correct }) => correct ?? []);
    const countOf = (position: number) => positions.filter((one) => one === position).length;
    return positions.some((position) => 3 * countOf(position) > 2 * positions.length);
  });
  assert.deepEqual(
    lopsided.map(({ name }) => name),
    [],
  );
});

/**
 * The position of the right answer in each step of each lesson, as of release 0.2.0. Links from that release refer to
 * steps and choices by position, and must keep working. `2/3` means that the second of three choices is right, and `-`
 * means that the step has no choices.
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

/**
 * The position of the right answer in each lesson step as of release 0.3.0, in the notation of `releasedSteps`. Links
 * from that release contain `v=2`.
 */
const laterSteps = {
  basics: '- - - - - - - - - - - - - - - 2/3 - - - - 1/3',
  'first-write': '2/3 - 1/3 - 2/2 1/3 2/3',
  election: '2/3 - 1/3 1/2 3/3 1/3 1/3',
  'split-vote': '1/3 3/3 2/3 - 3/3 -',
  minority: '2/3 3/3 3/3 1/2',
  'lost-entry': '2/2 3/3 2/3 - 2/3',
  'log-repair': '- 2/3 - 2/3 - 1/3 3/3 3/3 -',
  'leader-completeness': '1/2 2/3 1/3 - 2/3 2/3',
  'figure-8': '2/3 - 2/2 - - 2/3 1/2 - 2/3 2/2',
  'stale-read': '3/3 1/3 2/3 3/4 1/2 3/3 - 3/3 -',
  lease: '- - 3/3 - 2/2 2/2 1/2 2/2 2/3',
  fsync: '3/4 - 2/3 2/2 1/3 - 2/3 3/3',
  'exactly-once': '2/2 1/2 2/2 3/3 - 1/3 2/3',
  snapshot: '2/3 2/3 1/3 2/2 3/3 2/2 1/3 -',
  membership: '- 1/3 - 1/3 2/3 3/3 3/3 2/3 1/2 - - 1/3 -',
  'pre-vote': '3/3 - 2/3 2/2 1/3 - 2/3 1/2',
  'check-quorum': '3/3 3/3 1/2 2/3 2/3 2/2',
  'why-raft': '3/3 3/3 1/3 1/3 2/3 2/2 3/3',
};

/** The same for links with `v=3` or `v=4`, in the lessons whose choices have been reordered since. */
const reorderedSteps = {
  election: '- - 2/3 - 1/3 1/2 3/3 1/3 1/3 - 1/2',
  'figure-8': '- 2/3 - 2/2 - - 2/3 1/2 - 2/3 2/2',
};

for (const [at, steps] of [releasedSteps, laterSteps, reorderedSteps, reorderedSteps].entries()) {
  const version = at + 1;
  test(`old lesson links (v=${version}) still open, and a right prediction in them is still right`, () => {
    const reached = new Set();
    for (const [name, released] of Object.entries(steps)) {
      for (const [before, old] of released.split(' ').entries()) {
        const link = `#lesson=${name}&step=${before + 1}&v=${version}`;
        const { bookmark, problem } = fromLessonLink(link, lessons) ?? assert.fail(link);
        const step = lessons.find((one) => one.name === bookmark.name)?.steps[bookmark.step - 1];
        assert.ok(step && problem === null && !reached.has(step), link);
        // Title slides came with version 3.
        assert.equal(bookmark.step === 1, version >= 3 && before === 0, link);
        reached.add(step);
        if (old === '-') continue;
        const [position, count] = old.split('/');
        const predicted = `${link}&predictions=${before + 1}${'abcd'[Number(position) - 1]}`;
        assert.deepEqual(
          fromLessonLink(predicted, lessons)?.bookmark.predictions,
          { [bookmark.step]: step.correct },
          link,
        );
        assert.ok(step.choices.length >= Number(count), link);
      }
    }
  });
}

/** Each reordered question, with its step in links of versions 1 to 4, and the ends of its choices in their old order. */
const formerOrders = [
  ['election', [2, 3, 5, 5], ['votes yes', 'votes no', 'campaigns']],
  ['election', [5, 6, 8, 8], ['different terms', 'same term', 'newest term']],
  ['election', [null, null, 11, 11], ['has voted', 'fast enough']],
  ['figure-8', [3, 3, 4, 4], ['term 2', 'term 3']],
  ['figure-8', [5, 6, 7, 7], ['a majority', 'old term', 'have it']],
] as const;

test('every prediction in an old link, right or wrong, names the same choice after a reordering', () => {
  for (const [name, numbers, endings] of formerOrders) {
    const { steps } = findLesson(name);
    for (const [before, number] of numbers.entries()) {
      for (const [at, ending] of number === null ? [] : endings.entries()) {
        const link = `#lesson=${name}&step=${number}&predictions=${number}${'abc'[at]}&v=${before + 1}`;
        const { step, predictions } = fromLessonLink(link, lessons)?.bookmark ?? assert.fail(link);
        assert.ok(steps[step - 1]?.choices[predictions[step] ?? -1]?.endsWith(ending), link);
      }
    }
  }
});

test("version 4 links to a user's lesson keep their meaning, and new links are never translated", () => {
  const question = '- question: Q?\n- choice: A\n- right choice: B\n- answer: B.';
  for (const [formerly, oldStep, choice] of [
    ['v1 7', 2, 0],
    ['v3 choices b a', 2, 0],
    ['v4 7, v4 choices b a', 7, 1],
    ['v5 7, v5 choices b a', 2, 1],
  ] as const) {
    const text = `# T\n\nT.\n\n## One\n\nS.\n\n## Two\n\nS.\n\n- formerly: ${formerly}\n${question}`;
    const own = [parseLesson(text, 'own.md', 'own')];
    const bookmark = { name: 'own', step: 2, predictions: { 2: choice } };
    const old = `#lesson=own&step=${oldStep}&predictions=${oldStep}a&v=4`;
    for (const link of [old, toLessonLink(bookmark)])
      assert.deepEqual(fromLessonLink(link, own), { bookmark, problem: null }, formerly);
  }
});

test('an old link to a lesson step still works after the step has moved to another lesson', () => {
  const link = '#lesson=membership&step=7&predictions=6c&v=2';
  assert.deepEqual(fromLessonLink(link, lessons), {
    bookmark: { name: 'one-at-a-time', step: 4, predictions: { 3: 2 } },
    problem: null,
  });
});

test('every built-in lesson parses without warnings, and has a question as the title of its first slide', () => {
  for (const { title, steps, warnings } of lessons) {
    assert.match(title, /\?$/);
    assert.deepEqual([steps[0]?.cues?.before.title, warnings], [title, []]);
  }
});

test('no picture of logs says that commits are not shown while its step speaks of them, or before basics has taught the word', () => {
  const wrong = lessons.flatMap(({ name, steps }) =>
    steps.flatMap(({ title, instructions, question, answer, cues }) => {
      const { before, after } = cues ?? assert.fail(title);
      const labels = [...before.pointers, ...after.pointers].map(({ label }) => label);
      const isAbout = /commit/i.test([instructions, question, answer, ...labels].join());
      const isNoted = before.commitNote === 'hidden' && before.subject === 'logs';
      return isNoted && (isAbout || name === 'basics') ? `${name}: ${title}` : [];
    }),
  );
  assert.deepEqual(wrong, []);
});

test('figure-8 shows commits, except where they would answer the open question', () => {
  const hiding = findLesson('figure-8')
    .steps.slice(1)
    .flatMap(({ question, cues }) =>
      Object.entries(cues ?? {}).flatMap(([when, cue]) =>
        cue.hidesCommitment ? [[question, when, cue.commitNote]] : [],
      ),
    );
  assert.deepEqual(hiding, [
    ['Must n1 still wait before it commits entry 2?', 'before', 'withAnswer'],
  ]);
});

test('no built-in lesson step both asks a question and injects a fault, except one step of the fsync lesson', () => {
  const isFault = /^- do: (kill|isolate|partition|cut|pause|disk) .*/m;
  const late = Object.entries(readLessonTexts()).flatMap(([name, text]) =>
    text
      .split(/^## /m)
      .filter((step) => /^- question:/m.test(step) && isFault.test(step))
      .map((step) => `${name}: ${step.split('\n')[0]}`),
  );
  // One step may inject its fault after its question. It asks what happens to disks that lie about syncing, so showing
  // the power failure first would give the answer away.
  assert.deepEqual(late, ['fsync: Cut the power again']);
});

test('an unknown lesson name is a usage error that lists the available lessons', () => {
  assert.equal(findLesson('election').title, 'Who leads, and why only one?');
  assert.throws(() => findLesson('elections'), {
    code: 'LETO_BAD_OPTION',
    message:
      /^there is no lesson elections; choose one of basics, first-write, election, .*, or name a file/,
  });
});

test('findLesson loads a custom lesson from a file path, and throws if the file is missing', (t) => {
  const folder = temporaryFolder(t);
  const file = join(folder, 'my-lesson.md');
  writeFileSync(file, '# Mine\n\nNothing.\n\n## Wait\n\nWait.\n\n- until: there is a leader\n');
  assert.equal(findLesson(file).name, 'my-lesson');
  assert.throws(() => findLesson(join(folder, 'none.md')), { code: 'LETO_FILE_UNREADABLE' });
});
