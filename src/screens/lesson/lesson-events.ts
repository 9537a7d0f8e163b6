/**
 * The events of a running lesson: one JSON object a line with `--json`, the input of the report
 * (report.ts), and what the lesson's part of the screen shows.
 */

import type { NodeId } from '../../core/control/index.js';
import type { Look } from './lesson.js';

export type LessonEvent =
  | {
      readonly type: 'lesson';
      readonly name: string;
      readonly title: string;
      readonly teaches: string;
      readonly section: string;
      readonly steps: number;
      readonly nodes: readonly { readonly id: NodeId; readonly port: number | null }[];
    }
  | {
      readonly type: 'step';
      readonly number: number;
      readonly title: string;
      readonly words: string;
      readonly question: string;
      readonly choices: readonly string[];
      readonly look: Look | null;
      /** Such a step has no commands, and its evidence is empty. Without an answer, it has no evidence event. */
      readonly isDiscussion: boolean;
      /** Present when hidden steps have been performed for this one. */
      readonly isPrepared?: true;
      readonly commands: readonly string[];
      /** True when the step must be done here: done in another terminal it would leave no trace. */
      readonly isDoneHere: boolean;
      /** True when the step was complete before anybody did anything in it. */
      readonly isComplete: boolean;
    }
  /** The commands of the step have changed, as when another node leads. */
  | { readonly type: 'commands'; readonly commands: readonly string[] }
  /** The lesson lets time run, until the step is complete. */
  | { readonly type: 'playing' }
  /** Someone performs a command. */
  | { readonly type: 'did'; readonly command: string; readonly by: DoneBy }
  | { readonly type: 'reply'; readonly command: string; readonly text: string }
  /** A command failed temporarily, and is retried. */
  | { readonly type: 'trouble'; readonly message: string }
  /** What keeps the step from being complete, as soon as it changes. */
  | { readonly type: 'notYet'; readonly why: string }
  | { readonly type: 'hint'; readonly text: string }
  /** The student's prediction that counts, just before the first evidence of its step. */
  | {
      readonly type: 'predicted';
      readonly number: number;
      readonly question: string;
      /** The position among the choices of the step, from 0 on. */
      readonly choice: number;
      readonly text: string;
      /** Null in a poll. */
      readonly isRight: boolean | null;
    }
  /** How many viewers voted for each choice, just before the evidence. */
  | { readonly type: 'voted'; readonly number: number; readonly votes: readonly number[] }
  | {
      readonly type: 'evidence';
      readonly number: number;
      readonly by: DoneBy;
      readonly text: string;
      readonly answer: string;
      /** The position of the right one among the choices of the step, or null. */
      readonly correct: number | null;
      /** The title of the next step. Null after the last one. */
      readonly next: string | null;
    }
  /** A new cluster starts for a step. `isReplayed` when earlier steps are done again on it. */
  | { readonly type: 'newCluster'; readonly number: number; readonly isReplayed: boolean }
  /** Just before the end of a finished lesson: `right` of the `made` predictions were right. */
  | {
      readonly type: 'summary';
      readonly right: number;
      readonly made: number;
      readonly endsCorePath: boolean;
    }
  | { readonly type: 'end'; readonly outcome: LessonOutcome };

export type LessonEventOf<T extends LessonEvent['type']> = Extract<LessonEvent, { type: T }>;

export type DoneBy = 'student' | 'program';

export type LessonOutcome =
  | { readonly type: 'done'; readonly promises: readonly string[] }
  | { readonly type: 'failed'; readonly why: string }
  | { readonly type: 'timedOut'; readonly why: string }
  | { readonly type: 'stopped'; readonly why: string };

/** A lesson event with its ISO 8601 time. */
export type TimedLessonEvent = { readonly at: string } & LessonEvent;
