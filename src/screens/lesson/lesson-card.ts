/**
 * Builds the lesson card: the panel shown beside the cluster in the terminal UI and on the page. It is derived from the
 * lesson's events and the user's choices. Plain console output is in programs/cli/cluster/lesson/lesson-text.ts.
 */

import { unreachable } from '../../core/base/index.ts';
import type { ClusterView } from '../../core/control/index.ts';
import { keyOf } from '../../core/control/index.ts';
import type { Direction } from '../picture/index.ts';
import type { Look } from './lesson.ts';
import type { Activity, LessonRequest } from './lesson-environment.ts';
import type { LessonEvent, LessonEventOf } from './lesson-events.ts';
import { corePathEndText } from './lesson-transcript.ts';
import { type Score, scoreText } from './predictions.ts';
import { replyText } from './replies.ts';
import { typedHere } from './typed-command.ts';
import { workshop } from './workshop.ts';

export interface LessonCard {
  readonly title: string;
  /** The step's number and title, such as `2/5 Kill the leader`. Empty before the first step. */
  readonly step: string;
  /** The number of the step. 0 before the first one. */
  readonly number: number;
  readonly phase: 'starting' | 'asking' | 'playing' | 'answered' | 'ended';
  /** The UI panel that this lesson step is about, which stays visible on a small screen. Null if it names none. */
  readonly look: Look | null;
  /** The sequence number up to which client requests are hidden, because they came from the lesson's setup. */
  readonly hiddenOrder?: number;
  /** What the picture shows. Null while the cluster is being prepared, and in a lesson that does not direct it. */
  readonly direction?: Direction | null;
  /** The step's instructions, in the Markdown subset of prose.ts. */
  readonly text: string;
  /** The explanation of the step, once it is done. */
  readonly answer: string;
  readonly question: string;
  readonly choices: readonly CardChoice[];
  /** True while the student can still pick or change an answer to the step's multiple-choice question. */
  readonly isOpen: boolean;
  /** Whether the student's prediction was right, or the total score at the end. Null without a prediction. */
  readonly verdict: string | null;
  /** Present if the choice that is marked right or wrong is not the one that counts. */
  readonly scoreNote?: string;
  readonly commands: readonly string[];
  /** Feedback on the step so far: the latest hint, reply and unmet condition. */
  readonly news: readonly CardNews[];
  /** Why the picture may not match the text. Absent unless the student has done what the step does not ask for. */
  readonly detour?: string;
  /** The observed cluster state that completed the step, or at the end the guarantees that held. */
  readonly evidence: readonly string[];
  /** The controls currently offered to the student, such as next, hint and back. */
  readonly actions: readonly CardAction[];
}

export interface CardChoice {
  readonly text: string;
  readonly isChosen: boolean;
  /** Whether this choice is correct. Null until the answer is revealed, and in a poll, which has no right answer. */
  readonly isRight: boolean | null;
  /** Why this choice is wrong. Empty until the answer is revealed. */
  readonly rebuttal: string;
  /** How many viewers picked this choice. Null before any vote, and on viewers' pages until the answer is shown. */
  readonly votes: number | null;
}

interface CardNews {
  readonly text: string;
  /** True if the text describes an unmet condition or a failure. */
  readonly isAlert: boolean;
}

export interface CardAction {
  readonly key: string;
  readonly text: string;
  /** What this control asks the lesson to do, such as `hint` or `back`. Null means leave the lesson. */
  readonly request: LessonRequest | null;
  /** True for the moment in which a press is ignored, because it would be a stray one: see press-guard.ts. */
  readonly isHeld?: boolean;
}

/** The state of a multiple-choice question as one person sees it: the presenter, or one of the viewers. */
export interface ChoiceState {
  readonly isOpen: boolean;
  readonly chosen: number | null;
  /** The choice that counts towards the score. It differs from `chosen` after a second attempt. */
  readonly scored: number | null;
  readonly votes: readonly number[] | null;
  readonly score: Score;
}

const nothingChosen: ChoiceState = {
  isOpen: false,
  chosen: null,
  scored: null,
  votes: null,
  score: { right: 0, made: 0 },
};

