/** The interfaces that the lesson runner depends on: the cluster and the user interface. */

import type { ClusterHandle, NodeId } from '../../core/control/index.ts';
import type { Direction } from '../picture/index.ts';
import type { LessonSettings } from './lesson.ts';
import type { LessonEvent } from './lesson-events.ts';
import type { NodeContents } from './lesson-scene.ts';

export interface LessonCluster extends Pick<ClusterHandle, 'view' | 'dispatch'> {
  /** Reads a node's log entries and key values. Resolves with null when the node does not answer. */
  readContents(node: NodeId): Promise<NodeContents | null>;
  /** Sends commands on one connection. Set `isDeferred` if the replies may not arrive until a later lesson step. */
  sendCommands(
    node: NodeId,
    commands: readonly (readonly string[])[],
    isDeferred: boolean,
  ): SentCommands;
  /**
   * Advances the stopped clock by at most `ms`, stopping short of the next message or timer. Pending disk writes
   * complete during that time.
   */
  passTime(ms: number): Promise<void>;
  /**
   * Resolves when the cluster's state, or a node's log or keys, may have changed. Pass `isExpected` if a change is
   * imminent, to be woken sooner than when the cluster is idle, such as while the student reads.
   */
  untilChange(isExpected: boolean): Promise<void>;
  /** Replaces the cluster with a fresh one, and resolves when the new cluster is ready. */
  renew(settings: LessonSettings): Promise<void>;
  /** Returns what the student has done since the last call, oldest first. */
  takeStudentActions(): readonly StudentAction[];
}

export interface SentCommands {
  /** Resolves when the commands have reached the node, or delivery has failed. */
  readonly arrived: Promise<void>;
  /** The replies, formatted as by redis-cli. Rejects when the node does not answer. */
  readonly replies: Promise<readonly string[]>;
}

/** A command run by the student. A Redis command is reported twice: when sent, and again with its reply. */
export interface StudentAction {
  readonly command: string;
  readonly reply: string | null;
  /** Present if the action is reported twice. It changes the picture once begun, and counts for the step once done. */
  readonly stage?: 'begun' | 'done';
}

/**
 * A student's request. `go` performs the step, or advances to the next one. `repeat` restarts the current step and
 * `back` the previous step, both on a fresh cluster.
 */
export type LessonRequest = 'go' | 'hint' | 'repeat' | 'back';

/** What the runner is doing: hidden steps, playing the step that is shown, or waiting for the student. */
export type Activity = 'preparing' | 'playing' | 'waiting';

/** The user interface of a lesson: it receives the runner's events and supplies the student's requests. */
export interface LessonUi {
  /** True if the lesson waits for a `go` request after each step, leaving time to read the answer. */
  readonly pausesAfterSteps: boolean;
  /** True if the student wants the step that is playing to finish immediately. */
  readonly isHurried?: boolean;
  setActivity?(activity: Activity): void;
  emit(event: LessonEvent): void;
  /** Sets what a UI with a picture shows from the next event or activity on. */
  direct?(direction: Direction): void;
  /** Says why the picture may not match the text (detour-watcher.ts). Null takes the notice away. */
  showDetour?(notice: string | null): void;
  /**
   * Returns the student's request since the last call, or null. An unattended run always returns `go`.
   * @throws {LetoError} when no further input can arrive
   */
  takeRequest(): LessonRequest | null;
}
