/**
 * What a lesson shows beside its cluster, in the terminal and on the page. It follows from the events of the
 * lesson and from what has been chosen. The text for the console is in programs/cli/cluster/lesson/lesson-text.ts.
 */

import { unreachable } from '../../core/base/index.js';
import type { ClusterView } from '../../core/control/index.js';
import { keyOf } from '../../core/control/index.js';
import type { Look } from './lesson.js';
import type { LessonRequest } from './lesson-environment.js';
import type { LessonEvent, LessonEventOf } from './lesson-events.js';
import { corePathEndText } from './lesson-transcript.js';
import { type Score, scoreText } from './predictions.js';
import { typedHere } from './typed-command.js';

export interface LessonCard {
  readonly title: string;
  /** The step with its number, as in `2/5 Kill the leader`. Empty before the first one. */
  readonly step: string;
  /** The number of the step. 0 before the first one. */
  readonly number: number;
  readonly phase: 'starting' | 'asking' | 'playing' | 'answered' | 'ended';
  /** What a small screen must show. Null when the step does not say. */
  readonly look: Look | null;
  /** Requests of clients up to this `order` belong to hidden steps, and are not drawn. */
  readonly hiddenOrder?: number;
  /** What to do, or the answer once the step is done, as prose.ts reads it. */
  readonly text: string;
  readonly question: string;
  readonly choices: readonly CardChoice[];
  /** True while a choice can be made or changed. */
  readonly isOpen: boolean;
  /** How the prediction went, or at the end all of them. Null when there is none. */
  readonly verdict: string | null;
  readonly commands: readonly string[];
  /** What has come of the step so far. */
  readonly news: readonly CardNews[];
  /** What the lesson found in the cluster. */
  readonly evidence: readonly string[];
  /** What the student can ask for now. */
  readonly actions: readonly CardAction[];
}

export interface CardChoice {
  readonly text: string;
  readonly isChosen: boolean;
  /** Null until the answer is shown, and in a poll. */
  readonly isRight: boolean | null;
  /** Null while nobody has voted, and for viewers until the answer is shown. */
  readonly votes: number | null;
}

interface CardNews {
  readonly text: string;
  /** True for what is missing or has failed. */
  readonly isAlert: boolean;
}

export interface CardAction {
  readonly key: string;
  readonly text: string;
  /** Null for the way out of the lesson. */
  readonly request: LessonRequest | null;
}

/** The part of a card that depends on who reads it. */
interface Choosing {
  readonly isOpen: boolean;
  readonly chosen: number | null;
  readonly votes: readonly number[] | null;
  readonly score: Score;
}

const nothingChosen: Choosing = {
  isOpen: false,
  chosen: null,
  votes: null,
  score: { right: 0, made: 0 },
};

type CardBody = Partial<LessonCard> & Pick<LessonCard, 'phase' | 'text' | 'actions'>;
type GoAction = (text: string) => CardAction;

/** True for the events that begin a new card. */
function beginsCard(
  event: LessonEvent,
): event is LessonEventOf<'step' | 'evidence' | 'newCluster' | 'end'> {
  return ['step', 'evidence', 'newCluster', 'end'].includes(event.type);
}

export const wayOut: CardAction = { key: keyOf('leave', 'lesson'), text: 'leave', request: null };
const askForHint: CardAction = { key: keyOf('hint', 'lesson'), text: 'hint', request: 'hint' };
const wayBack: readonly CardAction[] = [
  { key: keyOf('back', 'lesson'), text: 'back', request: 'back' },
  { key: keyOf('repeat', 'lesson'), text: 'repeat', request: 'repeat' },
  wayOut,
];

/** Returns the card after these events, or null before the first step. `goKey` is the key that goes on. */
export function lessonCard(
  events: readonly LessonEvent[],
  view: ClusterView,
  goKey: string,
  choosing = nothingChosen,
): LessonCard | null {
  const last = events.findLast(beginsCard);
  if (!last) return null;
  // Without a cluster the lesson has ended before it began.
  const lesson = events.find((event) => event.type === 'lesson');
  const step = events.findLast((event) => event.type === 'step');
  const blank = {
    title: lesson?.title ?? '',
    step: lesson && step ? `${step.number}/${lesson.steps} ${step.title}` : '',
    number: step?.number ?? 0,
    look: step?.look ?? null,
    ...{ question: '', choices: [], isOpen: false, verdict: null },
    ...{ commands: [], news: [], evidence: [] },
  };
  const go: GoAction = (text) => ({ key: goKey, text, request: 'go' });
  switch (last.type) {
    case 'step': {
      const since = events.slice(events.lastIndexOf(last) + 1);
      return { ...blank, ...stepBody(last, since, view, choosing, go) };
    }
    case 'evidence':
      return { ...blank, ...answerBody(last, step, choosing, go) };
    case 'end':
      return { ...blank, ...endBody(last, events, choosing, go) };
    case 'newCluster':
      return { ...blank, phase: 'starting', text: startText(last), actions: [wayOut] };
    default:
      return unreachable(last);
  }
}

