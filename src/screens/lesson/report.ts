/** Renders the events of a lesson as a Markdown report, which a student can hand in. */

import { unreachable } from '../../core/base/index.ts';
import type { LessonEventOf, LessonOutcome, TimedLessonEvent } from './lesson-events.ts';
import { type Inline, type MarkdownBlock, toMarkdown } from './markdown.ts';
import { scoreOf, scoreText } from './predictions.ts';
import { proseBlocks } from './prose.ts';

/** Renders a lesson as Markdown: for each step, the student's prediction, the actions taken and the observed result. */
export function renderLessonReport(events: readonly TimedLessonEvent[]): string {
  const blocks: MarkdownBlock[] = [];
  let place: Place = { step: null, predictions: [] };
  for (const event of lessonsIn(events).flat()) {
    if (event.type === 'lesson' && !event.isContinued) place = { step: null, predictions: [] };
    if (event.type === 'step') place.step = event;
    place.predictions.push(...[event].filter((one) => one.type === 'predicted'));
    const added = blocksOf(event, place);
    // Insert a paragraph, because indented code directly after a list would become part of its last item.
    const followsList = ['item', 'numbered'].includes(blocks.at(-1)?.type ?? '');
    if (followsList && added[0]?.type === 'code') blocks.push(paragraph('What was done:'));
    blocks.push(...added);
  }
  return toMarkdown(blocks);
}

/** Returns the events of each lesson. One that was continued stays in one piece, even if another came in between. */
function lessonsIn(events: readonly TimedLessonEvent[]): TimedLessonEvent[][] {
  const lessons: TimedLessonEvent[][] = [];
  let current: TimedLessonEvent[] = [];
  for (const event of events) {
    if (event.type === 'lesson') {
      const earlier = event.isContinued ? furthestOf(lessons, event.name) : undefined;
      if (earlier?.at(-1)?.type === 'end') earlier.pop();
      current = earlier ?? [];
    }
    if (!lessons.includes(current)) lessons.push(current);
    current.push(event);
  }
  return lessons;
}

/** Finds the latest run of a lesson, but passes over those that a slip has opened and that never left step 1. */
function furthestOf(lessons: readonly TimedLessonEvent[][], name: string) {
  const runs = lessons.filter(([first]) => first?.type === 'lesson' && first.name === name);
  const hasMoved = (event: TimedLessonEvent) => event.type === 'step' && event.number > 1;
  return runs.findLast((run) => run.some(hasMoved)) ?? runs.at(-1);
}

/** The context for rendering an event: the current step and the predictions so far. */
interface Place {
  step: LessonEventOf<'step'> | null;
  readonly predictions: LessonEventOf<'predicted'>[];
}

function blocksOf(event: TimedLessonEvent, { step, predictions }: Place): readonly MarkdownBlock[] {
  switch (event.type) {
    case 'lesson':
      if (event.isContinued)
        return [paragraph(`The lesson was left, and continued at ${event.at}.`)];
      return opening(event, event.at);
    case 'step':
      return stepBlocks(event);
    case 'did':
      return [code(`$ ${event.command}${event.by === 'student' ? '    # by the student' : ''}`)];
    case 'reply':
      return [code(event.text)];
    case 'trouble':
      return [code(`(${event.message}; retrying)`)];
    case 'voted':
      return [
        paragraph({ prose: '**Votes of the class:**' }),
        ...event.votes.map((votes, at) => item({ prose: step?.choices[at] ?? '' }, `: ${votes}`)),
      ];
    case 'evidence':
      return answerBlocks(event, event.at, step);
    case 'newCluster':
      return [paragraph(`Step ${event.number} begins on a new cluster.`)];
    case 'hint':
      return [code(`(hint: ${event.text})`)];
    case 'predicted':
    case 'summary':
    case 'commands':
    case 'playing':
    case 'spoiled':
    case 'notYet':
      return [];
    case 'end':
      return [...predictionBlocks(predictions), ...ending(event.outcome, event.at)];
    default:
      return unreachable(event);
  }
}

function stepBlocks(step: LessonEventOf<'step'>): MarkdownBlock[] {
  const { number, title, words, question, choices } = step;
  // Italicize the question unless it already has emphasis, because nested `*` would cancel out.
  const asked = question.includes('*') ? question : `*${question}*`;
  return [
    heading(`Step ${number}: `, { prose: title }),
    ...textBlocks(words),
    ...(question === '' ? [] : [paragraph({ prose: asked })]),
    ...choices.map(
      (prose, at): MarkdownBlock => ({ type: 'numbered', number: at + 1, parts: [{ prose }] }),
    ),
  ];
}

function answerBlocks(
  { by, text, answer, correct }: LessonEventOf<'evidence'>,
  at: string,
  step: Place['step'],
): MarkdownBlock[] {
  const right = correct === null ? undefined : step?.choices[correct];
  return [
    ...(step?.isDiscussion ? [] : [paragraph(`Done by the ${by} at ${at}.`)]),
    ...(text === '' ? [] : [paragraph({ prose: '**Evidence:** ' }, `${text}.`)]),
    ...(right === undefined ? [] : [paragraph({ prose: '**Right choice:** ' }, { prose: right })]),
    ...textBlocks(answer),
  ];
}

/** Lists all of the student's predictions, including those made in an earlier session of a resumed lesson. */
function predictionBlocks(predictions: Place['predictions']): MarkdownBlock[] {
  if (predictions.length === 0) return [];
  const score = scoreText(scoreOf(predictions));
  const items = predictions.map(({ number, question, text, isRight, rebuttal }) => {
    const mark = isRight === null ? '' : ` (${isRight ? 'right' : 'wrong'})`;
    const why = rebuttal ? ['. ', { prose: rebuttal }] : [];
    const choice = [' I chose: ', { prose: text }, mark];
    return item(`Step ${number}: `, { prose: question }, ...choice, ...why);
  });
  return [heading('My predictions'), ...items, ...(score === null ? [] : [paragraph(`${score}.`)])];
}

function textBlocks(text: string): MarkdownBlock[] {
  return proseBlocks(text).map(({ marker, text: prose }) => {
    if (marker === null) return paragraph({ prose });
    return marker === '-'
      ? item({ prose })
      : { type: 'numbered', number: Number(marker), parts: [{ prose }] };
  });
}

function opening(event: LessonEventOf<'lesson'>, at: string): readonly MarkdownBlock[] {
  const nodes = event.nodes
    .map(({ id, port }) => (port === null ? id : `${id} at 127.0.0.1:${port}`))
    .join(', ');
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
    ...outcome.promises.map((promise) => item(promise)),
    paragraph(`The last step was completed at ${at}.`),
  ];
}

function heading(...parts: readonly Inline[]): MarkdownBlock {
  return { type: 'heading', parts };
}

function paragraph(...parts: readonly Inline[]): MarkdownBlock {
  return { type: 'paragraph', parts };
}

function item(...parts: readonly Inline[]): MarkdownBlock {
  return { type: 'item', parts };
}

function code(text: string): MarkdownBlock {
  return { type: 'code', text };
}
