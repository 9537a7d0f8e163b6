/**
 * Formats lessons and their events as text for the console. The report that students hand in is rendered in
 * src/screens/lesson/report.ts.
 */

import { unreachable } from '../../../../core/base/index.ts';
import {
  corePathEndText,
  type Lesson,
  type LessonEvent,
  type LessonOutcome,
  needsRedis,
  proseBlocks,
  proseSpans,
  scoreText,
  verdictText,
} from '../../../../screens/lesson/index.ts';
import { wrapIndented } from '../../../../screens/picture/index.ts';
import { asOwnCommand } from '../own-command.ts';
import { alignColumns } from '../verbs/status-table.ts';

/** Returns a table with one line for each lesson, in teaching order. */
export function lessonTable(lessons: readonly Lesson[]): string {
  const cells = lessons.map((lesson) => [
    lesson.name,
    lesson.track ?? '',
    lesson.section,
    needsRedis(lesson) ? `${lesson.title} (needs Redis)` : lesson.title,
  ]);
  return alignColumns([['LESSON', 'TRACK', 'SECTION', 'TITLE'], ...cells]).join('\n');
}

/**
 * Returns a function that formats each lesson event. `isAuto` omits the instructions for running a step. The summary of
 * what the lesson teaches is printed only at the end, because it would give the answers away.
 */
export function lessonNarrator(isAuto: boolean): (event: LessonEvent) => string {
  let teaches = '';
  return (event) => {
    if (event.type === 'lesson') teaches = event.teaches;
    return textOfEvent(event, isAuto, teaches);
  };
}

function textOfEvent(event: LessonEvent, isAuto: boolean, teaches: string): string {
  switch (event.type) {
    case 'lesson': {
      const nodes = event.nodes.map(({ id, port }) => `${id} 127.0.0.1:${port}`).join(', ');
      const source = event.section === '' ? '' : ` (dissertation ${event.section})`;
      return `${event.title}${source}\nnodes: ${nodes}`;
    }
    case 'step':
      return [...stepLines(event), ...(isAuto ? [] : instructionLines(event))].join('\n');
    case 'commands':
      return event.commands.map((command) => `  $ ${asOwnCommand(command)}`).join('\n');
    case 'predicted': {
      const verdict = event.isRight === null ? '' : `${verdictText(event.isRight)} `;
      const lines = [`${verdict}You chose ${event.choice + 1}) ${event.text}`, event.rebuttal];
      return lines.flatMap((line) => (line ? itemLines('  ', line) : [])).join('\n');
    }
    case 'voted':
      return `  votes: ${event.votes.map((votes, at) => `${votes} for ${at + 1})`).join(', ')}`;
    case 'summary':
      return ['', scoreText(event) ?? [], event.endsCorePath ? corePathEndText : []]
        .flat()
        .join('\n');
    case 'playing':
      return '    time runs ...';
    case 'notYet':
      return wrapIndented(`not yet: ${event.why}`, '    ').join('\n');
    case 'spoiled':
      return event.why ? `  ${event.why} Press Enter to repeat the step.` : '  The step can go on.';
    case 'hint':
      return wrapIndented(`hint: ${event.text}`, '    ').join('\n');
    case 'newCluster':
      return `\na new cluster starts for step ${event.number} ...`;
    case 'did':
      return event.by === 'student' ? `  you did: ${event.command}` : `  > ${event.command}`;
    case 'reply':
      return `    ${event.text}`;
    case 'trouble':
      return `    not yet: ${event.message}; trying again`;
    case 'evidence':
      return answerLines(event).join('\n');
    case 'end':
      return endText(event.outcome, teaches);
    default:
      return unreachable(event);
  }
}

type StepEvent = Extract<LessonEvent, { type: 'step' }>;

function stepLines({ number, title, words, question, choices }: StepEvent): string[] {
  return [
    `\nStep ${number}: ${title}`,
    ...textLines(words),
    ...(question === '' ? [] : itemLines('  ? ', question)),
    ...choices.flatMap((choice, at) => itemLines(`    ${at + 1}) `, choice)),
  ];
}

/** Returns the commands of a step, followed by a prompt that says how to continue. */
function instructionLines(step: StepEvent): string[] {
  return [...step.commands.map((command) => `  $ ${asOwnCommand(command)}`), instructionOf(step)];
}

function instructionOf({
  choices,
  commands,
  isDiscussion,
  isDoneHere,
  hasHint,
}: StepEvent): string {
  if (choices.length > 0)
    return `Type your prediction, 1 to ${choices.length}, and press Enter. Enter alone shows what happens.`;
  if (isDiscussion || commands.length === 0) return 'Press Enter to go on.';
  return isDoneHere
    ? 'Press Enter: this command leaves no trace, so the lesson must run it itself.'
    : `Type this in another terminal, or press Enter to run it${hasHint ? '; h gives a hint' : ''}.`;
}

function answerLines({
  text,
  answer,
  correct,
}: Extract<LessonEvent, { type: 'evidence' }>): string[] {
  return [
    ...(correct === null ? [] : [`  The right choice is ${correct + 1}.`]),
    ...(text === '' ? [] : wrapIndented(`= ${text}`, '  ')),
    ...textLines(answer),
  ];
}

function textLines(text: string): string[] {
  return proseBlocks(text).flatMap(({ marker, text }) =>
    itemLines(marker === null ? '' : `  ${marker} `, text),
  );
}

/** Wraps lesson markup as plain text, indented under `prefix` (a bullet, say). Inline code keeps its backticks. */
function itemLines(prefix: string, line: string): string[] {
  const spans = proseSpans(line).map(({ text, style }) =>
    style === 'code' ? `\`${text}\`` : text,
  );
  const [first = '', ...rest] = wrapIndented(spans.join(''), ' '.repeat(prefix.length));
  return [prefix + first.slice(prefix.length), ...rest];
}

function endText(outcome: LessonOutcome, teaches: string): string {
  if (outcome.type !== 'done') return '\nnot finished';
  const promises = outcome.promises.flatMap((promise) => wrapIndented(`= ${promise}`, '  '));
  return ['', ...textLines(teaches), '\nWhat held throughout', ...promises, 'done'].join('\n');
}
