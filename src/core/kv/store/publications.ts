/**
 * What scripts publish. All nodes run a script, so each gives its messages to its own subscribers, and none
 * is sent to another node. It is not part of the state. PUBLISH of a client does not go through the log.
 */

import type { ByteString } from '../../base/index.js';

interface ScriptMessage {
  /** True when only SSUBSCRIBE subscribers receive it. */
  readonly isSharded: boolean;
  readonly channel: ByteString;
  readonly text: ByteString;
}

export class Publications {
  /** False when nothing consumes them, as while a node reads its log again. */
  isHeard = false;
  #messages: ScriptMessage[] = [];

  add(message: ScriptMessage): void {
    if (this.isHeard) this.#messages.push(message);
  }

  get count(): number {
    return this.#messages.length;
  }

  /** Drops the messages since there were `count`, because their script was undone. */
  dropAfter(count: number): void {
    this.#messages.length = count;
  }

  /** Returns the messages since the last call, in their order. */
  take(): readonly ScriptMessage[] {
    const messages = this.#messages;
    if (messages.length > 0) this.#messages = [];
    return messages;
  }
}
