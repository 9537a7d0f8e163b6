/**
 * Shows a lesson in the terminal UI, below the cluster's panels, and handles its key presses. console-lesson-ui.ts is
 * the plain-text alternative.
 */

import type { ClusterView } from '../../../../core/control/index.ts';
import { keyOf, lessonActionOf } from '../../../../core/control/index.ts';
import {
  type CardChoice,
  isDriving,
  type LessonCard,
  LessonDisplay,
  type LessonPace,
  proseBlocks,
  proseSpans,
} from '../../../../screens/lesson/index.ts';
import {
  type Guide,
  type GuideParagraph,
  type GuideText,
  preparing,
} from '../../../../screens/tui/index.ts';
import { readLessons } from './lesson-files.ts';

export class LessonGuide extends LessonDisplay implements Guide {
  readonly #isDirected: boolean;
  readonly #undoesDetours: boolean;
  #page = 0;
  /** Identifies the lesson step and phase on screen. When it changes, the text returns to its first page. */
  #place = '';
  /** The lesson text on screen, cached because React must get the same object until the text changes. */
  #text: GuideText | null = null;

  /** `pace` is the timer that advances the lesson with `--auto`. It is null when the student advances it. */
  constructor(
    view: () => ClusterView,
    pace: LessonPace | null,
    isDirected = false,
    undoesDetours = false,
  ) {
    super({ view, pace, course: readLessons() });
    this.#isDirected = isDirected;
    this.#undoesDetours = undoesDetours;
    this.#follow();
    this.subscribe(() => this.#follow());
  }

  current(): GuideText | null {
    return this.#text;
  }

  press(key: string, wantsPanels: boolean): boolean {
    const action = lessonActionOf(key, 'terminal', this.#isDirected && !wantsPanels);
    // The terminal UI chooses what to draw, and leaving the lesson means quitting it.
    if (action === null || action === 'leave' || action === 'notes' || action === 'dashboard')
      return false;
    if (action === 'predict') return this.predict(Number(key) - 1);
    if (action === 'more') this.#turnPage();
    else this.ask(action);
    return true;
  }

  #follow(): void {
    const { card } = this;
    const place = `${card?.step} ${card?.phase}`;
    if (place !== this.#place) this.#page = 0;
    this.#place = place;
    this.#text = card && toGuideText(card, this.#page, this.#isDirected);
    if (this.#isDirected) this.#text ??= { ...preparing, direction: null };
    if (this.#undoesDetours && isDriving(card)) this.#text &&= { ...this.#text, stopsWrites: true };
  }

  #turnPage(): void {
    this.#page += 1;
    this.changed();
  }
}

function toGuideText(card: LessonCard, page: number, isDirected: boolean): GuideText {
  const { title, step, phase, choices, verdict } = card;
  const text = toParagraphs(card.text);
  const question =
    card.question === '' ? [] : [{ prefix: '? ', spans: toSpans(card.question, 'strong') }];
  const asked = [...question, ...choices.flatMap((one, at) => choiceParagraph(one, at, card))];
  const evidence = (isDirected && phase !== 'ended' ? [] : card.evidence).map(
    (text): GuideParagraph => ({ prefix: '= ', spans: [{ text, tone: 'quiet' }] }),
  );
  const judged = verdict === null ? [] : [{ spans: toSpans(verdict, 'strong') }];
  const answer = [
    ...(isDirected ? recapOf(card) : asked),
    ...toParagraphs(card.answer),
    ...toParagraphs(card.scoreNote ?? '', 'quiet'),
  ];
  const parts =
    phase === 'answered'
      ? { paragraphs: answer, pinned: [], evidence, rebuttals: otherRebuttals(card) }
      : phase === 'ended'
        ? { paragraphs: [...judged, ...text], pinned: progressOf(card), evidence }
        : { paragraphs: text, pinned: [...asked, ...progressOf(card)], evidence };
  const detour = card.detour ? [{ spans: [{ text: card.detour, tone: 'alert' } as const] }] : [];
  const choose = card.isOpen ? [`1-${choices.length} choose`] : [];
  const actions = card.actions.flatMap(({ key, text, isHeld }) => (isHeld ? [] : `${key} ${text}`));
  const dashboard = isDirected ? [`${keyOf('dashboard', 'lesson')} dashboard`] : [];
  return {
    heading: step === '' ? title : `${title}  ${step}`,
    ...parts,
    pinned: [...parts.pinned, ...detour],
    page,
    hiddenOrder: card.hiddenOrder,
    keys: [...choose, ...actions, ...dashboard],
    direction: isDirected ? (card.direction ?? null) : undefined,
  };
}

function toParagraphs(prose: string, tone?: 'quiet'): GuideParagraph[] {
  return proseBlocks(prose).map(({ marker, text }) => ({
    prefix: marker === null ? '' : ` ${marker} `,
    spans: toSpans(text, tone),
  }));
}

/** What precedes an answer: the step's text and question, the right choice, and the student's if it is another. */
function recapOf({ text, question, choices, answer }: LessonCard): GuideParagraph[] {
  const right = choices.filter(({ isRight }) => isRight);
  const other = choices.filter(({ isRight, isChosen }) => isChosen && !isRight);
  const gap = proseBlocks(text).at(-1)?.marker ? '\n\n' : ' ';
  return [
    ...toParagraphs(text + gap + question, answer === '' ? undefined : 'quiet'),
    ...right.map(({ text }) => ({ spans: toSpans(`✓ ${text}`, 'good') })),
    ...other.map((one) => ({
      spans: one.isRight === null ? toSpans(`▶ ${one.text}`) : rebuttalSpans(one),
    })),
  ];
}

function otherRebuttals({ choices }: LessonCard): GuideParagraph[] {
  return choices
    .filter(({ isChosen, rebuttal }) => rebuttal !== '' && !isChosen)
    .map((choice) => ({ spans: rebuttalSpans(choice) }));
}

function rebuttalSpans({ text, rebuttal }: CardChoice): GuideParagraph['spans'] {
  return [...toSpans(`✗ ${text.replace(/\.?$/, '.')} `, 'alert'), ...toSpans(rebuttal)];
}

function progressOf({ phase, commands, news, direction }: LessonCard): GuideParagraph[] {
  if (phase === 'playing')
    return [{ spans: [{ text: '▶ Time runs: watch the cluster …', tone: 'strong' }] }];
  const lines =
    direction && commands.length > 0 ? [`You can type ${commands.join('   ')}`] : commands;
  return [
    ...lines.map((text): GuideParagraph => ({ prefix: '  ', spans: [{ text, tone: 'quiet' }] })),
    ...news.map(
      ({ text, isAlert }): GuideParagraph => ({
        spans: [isAlert ? { text, tone: 'alert' } : { text }],
      }),
    ),
  ];
}

/** Formats one multiple-choice option. Once answered, only the student's choice and the right one are shown. */
function choiceParagraph(
  { text, isChosen, isRight }: CardChoice,
  at: number,
  { phase }: LessonCard,
): GuideParagraph[] {
  if (phase === 'answered' && !isChosen && isRight === false) return [];
  const mark = isRight === null ? (isChosen ? '▶' : ' ') : isRight ? '✓' : '✗';
  const notes = [isChosen ? 'your choice' : [], isRight ? 'right' : []].flat().join(', ');
  const tone = isRight === false ? 'alert' : 'strong';
  return [
    {
      prefix: `${mark} ${at + 1}) `,
      spans: [...toSpans(text), ...(notes === '' ? [] : [{ text: ` (${notes})`, tone } as const])],
    },
  ];
}

/** Converts a line of lesson markup to styled text. Inline code keeps its backticks, to stand out without colour. */
function toSpans(
  line: string,
  tone?: 'strong' | 'quiet' | 'good' | 'alert',
): GuideParagraph['spans'] {
  return proseSpans(line).map(({ text, style }) => {
    const shown = style === 'code' ? `\`${text}\`` : text;
    const isStrong = tone !== undefined || style === 'strong' || style === 'emphasis';
    return isStrong ? { text: shown, tone: tone ?? 'strong' } : { text: shown };
  });
}