type CardBody = Partial<LessonCard> & Pick<LessonCard, 'phase' | 'text' | 'actions'>;
type GoAction = (text: string) => CardAction;

/** True for the lesson events that replace the content of the lesson panel, instead of adding to it. */
function beginsCard(event: LessonEvent) {
  const { type } = event;
  return type === 'step' || type === 'evidence' || type === 'newCluster' || type === 'end';
}

const leaveAction: CardAction = { key: keyOf('leave', 'lesson'), text: 'leave', request: null };
const navigationActions = [requestAction('back'), requestAction('repeat'), leaveAction];

function requestAction(request: LessonRequest): CardAction {
  return { key: keyOf(request, 'lesson'), text: request, request };
}

/** Builds the lesson panel's content, or returns null before the first step. */
export function lessonCard(
  events: readonly LessonEvent[],
  view: ClusterView,
  choosing = nothingChosen,
  activity: Activity = 'waiting',
): LessonCard | null {
  const last = events.findLast(beginsCard);
  // There is no `lesson` event if the cluster failed to start.
  const lesson = events.find((event) => event.type === 'lesson');
  const step = events.findLast((event) => event.type === 'step');
  const blank = {
    title: lesson?.title ?? '',
    step: lesson && step ? `${step.number}/${lesson.steps} ${step.title}` : '',
    number: step?.number ?? 0,
    look: step?.look ?? null,
    ...{ question: '', answer: '', choices: [], isOpen: false, verdict: null },
    ...{ commands: [], news: [], evidence: [] },
  };
  const go: GoAction = (text) => ({ key: keyOf('go', 'lesson'), text, request: 'go' });
  if (last?.type === 'newCluster' || (activity === 'preparing' && last?.type !== 'end')) {
    const text = 'Setting up the cluster …';
    return { ...blank, step: '', phase: 'starting', text, actions: [leaveAction] };
  }
  if (!last) return null;
  switch (last.type) {
    case 'step': {
      const since = events.slice(events.lastIndexOf(last) + 1);
      const card = { ...blank, ...stepBody(last, since, view, choosing, go) };
      const why = since.findLast((event) => event.type === 'spoiled')?.why;
      if (why) {
        const actions = [go('repeat the step'), ...navigationActions];
        const news = [{ text: why, isAlert: true }];
        return { ...card, isOpen: false, commands: [], news, actions };
      }
      if (activity !== 'playing') return card;
      const actions = [go('finish the step'), ...navigationActions];
      return { ...card, phase: 'playing', isOpen: false, commands: [], news: [], actions };
    }
    case 'evidence':
      return { ...blank, ...answerBody(last, step, choosing, go) };
    case 'end':
      return { ...blank, ...endBody(last, events, choosing, go) };
    default:
      return unreachable(last);
  }
}

/** Builds the lesson panel's content for an unfinished step: instructions, current commands and feedback so far. */
function stepBody(
  step: LessonEventOf<'step'>,
  since: readonly LessonEvent[],
  view: ClusterView,
  choosing: ChoiceState,
  go: GoAction,
): CardBody {
  const { commands } = since.findLast((event) => event.type === 'commands') ?? step;
  return {
    text: step.words,
    question: step.question,
    choices: choicesOf(step, choosing),
    phase: 'asking',
    isOpen: choosing.isOpen,
    commands: commands.map((command) => typedHere(command, view)),
    // Hide Redis replies in discussion steps, whose text already describes what the client gets.
    news: newsIn(since.filter(({ type }) => type !== 'reply' || !step.isDiscussion)),
    actions: [
      go(goText(step)),
      ...(step.hasHint && !step.isDiscussion ? [requestAction('hint')] : []),
      ...navigationActions,
    ],
  };
}

function goText(step: LessonEventOf<'step'>): string {
  if (step.choices.length > 0) return 'see what happens';
  if (step.isDiscussion) return step.question === '' ? 'next' : 'show the answer';
  return step.commands.length === 0 ? 'see what happens' : 'do it for me';
}

function choicesOf(
  { choices }: LessonEventOf<'step'>,
  { chosen, votes }: ChoiceState,
  { correct = null, rebuttals }: Partial<LessonEventOf<'evidence'>> = {},
): CardChoice[] {
  return choices.map((text, at) => ({
    text,
    isChosen: at === chosen,
    isRight: correct === null ? null : at === correct,
    rebuttal: rebuttals?.[at] ?? '',
    votes: votes?.[at] ?? null,
  }));
}

