/**
 * Keeps the process alive while a client awaits answers, and no longer. ioredis forgets some commands when a
 * connection breaks before it is ready, and never settles them. This file sends nothing; following-client.ts does.
 */

import type { Redis } from 'ioredis';
import { closedMessage } from './leader-connector.js';
import { keepAliveDuring } from './open-clusters.js';

type Command = Pick<Parameters<Redis['sendCommand']>[0], 'resolve' | 'reject'>;

export class UnansweredCommands {
  /** Each command with the function that lets the process end. */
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
      // The next connection has a handshake of its own.
      if (this.#isInHandshake)
        for (const { command } of client.commandQueue.toArray()) this.#release(command);
      this.#isInHandshake = false;
    });
    client.on('end', () => {
      // The event comes a tick late, and the client may have begun to connect again.
      if (client.status !== 'end') return;
      // These were to be sent again after a handshake that never ended.
      for (const command of this.#releases.keys()) command.reject(new Error(closedMessage));
    });
  }

  /**
   * Must be called whenever a command is sent. It leaves the promise of the command alone: one derived from it
   * would reject a second time, where nobody can catch it.
   */
  add(command: Command): void {
    // A command that waited for a connection is sent a second time.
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
