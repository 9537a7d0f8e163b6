/**
 * Queues the Pub/Sub messages that scripts publish. Every node runs the script and delivers to its own subscribers, so
 * the queue is neither replicated nor forwarded. A client's direct PUBLISH does not go through the log.
 */

import type { ByteString } from '../../base/index.ts';

interface ScriptMessage {
  /** True when only SSUBSCRIBE subscribers receive it. */
  readonly isSharded: boolean;
  readonly channel: ByteString;
  readonly text: ByteString;
}

export class Publications {
  /** Whether the messages that scripts publish are queued for delivery. If not, as in log replay, they are dropped. */
  isHeard = false;
  #messages: ScriptMessage[] = [];

  add(message: ScriptMessage): void {
    if (this.isHeard) this.#messages.push(message);
  }

  get count(): number {
    return this.#messages.length;
  }

  /** Keeps only the first `count` messages. Called when a script is rolled back. */
  dropAfter(count: number): void {
    this.#messages.length = count;
  }

  /** Removes and returns the Pub/Sub messages that scripts have published, oldest first. */
  take(): readonly ScriptMessage[] {
    const messages = this.#messages;
    if (messages.length > 0) this.#messages = [];
    return messages;
  }
}
