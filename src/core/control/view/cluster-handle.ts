/**
 * The interface through which the terminal UI, the page, lessons, recordings and checks watch a cluster and act on it,
 * whatever its engine. Code that needs only a part of it picks that part.
 */

import type { ClusterEvent } from '../events/events.js';
import type { Intent } from '../intents/intents.js';
import type { AnswerTo, Question } from './questions.js';
import type { Status } from './status.js';
import type { ClusterView, Telemetry } from './view.js';

export interface ClusterHandle {
  /** Returns the same object until something has changed. */
  view(): ClusterView;
  /** The current time, on the same clock as `NodeView.startedAtMs`. */
  nowMs(): number;
  /**
   * Calls `listener` with each change of the view, possibly thousands of times a second, and `onReplaced` when the whole
   * view is replaced, as when a lesson starts a new cluster. Returns a function that unsubscribes both.
   */
  watch(listener: (change: Telemetry) => void, onReplaced?: () => void): () => void;
  /** Carries out an intent, and resolves with the affected nodes. Rejects with an error fit to show the user. */
  dispatch(intent: Intent): Promise<readonly string[]>;
  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>>;
}

/** The extra operations offered by the process that hosts a cluster, in-process or over its control socket. */
export interface HostedCluster extends ClusterHandle {
  readonly dataDir: string;
  /** True when closing the cluster deletes its data. */
  readonly isTemporary: boolean;
  status(): Status | Promise<Status>;
  /** Subscribes to events. Unlike `watch`, it does not turn on message reporting. Returns an unsubscribe function. */
  onEvent(listener: (event: ClusterEvent) => void): () => void;
  /** Calls `listener` with a node's new log lines. Returns a function that unsubscribes. */
  onLines(node: string, listener: (lines: readonly string[]) => void): () => void;
  waitForReady(timeoutMs: number): Promise<void>;
}
