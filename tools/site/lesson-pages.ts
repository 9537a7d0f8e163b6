/**
 * Turns each lesson into a page, with a simulated cluster that runs the lesson and the lesson's
 * text below it.
 */

import {
  readLessons,
  readLessonTexts,
} from '../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { type Lesson, needsRedis } from '../../src/screens/lesson/index.ts';
import { readLessonDocument, type Section } from '../../src/screens/lesson/lesson-document.ts';
import { codeBlock } from '../reference/markdown.ts';
import type { SitePage } from './site-page.ts';

/** The pages of all lessons, in teaching order. */
export function lessonPages(): readonly SitePage[] {
  const texts = readLessonTexts();
  return readLessons().map((lesson) => {
    const { name, title } = lesson;
    // The lists of item keywords can be empty here. They serve only to detect mistakes, and `readLessons` has already
    // validated the text.
    const { steps } = readLessonDocument(texts[name] ?? '', { all: [], reserved: [], mended: [] });
    return { path: `teaching/lessons/${name}`, title, text: lessonText(lesson, steps) };
  });
}

function lessonText(lesson: Lesson, steps: readonly Section[]): string {
  const { name, title, teaches, section } = lesson;
  const command = `\`leto-cluster lesson ${name}\``;
  const simulation = `<LiveCluster fragment="#lesson=${name}" />

This cluster is simulated in your browser. To take the lesson on a real one, run ${command}.`;
  return `# ${title}

${teaches} ${section === '' ? '' : `*Dissertation, ${section}.*`}

${needsRedis(lesson) ? `This lesson needs a real Redis, so it does not run in a browser. Run ${command}.` : simulation}

${steps.map(stepText).join('\n\n')}
`;
}

function stepText({ title, text, items }: Section): string {
  const valuesOf = (...keys: string[]) =>
    items.filter(({ key }) => keys.includes(key)).map(({ value }) => value);
  const folded = (summary: string, key: string) =>
    valuesOf(key).map((words) => `::: details ${summary}\n${words}\n:::`);
  const choices = valuesOf('choice', 'right choice').map((choice) => `- ${choice}`);
  const actions = valuesOf('do', 'repeat');
  return [
    `## ${title}`,
    text,
    ...valuesOf('question').map((question) => `**${question}**`),
    ...(choices.length === 0 ? [] : [choices.join('\n')]),
    ...(actions.length === 0 ? [] : [codeBlock('txt', actions.join('\n'))]),
    ...folded('Hint', 'hint'),
    ...folded('Answer', 'answer'),
  ].join('\n\n');
}
