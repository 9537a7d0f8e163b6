/**
 * One client's connection to the RESP port. It decodes requests, passes them on one by one, and writes the replies in
 * order. Commands are interpreted in dispatch.ts.
 *
 * The private conditions are methods, because V8 leaves optimized code for every call of a private getter.
 */

import type { Socket } from 'node:net';
import { errorReply, Fifo, type Reply } from '../../../core/base/index.ts';
import { findCommand } from '../../../core/kv/index.ts';
import { outOfMemoryText } from '../../../core/replica/index.ts';
import {
  type RawRequest,
  RequestDecoder,
  requestLimits,
  sizeOfReply,
  unauthenticatedLimits,
} from '../../resp/index.ts';
import type { Login } from '../access/login.ts';
import type { LeaderRoutes } from '../forward/leader-routes.ts';
import type { Subscriber } from '../pubsub/subscriptions.ts';
import type { ClientMemory } from '../sockets/client-memory.ts';
import type { ConnectionTurns, TurnTaker } from '../sockets/connection-turns.ts';
import { endThenDestroy } from '../sockets/end-then-destroy.ts';
import { LongCopies, type RunLong } from '../sockets/long-copies.ts';
import { UndecodedBytes } from '../sockets/undecoded-bytes.ts';
import { AnswerQueue, type AnswerSlot } from './answer-queue.ts';
import type { ClientState } from './client-state.ts';
import type { GivenScripts } from './given-scripts.ts';
import { type CommandOrigin, PendingCommand, type Router } from './pending-command.ts';

/** How many requests one connection may run in a row before the next connection is served. */
export const requestsPerSlice = 64;
/** After a request with more words than this, which may be slow, check whether to yield to the event loop. */
const quickWordsMax = 32;
/** The memory overhead of each queued push message, such as a pub/sub message, in addition to its content. */
const pushOverheadBytes = 200;
/** A slow subscriber is disconnected when its unsent output exceeds this, as in Redis. */
export const pushedBytesMax = 32 * 1024 * 1024;

export interface ConnectionHandlers {
  readonly turns: ConnectionTurns;
  readonly clientMemory: ClientMemory;
  readonly runLong: RunLong;
  /** Called when bytes arrive. The handler must call `connection.proceed()`. */
  onBytes(connection: Connection): void;
  /** Answers the request, or reserves a place for its answer, before it returns. */
  onRequest(connection: Connection, request: RawRequest): void;
  /** Decides whether CLIENT PAUSE currently postpones a request. */
  readonly clientPause: { holds(client: ClientState, request: RawRequest): boolean };
  readonly demotedPrimary: { readonly scripts: Pick<GivenScripts, 'admit'> };
  /** Decides whether a request must wait until the node has confirmed its ACL rules. */
  awaitsRules(connection: Connection, request: RawRequest): boolean;
  /** Returns whether a request reports or saves what earlier commands have changed, and so must wait for them. */
  readsState(request: RawRequest): boolean;
  /** Called for a request that a web page made a browser send (`POST`, `Host:`); it is not run. */
  onAttack(connection: Connection): void;
  /** Ends the connection's subscriptions and its MONITOR. May be called more than once. */
  stopPushes(connection: Connection): void;
  /**
   * Called as soon as the node is done with the connection, so that the very next command no longer meets it. Called
   * again when the socket has closed, for anything that a command in progress has added since.
   */
  onClose(connection: Connection): void;
}

/** A pending reply that blocks the client's later commands. */
interface HoldingSlot extends AnswerSlot {
  readonly mayWait: boolean;
}

