/**
 * The shape of a lesson. parse-lesson.ts makes it from a text file, and run-lesson.ts runs it; the
 * runner knows nothing of any particular lesson.
 */

import type { ClusterOptions, Intent, NodeId } from '../../core/control/index.js';
import type { LessonScene } from './lesson-scene.js';

/** How the cluster of a lesson is started. */
export type LessonSettings = Pick<
  ClusterOptions,
  | 'engine'
  | 'nodes'
  | 'preVote'
  | 'checkQuorum'
  | 'oneEntryPerMessage'
  | 'logTail'
  | 'trustClocks'
  | 'speed'
>;

export const tracks = ['core', 'advanced'] as const;
type Track = (typeof tracks)[number];

/** The parts of the picture that a step can be about. */
export const looks = ['logs', 'messages', 'events', 'keys', 'nodes'] as const;
export type Look = (typeof looks)[number];

/** How a lesson lets time pass in a step: see playback.ts. */
export const plays = ['slow', 'fast', 'real time', 'hidden'] as const;
export type Play = (typeof plays)[number];

export interface Lesson {
  readonly name: string;
  readonly title: string;
  /** What the student learns, in one sentence. */
  readonly teaches: string;
  /** The section of Ongaro's dissertation. Empty when the lesson names none. */
  readonly section: string;
  /** The core lessons are a course, and the advanced ones can be taken in any order. Null when it names none. */
  readonly track: Track | null;
  /** True when time is stopped whenever the lesson waits for people. Otherwise its actions say when. */
  readonly controlsTime: boolean;
  readonly settings: LessonSettings;
  readonly steps: readonly Step[];
}

/** True for a lesson that starts a real Redis, which the simulated cluster of a page cannot stand in for. */
export function needsRedis({ settings, steps }: Pick<Lesson, 'settings' | 'steps'>): boolean {
  const all = [settings, ...steps.map(({ newCluster }) => newCluster)];
  return all.some((each) => each?.engine === 'sentinel');
}

export interface Step {
  readonly title: string;
  /** What the student reads first: where the cluster stands, and what to do. */
  readonly instructions: string;
  /** What the student is asked before the step is done. Empty when nothing is asked. */
  readonly question: string;
  /** The answers among which the student predicts. Empty when the step offers none. */
  readonly choices: readonly string[];
  /** The position of the right choice, from 0 on. Null without choices, and where opinions may differ. */
  readonly correct: number | null;
  /** What a small screen must show during the step. Null when the lesson does not say. */
  readonly look: Look | null;
  /** True when the step does nothing and waits for nothing: it is read or discussed. */
  readonly isDiscussion: boolean;
  /** True when the step is performed as soon as it is shown, and has no answer. */
  readonly isFrame: boolean;
  /** Null in a lesson that does not control time. */
  readonly play: Play | null;
  /** The hidden steps that are performed before this one is shown. */
  readonly preparation: readonly Step[];
  /** What the student reads once the step is done. */
  readonly answer: string;
  /** What helps a student who is stuck. Empty when the commands of the step say it all. */
  readonly hint: string;
  /** When set, the step begins on a new cluster with these settings. */
  readonly newCluster?: LessonSettings;
  /** Must hold before the actions are possible. */
  readonly when: readonly Condition[];
  /** Returns what to do in this scene, or null when it cannot be done yet. */
  readonly actions: (scene: LessonScene) => readonly Action[] | null;
  /** True when the step changes nothing that its conditions could see, so it must be done here. */
  readonly leavesNoTrace: boolean;
  /** What is done after the actions, again and again until the step is complete. */
  readonly repeated: (scene: LessonScene) => readonly Action[] | null;
  /** The step is complete once all of them hold. What they find is the evidence. */
  readonly until: readonly Condition[];
  /** What they find is shown with the evidence, whether they hold or not. */
  readonly show: readonly Condition[];
  /** Names for later steps, and the word for the node that each one stands for. */
  readonly remember: Readonly<Record<string, string>>;
}

/** A question about a scene. Pure. */
export type Condition = (scene: LessonScene) => Finding;

export interface Finding {
  readonly holds: boolean;
  /** What is so now, whether the condition holds or not; without a full stop at the end. */
  readonly text: string;
  /** The condition as its author wrote it. */
  readonly wanted?: string;
}

export type Action = IntentAction | CommandAction;

/** What a verb of leto-cluster does. */
export interface IntentAction {
  readonly type: 'intent';
  readonly intent: Intent;
}

/** Commands that one Redis client sends to one node, on one connection. */
export interface CommandAction {
  readonly type: 'command';
  readonly node: NodeId;
  readonly commands: readonly (readonly string[])[];
  /** How often the commands are sent, one round after the other. */
  readonly times: number;
  /** Matches the expected last reply, as redis-cli shows it. */
  readonly expects: RegExp;
  /** True when the reply arrives only during a later step, which causes it. */
  readonly isDeferred: boolean;
  /** True when the lesson must hear the reply, also if a student sends the command from another terminal. */
  readonly mustBeHeard?: boolean;
}
