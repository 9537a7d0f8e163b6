/** Renders the events of a lesson as a Markdown report, which a student can hand in. */

import { unreachable } from '../base/index.js';
import type { LessonEvent, LessonOutcome, TimedLessonEvent } from './lesson-events.js';
import { type Inline, type MarkdownBlock, toMarkdown } from './markdown.js';

/** Renders each step, what was done in it, and the evidence for it. */
export function renderLessonReport(events: readonly TimedLessonEvent[]): string {
  return toMarkdown(events.flatMap(blocksOf));
}

function blocksOf(event: TimedLessonEvent): readonly MarkdownBlock[] {
  switch (event.type) {
    case 'lesson':
      return opening(event, event.at);
    case 'step':
      return [
        heading(`Step ${event.number}: `, { prose: event.title }),
        paragraph({ prose: event.words }),
        ...(event.question === '' ? [] : [paragraph({ prose: `*${event.question}*` })]),
      ];
    case 'did':
      return [code(`$ ${event.command}${event.by === 'student' ? '    # by the student' : ''}`)];
    case 'reply':
      return [code(event.text)];
    case 'trouble':
      return [code(`(${event.message}; retrying)`)];
    case 'evidence':
      return [
        paragraph(`Done by the ${event.by} at ${event.at}.`),
        paragraph({ prose: '**Evidence:** ' }, `${event.text}.`),
        ...(event.answer === '' ? [] : [paragraph({ prose: event.answer })]),
      ];
    case 'newCluster':
      return [paragraph(`Step ${event.number} begins on a new cluster.`)];
    case 'hint':
      return [code(`(hint: ${event.text})`)];
    case 'predicted':
    case 'voted':
    case 'commands':
    case 'playing':
    case 'notYet':
      return [];
    case 'end':
      return ending(event.outcome, event.at);
    default:
      return unreachable(event);
  }
}

function opening(
  event: Extract<LessonEvent, { type: 'lesson' }>,
  at: string,
): readonly MarkdownBlock[] {
  const nodes = event.nodes.map(({ id, port }) => `${id} at 127.0.0.1:${port}`).join(', ');
  const source = event.section === '' ? '' : ` (Ongaro's dissertation, ${event.section})`;
  return [
    { type: 'title', parts: [{ prose: event.title }] },
    paragraph({ prose: event.teaches }, source),
    paragraph(
      { prose: `Lesson \`${event.name}\`` },
      `, ${event.steps} steps, started at ${at} on a cluster of ${nodes}.`,
    ),
  ];
}

function ending(outcome: LessonOutcome, at: string): readonly MarkdownBlock[] {
  if (outcome.type !== 'done') {
    return [heading('Not finished'), paragraph(`The lesson ended at ${at}: ${outcome.why}.`)];
  }
  return [
    heading('What held throughout'),
    ...outcome.promises.map((promise): MarkdownBlock => ({ type: 'item', parts: [promise] })),
    paragraph(`The last step was completed at ${at}.`),
  ];
}

function heading(...parts: readonly Inline[]): MarkdownBlock {
  return { type: 'heading', parts };
}

function paragraph(...parts: readonly Inline[]): MarkdownBlock {
  return { type: 'paragraph', parts };
}

function code(text: string): MarkdownBlock {
  return { type: 'code', text };
}
