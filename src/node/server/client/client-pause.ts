/**
 * CLIENT PAUSE: the commands that the clients of this node must wait with, and for how long. Each connection keeps what
 * waits. Only clients are paused: the node votes, and stores what the leader sends.
 */

import type { Socket } from 'node:net';
import { okReply } from '../../../core/base/index.js';
import {
  type Command,
  type CommandSpec,
  findCommand,
  hasRightArity,
  mayChangeKeys,
} from '../../../core/kv/index.js';
import type { Replica } from '../../../core/replica/index.js';
import type { RawRequest } from '../../resp/index.js';
import { timerMsMax } from '../server-limits.js';
import type { ClientState } from './client-state.js';
import type { Connection } from './connection.js';
import type { PendingReply } from './pending-command.js';

/** The commands that wait: those that may change keys, or all. */
type PauseScope = 'write' | 'all';

interface PausedNode {
  readonly connections: ReadonlySet<Connection>;
  readonly replica: Replica;
}

/** Finds a command of the node, which the state machine does not know. */
type FindServerCommand = (
  name: string,
) => Pick<CommandSpec, 'name' | 'arity' | 'isPausedWithWrites'> | undefined;

export class ClientPause {
  readonly #node: PausedNode;
  readonly #findServerCommand: FindServerCommand;
  #scope: PauseScope | null = null;
  #endMs = 0;
  #timer: NodeJS.Timeout | undefined;
  /** The replies to CLIENT PAUSE that wait for the writes before it. */
  readonly #owed = new Set<PendingReply>();
  /** What lets the HTTP requests that wait go on. */
  readonly #waiting = new Set<() => void>();
  #httpWritesPending = 0;

  constructor(node: PausedNode, findServerCommand: FindServerCommand) {
    this.#node = node;
    this.#findServerCommand = findServerCommand;
  }

  /** How many clients wait with a command. */
  get postponedCount(): number {
    if (this.#scope === null) return 0;
    return [...this.#node.connections].filter(({ isPostponed }) => isPostponed).length;
  }

  /** Begins a pause. One that lasts already becomes neither shorter nor narrower. */
  begin(scope: PauseScope, durationMs: number): void {
    if (durationMs === 0) return;
    if (this.#scope !== 'all') this.#scope = scope;
    const nowMs = performance.now();
    this.#endMs = Math.max(this.#endMs, nowMs + durationMs);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.end(), Math.min(this.#endMs - nowMs, timerMsMax)).unref();
  }

  end(): void {
    clearTimeout(this.#timer);
    this.#scope = null;
    this.#endMs = 0;
    this.turnEnded();
    for (const goOn of this.#waiting) goOn();
    this.#waiting.clear();
    for (const connection of this.#node.connections) connection.proceed();
  }

  /** Answers with OK when no write is under way that began before the pause, or when the pause is over. */
  settleAfterWrites(reply: PendingReply): void {
    this.#owed.add(reply);
    this.turnEnded();
  }

  /** Must be called after each turn of the replica. */
  turnEnded(): void {
    if (this.#owed.size === 0) return;
    // Without a pause other writes begin all the time, so that the answer might never come.
    if (this.#scope !== null && this.#hasWritesPending()) return;
    for (const reply of this.#owed) reply.settle(okReply);
    this.#owed.clear();
  }

  #hasWritesPending(): boolean {
    if (this.#httpWritesPending > 0) return true;
    for (const { writesPending } of this.#node.connections) if (writesPending > 0) return true;
    return false;
  }

  /** Returns whether a client must wait with a request. One that is refused anyway need not. */
  holds(client: ClientState, request: RawRequest): boolean {
    // Nearly always, and for each request: so nothing is allocated before.
    if (this.#scope === null) return false;
    const [name = '', ...args] = request;
    const spec = findCommand(name);
    const found = spec ?? this.#findServerCommand(name);
    if (!found || !hasRightArity(found.arity, args.length)) return false;
    if (this.#scope === 'all' || found.isPausedWithWrites) return true;
    if (found.name === 'exec')
      return client.transaction?.commands.some((command) => this.#isWrite(command)) ?? false;
    return spec !== undefined && this.#isWrite({ spec, args });
  }

  #isWrite(command: Command): boolean {
    return mayChangeKeys(command, this.#node.replica.machine.keyspace.scripts);
  }

  /** Runs a command of an HTTP client as soon as it may run. Resolves with null when the client has left. */
  async run<T>(command: Command, socket: Socket, run: () => Promise<T>): Promise<T | null> {
    const isWrite = this.#isWrite(command);
    while (this.#scope === 'all' || (this.#scope !== null && isWrite)) {
      await this.#untilEnd(socket);
      if (socket.destroyed) return null;
    }
    if (!isWrite) return run();
    this.#httpWritesPending += 1;
    try {
      return await run();
    } finally {
      this.#httpWritesPending -= 1;
    }
  }

  /** Resolves at the end of the pause, or when the client leaves. */
  async #untilEnd(socket: Socket): Promise<void> {
    let goOn = () => {};
    await new Promise<void>((resolve) => {
      goOn = resolve;
      this.#waiting.add(goOn);
      socket.once('close', goOn);
    });
    this.#waiting.delete(goOn);
    socket.off('close', goOn);
  }
}
