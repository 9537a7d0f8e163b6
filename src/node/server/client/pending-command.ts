/** Commands whose replies come later. Each holds a place in its connection's AnswerQueue. */

import { assertPresent, type ByteString, type Reply } from '../../../core/base/index.ts';
import {
  argsAfterWait,
  type Command,
  type CommandSpec,
  mayWait,
  type SessionSerial,
} from '../../../core/kv/index.ts';
import { defaultReplicaOptions, type Outcome } from '../../../core/replica/index.ts';
import { type RawRequest, sizeOfReply } from '../../resp/index.ts';
import type { ProxiedCommand } from '../forward/leader-proxy.ts';
import type { LeaderRoutes } from '../forward/leader-routes.ts';
import type { NodeRequest, Protocol, RequestOrigin } from '../node-request.ts';
import type { AnswerSlot } from './answer-queue.ts';
import type { ClientState } from './client-state.ts';

/** Estimated memory per command argument beyond its bytes: the string object, plus a short value in the reply. */
const wordOverheadBytes = 192;

/** A request that was authorized some time ago. `PendingCommand` documents the fields. */
export interface WaitingRequest {
  readonly client: ClientState;
  readonly request: RawRequest | null;
  command?: Command;
  readonly parts?: readonly Command[];
}

/** The part of CommandRouter that a connection and its commands use. */
export interface Router {
  /** Handles this node's result for a command: replies, blocks the client (BLPOP), or forwards to the leader. */
  handleOutcome(command: PendingCommand, outcome: Outcome, nowMs: number): void;
  newRoutes(client: ClientState): LeaderRoutes;
  /** Authorizes a request again after it has waited. Returns the error reply, or null. */
  refuseAfterWait(waiting: WaitingRequest): Reply | null;
}

/** The part of a connection that its pending commands use. */
export interface CommandOrigin extends RequestOrigin {
  readonly isClosed: boolean;
  readonly hasEnded: boolean;
  readonly address: string;
  readonly client: ClientState;
  readonly router: Router;
  readonly routes: LeaderRoutes;
  commandCount: number;
  readsPending: number;
  writesPending: number;
  submittedCount: number;
  submittedWrites: number;
  closeIfReset(): void;
  closeSoon(): void;
  awaitReply(slot: AnswerSlot): void;
  /** Counts a queued command's reply toward the connection's memory use. Call once `slot.replyBytes` is set. */
  replyArrived(slot: AnswerSlot): void;
}

/** A client's command that awaits its reply, from this node's state machine or, if forwarded, from the leader. */
export class PendingCommand implements NodeRequest, AnswerSlot, ProxiedCommand {
  readonly origin: CommandOrigin;
  /** The id that deduplicates retries on a new leader. The client sets it, or this node does when forwarding. */
  public session: SessionSerial | null;
  readonly client: ClientState;
  /** The words that the client sent. */
  readonly request: RawRequest | null;
  readonly protocol: Protocol;
  readonly requestBytes: number;
  /** When the command arrived, from `performance.now()`. */
  readonly arrivedMs: number;
  /** The command's position among those of its connection. */
  readonly number: number;
  readonly #forwardedBefore: number;
  #command: Command;
  #reply: Reply | null = null;
  #replyBytes = 0;
  /** True when the command may have taken effect: this node lost leadership before it learned the outcome. */
  mayHaveHappened = false;
  /** Called with the reply of this node's state machine, if that runs the command. */
  onRun: ((reply: Reply) => void) | null = null;

  constructor(command: Command, origin: CommandOrigin, session: SessionSerial | null) {
    this.origin = origin;
    this.session = session;
    this.#command = command;
    this.client = origin.client;
    this.request = origin.client.request;
    this.protocol = origin.client.protocol;
    this.arrivedMs = origin.client.lastActiveMs;
    this.requestBytes = command.args.reduce((sum, arg) => sum + arg.length + wordOverheadBytes, 0);
    origin.commandCount += 1;
    this.number = origin.commandCount;
    this.#forwardedBefore = origin.routes.forwardedCount;
  }

  /** The command name that the client sent, even if a subclass runs an internal command in its place. */
  get name(): string {
    return this.#command.spec.name;
  }

  /** For EXEC, the commands of the transaction, in reply order. Empty for other commands. */
  get parts(): readonly Command[] {
    return [];
  }

