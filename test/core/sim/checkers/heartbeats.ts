/**
 * Checks that a leader sends its heartbeats in time, however much else it has to do: followers that
 * hear nothing for an election timeout depose it (3.4).
 */

import type { Message, NodeId, Progress, RaftState } from '../../../../src/core/raft/index.ts';
import type { SimNode } from '../node.ts';
import { type Settings, timerLateMsMax } from '../settings.ts';
import { sharesTime } from '../time-faults.ts';
import { violate } from '../violation.ts';

/**
 * When a leader last sent a heartbeat to a peer, and for how long it has since warned the peer that slow commands will
 * keep it silent.
 */
interface LastSent {
  /** When the leader last sent the peer an AppendEntries. */
  readonly sentAtMs: number;
  /**
   * The total duration of the pauses for slow commands that the leader has announced to the peer since that
   * AppendEntries.
   */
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
   * Checks the gaps between a leader's heartbeats, given the messages that it is about to send. A gap excludes the time
   * in which the leader was paused, or ran a slow command that it had warned the peer of.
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
  // If the queue of outgoing messages is too small for one batch, the leader may drop heartbeats, so the gap has no
  // upper bound.
  const isOutboxSmall = replica.outboxMessagesMax < replica.inflightMessagesMax * nodeCount;
  if (isOutboxSmall) return Number.POSITIVE_INFINITY;
  return replica.heartbeatIntervalMs / (1 - driver.clockDriftMax) + timerLateMsMax(settings);
}