/** Returns the latest hint, the latest reply, and the latest reason why the step is not complete. */
function newsIn(since: readonly LessonEvent[]): CardNews[] {
  const hint = since.findLast((event) => event.type === 'hint');
  const reply = since.findLast((event) => event.type === 'reply');
  const missing = since.findLast((event) => event.type === 'notYet' || event.type === 'trouble');
  const why = missing?.type === 'notYet' ? missing.why : missing?.message;
  const isNew = reply && !why?.includes(reply.text) && !why?.includes(replyText(reply.text));
  return [
    ...(hint ? [{ text: `hint: ${hint.text}`, isAlert: false }] : []),
    ...(isNew ? [{ text: replyText(reply.text), isAlert: false }] : []),
    ...(why === undefined ? [] : [{ text: `not yet: ${why}`, isAlert: true }]),
  ];
}

function answerBody(
  { text, answer, correct, rebuttals, next }: LessonEventOf<'evidence'>,
  step: LessonEventOf<'step'> | undefined,
  choosing: ChoiceState,
  go: GoAction,
): CardBody {
  const { chosen, scored } = choosing;
  const isMarked = chosen !== null && correct !== null;
  return {
    phase: 'answered',
    text: step?.words ?? '',
    answer,
    question: step?.question ?? '',
    choices: step ? choicesOf(step, choosing, { correct, rebuttals }) : [],
    verdict: isMarked ? verdictText(chosen === correct) : null,
    ...(isMarked && chosen !== scored && { scoreNote: 'Only the first attempt is scored.' }),
    evidence: text === '' ? [] : [text],
    actions: [go(next === null ? 'finish' : `next: ${next}`), ...navigationActions],
  };
}

export function verdictText(isRight: boolean): string {
  return isRight ? 'You were right.' : 'Not this time.';
}

function endBody(
  { outcome }: LessonEventOf<'end'>,
  events: readonly LessonEvent[],
  { score }: ChoiceState,
  go: GoAction,
): CardBody {
  const ended = { phase: 'ended', verdict: scoreText(score), actions: [go('end')] } as const;
  if (outcome.type !== 'done') {
    return { ...ended, text: '', news: [{ text: `Not finished: ${outcome.why}`, isAlert: true }] };
  }
  const { teaches = '' } = events.find((event) => event.type === 'lesson') ?? {};
  const endsCorePath = events.some((event) => event.type === 'summary' && event.endsCorePath);
  const text = endsCorePath ? `${teaches}\n\n**${corePathEndText}**` : teaches;
  return { ...ended, step: 'Done', text, evidence: outcome.promises };
}

/** True while the lesson moves the cluster by itself, which background writes would lead astray. */
export function isDriving(card: LessonCard | null): boolean {
  return card === null || card.phase === 'starting' || card.phase === 'playing';
}

/** Adds the notice of a detour, and makes Repeat the way back. */
export function withDetour(card: LessonCard, detour: string | null): LessonCard {
  if (detour === null || card.phase === 'starting' || card.phase === 'ended') return card;
  const wayBack = { ...requestAction('repeat'), text: 'restore' };
  const [go, ...others] = card.actions.filter(({ request }) => request !== 'repeat');
  return { ...card, detour, actions: go ? [go, wayBack, ...others] : [] };
}

/** What follows a lesson: another one, the end of the workshop, or nothing. */
export type NextLesson = { readonly title: string } | 'closing' | null;

/** Makes the last card of a lesson lead to what follows it. */
export function withSequel(card: LessonCard, sequel: NextLesson): LessonCard {
  const [go] = card.actions;
  if (card.phase !== 'ended' || !sequel || !go) return card;
  if (sequel !== 'closing')
    return { ...card, actions: [{ ...go, text: `next lesson: ${sequel.title}` }, leaveAction] };
  const verdict = card.verdict && `Last lesson: ${card.verdict}`;
  return {
    ...card,
    verdict,
    step: 'The end of the workshop',
    text: workshop.closing,
    evidence: [],
  };
}
