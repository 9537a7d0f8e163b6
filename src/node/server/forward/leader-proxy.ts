/**
 * Forwards the commands of one connection to the leader, over a connection of its own. LeaderRoutes
 * decides which commands share a proxy, and forwarding-sessions.ts lets a write be sent again.
 */

import { errorReply, type Reply } from '../../../core/base/index.js';
import type { Address } from '../../../core/control/index.js';
import type { SessionSerial } from '../../../core/kv/index.js';
import { failureText, outOfMemoryText } from '../../../core/replica/index.js';
import { tooManyClients } from '../server-limits.js';
import type { ForwardingSessions } from './forwarding-sessions.js';
import { noLeaderReply } from './redirection.js';
import {
  isFullReply,
  type Login,
  Upstream,
  type UpstreamCommand,
  type UpstreamContext,
} from './upstream.js';

/** How long a command waits for a leader before it is refused. */
export const leaderWaitMsMax = 5000;
/** The interval of checks while no leader is known or reached. */
const pollIntervalMs = 20;
/** The interval of checks whether the node that owes a reply still leads. */
const leaderCheckIntervalMs = 100;
/** How many commands may be on their way to the leader. */
const sentMax = 256;

const uncertain = errorReply(
  'UNCERTAIN the connection to the leader was lost: the write may or may not happen',
);

/** What a leader says of a command that it has not looked at. */
const refusals: ReadonlySet<string> = new Set([
  outOfMemoryText,
  failureText({ type: 'overloaded' }),
  tooManyClients,
]);

export interface ProxyContext extends UpstreamContext {
  /** Returns the address at which the leader serves clients; null while no leader is known. */
  leaderAddress(): Address | null;
  /** Called when the node at an address that `leaderAddress` returned has not finished the commands. */
  onLeaderMissed?(address: Address): void;
  /**
   * Returns the command by which this node logs in at the leader, the same array until another one is needed.
   * Null when it needs none.
   */
  login(): Login;
  readonly sessions: ForwardingSessions;
}

/** A client's command with the callback for its reply. */
export interface ProxiedCommand extends UpstreamCommand {
  /** True when running the command twice has the same effect as running it once. */
  readonly isRepeatable: boolean;
  readonly session: SessionSerial | null;
  /** True when it has run before, and nobody knows whether it took effect. */
  readonly mayHaveHappened: boolean;
  settle(reply: Reply): void;
}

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
  /** How many more commands are sent one at a time. After a refusal, each that followed it costs a new connection. */
  #singleCount = 0;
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
      const openMax = this.#singleCount > 0 ? 1 : sentMax;
      while (this.#sentCount < Math.min(this.#queue.length, openMax) && this.#sendNext());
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
    if (this.#singleCount > 0) this.#singleCount -= 1;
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
      this.#startOver(isUncertain ? this.#sentCount : this.#countBehindRefusal());
      return;
    }
    this.#sentCount -= 1;
    if (refusals.has(failure) && !isFullReply(reply)) {
      this.#singleCount = sentMax;
      if (this.#sentCount === 0) this.#upstream?.resume();
    }
    // A leader without room refuses a write before it looks whether it has run, so only the first refusal counts.
    this.#settle(this.#mayFirstHappen && refusals.has(failure) ? uncertain : reply);
    if (isFullReply(reply)) this.#startOver(0);
    else this.#proceed();
  }

  /** Returns how many commands may have happened behind one that met `not leader`: none if all were held back. */
  #countBehindRefusal(): number {
    const isHeldBack = this.#singleCount === sentMax;
    return isHeldBack ? 0 : this.#sentCount - 1;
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
    if (this.#upstream) this.#context.onLeaderMissed?.(this.#upstream.address);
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
