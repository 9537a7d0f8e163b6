/**
 * The events of a running lesson. They drive the lesson's UI, are the input of the report (report.ts), and are printed
 * as JSON lines with `--json`.
 */

import type { NodeId } from '../../core/control/index.ts';
import type { Look } from './lesson.ts';

export type LessonEvent =
  | {
      readonly type: 'lesson';
      readonly name: string;
      readonly title: string;
      readonly teaches: string;
      readonly section: string;
      readonly steps: number;
      readonly nodes: readonly { readonly id: NodeId; readonly port: number | null }[];
      /** True if the lesson was left, and now goes on. */
      readonly isContinued?: boolean;
    }
  | {
      readonly type: 'step';
      readonly number: number;
      readonly title: string;
      readonly words: string;
      readonly question: string;
      readonly choices: readonly string[];
      readonly look: Look | null;
      /** True for a lesson step without commands. An `evidence` event follows only if there is an answer to reveal. */
      readonly isDiscussion: boolean;
      /** Present when hidden setup steps ran before this step. */
      readonly isPrepared?: true;
      readonly hasHint?: true;
      readonly commands: readonly string[];
      /** True if the step's command must be run in the lesson's UI, because the lesson cannot detect it otherwise. */
      readonly isDoneHere: boolean;
      /** True when the step's conditions already held when it was first shown. */
      readonly isComplete: boolean;
    }
  /** The step's suggested commands have changed, for example because there is a new leader. */
  | { readonly type: 'commands'; readonly commands: readonly string[] }
  /** The lesson has begun advancing the cluster's clock, and continues until the step is complete. */
  | { readonly type: 'playing' }
  /** The student or the program ran a command. */
  | { readonly type: 'did'; readonly command: string; readonly by: DoneBy }
  | { readonly type: 'reply'; readonly command: string; readonly text: string }
  /** A command failed temporarily, and is retried. */
  | { readonly type: 'trouble'; readonly message: string }
  /** The reason why the step is not complete yet. Emitted when the reason changes. */
  | { readonly type: 'notYet'; readonly why: string }
  /** The student has made the step impossible, so `go` now repeats it. `why` is empty once that is repaired. */
  | { readonly type: 'spoiled'; readonly why: string }
  | { readonly type: 'hint'; readonly text: string }
  /** The student's guess at a step's outcome, and whether it was right. Emitted just before the outcome is shown. */
  | {
      readonly type: 'predicted';
      readonly number: number;
      readonly question: string;
      /** The zero-based index into the step's choices. */
      readonly choice: number;
      readonly text: string;
      /** Whether the prediction was correct. Null for a poll, which has no right answer. */
      readonly isRight: boolean | null;
      /** Why the choice is wrong. May be empty. */
      readonly rebuttal: string;
    }
  /** How many viewers voted for each choice. Emitted just before the step's result (`evidence`). */
  | { readonly type: 'voted'; readonly number: number; readonly votes: readonly number[] }
  | {
      readonly type: 'evidence';
      readonly number: number;
      readonly by: DoneBy;
      readonly text: string;
      readonly answer: string;
      /** The index of the correct choice, or null if there is none. */
      readonly correct: number | null;
      /** For each choice, the sentence that says why it is wrong. May be empty. */
      readonly rebuttals: readonly string[];
      /** The title of the next step. Null after the last one. */
      readonly next: string | null;
    }
  /** A fresh cluster is starting for a step. `isReplayed` is true if earlier steps are replayed on it first. */
  | { readonly type: 'newCluster'; readonly number: number; readonly isReplayed: boolean }
  /** The final score: `right` out of `made` predictions. Emitted just before `end` in a completed lesson. */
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
