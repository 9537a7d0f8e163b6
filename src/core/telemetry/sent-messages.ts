/** Samples and counts the Raft messages that a node sends, for traffic reports. */

import type { TrafficReport } from '../control/index.ts';
import type { Message, NodeId } from '../raft/index.ts';
import { toMessageNote } from './message-note.ts';

/** How many messages one report shows; the others are only counted. */
export const notesReportedMax = 32;
/** Message rates are averaged over this many reports, so that the heartbeat rate does not flicker. */
const countedReportsMax = 10;

interface Sent {
  readonly message: Message;
  readonly isLost: boolean;
}

/** The number of messages sent to each peer in the reporting interval that began at `sinceMs`. */
interface Count {
  readonly sinceMs: number;
  readonly byPeer: Map<NodeId, number>;
}

export class SentMessages {
  #latest: Sent[] = [];
  #counts: Count[];
  #isIdle = true;

  constructor(nowMs: number) {
    this.#counts = [newCount(nowMs)];
  }

  /** Records a message that was sent, or lost by a link fault. */
  add(message: Message, isLost: boolean): void {
    this.#latest.push({ message, isLost });
    if (this.#latest.length >= 2 * notesReportedMax)
      this.#latest = this.#latest.slice(-notesReportedMax);
    const byPeer = this.#counts.at(-1)?.byPeer;
    byPeer?.set(message.to, (byPeer.get(message.to) ?? 0) + 1);
  }

  /** After a long interval, keeps only the latest message to each peer, and bases the rates on that interval alone. */
  thinOut(): void {
    const count = this.#counts.at(-1);
    if (!count?.byPeer.size) return;
    this.#latest = this.#latest.slice(-count.byPeer.size);
    this.#counts = [count];
  }

  get hasUnreported(): boolean {
    return this.#latest.length > 0;
  }

  /** Reports the recently sent messages. An idle node gets one empty report, and then null until it sends again. */
  takeReport(nowMs: number): TrafficReport | null {
    const [first] = this.#counts;
    const overMs = nowMs - (first?.sinceMs ?? 0);
    const sent = this.#sent();
    const wasIdle = this.#isIdle;
    this.#isIdle = sent.length === 0;
    if (this.#counts.push(newCount(nowMs)) > countedReportsMax) this.#counts.shift();
    if (wasIdle && this.#isIdle) return null;
    const latest = this.#latest.slice(-notesReportedMax);
    this.#latest = [];
    const notes = latest.map(({ message, isLost }) => toMessageNote(message, isLost));
    return { notes, sent, overMs };
  }

  #sent(): TrafficReport['sent'] {
    const all = new Map<NodeId, number>();
    for (const { byPeer } of this.#counts) {
      for (const [to, count] of byPeer) all.set(to, (all.get(to) ?? 0) + count);
    }
    return [...all].map(([to, count]) => ({ to, count }));
  }
}

function newCount(nowMs: number): Count {
  return { sinceMs: nowMs, byPeer: new Map() };
}
