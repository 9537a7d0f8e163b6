/**
 * Forwards the commands of one connection to the leader, over a connection of its own. LeaderRoutes
 * decides which commands share a proxy, and forwarding-sessions.ts lets a write be sent again.
 */

import type { Socket } from 'node:net';
import { type ByteString, LetoError } from '../../base/index.js';
import type { Address, TlsSettings } from '../../control/index.js';
import { errorReply, type Reply, type SessionSerial } from '../../kv/index.js';
import { readDescriptorsMax } from '../../platform/index.js';
import { failureText, outOfMemoryText } from '../../replica/index.js';
import { encodeRequest, ReplyDecoder } from '../../resp/index.js';
import { dial, onceReady } from '../../transport/index.js';
import type { ClientMemory } from '../client/client-memory.js';
import type { Protocol } from '../client/client-state.js';
import type { ConnectionTurns } from '../client/connection-turns.js';
import { PacedInput } from '../client/paced-input.js';
import { admit, descriptorOf } from '../descriptors.js';
import { tooManyClients } from '../server-limits.js';
import type { ForwardingSessions } from './forwarding-sessions.js';
import { noLeaderReply } from './redirection.js';

/** How long a command waits for a leader before it is refused. */
const leaderWaitMsMax = 5000;
/** The interval of checks while no leader is known or reached. */
const pollIntervalMs = 20;
/** The interval of checks whether the node that owes a reply still leads. */
const leaderCheckIntervalMs = 100;
/** How many commands may be on their way to the leader. */
const sentMax = 256;

/** A connection to the leader must leave descriptors to disks and peers, as a client's must. */
const descriptorsMax = readDescriptorsMax();

/** How many bytes of a reply are decoded at a time. */
const decodedBytesMax = 64 * 1024;

const uncertain = errorReply(
  'UNCERTAIN the connection to the leader was lost: the write may or may not happen',
);

/** What a leader says of a command that it has not looked at. */
const refusals: ReadonlySet<string> = new Set([
  outOfMemoryText,
  failureText({ type: 'overloaded' }),
  tooManyClients,
]);

export interface ProxyContext {
  /** Returns the address at which the leader serves clients; null while no leader is known. */
  leaderAddress(): Address | null;
  /**
   * Returns the command by which this node logs in at the leader, the same array until another one is needed.
   * Null when it needs none.
   */
  login(): readonly ByteString[] | null;
  /** Called when the leader has refused a login. Returns true when `login` now has another one to try. */
  onLoginRefused?(login: readonly ByteString[] | null): boolean;
  readonly tls: TlsSettings | null;
  readonly memory: ClientMemory;
  readonly turns: ConnectionTurns;
  readonly sessions: ForwardingSessions;
}

/** A client's command with the callback for its reply. */
export interface ProxiedCommand {
  readonly words: readonly ByteString[];
  /** The number of the database on which it runs. */
  readonly database: number;
  /** The protocol of the client. The leader replies in it, since each has types that the other lacks. */
  readonly protocol: Protocol;
  /** True when running the command twice has the same effect as running it once. */
  readonly isRepeatable: boolean;
  /** True when the leader may let it wait for long, as BLPOP does. */
  readonly mayWait?: boolean;
  readonly session: SessionSerial | null;
  /** True when it has run before, and nobody knows whether it took effect. */
  readonly mayHaveHappened: boolean;
  settle(reply: Reply): void;
}

type Login = ReturnType<ProxyContext['login']>;

interface QueuedCommand {
  readonly proxied: ProxiedCommand;
  /** When it is refused if no leader takes it. */
  deadlineMs: number;
  /** Makes the leader run the command once, however often it is sent. Null for what is repeatable. */
  session: SessionSerial | null;
  /** True when it was sent and no reply has told what became of it. */
  mayHaveHappened: boolean;
}

/**
 * Commands are sent in their order, and all that have no reply are sent again when the leader or the
 * connection is lost. This gives the same result as sending them once: a read is repeatable, no write
 * follows an unanswered read (see Connection), and each write has a session (6.3). The leader is told not
 * to forward, so that commands cannot go round in circles, and to refuse all that follows a refused write on the same
 * connection, so that nothing overtakes what is sent again.
 */
export class LeaderProxy {
  readonly #context: ProxyContext;
  readonly #queue: QueuedCommand[] = [];
  /** How many commands, from the first one on, were sent to `#upstream` and have no reply. */
  #sentCount = 0;
  #upstream: Upstream | null = null;
  #timer: NodeJS.Timeout | null = null;

  constructor(context: ProxyContext) {
    this.#context = context;
  }

  get isBusy(): boolean {
    return this.#queue.length > 0;
  }

  /** The memory of a reply that is not complete yet. */
  get incomingBytes(): number {
    return this.#upstream?.incomingBytes ?? 0;
  }