export class Connection implements CommandOrigin, TurnTaker, Subscriber {
  readonly socket: Socket;
  readonly client: ClientState;
  readonly router: Router;
  /** The number of commands for the state machine so far. */
  commandCount = 0;
  /** The number of unanswered reads. The next write waits for these reads, which must not see its effect. */
  readsPending = 0;
  /** The number of unanswered writes, excluding blocking commands such as BLPOP. */
  writesPending = 0;
  /** The number of commands in flight at the local replica. Commands forwarded to the leader do not count. */
  submittedCount = 0;
  /** The number of this client's writes in flight at the local replica. */
  submittedWrites = 0;
  /** True when the client has closed its half of the connection. */
  hasEnded = false;
  readonly routes: LeaderRoutes;
  readonly #handlers: ConnectionHandlers;
  readonly #decoder: RequestDecoder;
  readonly #input: UndecodedBytes;
  readonly #requests = new Fifo<RawRequest>();
  readonly #requestCopies: LongCopies;
  readonly #answers: AnswerQueue;
  #ownBytes = 0;
  #protocolError: string | null = null;
  /** The remote address, cached on first use because a closed socket no longer reports it. */
  #address: string | null = null;
  /** The latest reply slot, such as a BLPOP's, that must be filled before this client's next command may run. */
  #holding: HoldingSlot | null = null;
  /** True when the latest request was answered synchronously. */
  #hasAnswered = false;
  /** True when no more requests are read; the socket closes after the last pending reply. */
  #isClosing = false;
  /** True while a socket write is scheduled for push messages, such as those of pub/sub. */
  #hasPushed = false;

