/**
 * Reports samples and rates of a node's outgoing messages while the cluster is watched, and costs nothing otherwise.
 * NodeTelemetry keeps the exact totals.
 */

import { performance } from 'node:perf_hooks';
import type { TrafficReport } from '../../../core/control/index.js';
import type { Message } from '../../../core/raft/index.js';
import { SentMessages } from '../../../core/telemetry/index.js';

export class Traffic {
  readonly #post: (report: TrafficReport) => void;
  #sent: SentMessages | null = null;

  constructor(post: (report: TrafficReport) => void) {
    this.#post = post;
  }

  watch(isWatched: boolean): void {
    if (isWatched === (this.#sent !== null)) return;
    this.#sent = isWatched ? new SentMessages(performance.now()) : null;
  }

  /** Records a message that was sent, or lost by a link fault. */
  note(message: Message, isLost: boolean): void {
    this.#sent?.add(message, isLost);
  }

  /** Keeps only a sample of the heartbeats that a node at rest has sent since its latest report. */
  thinOut(): void {
    this.#sent?.thinOut();
  }

  report(): void {
    const report = this.#sent?.takeReport(performance.now());
    if (report) this.#post(report);
  }
}