function startText({ number, isReplayed }: LessonEventOf<'newCluster'>): string {
  const before = isReplayed ? ', and the steps before are done again' : '';
  return `A new cluster starts for step ${number}${before} ...`;
}

/** What to do, the commands that do it now, and what has come of it so far. */
function stepBody(
  step: LessonEventOf<'step'>,
  since: readonly LessonEvent[],
  view: ClusterView,
  choosing: Choosing,
  go: GoAction,
): CardBody {
  const { words: text, question } = step;
  const asked = { text, question, choices: choicesOf(step, choosing, null) };
  const turn = since.findLast(({ type }) => type === 'playing' || type === 'trouble');
  if (turn?.type === 'playing') return { ...asked, phase: 'playing', actions: wayBack };
  const { commands } = since.findLast((event) => event.type === 'commands') ?? step;
  return {
    ...asked,
    phase: 'asking',
    isOpen: choosing.isOpen,
    commands: commands.map((command) => typedHere(command, view)),
    // A frame says in its own words what the client gets.
    news: newsIn(since.filter(({ type }) => type !== 'reply' || !step.isDiscussion)),
    actions: [go(goText(step, choosing)), ...(step.isDiscussion ? [] : [askForHint]), ...wayBack],
  };
}

function goText(step: LessonEventOf<'step'>, { isOpen, chosen, votes }: Choosing): string {
  if (isOpen && chosen === null && votes === null) return 'skip the question';
  if (step.isDiscussion) return step.question === '' ? 'next' : 'show the answer';
  return step.choices.length > 0 || step.commands.length === 0
    ? 'see what happens'
    : 'do it for me';
}

function choicesOf(
  { choices }: LessonEventOf<'step'>,
  { chosen, votes }: Choosing,
  correct: number | null,
): CardChoice[] {
  return choices.map((text, at) => ({
    text,
    isChosen: at === chosen,
    isRight: correct === null ? null : at === correct,
    votes: votes?.[at] ?? null,
  }));
}

/** The latest news of each kind: a hint, a reply, and what is missing. */
function newsIn(since: readonly LessonEvent[]): CardNews[] {
  const hint = since.findLast((event) => event.type === 'hint');
  const reply = since.findLast((event) => event.type === 'reply');
  const missing = since.findLast((event) => event.type === 'notYet' || event.type === 'trouble');
  const why = missing?.type === 'notYet' ? missing.why : missing?.message;
  const isNew = reply && !why?.includes(reply.text);
  return [
    ...(hint ? [{ text: `hint: ${hint.text}`, isAlert: false }] : []),
    ...(isNew ? [{ text: `the reply was: ${reply.text}`, isAlert: false }] : []),
    ...(why === undefined ? [] : [{ text: `not yet: ${why}`, isAlert: true }]),
  ];
}

function answerBody(
  { text, answer, correct, next }: LessonEventOf<'evidence'>,
  step: LessonEventOf<'step'> | undefined,
  choosing: Choosing,
  go: GoAction,
): CardBody {
  const { chosen } = choosing;
  const isMarked = chosen !== null && correct !== null;
  return {
    phase: 'answered',
    // A step without an answer keeps its words, which describe what has just happened.
    text: answer === '' ? (step?.words ?? '') : answer,
    question: step?.question ?? '',
    choices: step ? choicesOf(step, choosing, correct) : [],
    verdict: isMarked ? verdictText(chosen === correct) : null,
    evidence: text === '' ? [] : [text],
    actions: [go(next === null ? 'finish' : `next: ${next}`), ...wayBack],
  };
}

export function verdictText(isRight: boolean): string {
  return isRight ? 'You were right.' : 'Not this time.';
}

function endBody(
  { outcome }: LessonEventOf<'end'>,
  events: readonly LessonEvent[],
  { score }: Choosing,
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