  constructor(socket: Socket, client: ClientState, router: Router, handlers: ConnectionHandlers) {
    this.socket = socket;
    this.client = client;
    this.router = router;
    this.routes = router.newRoutes(client);
    this.#input = new UndecodedBytes(socket);
    this.#handlers = handlers;
    const proceed = () => this.proceed();
    this.#requestCopies = new LongCopies(handlers.runLong, () => {
      // Start the command under the same announcement, because it may copy its arguments again, as PUBLISH does.
      this.takeSlice();
      this.proceed();
    });
    this.#answers = new AnswerQueue(new LongCopies(handlers.runLong, proceed));
    const limits = client.isAuthenticated ? requestLimits : unauthenticatedLimits;
    this.#decoder = new RequestDecoder(limits);
    socket.on('data', (chunk: Buffer) => this.#read(chunk));
    socket.on('drain', proceed);
    socket.on('end', () => {
      this.hasEnded = true;
      if (this.#isParked() || this.isPostponed) this.closeNow();
      else this.proceed();
    });
    socket.on('error', () => {});
    socket.once('close', () => {
      this.#recordMemory(0);
      handlers.onClose(this);
    });
  }

  /** Logs the client in, lifts the pre-AUTH request size limits, and retries a request that exceeded them. */
  authenticate(login: Login): void {
    this.client.login = login;
    // A saved reply belongs to the user who runs the write, and not to the one who tagged it.
    const { session } = this.client;
    if (session && session !== 'refused') this.client.session = { ...session, owner: login.birth };
    this.client.isAuthenticated = true;
    this.#decoder.limits = requestLimits;
    this.#decode(Buffer.alloc(0));
  }

  answer(reply: Reply): void {
    this.#hasAnswered = true;
    const { protocol } = this.client;
    const slot = { reply, protocol, requestBytes: 0, replyBytes: sizeOfReply(reply) };
    this.#answers.add(slot, this.client.wantsReply);
  }

  /** Reserves a slot for a command's reply. `command.resolve()` fills the slot, and `proceed()` sends the reply. */
  awaitOutcome(command: PendingCommand): void {
    if (command.command.spec.kind === 'read') this.readsPending += 1;
    else if (!command.mayWait) this.writesPending += 1;
    const changesScripts = this.#handlers.demotedPrimary.scripts.admit(command);
    if (changesScripts || command.holdsNext) this.#holding = command;
    this.#answers.add(command, this.client.wantsReply);
  }

  get isClosed(): boolean {
    return this.socket.destroyed;
  }

  /**
   * A client that gave up on a paused node has sent its commands elsewhere, so they must not be forwarded now. A read
   * reports the reset only after those commands, whereas a write fails at once.
   */
  closeIfReset(): void {
    if (this.socket.writable) this.socket.write('');
  }

  push(reply: Reply): void {
    const replyBytes = sizeOfReply(reply) + pushOverheadBytes;
    this.#answers.add({ reply, protocol: this.client.protocol, requestBytes: 0, replyBytes });
    if (this.#answers.replyBytes + this.socket.writableLength > pushedBytesMax) this.closeNow();
    if (this.#hasPushed) return;
    this.#hasPushed = true;
    setImmediate(() => {
      this.#hasPushed = false;
      this.proceed();
    });
  }

  awaitReply(slot: AnswerSlot): void {
    this.#answers.add(slot, this.client.wantsReply);
  }

  /** Holds back the client's later commands until `slot`, a placeholder already in the reply queue, is filled. */
  waitFor(slot: HoldingSlot): void {
    this.#holding = slot;
  }

  replyArrived(slot: AnswerSlot): void {
    this.#answers.replyArrived(slot);
  }

  get address(): string {
    this.#address ??= `${this.socket.remoteAddress}:${this.socket.remotePort}`;
    return this.#address;
  }

  /** The size of the replies that are queued for this client or still arriving from the leader. */
  get owedBytes(): number {
    return this.#answers.replyBytes + this.routes.incomingBytes;
  }

  /** This connection's memory usage, as last reported to `ClientMemory`. */
  get ownBytes(): number {
    return this.#ownBytes;
  }

  /** Closes the connection immediately, dropping the pending replies and freeing their memory. */
  closeNow(): void {
    // Drop the requests that are still queued.
    this.closeSoon();
    this.socket.destroy();
    this.#recordMemory(0);
    this.#handlers.onClose(this);
  }

  /** Sends the client no more pub/sub messages, and no more commands for MONITOR. */
  stopPushes(): void {
    this.#handlers.stopPushes(this);
  }

  /** Stops reading requests, and closes the connection after the last pending reply. */
  closeSoon(): void {
    this.#isClosing = true;
    this.#input.clear();
    this.#requests.clear();
    this.#protocolError = null;
  }

  /** Closes after replying to the commands in flight, or immediately if the client is blocked, as in BLPOP. */
  finish(): void {
    const isOwed = !this.#answers.isEmpty || this.socket.writableLength > 0;
    if (!isOwed || this.isWaiting) {
      this.closeNow();
      return;
    }
    this.closeSoon();
    this.proceed();
  }

  /** Sends the replies that are ready and runs queued requests, as soon as the scheduler allows. */
  proceed(): void {
    if (!this.socket.destroyed) this.#handlers.turns.serve(this);
  }

  takeSlice(): boolean {
    if (this.socket.destroyed) return false;
    this.#write();
    if (this.#requests.length === 0) this.#decodeNext();
    for (let count = 0; count < requestsPerSlice && this.#mayTakeRequest(); count += 1) {
      const request = this.#requests.take() as RawRequest;
      this.#hasAnswered = false;
      this.client.requestBegins();
      this.#handlers.onRequest(this, request);
      // Yield if time is up after a command that may be slow: a long one, or a synchronous one such as CLIENT LIST.
      if ((this.#hasAnswered || request.length > quickWordsMax) && this.#handlers.turns.isOver)
        break;
    }
    if (!this.#hasUnserved()) this.#maybeCloseSoon();
    this.#write();
    const { requestBytes, replyBytes } = this.#answers;
    this.#recordMemory(
      this.#decoder.pendingBytes +
        requestBytes +
        replyBytes +
        this.socket.writableLength +
        (this.client.transaction?.bytes ?? 0) +
        this.client.watch.usedBytes +
        this.client.subscribed.bytes,
    );
    if (this.#isDeserted()) this.closeNow();
    return this.#requests.length > 0 ? this.#mayTakeRequest() : this.#mayDecode();
  }

  #recordMemory(bytes: number): void {
    const before = this.#ownBytes;
    this.#ownBytes = bytes;
    this.#handlers.clientMemory.replace(before, bytes);
  }

  /** True when the client waits in a command such as BLPOP, and this node is not currently trying to run it. */
  #isParked(): boolean {
    return this.isWaiting && this.submittedCount === 0;
  }

  /** True if the client hung up during a blocking command or CLIENT PAUSE. Its waiting command must never run. */
  #isDeserted(): boolean {
    if (!this.hasEnded) return false;
    return this.isPostponed || (this.#isParked() && this.#holding instanceof PendingCommand);
  }

  /**
   * Follows the commands that have arrived so far through each queue of this connection. The caller waits until one
   * condition holds before it takes the next. Commands that arrive later do not prolong the wait.
   */
  *backlog(): Generator<() => boolean> {
    yield this.#input.mark();
    yield this.#requests.mark();
    yield this.#answers.mark();
  }

  get receivedBytes(): number {
    return this.#input.addedBytes;
  }

  /** True if no write of this client can run until it, or another client, does something. */
  get isStalled(): boolean {
    const isBlocked = this.#isParked() || this.isPostponed || this.socket.writableNeedDrain;
    return this.isClosed || (isBlocked && this.writesPending === 0);
  }

  #hasUnserved(): boolean {
    return this.#requests.length > 0 || !this.#input.isEmpty;
  }

  #read(chunk: Buffer): void {
    if (this.#isClosing) return;
    this.#input.add(chunk);
    this.#handlers.onBytes(this);
  }

  #mayDecode(): boolean {
    return !this.#input.isEmpty && this.#mayAnswerMore();
  }

  #decodeNext(): void {
    if (!this.#mayDecode()) return;
    if (!this.#handlers.clientMemory.mayGrow(this.#ownBytes)) {
      this.answer(errorReply(outOfMemoryText));
      this.closeSoon();
      return;
    }
    this.#decode(this.#input.take());
  }

  #decode(chunk: Buffer): void {
    const wasPending = this.#decoder.pendingBytes > 0;
    const { requests, error: protocolError, isAttack } = this.#decoder.decode(chunk);
    // Only a request that began in an earlier chunk can be large.
    if (wasPending && requests[0]) this.#requestCopies.flatten(requests[0]);
    for (const request of requests) this.#requests.add(request);
    this.#protocolError = protocolError;
    if (isAttack) this.#handlers.onAttack(this);
  }

  #maybeCloseSoon(): void {
    // Do not report a protocol error yet: a pending AUTH may lift the size limit that caused it.
    if (this.#isHeld()) return;
    if (this.#protocolError !== null) this.answer(errorReply(this.#protocolError));
    if (this.#protocolError !== null || this.hasEnded) this.closeSoon();
  }

  #mayTakeRequest(): boolean {
    const next = this.#requests.first;
    if (!next || this.#isClosing || this.#isHeld() || this.#requestCopies.isPending) return false;
    if (this.readsPending > 0 && mayWrite(next[0] ?? '')) return false;
    // This request would be forwarded to the leader. Wait for earlier commands that are still running locally: they may
    // need forwarding too, and must not be overtaken.
    if (this.submittedCount > 0 && this.routes.isBusy) return false;
    if (!this.#answers.isEmpty && this.#handlers.readsState(next)) return false;
    if (this.#handlers.clientPause.holds(this.client, next)) return false;
    if (this.#handlers.awaitsRules(this, next)) return false;
    return this.#mayAnswerMore();
  }

  #isHeld(): boolean {
    return this.#holding?.reply === null;
  }

  /** True while a blocking command, such as BLPOP or WAIT, has no reply. */
  get isWaiting(): boolean {
    return this.#isHeld() && this.#holding?.mayWait === true;
  }

  /** Backpressure: false while the reply queue or the socket's write buffer is full. */
  #mayAnswerMore(): boolean {
    return !this.#answers.isFull && !this.socket.writableNeedDrain;
  }

  /** True when the next command must wait for the end of a CLIENT PAUSE. */
  get isPostponed(): boolean {
    const next = this.#requests.first;
    return next !== undefined && this.#handlers.clientPause.holds(this.client, next);
  }

  #write(): void {
    if (this.#answers.hasReady) this.#answers.writeTo(this.socket);
    if (!this.#isClosing) return;
    // New messages would keep a slow reader open for ever. But a client still hears of its own last writes.
    if (this.writesPending === 0) this.stopPushes();
    if (!this.#answers.isEmpty) return;
    endThenDestroy(this.socket);
    // While output is unsent, the client stays listed, so that its memory counts and it can be killed.
    if (this.socket.writableLength === 0) this.#handlers.onClose(this);
  }
}

function mayWrite(name: string): boolean {
  const spec = findCommand(name);
  return spec ? spec.kind === 'write' : name.toLowerCase() === 'exec';
}
