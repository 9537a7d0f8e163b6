/**
 * Encodes a position in a lesson as a URL fragment, which can also be written by hand:
 * `#lesson=election&step=3&predictions=1b-2a&v=5`. In earlier versions, of which 1 is the default, steps have their former
 * numbers, and choices their former letters.
 */

import { badOption, checkFormatVersion, shortened } from '../../../../core/base/index.ts';
import { type ControllerState, type Lesson, workshop, workshopIn } from '../../../lesson/index.ts';
import { fieldsOfLink } from '../../../picture/index.ts';

const lessonLinkVersion = 5;
const shownLengthMax = 60;
/** A link encodes multiple-choice answers as letters, to set them apart from step numbers: `1b` is step 1, choice 2. */
const firstLetter = 'a'.charCodeAt(0);

export interface LessonBookmark {
  readonly name: string;
  /** The step number, starting at 1. */
  readonly step: number;
  readonly predictions: ControllerState['predictions'];
  readonly isWorkshop?: true;
}

interface LinkedLesson {
  readonly bookmark: LessonBookmark;
  /** A warning if the link names a step or choice that the lesson lacks, otherwise null. */
  readonly problem: string | null;
}

export function toLessonLink({ name, step, predictions, isWorkshop }: LessonBookmark): string {
  const choices = Object.entries(predictions).map(
    ([number, choice]) => `${number}${String.fromCharCode(firstLetter + choice)}`,
  );
  return [
    `#lesson=${encodeURIComponent(name)}`,
    ...(isWorkshop ? [`course=${workshop.name}`] : []),
    ...(step > 1 ? [`step=${step}`] : []),
    ...(choices.length > 0 ? [`predictions=${choices.join('-')}`] : []),
    ...(step > 1 || choices.length > 0 ? [`v=${lessonLinkVersion}`] : []),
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
  const version = Number.parseInt(fields.get('v') ?? '', 10) || 1;
  checkFormatVersion('it', version, lessonLinkVersion);
  const course = workshopIn(lessons);
  const opening = wanted.toLowerCase() === workshop.name ? course[0] : undefined;
  const named = opening ?? lessonCalled(wanted, lessons);
  const stepText = fields.get('step') ?? '1';
  const numberIn = (lesson: Lesson, text: string) => stepNumberOf(text, lesson, named, version);
  const { lesson, step } = fields.has('step')
    ? findStep(named, lessons, (one) => numberIn(one, stepText))
    : { lesson: named, step: 1 };
  const hasStep = lesson.steps[step - 1] !== undefined;
  const marks = (fields.get('predictions') ?? '').split('-', lesson.steps.length).filter(Boolean);
  const pairs = marks.flatMap((mark) =>
    predictionOf(mark, lesson, version, (text) => numberIn(lesson, text)),
  );
  const problems = [
    !hasStep && noStepText(stepText),
    pairs.length < marks.length && lostPredictionsText,
  ];
  const predictions = Object.fromEntries(pairs);
  const isWorkshop =
    !!opening || (fields.get('course') === workshop.name && course.includes(lesson));
  return {
    bookmark: {
      name: lesson.name,
      step: hasStep ? step : 1,
      predictions,
      ...(isWorkshop && { isWorkshop }),
    },
    problem: problems.filter(Boolean).join(' ') || null,
  };
}

/** Looks in the other lessons too, because the step may have moved to one of them. */
function findStep(named: Lesson, lessons: readonly Lesson[], numberIn: (lesson: Lesson) => number) {
  const lesson = [named, ...lessons].find((one) => numberIn(one) > 0) ?? named;
  return { lesson, step: numberIn(lesson) };
}

function lessonCalled(wanted: string, lessons: readonly Lesson[]): Lesson {
  const lesson = lessons.find(({ name }) => name.toLowerCase() === wanted.toLowerCase());
  if (lesson) return lesson;
  const name = shortened(wanted, shownLengthMax);
  throw badOption(`this page has no lesson "${name}", so choose one from its list of lessons`);
}

const lostPredictionsText =
  'Some predictions in this link do not fit the lesson, and were left out.';

function noStepText(step: string): string {
  return `This link asks for step "${shortened(step, shownLengthMax)}", which the lesson does not have. Here is its beginning.`;
}

/** New links have the present numbers and letters, even if a lesson's `formerly` happens to name their version. */
function isCurrent(version: number): boolean {
  return version === lessonLinkVersion;
}

/** Returns the number in `lesson` of a step that a link to the lesson `named` gives, or 0 if it is not there. */
function stepNumberOf(text: string, lesson: Lesson, named: Lesson, version: number): number {
  const number = Number.parseInt(text, 10);
  if (isCurrent(version)) return lesson === named ? number : 0;
  const from = lesson === named ? null : named.name;
  const former = lesson.steps.map(({ formerNumbers }) =>
    formerNumbers.find((one) => one.version === version && one.lesson === from),
  );
  if (lesson === named && !former.some(Boolean)) return number;
  return former.findIndex((one) => one?.number === number) + 1;
}

function predictionOf(
  mark: string,
  lesson: Lesson,
  version: number,
  numberOf: (text: string) => number,
): [number, number][] {
  const [, number = '', letter = ''] = /^(\d+)([a-z])$/.exec(mark) ?? [];
  const step = numberOf(number);
  const orders = isCurrent(version) ? [] : lesson.steps[step - 1]?.formerChoices;
  const former = orders?.find((one) => version <= one.version);
  const choice = former ? former.letters.indexOf(letter) : letter.charCodeAt(0) - firstLetter;
  return lesson.steps[step - 1]?.choices[choice] === undefined ? [] : [[step, choice]];
}
