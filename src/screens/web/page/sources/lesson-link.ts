/**
 * Encodes a position in a lesson as a URL fragment, which can also be written by hand:
 * `#lesson=election&step=3&predictions=1b-2a`. The version field `v` defaults to 1.
 */

import { badOption, checkFormatVersion, shortened } from '../../../../core/base/index.js';
import type { DeskState, Lesson } from '../../../lesson/index.js';
import { fieldsOfLink } from '../../../picture/index.js';

const lessonLinkVersion = 1;
const shownLengthMax = 60;
/** A link encodes multiple-choice answers as letters, to set them apart from step numbers: `1b` is step 1, choice 2. */
const firstLetter = 'a'.charCodeAt(0);

export interface LessonBookmark {
  readonly name: string;
  /** The step number, starting at 1. */
  readonly step: number;
  readonly predictions: DeskState['predictions'];
}

interface LinkedLesson {
  readonly bookmark: LessonBookmark;
  /** A warning if the link names a step or choice that the lesson lacks, otherwise null. */
  readonly problem: string | null;
}

export function toLessonLink({ name, step, predictions }: LessonBookmark): string {
  const choices = Object.entries(predictions).map(
    ([number, choice]) => `${number}${String.fromCharCode(firstLetter + choice)}`,
  );
  return [
    `#lesson=${encodeURIComponent(name)}`,
    ...(step > 1 ? [`step=${step}`] : []),
    ...(choices.length > 0 ? [`predictions=${choices.join('-')}`] : []),
  ].join('&');
}

/**
 * Returns null for a fragment that names no lesson.
 * @throws {LetoError} LETO_BAD_OPTION for an unknown lesson, LETO_DATA_FOREIGN when a newer build made the link
 */
export function fromLessonLink(fragment: string, lessons: readonly Lesson[]): LinkedLesson | null {
  const fields = fieldsOfLink(fragment);
  const wanted = fields.get('lesson');
  if (wanted == null) return null;
  checkFormatVersion('it', Number(fields.get('v')) || 1, lessonLinkVersion);
  const lesson = lessons.find(({ name }) => name.toLowerCase() === wanted.toLowerCase());
  if (!lesson) {
    const name = shortened(wanted, shownLengthMax);
    throw badOption(`this page has no lesson "${name}", so choose one from its list of lessons`);
  }
  const stepText = fields.get('step') ?? '1';
  const step = Number.parseInt(stepText, 10);
  const hasStep = lesson.steps[step - 1] !== undefined;
  const marks = (fields.get('predictions') ?? '').split('-', lesson.steps.length).filter(Boolean);
  const pairs = marks.flatMap((mark) => predictionOf(mark, lesson));
  const problems = [
    ...(hasStep ? [] : [noStepText(stepText, lesson)]),
    ...(pairs.length < marks.length ? [lostPredictionsText] : []),
  ];
  const predictions = Object.fromEntries(pairs);
  return {
    bookmark: { name: lesson.name, step: hasStep ? step : 1, predictions },
    problem: problems.join(' ') || null,
  };
}

const lostPredictionsText =
  'Some predictions in this link do not fit the lesson, and were left out.';

function noStepText(step: string, { steps }: Lesson): string {
  return `This link asks for step "${shortened(step, shownLengthMax)}", but the lesson ends with step ${steps.length}. Here is its beginning.`;
}

function predictionOf(mark: string, { steps }: Lesson): readonly (readonly [number, number])[] {
  const [, number = '', letter = ''] = /^(\d+)([a-z])$/.exec(mark) ?? [];
  const choice = letter.charCodeAt(0) - firstLetter;
  const isOffered = steps[Number(number) - 1]?.choices[choice] !== undefined;
  return isOffered ? [[Number(number), choice]] : [];
}