  /** As which client of the leader the first command may wait there for data. Null when it does not. */
  get waitingId(): string | null {
    const [first] = this.#queue;
    return this.#sentCount > 0 && first?.proxied.mayWait
      ? (this.#upstream?.clientId ?? null)
      : null;
  }

  forward(proxied: ProxiedCommand): void {
    const deadlineMs = performance.now() + leaderWaitMsMax;
    const { session, mayHaveHappened } = proxied;
    this.#queue.push({ proxied, deadlineMs, session, mayHaveHappened });
    this.#proceed();
  }

  close(): void {
    if (this.#timer) clearTimeout(this.#timer);
    for (const queued of this.#queue) this.#releaseSession(queued);
    this.#queue.length = 0;
    this.#upstream?.close();
  }

  #proceed(): void {
    if (!this.isBusy) return;
    const login = this.#context.login();
    if (this.#upstream && this.#upstream.login !== login && this.#sentCount === 0) {
      this.#upstream.close();
      this.#upstream = null;
    }
    this.#upstream ??= this.#connect(login);
    if (this.#upstream?.isOpen && this.#upstream.login === login) {
      while (this.#sentCount < Math.min(this.#queue.length, sentMax) && this.#sendNext());
    }
    this.#timer ??= this.#pollAfter(this.#sentCount > 0 ? leaderCheckIntervalMs : pollIntervalMs);
  }

  /** Returns false when the command must wait for a session. */
  #sendNext(): boolean {
    const queued = this.#queue[this.#sentCount] as QueuedCommand;
    const { proxied } = queued;
    if (!proxied.isRepeatable) {
      queued.session ??= this.#context.sessions.take(proxied.mayWait);
      if (queued.session === null) return false;
    }
    this.#sentCount += 1;
    this.#upstream?.send(proxied, queued.session);
    return true;
  }

  #pollAfter(delayMs: number): NodeJS.Timeout {
    return setTimeout(() => {
      this.#timer = null;
      this.#poll();
    }, delayMs);
  }

  /** A leader that hangs or is cut off keeps its connections open: only a new leader shows it. */
  #poll(): void {
    const leader = this.#context.leaderAddress();
    const isLost = this.#sentCount > 0 && !this.#upstream?.isAt(leader);
    if (isLost && (leader !== null || this.#isOverdue)) this.#startOver(this.#sentCount);
    while (this.#sentCount === 0 && this.#isOverdue) {
      this.#settle(this.#mayFirstHappen ? uncertain : noLeaderReply);
    }
    this.#proceed();
  }

  /** True when the first command is a write of which nobody knows whether it ran. */
  get #mayFirstHappen(): boolean {
    const [first] = this.#queue;
    return first?.mayHaveHappened === true && !first.proxied.isRepeatable;
  }

  get #isOverdue(): boolean {
    const [first] = this.#queue;
    return first !== undefined && first.deadlineMs <= performance.now();
  }

  #connect(login: Login): Upstream | null {
    const address = this.#context.leaderAddress();
    if (!address) return null;
    return new Upstream(address, login, this.#context, {
      onOpen: () => this.#proceed(),
      onReply: (reply) => this.#receive(reply),
      onClose: () => this.#startOver(this.#sentCount),
    });
  }

  #receive(reply: Reply): void {
    const failure = reply.type === 'error' ? reply.text : '';
    const isUncertain = failure.startsWith('UNCERTAIN') && !this.#isOverdue;
    if (isUncertain || failure.startsWith('not leader')) {
      this.#startOver(isUncertain ? this.#sentCount : this.#sentCount - 1);
      return;
    }
    this.#sentCount -= 1;
    // A leader without room refuses a write before it looks whether it has run, so only the first refusal counts.
    this.#settle(this.#mayFirstHappen && refusals.has(failure) ? uncertain : reply);
    if (isFullReply(reply)) this.#startOver(0);
    else this.#proceed();
  }

  /**
   * Gives the connection up. The commands without a reply are sent again when a leader is known. The last
   * `openCount` of those that were sent may have happened.
   */
  #startOver(openCount: number): void {
    const open = this.#queue.slice(this.#sentCount - openCount, this.#sentCount);
    for (const queued of open) {
      queued.mayHaveHappened = true;
      // It may have waited for longer than anybody waits for a leader.
      if (queued.proxied.mayWait) queued.deadlineMs = performance.now() + leaderWaitMsMax;
    }
    this.#upstream?.close();
    this.#upstream = null;
    this.#sentCount = 0;
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = this.isBusy ? this.#pollAfter(pollIntervalMs) : null;
  }

  #settle(reply: Reply): void {
    const first = this.#queue.shift();
    if (!first) return;
    this.#releaseSession(first);
    first.proxied.settle(reply);
  }

  #releaseSession({ proxied, session }: QueuedCommand): void {
    this.#context.sessions.release(session, proxied.mayWait);
  }
}

