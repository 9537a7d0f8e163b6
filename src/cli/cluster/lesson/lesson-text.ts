/**
 * Formats lessons and the events of a lesson as text for the console. The report for handing in is
 * in src/lesson/report.ts.
 */

import { unreachable } from '../../../base/index.js';
import type { Lesson, LessonEvent, LessonOutcome } from '../../../lesson/index.js';
import { alignColumns } from '../verbs/status-table.js';
import { wrapped } from '../wrapped.js';

/** Returns a table with one line for each lesson, in teaching order. */
export function lessonTable(lessons: readonly Lesson[]): string {
  const cells = lessons.map(({ name, track, section, title }) => [
    name,
    track ?? '',
    section,
    title,
  ]);
  return alignColumns([['LESSON', 'TRACK', 'SECTION', 'TITLE'], ...cells]).join('\n');
}

/** Returns what the student reads when the event happens. */
export function lessonEventText(event: LessonEvent, isAuto: boolean): string {
  switch (event.type) {
    case 'lesson': {
      const nodes = event.nodes.map(({ id, port }) => `${id} 127.0.0.1:${port}`).join(', ');
      const source = event.section === '' ? '' : ` (dissertation ${event.section})`;
      const lines = wrapped(event.teaches + source, '');
      return [event.title, ...lines, `nodes: ${nodes}`].join('\n');
    }
    case 'step': {
      const question = event.question === '' ? [] : wrapped(`? ${event.question}`, '  ');
      const lines = [...wrapped(event.words, ''), ...question, ...suggestedCommands(event, isAuto)];
      return [`\nStep ${event.number}: ${event.title}`, ...lines].join('\n');
    }
    case 'commands':
      return event.commands.map((command) => `  $ ${command}`).join('\n');
    case 'predicted':
    case 'voted':
      return '';
    case 'playing':
      return '    time runs ...';
    case 'notYet':
      return wrapped(`not yet: ${event.why}`, '    ').join('\n');
    case 'hint':
      return wrapped(`hint: ${event.text}`, '    ').join('\n');
    case 'newCluster':
      return `\na new cluster starts for step ${event.number} ...`;
    case 'did':
      return event.by === 'student' ? `  you did: ${event.command}` : `  > ${event.command}`;
    case 'reply':
      return `    ${event.text}`;
    case 'trouble':
      return `    not yet: ${event.message}; trying again`;
    case 'evidence':
      return [...wrapped(`= ${event.text}`, '  '), ...wrapped(event.answer, '')].join('\n');
    case 'end':
      return endText(event.outcome);
    default:
      return unreachable(event);
  }
}

/** Returns the commands of a step, and how to run them. */
function suggestedCommands(
  { commands, isDoneHere }: Extract<LessonEvent, { type: 'step' }>,
  isAuto: boolean,
) {
  if (isAuto) return [];
  const instruction = isDoneHere
    ? 'Press Enter: this command leaves no trace, so the lesson must run it itself.'
    : 'Type this in another terminal, or press Enter to run it; h gives a hint.';
  return [...commands.map((command) => `  $ ${command}`), instruction];
}

function endText(outcome: LessonOutcome): string {
  if (outcome.type !== 'done') return '\nnot finished';
  const promises = outcome.promises.flatMap((promise) => wrapped(`= ${promise}`, '  '));
  return ['\nWhat held throughout', ...promises, 'done'].join('\n');
}
