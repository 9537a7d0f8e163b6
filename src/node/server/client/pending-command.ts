/** Commands whose replies come later. Each holds a place in its connection's AnswerQueue. */

import type { ByteString, Reply } from '../../../core/base/index.js';
import {
  argsAfterWait,
  type Command,
  mayWait,
  type SessionSerial,
} from '../../../core/kv/index.js';
import { defaultReplicaOptions, type Outcome } from '../../../core/replica/index.js';
import { sizeOfReply } from '../../resp/index.js';
import type { ProxiedCommand } from '../forward/leader-proxy.js';
import type { LeaderRoutes } from '../forward/leader-routes.js';
import type { NodeRequest, RequestOrigin } from '../node-request.js';
import type { AnswerSlot } from './answer-queue.js';
import type { ClientState, Protocol } from './client-state.js';

/** The memory of a word beyond its bytes: its string, and in the reply a copy of a short value that it may name. */
const wordOverheadBytes = 192;

/** The part of CommandRouter that a connection and its commands use. */
export interface Router {
  /** Resolves the command, lets it wait, or forwards it to the leader. */
  handleOutcome(command: PendingCommand, outcome: Outcome, nowMs: number): void;
  newRoutes(): LeaderRoutes;
}

/** The part of a connection that its pending commands use. */
export interface CommandOrigin extends RequestOrigin {
  readonly isClosed: boolean;
  /** The host and port of the client. */
  readonly address: string;
  readonly client: ClientState;
  readonly router: Router;
  readonly routes: LeaderRoutes;
  readsPending: number;
  writesPending: number;
  submittedCount: number;
  submittedWrites: number;
  awaitReply(slot: AnswerSlot): void;
  /** Must be called when the `replyBytes` of a slot have changed from 0. */
  replyArrived(slot: AnswerSlot): void;
}

/** A command that the replica, or the leader on behalf of this node, will answer. */
export class PendingCommand implements NodeRequest, AnswerSlot, ProxiedCommand {
  readonly client: ClientState;
  readonly protocol: Protocol;
  readonly requestBytes: number;
  /** When it arrived, by `performance.now()`. */
  readonly arrivedMs: number;
  readonly #forwardedBefore: number;
  #command: Command;
  #reply: Reply | null = null;
  #replyBytes = 0;
  /** True when this node has lost its leadership before it knew the outcome. */
  mayHaveHappened = false;

  constructor(
    command: Command,
    readonly origin: CommandOrigin,
    /** The client's own, or one of `ForwardingSessions` with which the next leader can run it again. */
    public session: SessionSerial | null,
  ) {
    this.#command = command;
    this.client = origin.client;
    this.protocol = origin.client.protocol;
    this.arrivedMs = origin.client.lastActiveMs;
    this.requestBytes = command.args.reduce((sum, arg) => sum + arg.length + wordOverheadBytes, 0);
    this.#forwardedBefore = origin.routes.forwardedCount;
  }

  /** The name under which a client knows the command. */
  get name(): string {
    return this.#command.spec.name;
  }

  /** The commands that it runs as one, in the order of the replies in its array. None but for EXEC. */
  get parts(): readonly Command[] {
    return [];
  }

  get command(): Command {
    return this.#command;
  }

  /** Changes the arguments for the next run of a command that waits. */
  repeatWith(args: readonly ByteString[]): void {
    this.#command = { ...this.#command, args };
  }

  /**
   * True when an earlier command was forwarded to the leader after this one had been submitted
   * here. A read may then have missed that command's effect.
   */
  get isOvertaken(): boolean {
    return this.#forwardedBefore !== this.origin.routes.forwardedCount;
  }

  get reply(): Reply | null {
    return this.#reply;
  }

  get replyBytes(): number {
    return this.#replyBytes;
  }

  /** Must be called each time before the command goes to the replica of this node. */
  submitted(): void {
    this.origin.submittedCount += 1;
    if (!this.isRepeatable) this.origin.submittedWrites += 1;
  }

  handleOutcome(outcome: Outcome, nowMs: number): void {
    const { origin, client } = this;
    origin.submittedCount -= 1;
    if (!this.isRepeatable) origin.submittedWrites -= 1;
    // The refusal may get lost, and the write be sent again, so nothing may overtake it.
    const lacksRoom = outcome.type === 'overloaded' || outcome.type === 'outOfMemory';
    if (lacksRoom && client.isForwarder && !this.isRepeatable) client.writeOrder = 'broken';
    origin.router.handleOutcome(this, outcome, nowMs);
    if (origin.submittedWrites > 0) return;
    if (client.followerMode === 'proxy') client.writeOrder = 'kept';
    origin.routes.sendRefused();
  }

  /** A leader that gets the command after another one has kept it waiting keeps it for the rest of its time. */
  get words(): readonly ByteString[] {
    const waitedMs = this.mayWait ? performance.now() - this.arrivedMs : 0;
    return [this.command.spec.name, ...argsAfterWait(this.command, waitedMs)];
  }

  get mayWait(): boolean {
    return mayWait(this.command);
  }

  /** True when the client's next command must not run before this one has its reply. */
  get holdsNext(): boolean {
    // The replica takes all that waits behind a large write in one turn, in which a refusal could hold nothing back.
    const mayBeLarge = this.requestBytes > defaultReplicaOptions.commandBytesPerEntryMax;
    return this.mayWait || (mayBeLarge && this.client.isForwarder);
  }

  get database(): number {
    return this.command.database ?? 0;
  }

  get isRepeatable(): boolean {
    return this.command.spec.kind === 'read';
  }

  resolve(reply: Reply): void {
    this.#reply = reply;
    if (this.command.spec.kind === 'read') this.origin.readsPending -= 1;
    else if (!this.mayWait) this.origin.writesPending -= 1;
  }

  /** Takes the reply of the leader, which is a copy for this client alone. */
  settle(reply: Reply): void {
    this.resolve(reply);
    this.#replyBytes = sizeOfReply(reply);
    this.origin.replyArrived(this);
    this.origin.proceed();
  }
}

/** A reply that will come from elsewhere, such as an admin command; takes its place at once. */
export class PendingReply implements AnswerSlot {
  readonly protocol: Protocol;
  readonly requestBytes = 0;
  readonly replyBytes = 0;
  readonly #origin: CommandOrigin;
  #reply: Reply | null = null;

  /** @param mayWait True when the client may have to wait for long, as in WAIT. */
  constructor(
    origin: CommandOrigin,
    readonly mayWait = false,
  ) {
    this.#origin = origin;
    this.protocol = origin.client.protocol;
    origin.awaitReply(this);
  }

  get reply(): Reply | null {
    return this.#reply;
  }

  settle(reply: Reply): void {
    this.#reply = reply;
    this.#origin.proceed();
  }
}
