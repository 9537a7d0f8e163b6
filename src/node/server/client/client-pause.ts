/**
 * Implements CLIENT PAUSE: decides which commands are postponed, and until when. Postponed commands stay queued in
 * their connections. Only clients are paused: the node still votes and stores what the leader sends.
 */

import type { Socket } from 'node:net';
import { okReply } from '../../../core/base/index.ts';
import {
  type Command,
  type CommandSpec,
  findCommand,
  hasRightArity,
  mayChangeKeys,
} from '../../../core/kv/index.ts';
import type { Replica } from '../../../core/replica/index.ts';
import type { RawRequest } from '../../resp/index.ts';
import { timerMsMax } from '../server-limits.ts';
import type { ClientState } from './client-state.ts';
import type { Connection } from './connection.ts';
import type { PendingReply } from './pending-command.ts';

/** What CLIENT PAUSE postpones: only the commands that may change keys, or all commands. */
type PauseScope = 'write' | 'all';

interface PausedNode {
  readonly connections: ReadonlySet<Connection>;
  readonly replica: Replica;
}

/** Looks up a command that the server handles itself, outside the state machine. */
type FindServerCommand = (
  name: string,
) => Pick<CommandSpec, 'name' | 'arity' | 'isPausedWithWrites'> | undefined;

export class ClientPause {
  readonly #node: PausedNode;
  readonly #findServerCommand: FindServerCommand;
  #scope: PauseScope | null = null;
  #endMs = 0;
  #timer: NodeJS.Timeout | undefined;
  /** The CLIENT PAUSE replies that are waiting for earlier writes to finish. */
  readonly #owed = new Set<PendingReply>();
  /** Callbacks that resume the paused HTTP requests. */
  readonly #waiting = new Set<() => void>();
  #httpWritesPending = 0;

  constructor(node: PausedNode, findServerCommand: FindServerCommand) {
    this.#node = node;
    this.#findServerCommand = findServerCommand;
  }

  /** The number of clients whose next command is postponed by the pause. */
  get postponedCount(): number {
    if (this.#scope === null) return 0;
    return [...this.#node.connections].filter(({ isPostponed }) => isPostponed).length;
  }

  /** Starts or extends a pause. An active pause is never shortened, or reduced from `all` to `write`. */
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
    // Otherwise the next commands of the client that sent CLIENT UNPAUSE would be answered ahead of it.
    queueMicrotask(() => this.#resume());
  }

  #resume(): void {
    this.turnEnded();
    for (const resume of this.#waiting) resume();
    this.#waiting.clear();
    for (const connection of this.#node.connections) connection.proceed();
  }

  /** Answers CLIENT PAUSE with OK once the writes that began before it have finished, or the pause has ended. */
  settleAfterWrites(reply: PendingReply): void {
    this.#owed.add(reply);
    this.turnEnded();
  }

  /** Call after the replica has processed each batch of inputs. Sends the CLIENT PAUSE replies that are due. */
  turnEnded(): void {
    if (this.#owed.size === 0) return;
    // Wait for pending writes only while the pause lasts. After that, new writes could delay the reply forever.
    if (this.#scope !== null && this.#hasWritesPending()) return;
    for (const reply of this.#owed) reply.settle(okReply);
    this.#owed.clear();
  }

  #hasWritesPending(): boolean {
    if (this.#httpWritesPending > 0) return true;
    for (const { writesPending } of this.#node.connections) if (writesPending > 0) return true;
    return false;
  }

  /** Returns whether the pause postpones a request. Unknown commands and arity errors are never postponed. */
  holds(client: ClientState, request: RawRequest): boolean {
    // This runs for every request, so return before allocating anything when there is no pause.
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

  /** Runs an HTTP client's command once no pause blocks it. Resolves to null if the client disconnects first. */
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
    const { promise: resumed, resolve: resume } = Promise.withResolvers<void>();
    this.#waiting.add(resume);
    socket.once('close', resume);
    await resumed;
    this.#waiting.delete(resume);
    socket.off('close', resume);
  }
}
