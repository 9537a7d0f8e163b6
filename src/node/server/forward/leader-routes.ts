/**
 * The ways in which one connection reaches the leader through this node. Its commands are forwarded
 * in order. Admin commands (JOIN, LEAVE, CLIENT UNBLOCK) have a proxy of their own, since such a command
 * may take long.
 */

import type { ByteString } from '../../../core/base/index.js';
import { LeaderProxy, type ProxiedCommand, type ProxyContext } from './leader-proxy.js';

/** What a forwarded admin command does not say itself. */
const adminCommand = { database: 0, isRepeatable: true, session: null, mayHaveHappened: false };

export class LeaderRoutes {
  readonly #context: ProxyContext;
  #commands: LeaderProxy | null = null;
  #adminCommands: LeaderProxy | null = null;
  /** What this node has refused while its replica still owes the outcome of a write. */
  readonly #refused: ProxiedCommand[] = [];
  #forwardedCount = 0;

  constructor(context: ProxyContext) {
    this.#context = context;
  }

  /** The number of commands that this node refused, and so forwarded, on this connection. */
  get forwardedCount(): number {
    return this.#forwardedCount;
  }

  /** True while a command is being forwarded; later commands must then follow it, in order. */
  get isBusy(): boolean {
    return this.#refused.length > 0 || (this.#commands?.isBusy ?? false);
  }

  /** Takes a command that this node has refused because it does not lead. `sendRefused` forwards it. */
  addRefused(command: ProxiedCommand): void {
    this.#forwardedCount += 1;
    this.#refused.push(command);
  }

  /**
   * Must be called when the replica owes this connection no write. Until then a write in its log could become
   * uncertain, and would have to be sent before those that were refused behind it.
   */
  sendRefused(): void {
    if (this.#refused.length === 0) return;
    const refused = this.#refused.splice(0);
    for (const command of refused) if (command.mayHaveHappened) this.forward(command);
    for (const command of refused) if (!command.mayHaveHappened) this.forward(command);
  }

  forward(command: ProxiedCommand): void {
    this.#commands ??= new LeaderProxy(this.#context);
    this.#commands.forward(command);
  }

  /** Forwards a command that concerns the leader rather than its keys, and gives the reply to `slot`. */
  forwardAdmin(words: readonly ByteString[], slot: Pick<ProxiedCommand, 'protocol' | 'settle'>) {
    const settle = slot.settle.bind(slot);
    this.#adminCommands ??= new LeaderProxy(this.#context);
    this.#adminCommands.forward({ ...adminCommand, words, protocol: slot.protocol, settle });
  }

  /** As which client of the leader this connection waits for data there. Null when it does not wait. */
  get waitingId(): string | null {
    return this.#commands?.waitingId ?? null;
  }

  /** The memory of replies that arrive from the leader. */
  get incomingBytes(): number {
    return (this.#commands?.incomingBytes ?? 0) + (this.#adminCommands?.incomingBytes ?? 0);
  }

  close(): void {
    for (const { session, mayWait } of this.#refused.splice(0))
      this.#context.sessions.release(session, mayWait);
    this.#commands?.close();
    this.#adminCommands?.close();
  }
}
