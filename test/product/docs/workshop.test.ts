/**
 * Checks that the workshop and its worksheet match the lessons whose questions they print. Set
 * UPDATE_WORKSHOP=1 to regenerate them, and review the diff.
 */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { findLesson } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import type { Step } from '../../../src/screens/lesson/lesson.ts';
import { acceptWith, assertGolden } from '../../helpers/golden.ts';
import { root } from '../style/source-files.ts';

const columns = 116;
const printedPart = /(<!-- printed from the lesson (\S+) -->\n)[\s\S]*?(<!-- end -->)/g;

const printers: Readonly<Record<string, (steps: readonly Step[]) => string>> = {
  'docs/teaching/workshop.md': printForPresenter,
  'docs/teaching/workshop-sheet.md': printForStudent,
};

for (const [file, print] of Object.entries(printers)) {
  test(`${file} is up to date with the questions in the built-in lessons`, () => {
    const path = join(root, file);
    const text = readFileSync(path, 'utf8');
    assert.ok([...text.matchAll(printedPart)].length > 0);
    const printed = text.replace(printedPart, (_part, begin, name, end) => {
      return `${begin}\n${print(findLesson(name).steps)}\n${end}`;
    });
    if (process.env.UPDATE_WORKSHOP === '1') writeFileSync(path, printed);
    else assertGolden(printed, text, acceptWith('UPDATE_WORKSHOP=1 npm test -- docs/workshop'));
  });
}

function printForPresenter(steps: readonly Step[]): string {
  const rows = steps.flatMap(({ question, choices, correct, answer }, at) => {
    if (question === '') return [];
    return `| ${at + 1} | ${question} | **${choices[correct ?? 0]}.** ${answer.replace(/\s+/g, ' ')} |`;
  });
  return ['| Step | Ask | Say |', '|---|---|---|', ...rows].join('\n');
}

function printForStudent(steps: readonly Step[]): string {
  const asking = steps.filter(({ question }) => question !== '');
  const items = asking.map(({ instructions, question, choices }, at) => {
    const lines = [
      ...wrapped(`${at + 1}. ${instructions} *${question}*`),
      ...choices.map((choice) => `- ☐ ${choice}`),
    ];
    return lines.join('\n   ');
  });
  return items.join('\n');
}

function wrapped(text: string): readonly string[] {
  return (text.match(new RegExp(`\\S.{0,${columns}}(?= |$)`, 'g')) ?? []).map((line) =>
    line.trim(),
  );
}
