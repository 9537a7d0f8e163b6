/**
 * What a lesson shows beside its cluster, in the terminal and on the page. It follows from the events of the
 * lesson alone. The text for the console is in cli/cluster/lesson/lesson-text.ts.
 */

import { unreachable } from '../base/index.js';
import type { ClusterView } from '../control/index.js';
import { keyOf } from '../control/index.js';
import type { Look } from './lesson.js';
import type { LessonRequest } from './lesson-environment.js';
import type { LessonEvent, LessonOutcome } from './lesson-events.js';
import { typedHere } from './typed-command.js';

export interface LessonCard {
  readonly title: string;
  /** The step with its number, as in `2/5 Kill the leader`. Empty before the first one. */
  readonly step: string;
  /** What a small screen must show. Null when the step does not say. */
  readonly look: Look | null;
  /** What the paragraphs answer. Empty while they ask. */
  readonly question: string;
  readonly paragraphs: readonly CardParagraph[];
  /** What the student can ask for now. */
  readonly choices: readonly LessonChoice[];
}

interface CardParagraph {
  readonly text: string;
  /** `strong` for a question, `quiet` for evidence, `alert` for what is missing. */
  readonly tone?: 'strong' | 'quiet' | 'alert' | 'command';
}

interface LessonChoice {
  readonly key: string;
  readonly text: string;
  /** Null for the way out of the lesson. */
  readonly request: LessonRequest | null;
}

type EventOf<T extends LessonEvent['type']> = Extract<LessonEvent, { type: T }>;
type Paragraphs = LessonCard['paragraphs'];

type CardEvent = EventOf<'step' | 'evidence' | 'newCluster' | 'end'>;

/** True for the events that begin a new card. */
function beginsCard(event: LessonEvent): event is CardEvent {
  return ['step', 'evidence', 'newCluster', 'end'].includes(event.type);
}

export const wayOut: LessonChoice = { key: keyOf('leave', 'lesson'), text: 'leave', request: null };
const wayBack: readonly LessonChoice[] = [
  { key: keyOf('back', 'lesson'), text: 'step back', request: 'back' },
  { key: keyOf('repeat', 'lesson'), text: 'once more', request: 'repeat' },
  wayOut,
];

/** Returns the card after these events, or null before the first step. `goKey` is the key that goes on. */
export function lessonCard(
  events: readonly LessonEvent[],
  view: ClusterView,
  goKey: string,
): LessonCard | null {
  const lesson = events.find((event) => event.type === 'lesson');
  const last = events.findLast(beginsCard);
  if (!last) return null;
  // Without a cluster the lesson has ended before it began.
  const heading = {
    title: lesson?.title ?? '',
    step: lesson ? stepText(lesson, events) : '',
    look: events.findLast((event) => event.type === 'step')?.look ?? null,
    question: '',
  };
  const go = (text: string): LessonChoice => ({ key: goKey, text, request: 'go' });
  switch (last.type) {
    case 'step': {
      const hint: LessonChoice = { key: keyOf('hint', 'lesson'), text: 'hint', request: 'hint' };
      const paragraphs = stepParagraphs(last, events.slice(events.indexOf(last) + 1), view);
      return { ...heading, paragraphs, choices: [go('do it for me'), hint, ...wayBack] };
    }
    case 'evidence': {
      const next = last.next === null ? 'finish' : `next: ${last.next}`;
      const question = events.findLast((event) => event.type === 'step')?.question ?? '';
      const paragraphs = evidenceParagraphs(last);
      return { ...heading, question, paragraphs, choices: [go(next), ...wayBack] };
    }
    case 'end':
      return {
        ...heading,
        step: last.outcome.type === 'done' ? 'Done' : heading.step,
        paragraphs: endParagraphs(last.outcome),
        choices: [go('end')],
      };
    case 'newCluster':
      return { ...heading, paragraphs: [{ text: startText(last) }], choices: [wayOut] };
    default:
      return unreachable(last);
  }
}

function stepText({ steps }: EventOf<'lesson'>, events: readonly LessonEvent[]): string {
  const step = events.findLast((event) => event.type === 'step');
  return step ? `${step.number}/${steps} ${step.title}` : '';
}

function startText({ number, isReplayed }: EventOf<'newCluster'>): string {
  const before = isReplayed ? ', and the steps before are done again' : '';
  return `A new cluster starts for step ${number}${before} ...`;
}

/** What to do, the commands that do it now, and what has come of it so far. */
function stepParagraphs(
  { words, question, commands }: EventOf<'step'>,
  since: readonly LessonEvent[],
  view: ClusterView,
): Paragraphs {
  const latest = since.findLast((event) => event.type === 'commands')?.commands ?? commands;
  const ways = latest.map((command) => typedHere(command, view));
  return [
    { text: words },
    ...(question === '' ? [] : [{ text: `? ${question}`, tone: 'strong' } as const]),
    ...ways.map((text) => ({ text, tone: 'command' }) as const),
    ...newsIn(since),
  ];
}

/** The latest news of each kind: a hint, a reply, and what is missing. */
function newsIn(since: readonly LessonEvent[]): Paragraphs {
  const hint = since.findLast((event) => event.type === 'hint');
  const reply = since.findLast((event) => event.type === 'reply');
  const missing = since.findLast((event) => event.type === 'notYet' || event.type === 'trouble');
  const why = missing?.type === 'notYet' ? missing.why : missing?.message;
  return [
    ...(hint ? [{ text: `hint: ${hint.text}` }] : []),
    ...(reply && !why?.includes(reply.text) ? [{ text: `the reply was: ${reply.text}` }] : []),
    ...(why === undefined ? [] : [{ text: `not yet: ${why}`, tone: 'alert' } as const]),
  ];
}

function evidenceParagraphs({ text, answer }: EventOf<'evidence'>): Paragraphs {
  return [{ text: answer }, { text: `= ${text}`, tone: 'quiet' }];
}

function endParagraphs(outcome: LessonOutcome): Paragraphs {
  if (outcome.type !== 'done') return [{ text: `Not finished: ${outcome.why}`, tone: 'alert' }];
  const held = outcome.promises.map((text) => ({ text: `= ${text}`, tone: 'quiet' }) as const);
  return [{ text: 'That was the last step. What held throughout:' }, ...held];
}
