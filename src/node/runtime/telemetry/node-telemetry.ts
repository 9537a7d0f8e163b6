/**
 * A node's reporting: its state and events go to the thread that manages the cluster, its Raft traffic to the UIs, and
 * its connections to its text log. None of this affects the node's behaviour.
 *
 * If only the terminal UI of `up` is watching, an idle node reports its state once a second instead of ten times. With
 * any other watcher it keeps the full rate, because the browser page needs that rate to animate heartbeats.
 */

import { performance } from 'node:perf_hooks';
import type {
  ClusterCounters,
  FromNode,
  MessageCounts,
  NodeReport,
  WatchLevel,
} from '../../../core/control/index.ts';
import type { Message, NodeId, RaftState } from '../../../core/raft/index.ts';
import type { Answer, Effects, Request } from '../../../core/replica/index.ts';
import { NodeNews, SentMessages, SyncTimes } from '../../../core/telemetry/index.ts';
import type { NodeActivity, NodeObserver, RaftCounters } from '../../server/index.ts';
import { AdaptiveTimer } from '../adaptive-timer.ts';
import { eventNowMs } from '../real-time.ts';
import type { ClientWatch } from './client-watch.ts';
import { HeldNotice } from './held-notice.ts';
import { RaftChanges } from './raft-changes.ts';
import { Reporter } from './reporter.ts';

/** How often a watched node reports, in real time. */
const watchIntervalMs = { busy: 100, idle: 1000 } as const;
/** A longer gap between two turns means that heartbeats are late, or so far apart that watchers can follow the timer. */
const turnGapMsMax = 200;

