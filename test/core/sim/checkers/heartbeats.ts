/**
 * Checks that a leader sends its heartbeats in time, however much else it has to do: followers that
 * hear nothing for an election timeout depose it (3.4).
 */

import type { Message, NodeId, Progress, RaftState } from '../../../../src/core/raft/index.js';
import type { SimNode } from '../node.js';
import { type Settings, timerLateMsMax } from '../settings.js';
import { sharesTime } from '../time-faults.js';
import { violate } from '../violation.js';

/** When a leader last sent a heartbeat to a peer, and how much silence it has announced since. */
interface LastSent {
  /** When the leader last sent the peer an AppendEntries. */
  readonly sentAtMs: number;
  /** The total length of the long turns that the leader has announced since then. */
  readonly silentMs: number;
}

export class Heartbeats {
  readonly #gapMsMax: number;
  /** Keyed by Progress object instead of id, because a peer may be removed and added again. */
  readonly #lastSent = new WeakMap<Progress, LastSent>();

  constructor(settings: Settings) {
    this.#gapMsMax = heartbeatGapMsMax(settings);
  }

  /**
   * Called with the messages that a node sends in a turn. Time spent in a pause or in an announced
   * long turn does not count toward the gap between heartbeats.
   */
  afterEffects(
    node: SimNode,
    { leadership }: Readonly<RaftState>,
    messages: readonly Message[],
    nowMs: number,
  ): void {
    if (leadership === null) return;
    // The messages are sent only after the long-running command has finished.
    const leavesAtMs = nowMs + node.longTurnMs;
    const sentNow: LastSent = { sentAtMs: leavesAtMs, silentMs: 0 };
    for (const [peer, progress] of leadership.progress) {
      const { sentAtMs, silentMs } = this.#lastSent.get(progress) ?? sentNow;
      this.#lastSent.set(progress, { sentAtMs, silentMs });
      this.#check(node, peer, leavesAtMs - Math.max(sentAtMs, node.pausedUntilMs) - silentMs);
    }
    for (const message of messages) {
      const progress = leadership.progress.get(message.to);
      if (!progress) continue;
      if (message.type === 'AppendEntries') this.#lastSent.set(progress, sentNow);
      if (message.type !== 'LongTurn') continue;
      const { sentAtMs, silentMs } = this.#lastSent.get(progress) ?? sentNow;
      this.#lastSent.set(progress, { sentAtMs, silentMs: silentMs + message.forMs });
    }
  }

  #check({ id }: SimNode, peer: NodeId, gapMs: number): void {
    if (gapMs <= this.#gapMsMax) return;
    violate('heartbeats-in-time', `${id} sends ${peer} nothing for ${gapMs.toFixed(1)} ms`);
  }
}

/**
 * Returns the longest allowed gap between two heartbeats of a leader that is not paused. It is the
 * heartbeat interval on the slowest possible clock, plus the delay of the timer.
 */
function heartbeatGapMsMax(settings: Settings): number {
  const { replica, driver, faults, nodeCount } = settings;
  // When a simulated user can slow down or stop time, the gap has no upper bound.
  if (sharesTime(faults.kinds)) return Number.POSITIVE_INFINITY;
  // An outbox that is too small for the messages of one turn drops heartbeats.
  const isOutboxSmall = replica.outboxMessagesMax < replica.inflightMessagesMax * nodeCount;
  if (isOutboxSmall) return Number.POSITIVE_INFINITY;
  return replica.heartbeatIntervalMs / (1 - driver.clockDriftMax) + timerLateMsMax(settings);
}
