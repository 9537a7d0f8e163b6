/**
 * The proxies through which one client connection reaches the leader. Ordinary commands are forwarded in order. Admin
 * commands (JOIN, LEAVE, CLIENT UNBLOCK) use a separate proxy, because they may be slow.
 */

import type { ByteString } from '../../../core/base/index.ts';
import { LeaderProxy, type ProxiedCommand, type ProxyContext } from './leader-proxy.ts';

/** The fields common to all forwarded admin commands. */
export const adminCommand = {
  database: 0,
  isRepeatable: true,
  session: null,
  mayHaveHappened: false,
};

export class LeaderRoutes {
  readonly #context: ProxyContext;
  #commands: LeaderProxy | null = null;
  #adminCommands: LeaderProxy | null = null;
  /** Commands to forward to the leader once the client has no write pending on this node. */
  readonly #refused: ProxiedCommand[] = [];
  #forwardedCount = 0;

  constructor(context: ProxyContext) {
    this.#context = context;
  }

  /** How many of this client's commands were tried locally and then had to be forwarded to the leader. */
  get forwardedCount(): number {
    return this.#forwardedCount;
  }

  /** True while a command is being forwarded; later commands must then follow it, in order. */
  get isBusy(): boolean {
    return this.#refused.length > 0 || (this.#commands?.isBusy ?? false);
  }

  /** Queues a command that this node rejected because it is not the leader. `sendRefused` forwards it. */
  addRefused(command: ProxiedCommand): void {
    this.#forwardedCount += 1;
    this.#refused.push(command);
  }

  /**
   * Forwards the commands that this node rejected as a non-leader. Call once the client has no write pending on this
   * node: such a write could still end with an unknown outcome, and would have to be resent ahead of later commands.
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

  /** Forwards an admin command to the leader, and passes the reply to `slot`. */
  forwardAdmin(
    words: readonly ByteString[],
    slot: Pick<ProxiedCommand, 'protocol' | 'settle' | 'refusal'>,
  ) {
    const settle = slot.settle.bind(slot);
    const refusal = () => slot.refusal?.() ?? null;
    this.#adminCommands ??= new LeaderProxy(this.#context);
    this.#adminCommands.forward({
      ...adminCommand,
      words,
      protocol: slot.protocol,
      settle,
      refusal,
    });
  }

  /** The CLIENT ID under which this client's forwarded command is blocked on the leader; null if none is. */
  get waitingId(): string | null {
    return this.#commands?.waitingId ?? null;
  }

  /** The memory used by partially received replies from the leader. */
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
