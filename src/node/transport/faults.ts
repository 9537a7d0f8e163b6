/**
 * Wraps any transport to inject message loss and delay into this node's outgoing links. Faults in the opposite
 * direction are injected by the peer's transport.
 *
 * This needs no root, iptables or Docker. The connection of a cut link stays open, because a real partition does not
 * close connections either.
 */

import type { Prng } from '../../core/base/index.ts';
import type { LinkFault } from '../../core/control/index.ts';
import type { NodeId } from '../../core/raft/index.ts';
import type { PeerMessage } from './peer-message.ts';
import type { Transport } from './transport.ts';

/** Called once per message, when it is passed to the underlying transport or dropped. */
type MessageListener = (message: PeerMessage, isLost: boolean) => void;

interface Clock {
  /** The current time on the cluster's virtual clock, which the user can slow down or stop. */
  readonly nowMs: number;
  /** The clock's rate relative to real time. At 0, time is stopped and delayed messages stay queued. */
  readonly speed: number;
}

interface DelayedMessage {
  readonly message: PeerMessage;
  readonly dueMs: number;
}

/** The largest number of delayed messages; more are lost, as on any network. */
export const delayedMessagesMax = 10_000;
/** The largest size of entries and snapshots in delayed messages; messages beyond it are lost. */
export const delayedBytesMax = 128 * 1024 * 1024;
/** The longest real time between checks for delayed messages that are due. */
const timerMsMax = 1000;

export class FaultyTransport implements Transport {
  readonly #transport: Transport;
  readonly #clock: Clock;
  readonly #prng: Prng;
  readonly #listener: MessageListener;
  #faults: ReadonlyMap<NodeId, LinkFault> = new Map();
  /** The delayed messages, sorted by the time at which they are due. */
  #delayed: DelayedMessage[] = [];
  #delayedBytes = 0;
  #timer: NodeJS.Timeout | null = null;

  constructor(
    transport: Transport,
    clock: Clock,
    prng: Prng,
    listener: MessageListener = () => {},
  ) {
    this.#transport = transport;
    this.#clock = clock;
    this.#prng = prng;
    this.#listener = listener;
  }

  /** Replaces all faults. Messages that are delayed already stay delayed. */
  setFaults(faults: ReadonlyMap<NodeId, LinkFault>): void {
    this.#faults = faults;
  }

  /** Reschedules the delivery of delayed messages. Call after the clock has jumped or changed speed. */
  clockChanged(): void {
    this.#restartTimer();
  }

  isCut(peer: NodeId): boolean {
    return this.#faults.get(peer)?.cut ?? false;
  }

  /** When the next delayed message is due, on the cluster's clock; Infinity if there is none. */
  get nextDueMs(): number {
    return this.#delayed[0]?.dueMs ?? Number.POSITIVE_INFINITY;
  }

  /** Delivers the next delayed message, whether it is due or not. */
  deliverNext(): void {
    this.#deliver(1);
  }

  send(messages: readonly PeerMessage[]): void {
    const passing =
      this.#faults.size === 0
        ? messages
        : messages.filter((message) => this.#passesAtOnce(message));
    this.#forward(passing);
  }

  /**
   * Sends background messages, such as state checksums, which only a cut link or 100 % loss can drop. They are never
   * delayed, so that they stay hidden from a user who has stopped the clock to step through messages.
   */
  sendAside(messages: readonly PeerMessage[]): void {
    this.#transport.send(
      messages.filter(({ to }) => !this.isCut(to) && this.#faults.get(to)?.drop !== 1),
    );
  }

  #forward(messages: readonly PeerMessage[]): void {
    for (const message of messages) this.#listener(message, false);
    this.#transport.send(messages);
  }

  async close(): Promise<void> {
    if (this.#timer) clearTimeout(this.#timer);
    this.#delayed = [];
    await this.#transport.close();
  }

  /** Drops or delays a message if its link's injected fault says so. Returns true if it should be sent now. */
  #passesAtOnce(message: PeerMessage): boolean {
    const fault = this.#faults.get(message.to);
    if (!fault) return true;
    if (fault.cut || this.#prng.chance(fault.drop)) return this.#drop(message);
    const delayMs = fault.delayMs + this.#prng.next() * fault.jitterMs;
    if (delayMs === 0) return true;
    this.#delay({ message, dueMs: this.#clock.nowMs + delayMs });
    return false;
  }

  #drop(message: PeerMessage): false {
    this.#listener(message, true);
    return false;
  }

  #delay(delayed: DelayedMessage): void {
    const bytes = this.#delayedBytes + payloadBytesOf(delayed.message);
    if (this.#delayed.length >= delayedMessagesMax || bytes > delayedBytesMax) {
      this.#drop(delayed.message);
      return;
    }
    this.#delayedBytes = bytes;
    const before = this.#delayed.findLastIndex(({ dueMs }) => dueMs <= delayed.dueMs);
    this.#delayed.splice(before + 1, 0, delayed);
    if (this.#delayed[0] === delayed) this.#restartTimer();
  }

  #restartTimer(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
    const [first] = this.#delayed;
    const { nowMs, speed } = this.#clock;
    if (!first || speed === 0) return;
    // Node prints a warning for a negative delay.
    const realMs = Math.max(0, Math.ceil((first.dueMs - nowMs) / speed));
    this.#timer = setTimeout(() => this.#deliverDue(), Math.min(realMs, timerMsMax));
  }

  #deliverDue(): void {
    const { nowMs, speed } = this.#clock;
    const isDue = ({ dueMs }: DelayedMessage) => speed > 0 && dueMs <= nowMs;
    this.#deliver(this.#delayed.findLastIndex(isDue) + 1);
  }

  /** Delivers the first `count` delayed messages, except those whose link has been cut since. */
  #deliver(count: number): void {
    const due = this.#delayed.splice(0, count).map(({ message }) => message);
    for (const message of due) this.#delayedBytes -= payloadBytesOf(message);
    this.#forward(due.filter((message) => !this.isCut(message.to) || this.#drop(message)));
    this.#restartTimer();
  }
}

/** Returns the size of the entries, the snapshot chunk or the text in a message, in bytes. */
export function payloadBytesOf(message: PeerMessage): number {
  if (message.type === 'InstallSnapshot') return message.chunk.data.length;
  if (message.type === 'Publish') return message.text.length;
  if (message.type !== 'AppendEntries') return 0;
  return message.entries.reduce((sum, { data }) => sum + data.length, 0);
}
