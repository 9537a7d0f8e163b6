/** The messages that arrive at a node while its clock is stopped, in order of arrival. */

import type { HeldMessage } from '../../core/control/index.ts';
import type { Message } from '../../core/raft/index.ts';
import { toMessageNote } from '../../core/telemetry/index.ts';
import { payloadBytesOf } from '../transport/index.ts';

/** The most incoming messages that a node queues while the user has stopped time. Further ones are dropped. */
export const heldMessagesMax = 10_000;
/** The most payload bytes that a node queues while the user has stopped time. Further messages are dropped. */
export const heldBytesMax = 128 * 1024 * 1024;

export class HeldMessages {
  readonly #takeNumber: () => number;
  readonly #byNumber = new Map<number, Message>();
  readonly #onHeld: () => void;
  #bytes = 0;

  /**
   * `takeNumber` returns increasing sequence numbers; nodes that share it get a total order of their messages. `onHeld`
   * is called for each message added.
   */
  constructor(takeNumber: () => number, onHeld: () => void = () => {}) {
    this.#takeNumber = takeNumber;
    this.#onHeld = onHeld;
  }

  get count(): number {
    return this.#byNumber.size;
  }

  add(message: Message): void {
    const bytes = this.#bytes + payloadBytesOf(message);
    if (this.#byNumber.size >= heldMessagesMax || bytes > heldBytesMax) return;
    this.#bytes = bytes;
    this.#byNumber.set(this.#takeNumber(), message);
    this.#onHeld();
  }

  take(number: number): Message | null {
    const message = this.#byNumber.get(number);
    if (!message) return null;
    this.#byNumber.delete(number);
    this.#bytes -= payloadBytesOf(message);
    return message;
  }

  takeAll(): Message[] {
    const messages = [...this.#byNumber.values()];
    this.#byNumber.clear();
    this.#bytes = 0;
    return messages;
  }

  /** Describes the oldest `countMax` queued messages, without removing them. */
  first(countMax: number): HeldMessage[] {
    return [...this.#byNumber.entries()]
      .slice(0, countMax)
      .map(([number, message]) => ({ number, message: toMessageNote(message, false) }));
  }
}
