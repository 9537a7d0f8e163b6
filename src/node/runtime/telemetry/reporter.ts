/** Sends a node's events and state to the supervisor, the code that starts and monitors the node. */

import type {
  ClusterCounters,
  FromNode,
  NodeEvent,
  NodeReport,
} from '../../../core/control/index.ts';
import {
  type NodeId,
  ownHealthProblem,
  peerHealthProblem,
  type RaftState,
} from '../../../core/raft/index.ts';

/** Reports not triggered by an event are sent at most this often, and only if the state has changed. */
const reportIntervalMs = 100;

export class Reporter {
  readonly #post: (message: FromNode) => void;
  readonly #takeReport: () => NodeReport;
  readonly #nowMs: () => number;
  readonly #counters: ClusterCounters;
  #isRunning = false;
  #isWatched = false;
  /** Set only while a report is pending, so that an idle node is not woken up. */
  #timer: NodeJS.Timeout | null = null;
  #lastReportText = '';
  /** The nodes that the last report calls unhealthy: this one, or on a leader its peers. */
  #unhealthy = { isSelf: false, peers: [] as readonly NodeId[] };

  /** `nowMs` timestamps events. It must read a clock that all threads share. */
  constructor(
    post: (message: FromNode) => void,
    takeReport: () => NodeReport,
    nowMs: () => number,
    counters: ClusterCounters,
  ) {
    this.#post = post;
    this.#takeReport = takeReport;
    this.#nowMs = nowMs;
    this.#counters = counters;
  }

  start(): void {
    this.#isRunning = true;
    this.report();
  }

  stop(): void {
    this.#isRunning = false;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
  }

  /** Sets whether a user is watching the cluster. While one is, changes to the election timer are also reported. */
  watch(isWatched: boolean): void {
    this.#isWatched = isWatched;
  }

  /** True while a report is scheduled. It will include every change made before it is sent. */
  get isReportDue(): boolean {
    return this.#timer !== null;
  }

  /** Schedules a status report. Must be called whenever the node's state may have changed. */
  reportSoon(): void {
    if (this.#isRunning) this.#timer ??= setTimeout(() => this.#endInterval(), reportIntervalMs);
  }

  /** Sends the events immediately, followed by the node's state if that has changed. */
  reportEvents(events: readonly NodeEvent[]): void {
    if (events.length === 0) return;
    const order = this.#counters.takeEvents(events.length);
    this.#post({ type: 'events', events, order, atMs: this.#nowMs() });
    this.report();
  }

  /** Reports immediately if a node has become healthy, because callers that wait for the cluster to be ready need that. */
  maybeReportRecovery(raft: Readonly<RaftState>): void {
    const { isSelf, peers } = this.#unhealthy;
    if (!this.#isRunning || (!isSelf && peers.length === 0)) return;
    const hasRecovered = (peer: NodeId) => peerHealthProblem(raft, peer) === null;
    if ((isSelf && ownHealthProblem(raft) === null) || peers.some(hasRecovered)) this.report();
  }

  #endInterval(): void {
    this.#timer = null;
    this.report();
  }

  /** Sends the node's state now, if that has changed. Returns what it has sent. */
  report(): NodeReport | null {
    const report = this.#takeReport();
    const text = JSON.stringify(this.#isWatched ? report : { ...report, electionTimer: null });
    if (text === this.#lastReportText) return null;
    this.#lastReportText = text;
    const peers = report.peers.filter(({ unhealthy }) => unhealthy).map(({ id }) => id);
    this.#unhealthy = { isSelf: report.unhealthy !== undefined, peers };
    this.#post({ type: 'report', report });
    return report;
  }
}
