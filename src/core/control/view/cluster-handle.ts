/**
 * The interface through which the UIs, lessons, recordings and the `check` subcommand watch and control a cluster,
 * whether it is local, remote or simulated. Code that needs only some of the methods selects them with `Pick`.
 */

import type { ClusterEvent } from '../events/events.ts';
import type { Intent } from '../intents/intents.ts';
import type { AnswerTo, Question } from './questions.ts';
import type { Status } from './status.ts';
import type { ClusterView, Telemetry } from './view.ts';

/**
 * What watchers need to see promptly. With `changes`, nodes that only exchange heartbeats may report just once a second.
 * Animating messages or election timers takes `heartbeats`.
 */
export type WatchLevel = 'none' | 'changes' | 'heartbeats';

export interface ClusterHandle {
  /** Returns the cluster's current state for display. It is the same object until something changes. */
  view(): ClusterView;
  /** The current time, on the same clock as `NodeView.startedAtMs`. */
  nowMs(): number;
  /**
   * Calls `listener` with each change of the view, possibly thousands of times a second, and `onReplaced` when the whole
   * view is replaced, as when a lesson starts a new cluster. Returns a function that unsubscribes both.
   * The default `level` is `heartbeats`.
   */
  watch(
    listener: (change: Telemetry) => void,
    onReplaced?: () => void,
    level?: WatchLevel,
  ): () => void;
  /** Runs a user action such as `kill`, and resolves with the affected nodes. Errors are fit to show the user. */
  dispatch(intent: Intent): Promise<readonly string[]>;
  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>>;
}

/** A cluster that also offers its status, events and node logs, either directly or over its control socket. */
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
