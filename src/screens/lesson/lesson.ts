/**
 * The types of a parsed lesson. parse-lesson.ts builds a lesson from a text file, and run-lesson.ts runs it; the runner
 * knows nothing about any particular lesson.
 */

import type { ClusterOptions, Intent, LessonOption, NodeId } from '../../core/control/index.ts';
import type { Direction, Target } from '../picture/index.ts';
import type { LessonScene } from './lesson-scene.ts';

/** How the cluster of a lesson is started. */
export type LessonSettings = Pick<
  ClusterOptions,
  | 'engine'
  | 'nodes'
  | 'preVote'
  | 'checkQuorum'
  | Exclude<LessonOption, 'fixedSeeds'>
  | 'speed'
  | 'heartbeatMs'
>;

export const tracks = ['core', 'advanced'] as const;
type Track = (typeof tracks)[number];

/** The UI panels that a lesson step can point the student to, with `look` in the lesson file. */
export const looks = ['logs', 'messages', 'events', 'keys', 'nodes'] as const;
export type Look = (typeof looks)[number];

/** The ways in which a lesson step can run the cluster's clock, such as in slow motion. See playback.ts. */
export const plays = ['slow', 'loop', 'fast', 'real time', 'hidden'] as const;
export type Play = (typeof plays)[number];

export interface Lesson {
  readonly name: string;
  readonly title: string;
  /** What the student learns, in one sentence. */
  readonly teaches: string;
  /** The section of Ongaro's dissertation. Empty when the lesson names none. */
  readonly section: string;
  /** Core lessons are taken in sequence, advanced lessons in any order. Null when the file specifies no track. */
  readonly track: Track | null;
  /** True if the lesson stops the cluster's clock whenever it waits for the user. */
  readonly controlsTime: boolean;
  /** True if Next first undoes what the student has done without being asked. Older lessons may count on its effects. */
  readonly undoesDetours: boolean;
  readonly settings: LessonSettings;
  readonly steps: readonly Step[];
  /** The lines that look like items but are not written as such, as in `my.md:11: ...`. */
  readonly warnings: readonly string[];
}

/** True for a lesson that starts a real Redis, and so cannot run on the web page's simulated cluster. */
export function needsRedis({ settings, steps }: Pick<Lesson, 'settings' | 'steps'>): boolean {
  const all = [settings, ...steps.map(({ newCluster }) => newCluster)];
  return all.some((each) => each?.engine === 'sentinel');
}

/** Sorts lessons as the page lists them: by track, and those without one last. */
export function inListOrder(lessons: readonly Lesson[]): Lesson[] {
  return [...tracks, null].flatMap((track) => lessons.filter((one) => one.track === track));
}

