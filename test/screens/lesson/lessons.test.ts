/** Tests of the form of the lessons that come with the program; test/product/e2e/lesson.slow.test.ts runs them. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { findLesson, readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.js';
import { temporaryFolder } from '../../helpers/resources.js';

test('each step of a lesson is short, and a question has its answer', () => {
  for (const { name, teaches, section, steps } of readLessons()) {
    assert.match(teaches, /^[^.]+\.$/, name);
    assert.match(section, /^\d+(\.\d+)*$/, name);
    for (const { title, instructions, question, answer, choices } of steps) {
      const where = `${name}: ${title}`;
      assert.ok(instructions.length <= 260, where);
      assert.match(question, /^$|\?$/, where);
      assert.ok(answer.length <= 400, where);
      assert.ok(
        choices.every(({ length }) => length <= 60),
        where,
      );
    }
  }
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
