/** Mirrors the displayed state of a cluster in another process, by applying the changes that the process sends. */

import { Listeners } from '../../../core/base/index.ts';
import { type ClusterView, foldTelemetry, type Telemetry } from '../../../core/control/index.ts';
import type { DatedView } from './control-protocol.ts';

export class RemoteView {
  #view: ClusterView;
  /** How far the clock of the cluster's process is ahead of our `performance.now()`. */
  readonly #aheadMs: number;
  readonly #listeners = new Listeners<[changes: readonly Telemetry[]]>();

  constructor({ view, nowMs }: DatedView) {
    this.#view = view;
    this.#aheadMs = nowMs - performance.now();
  }

  /**
   * Returns the current time on the monotonic clock of the cluster's process, which also gives the nodes' start times.
   * Our own clock differs from it if the system time was changed between the starts of the two processes.
   */
  nowMs(): number {
    return performance.now() + this.#aheadMs;
  }

  /** Returns the cluster's latest state. The object keeps its identity until the state changes. */
  view(): ClusterView {
    return this.#view;
  }

  /** Calls the listener with new changes. Returns a function that unsubscribes. */
  readonly subscribe = this.#listeners.subscribe;

  apply(changes: readonly Telemetry[]): void {
    this.#view = changes.reduce(foldTelemetry, this.#view);
    this.#listeners.emit(changes);
  }
}
