/**
 * Tracks the commands in flight of an ioredis client (following-client.ts), and keeps the process alive only while
 * there are any. Also handles the commands that ioredis never settles when a connection breaks during its handshake.
 */

import type { Redis } from 'ioredis';
import { closedMessage } from './leader-connector.js';
import { keepAliveDuring } from './open-clusters.js';

type Command = Pick<Parameters<Redis['sendCommand']>[0], 'resolve' | 'reject'>;

export class UnansweredCommands {
  /** Maps each command in flight to the function that stops it from keeping the process alive. */
  readonly #releases = new Map<Command, () => void>();
  #isInHandshake = false;

  constructor(client: Redis) {
    client.on('connect', () => {
      this.#isInHandshake = true;
    });
    client.on('ready', () => {
      this.#isInHandshake = false;
    });
    client.on('close', () => {
      // If the connection broke in its handshake, stop tracking the handshake commands: ioredis never settles them.
      if (this.#isInHandshake)
        for (const { command } of client.commandQueue.toArray()) this.#release(command);
      this.#isInHandshake = false;
    });
    client.on('end', () => {
      // ioredis emits `end` a tick late, so the client may already be reconnecting.
      if (client.status !== 'end') return;
      // The client has ended. Reject the commands that ioredis had set aside to resend, or they would hang.
      for (const command of this.#releases.keys()) command.reject(new Error(closedMessage));
    });
  }

  /**
   * Must be called whenever a command is sent. Wraps its resolve and reject rather than chaining on its promise,
   * because a derived promise would cause an unhandled rejection.
   */
  add(command: Command): void {
    // Track each command once: ioredis calls `sendCommand` again for one that it queued while offline.
    if (this.#releases.has(command)) return;
    void keepAliveDuring(
      () => new Promise<void>((release) => this.#releases.set(command, release)),
    );
    const { resolve, reject } = command;
    command.resolve = (result) => {
      this.#release(command);
      resolve(result);
    };
    command.reject = (error) => {
      this.#release(command);
      reject(error);
    };
  }

  #release(command: Command): void {
    this.#releases.get(command)?.();
    this.#releases.delete(command);
  }
}