  /** What the client has asked the state machine to run: the commands of a transaction, or else this command. */
  get calls(): readonly Command[] {
    return [this.#command];
  }

  /** Replaces each of `calls`, before the command is submitted. */
  replaceCalls([call]: readonly Command[]): void {
    this.#command = assertPresent(call, 'a command is replaced with nothing');
  }

  get command(): Command {
    return this.#command;
  }

  /** Replaces the command with a form in which its scripts obey the user's permissions. */
  set command(command: Command) {
    this.#command = command;
  }

  /** Makes a write that the replica has refused run as the read `spec` when it is submitted again. */
  turnIntoRead(spec: CommandSpec): void {
    this.origin.writesPending -= 1;
    this.origin.readsPending += 1;
    this.#command = { ...this.#command, spec };
  }

  /** Returns the error reply if the ACL rules no longer allow the command; otherwise null. */
  refusal(): Reply | null {
    return this.origin.router.refuseAfterWait(this);
  }

  /** Replaces the arguments for the next attempt of a blocked command. */
  repeatWith(args: readonly ByteString[]): void {
    this.#command = { ...this.#command, args };
  }

  /**
   * True if an earlier command of this connection was forwarded to the leader after this one had started locally. If
   * this one is a read, it may have missed the earlier command's effect.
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

  /** Counts the command as in flight. Call before each submission to the local replica. */
  submitted(): void {
    this.origin.submittedCount += 1;
    if (!this.isRepeatable) this.origin.submittedWrites += 1;
  }

  handleOutcome(outcome: Outcome, nowMs: number): void {
    const { origin, client } = this;
    origin.submittedCount -= 1;
    if (!this.isRepeatable) origin.submittedWrites -= 1;
    // A peer that forwarded this write may miss the rejection and resend it. Reject that peer's later writes too, so
    // that they cannot be applied before the resent one.
    const lacksRoom = outcome.type === 'overloaded' || outcome.type === 'outOfMemory';
    if (lacksRoom && client.isForwarder && !this.isRepeatable) client.writeOrder = 'broken';
    if (this.onRun && isReply(outcome)) this.onRun(outcome);
    origin.router.handleOutcome(this, outcome, nowMs);
    if (origin.submittedWrites > 0) return;
    if (client.followerMode === 'proxy') client.writeOrder = 'kept';
    origin.routes.sendRefused();
  }

  /** The command to forward to the leader. A blocking command's timeout is reduced by the time already waited. */
  get words(): readonly ByteString[] {
    const waitedMs = this.mayWait ? performance.now() - this.arrivedMs : 0;
    return [this.command.spec.name, ...argsAfterWait(this.command, waitedMs)];
  }

  get mayWait(): boolean {
    return mayWait(this.command);
  }

  /** True when the client's next command must not run before this one has its reply. */
  get holdsNext(): boolean {
    // The replica handles the requests behind a large write all at once. If another node has forwarded them and one is
    // rejected, the next could overtake it, so they wait here instead.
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

  /** Delivers the leader's reply. It is a private copy, so it counts toward this client's memory. */
  settle(reply: Reply): void {
    this.resolve(reply);
    this.#replyBytes = sizeOfReply(reply);
    this.origin.replyArrived(this);
    this.origin.proceed();
  }
}

function isReply(outcome: Outcome): outcome is Reply {
  const { type } = outcome;
  return (
    type !== 'notLeader' && type !== 'uncertain' && type !== 'overloaded' && type !== 'outOfMemory'
  );
}

/** An asynchronous reply, such as to an admin command. The constructor reserves its slot in the reply queue. */
export class PendingReply implements AnswerSlot {
  readonly mayWait: boolean;
  protocol: Protocol;
  readonly requestBytes = 0;
  readonly replyBytes = 0;
  readonly #origin: CommandOrigin;
  readonly #request: RawRequest | null;
  #reply: Reply | null = null;

  /** @param mayWait True for a blocking command, such as WAIT. */
  constructor(origin: CommandOrigin, mayWait = false) {
    this.mayWait = mayWait;
    this.#origin = origin;
    this.#request = origin.client.request;
    this.protocol = origin.client.protocol;
    origin.awaitReply(this);
  }

  get reply(): Reply | null {
    return this.#reply;
  }

  /** Returns the error reply if the ACL rules no longer allow the command; otherwise null. */
  refusal(): Reply | null {
    const { router, client } = this.#origin;
    return router.refuseAfterWait({ client, request: this.#request });
  }

  settle(reply: Reply): void {
    this.#reply = reply;
    this.#origin.proceed();
  }
}