interface UpstreamHandlers {
  onOpen(): void;
  onReply(reply: Reply): void;
  /** Called when the connection closes, but not after a call of `close`. */
  onClose(): void;
}

/** A connection to the leader, as an ordinary client. */
class Upstream {
  /** How this node has logged in; another way needs another connection. */
  readonly login: Login;
  readonly #address: Address;
  readonly #socket: Socket;
  readonly #handlers: UpstreamHandlers;
  readonly #decoder = new ReplyDecoder();
  /** For each expected reply, in order, whether a client waits for it: none does for a greeting. */
  readonly #expected: boolean[];
  readonly #memory: ClientMemory;
  readonly #onLoginRefused: ProxyContext['onLoginRefused'];
  #protocol: Protocol = 2;
  #incomingBytes = 0;
  /** The database that this connection has selected. */
  #database = 0;
  #isClosed = false;
  isOpen = false;
  /** What the leader calls this connection. Null until a command may wait there. */
  clientId: string | null = null;

  constructor(address: Address, login: Login, context: ProxyContext, handlers: UpstreamHandlers) {
    const { tls, memory } = context;
    this.login = login;
    this.#memory = memory;
    this.#onLoginRefused = context.onLoginRefused;
    const greetings = [['raft', 'follower', 'error', 'forwarder']];
    if (login) greetings.unshift([...login]);
    this.#expected = greetings.map(() => false);
    this.#address = address;
    this.#handlers = handlers;
    this.#socket = dial(address, tls);
    this.#socket.on('data', (chunk) => this.#read(chunk));
    const input = new PacedInput(this.#socket, context.turns, decodedBytesMax);
    this.#socket.once('end', () => input.flush());
    this.#socket.on('error', () => {});
    onceReady(this.#socket, () => {
      if (admit(descriptorOf(this.#socket), descriptorsMax) === 'hangUp') {
        this.#socket.destroy();
        return;
      }
      this.isOpen = true;
      for (const greeting of greetings) this.#socket.write(encodeRequest(greeting), 'latin1');
      handlers.onOpen();
    });
    this.#socket.once('close', () => {
      this.#recordMemory(0);
      if (!this.#isClosed) handlers.onClose();
    });
  }

  isAt(address: Address | null): boolean {
    return address?.host === this.#address.host && address.port === this.#address.port;
  }

  send(proxied: ProxiedCommand, session: SessionSerial | null): void {
    const { words, database, protocol, mayWait } = proxied;
    if (mayWait && this.clientId === null) this.#write(['client', 'id'], false);
    if (protocol !== this.#protocol) this.#write(['hello', `${protocol}`], false);
    this.#protocol = protocol;
    if (database !== this.#database) this.#write(['select', `${database}`], false);
    this.#database = database;
    if (session) this.#write(['raft', 'session', session.id, `${session.serial}`], false);
    this.#write(words, true);
  }

  /** Nobody waits for the reply to what only prepares the next command. */
  #write(words: readonly ByteString[], isExpected: boolean): void {
    this.#expected.push(isExpected);
    this.#socket.write(encodeRequest(words), 'latin1');
  }

  close(): void {
    this.#isClosed = true;
    this.#socket.destroy();
    this.#recordMemory(0);
  }

  get incomingBytes(): number {
    return this.#incomingBytes;
  }

  #recordMemory(bytes: number): void {
    const before = this.#incomingBytes;
    this.#incomingBytes = bytes;
    this.#memory.replace(before, bytes);
  }

  #read(chunk: Buffer): void {
    const replies = this.#decode(chunk);
    if (!this.#isClosed) this.#recordMemory(this.#decoder.pendingBytes);
    for (const reply of replies) {
      if (this.#isClosed) return;
      if (this.#expected.shift() || isFullReply(reply)) this.#handlers.onReply(reply);
      // Among the replies for which nobody waits, only that of CLIENT ID is a number.
      else if (reply.type === 'integer') this.clientId = `${reply.value}`;
      // The leader may learn of the first users a little later than this node.
      else if (reply.type === 'error' && reply.text.startsWith('WRONGPASS')) {
        this.#socket.destroy();
        if (this.#onLoginRefused?.(this.login)) return;
      }
    }
  }

  /** Closes the connection on invalid bytes: another program may have taken over the port. */
  #decode(chunk: Buffer): readonly Reply[] {
    try {
      return this.#decoder.decode(chunk);
    } catch (error) {
      if (!(error instanceof LetoError)) throw error;
      this.#socket.destroy();
      return [];
    }
  }
}

/** True when the leader has closed the connection because it has too many clients. */
function isFullReply(reply: Reply): boolean {
  return reply.type === 'error' && reply.text === tooManyClients;
}
