/**
 * Checks that a leader sends its heartbeats in time, however much else it has to do: followers that
 * hear nothing for an election timeout depose it (3.4).
 */

import type { Message, NodeId, Progress, RaftState } from '../../../../src/core/raft/index.js';
import type { SimNode } from '../node.js';
import { type Settings, timerLateMsMax } from '../settings.js';
import { sharesTime } from '../time-faults.js';
import { violate } from '../violation.js';

/** What a leader has told a peer. */
interface Told {
  /** When it last sent an AppendEntries. */
  readonly sentAtMs: number;
  /** For how long it has announced to be silent since. */
  readonly silentMs: number;
}

export class Heartbeats {
  readonly #gapMsMax: number;
  /** By object, since a peer may be added again. */
  readonly #told = new WeakMap<Progress, Told>();

  constructor(settings: Settings) {
    this.#gapMsMax = heartbeatGapMsMax(settings);
  }

  /**
   * Called with what a node sends in a turn. The time of a pause does not count, nor that of a long turn that the node
   * has announced.
   */
  afterEffects(
    node: SimNode,
    { leadership }: Readonly<RaftState>,
    messages: readonly Message[],
    nowMs: number,
  ): void {
    if (leadership === null) return;
    // The messages leave when the command has run.
    const leavesAtMs = nowMs + node.longTurnMs;
    const toldNow: Told = { sentAtMs: leavesAtMs, silentMs: 0 };
    for (const [peer, progress] of leadership.progress) {
      const { sentAtMs, silentMs } = this.#told.get(progress) ?? toldNow;
      this.#told.set(progress, { sentAtMs, silentMs });
      this.#check(node, peer, leavesAtMs - Math.max(sentAtMs, node.pausedUntilMs) - silentMs);
    }
    for (const message of messages) {
      const progress = leadership.progress.get(message.to);
      if (!progress) continue;
      if (message.type === 'AppendEntries') this.#told.set(progress, toldNow);
      if (message.type !== 'LongTurn') continue;
      const { sentAtMs, silentMs } = this.#told.get(progress) ?? toldNow;
      this.#told.set(progress, { sentAtMs, silentMs: silentMs + message.forMs });
    }
  }

  #check({ id }: SimNode, peer: NodeId, gapMs: number): void {
    if (gapMs <= this.#gapMsMax) return;
    violate('heartbeats-in-time', `${id} sends ${peer} nothing for ${gapMs.toFixed(1)} ms`);
  }
}

/**
 * Returns the longest time between two heartbeats of a leader that is not paused: the interval, by a
 * clock that may be slow, and the delay of its timer.
 */
function heartbeatGapMsMax(settings: Settings): number {
  const { replica, driver, faults, nodeCount } = settings;
  // Users who slow down or stop time decide when the next heartbeat is due.
  if (sharesTime(faults.kinds)) return Number.POSITIVE_INFINITY;
  // An outbox that is too small for the messages of one turn drops heartbeats.
  const isOutboxSmall = replica.outboxMessagesMax < replica.inflightMessagesMax * nodeCount;
  if (isOutboxSmall) return Number.POSITIVE_INFINITY;
  return replica.heartbeatIntervalMs / (1 - driver.clockDriftMax) + timerLateMsMax(settings);
}
