/** What a lesson needs from outside: a cluster to run on, and a student to talk to. */

import type { ClusterHandle, NodeId } from '../../core/control/index.js';
import type { LessonSettings } from './lesson.js';
import type { LessonEvent } from './lesson-events.js';
import type { NodeContents } from './lesson-scene.js';

/** The cluster that a lesson runs on. */
export interface LessonCluster extends Pick<ClusterHandle, 'view' | 'dispatch'> {
  /** Resolves with null when the node does not answer. */
  readContents(node: NodeId): Promise<NodeContents | null>;
  /**
   * Sends commands on one connection. With `isDeferred` it waits for their replies for as long as a student may take
   * over a step.
   */
  sendCommands(
    node: NodeId,
    commands: readonly (readonly string[])[],
    isDeferred: boolean,
  ): SentCommands;
  /**
   * While time is stopped: moves it on by at most `ms`, and stops short of the next message or timer. Disks finish
   * their writes meanwhile.
   */
  passTime(ms: number): Promise<void>;
  /**
   * Resolves when the view or the contents of a node may have changed: soon while something is
   * expected, later while a student reads.
   */
  untilChange(isExpected: boolean): Promise<void>;
  /** Replaces the cluster by a new one, and resolves when that is ready. */
  renew(settings: LessonSettings): Promise<void>;
  /** Returns what the student has done since the last call, oldest first. */
  takeStudentActions(): readonly StudentAction[];
}

export interface SentCommands {
  /** Resolves when the node has the commands, or cannot get them. */
  readonly arrived: Promise<void>;
  /** As redis-cli shows them. Rejects when the node does not answer. */
  readonly replies: Promise<readonly string[]>;
}

/** A command of the student. One that goes to a node is a deed when it is sent, and again with its reply. */
export interface StudentAction {
  readonly command: string;
  readonly reply: string | null;
}

/**
 * What a student asks for: `go` has the step performed, or goes on to the next one; `repeat` and
 * `back` begin this step or the one before it again, on a new cluster.
 */
export type LessonRequest = 'go' | 'hint' | 'repeat' | 'back';

/** The student's terminal, or whatever stands in for it. */
export interface LessonUi {
  /** True when the student asks for the next step, so that there is time to read the answer. */
  readonly pausesAfterSteps: boolean;
  emit(event: LessonEvent): void;
  /**
   * Returns what the student has asked for since the last call, or null. Without a student it is
   * always `go`.
   * @throws {LetoError} when the student can ask for nothing any more
   */
  takeRequest(): LessonRequest | null;
}