export interface Step {
  readonly title: string;
  /** The text that the student reads first: the state of the cluster, and what to do. */
  readonly instructions: string;
  /** What the student is asked before the step is done. Empty when nothing is asked. */
  readonly question: string;
  /** The multiple-choice options for the student's prediction. Empty when the step offers none. */
  readonly choices: readonly string[];
  /** The zero-based index of the correct choice. Null if there are no choices, or the question is a poll. */
  readonly correct: number | null;
  /** For each choice, the sentence that says why it is wrong. May be empty. */
  readonly rebuttals: readonly string[];
  /** What is shown before and after the step plays. Null in a lesson that always shows the whole dashboard. */
  readonly cues: { readonly before: Cue; readonly after: Cue } | null;
  /** The step's numbers in links of earlier versions, if the lesson has been renumbered since. */
  readonly formerNumbers: readonly FormerNumber[];
  /** The earlier orders of the step's choices, oldest first. */
  readonly formerChoices?: readonly FormerChoices[];
  /** The UI panel that this lesson step is about, which stays visible on a small screen. Null for none. */
  readonly look: Look | null;
  /** True for a lesson step that is only read or discussed: it has no actions and no conditions to wait for. */
  readonly isDiscussion: boolean;
  /** True for a lesson step that runs as soon as it is shown. Such a step has no question or answer. */
  readonly isFrame: boolean;
  /** How the cluster's clock advances during the step. Null in a lesson that does not control time. */
  readonly play: Play | null;
  /** The hidden steps that are performed before this one is shown. */
  readonly preparation: readonly Step[];
  /** A hidden step with the faults that this one asks about. Unlike a preparation, it leaves the picture in view. */
  readonly opening: Step | null;
  /** What the student reads once the step is done. */
  readonly answer: string;
  /** Help for a student who is stuck. Empty when the step's commands are help enough. */
  readonly hint: string;
  /** When set, the step begins on a new cluster with these settings. */
  readonly newCluster?: LessonSettings;
  /** Preconditions that must hold before the step's actions can run. */
  readonly when: readonly Condition[];
  /** Returns the step's actions for the current cluster state, or null if they cannot run yet. */
  readonly actions: (scene: LessonScene) => readonly Action[] | null;
  /** True if the step's command must be sent from the lesson's UI, because the lesson has to see the reply. */
  readonly leavesNoTrace: boolean;
  /** Returns the actions that run after `actions`, repeatedly, until the step is complete. */
  readonly repeated: (scene: LessonScene) => readonly Action[] | null;
  /** The conditions that must all hold for the lesson step to be complete. The student sees the result of each. */
  readonly until: readonly Condition[];
  /** Conditions that need not hold. Their results are only shown to the student when the lesson step ends. */
  readonly show: readonly Condition[];
  /** Aliases for later lesson steps. `{ old: 'leader' }` makes `old` mean the node that leads as this step ends. */
  readonly remember: Readonly<Record<string, string>>;
}

export interface FormerNumber {
  /** The version of the link. */
  readonly version: number;
  readonly number: number;
  /** The lesson that had the step. Null if it is the same. */
  readonly lesson: string | null;
}

export interface FormerChoices {
  /** The last version of links that had this order. */
  readonly version: number;
  /** For each of the step's choices, its letter in those links. */
  readonly letters: readonly string[];
}

/** A direction as the lesson file gives it, before words such as `leader` are resolved to nodes. */
export interface Cue
  extends Pick<
    Direction,
    'subject' | 'layers' | 'title' | 'supposition' | 'loops' | 'hidesCommitment' | 'commitNote'
  > {
  readonly pointers: readonly StepPointer[];
}

export interface StepPointer {
  readonly target: Target;
  readonly names: readonly string[];
  readonly label: string;
}

/** A pure check of the cluster's state, which also describes what it found. */
export type Condition = (scene: LessonScene) => Finding;

export interface Finding {
  readonly holds: boolean;
  /** Describes the actual state, whether the condition holds or not. Has no trailing full stop. */
  readonly text: string;
  /** The source text of the condition, from the lesson file. */
  readonly wanted?: string;
  /** What the condition takes to come true, and the nodes that it names. A negated condition has neither. */
  readonly needs?: readonly Need[];
  readonly names?: readonly string[];
}

/** An `election` needs a majority, and `replication` the step's first leader. A `fault` needs nothing to work. */
export type Need = 'allNodes' | 'majority' | 'election' | 'replication' | 'fault';

export type Action = IntentAction | CommandAction;

/** A cluster operation, equivalent to a leto-cluster subcommand such as `kill`. */
export interface IntentAction {
  readonly type: 'intent';
  readonly intent: Intent;
}

/** Commands that one Redis client sends to one node, on one connection. */
export interface CommandAction {
  readonly type: 'command';
  readonly node: NodeId;
  readonly commands: readonly (readonly string[])[];
  /** How many times the whole list of commands is sent. */
  readonly times: number;
  /** Matches the expected last reply, as redis-cli shows it. */
  readonly expects: RegExp;
  /** True if the lesson moves on without the reply, because the command blocks until a later step unblocks it. */
  readonly isDeferred: boolean;
  /** True if the lesson must see the reply, so the student is told to use `leto-cluster send`, not redis-cli. */
  readonly needsReply?: boolean;
}