export class NodeTelemetry implements NodeObserver, RaftCounters {
  readonly #reporter: Reporter;
  readonly #post: (message: FromNode) => void;
  readonly #observer: NodeObserver | undefined;
  readonly #raftChanges = new RaftChanges();
  /** While time is stopped, tells the cluster's controlling thread about newly waiting messages and timers. */
  readonly heldNotice: HeldNotice;
  readonly #clientWatch: ClientWatch;
  /**
   * Counts the messages exchanged with each peer since the node started, so that one node's sent count can be compared
   * with another's received count.
   */
  readonly counts = { sent: new Map<NodeId, number>(), received: new Map<NodeId, number>() };
  readonly #news = new NodeNews(() => performance.now());
  readonly #syncTimes = new SyncTimes();
  readonly #watchTimer = new AdaptiveTimer(watchIntervalMs, (isIdle) =>
    this.#reportToWatchers(isIdle),
  );
  #watchLevel: WatchLevel = 'none';
  /** Raft's time in the latest turn that was watched. */
  #turnAtMs = 0;
  /** Samples and rates of outgoing messages. Null while nobody watches, so that they cost nothing. */
  #traffic: SentMessages | null = null;

  constructor(
    post: (message: FromNode) => void,
    takeReport: () => NodeReport,
    observer: NodeObserver | undefined,
    counters: ClusterCounters,
    clientWatch: ClientWatch,
  ) {
    this.#clientWatch = clientWatch;
    this.#reporter = new Reporter(post, takeReport, eventNowMs, counters);
    this.#post = post;
    this.heldNotice = new HeldNotice(post);
    this.#observer = observer;
  }

  get wantsCommands(): boolean {
    return this.#observer?.wantsCommands ?? false;
  }

  /** The 99th percentile of recent sync times, in real milliseconds; null before a write. */
  get syncMsP99(): number | null {
    return this.#syncTimes.p99Ms;
  }

  get syncedWrites(): number {
    return this.#syncTimes.count;
  }

  get messagesSent(): number {
    return sumOf(this.counts.sent);
  }

  get messagesReceived(): number {
    return sumOf(this.counts.received);
  }

  start(): void {
    this.#reporter.start();
  }

  stop(): void {
    this.#reporter.stop();
    this.#watchTimer.stop();
    this.heldNotice.stop();
    this.#traffic = null;
    this.#clientWatch.stop();
  }

  /** Turns the reporting of messages, requests, keys and election timers on or off. */
  watch(level: WatchLevel): void {
    const isWatched = level !== 'none';
    this.#watchLevel = level;
    this.#reportSoon();
    if (isWatched) this.#watchTimer.start();
    else this.#watchTimer.stop();
    this.#traffic = isWatched ? (this.#traffic ?? new SentMessages(performance.now())) : null;
    this.#clientWatch.watch(isWatched);
    this.#reporter.watch(isWatched);
  }

  #reportSoon(): void {
    if (this.#watchLevel === 'none') this.#reporter.reportSoon();
    else if (this.#watchTimer.isIdle) this.#traffic?.thinOut();
    this.#watchTimer.wake();
  }

  #reportToWatchers(isIdle: boolean): void {
    if (isIdle) this.#traffic?.thinOut();
    const report = this.#traffic?.takeReport(performance.now());
    if (report) this.#post({ type: 'traffic', report });
    this.#clientWatch.report();
    const timer = this.#reporter.report()?.electionTimer;
    // A node that waits in vain for heartbeats takes no turns, so nothing else would keep up the rate.
    const isCountingDown = timer && timer.leftMs < timer.timeoutMs;
    if (this.#watchLevel === 'heartbeats' || isCountingDown) this.#watchTimer.wake();
  }

  /** Must be called after the clock has changed, because a step of time moves the election timer. */
  clockChanged(): void {
    if (this.#watchLevel !== 'none') this.#reportSoon();
  }

  /** Reports immediately after a single step, because the next may follow before a scheduled report. */
  stepped(): void {
    if (this.#watchLevel !== 'none') this.#reporter.report();
  }

  /** Must be called after each turn. Schedules a report if the Raft state has changed, or a timer is seen to run down. */
  turnEnded(raft: Readonly<RaftState>, speed: number): void {
    this.#reporter.maybeReportRecovery(raft);
    if (this.#watchLevel === 'none') {
      if (!this.#reporter.isReportDue && this.#raftChanges.take(raft)) this.#reportSoon();
      return;
    }
    const gapMsMax = Math.min(turnGapMsMax, raft.options.electionTimeoutMsMin / 2);
    const isTimerVisible = speed !== 1 || raft.nowMs - this.#turnAtMs > gapMsMax;
    this.#turnAtMs = raft.nowMs;
    if (this.#raftChanges.take(raft) || isTimerVisible) this.#reportSoon();
  }

  /** Reports the events that a batch of inputs caused. Call it before sending the resulting messages and replies. */
  turnTaken(raft: Readonly<RaftState>, effects: Pick<Effects, 'events' | 'uncertain'>): void {
    const news = this.#news.take(raft, effects);
    if (news.length === 0) return;
    this.#reportSoon();
    this.#reporter.reportEvents(news);
  }

  requestSubmitted(request: Request): void {
    if (this.#watchLevel === 'none') return;
    this.#clientWatch.requestSubmitted(request);
    this.#reportSoon();
  }

  /** Must be called after the clients have been answered. */
  requestsAnswered(answers: readonly Answer[]): void {
    if (this.#watchLevel === 'none') return;
    this.#clientWatch.requestsAnswered(answers);
    this.#reportSoon();
  }

  warn(message: string): void {
    this.#reporter.reportEvents([{ type: 'warned', reason: { type: 'warning', message } }]);
  }

  /** Reports a connect, disconnect or command, and schedules a status update, as the client count may have changed. */
  observe(activity: NodeActivity): void {
    this.#reportSoon();
    this.#observer?.observe(activity);
  }

  messageReceived(message: Message): void {
    increase(this.counts.received, message.from);
  }

  /** Records a message that was sent, or lost by a link fault. */
  messageSent(message: Message, isLost: boolean): void {
    if (!isLost) increase(this.counts.sent, message.to);
    // A delayed message can leave long after the turn that sent it.
    if (this.#watchLevel !== 'none' && (isLost || !isHeartbeatOrReply(message))) this.#reportSoon();
    this.#traffic?.add(message, isLost);
  }

  /** Starts timing a sync. The returned callback records the elapsed real ms and passes them to `onSynced`. */
  timedSync(onSynced: (ms: number) => void): () => void {
    const startMs = performance.now();
    return () => {
      const ms = performance.now() - startMs;
      this.#syncTimes.add(ms);
      this.#reportSoon();
      onSynced(ms);
    };
  }
}

function isHeartbeatOrReply(message: Message): boolean {
  if (message.type === 'AppendEntries') return message.entries.length === 0;
  return message.type === 'AppendEntriesReply' && !message.rejection;
}

function sumOf(counts: MessageCounts): number {
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}

function increase(counts: Map<NodeId, number>, peer: NodeId): void {
  counts.set(peer, (counts.get(peer) ?? 0) + 1);
}
