/**
 * Forwards one client's commands to the leader over a dedicated connection. LeaderRoutes decides which commands share a
 * proxy, and forwarding-sessions.ts makes it safe to resend a write.
 */

import { errorReply, type Reply } from '../../../core/base/index.ts';
import { type Address, notLeaderText } from '../../../core/control/index.ts';
import type { SessionSerial } from '../../../core/kv/index.ts';
import { failureText, outOfMemoryText } from '../../../core/replica/index.ts';
import { otherRulesText } from '../access/gate.ts';
import { tooManyClients } from '../server-limits.ts';
import type { ForwardingSessions } from './forwarding-sessions.ts';
import { noLeaderReply } from './redirection.ts';
import {
  isFullReply,
  type Login,
  Upstream,
  type UpstreamCommand,
  type UpstreamContext,
} from './upstream.ts';

/** How long a command waits for a leader before it is refused. */
export const leaderWaitMsMax = 5000;
/** How often to retry while no leader is known or reachable. */
const pollIntervalMs = 20;
/** How often to check for a leader change while replies are outstanding. */
const leaderCheckIntervalMs = 100;
const sentMax = 256;

const uncertain = errorReply(
  'UNCERTAIN the connection to the leader was lost: the write may or may not happen',
);

/** The errors with which a leader rejects a command for lack of resources, without running it. */
const refusals: ReadonlySet<string> = new Set([
  outOfMemoryText,
  failureText({ type: 'overloaded' }),
  tooManyClients,
]);

export interface ProxyContext extends UpstreamContext {
  /** Returns the address at which the leader serves clients; null while no leader is known. */
  leaderAddress(): Address | null;
  /** Called when the proxy abandons its connection to `address`, which failed or is not the leader. */
  onLeaderMissed?(address: Address): void;
  /** Returns the AUTH command for the leader, or null. Returns the same array until the credentials change. */
  login(): Login;
  readonly sessions: ForwardingSessions;
}

/** A client's command with the callback for its reply. */
export interface ProxiedCommand extends UpstreamCommand {
  /** True when running the command twice has the same effect as running it once. */
  readonly isRepeatable: boolean;
  readonly session: SessionSerial | null;
  /** True when an earlier attempt may have taken effect. */
  readonly mayHaveHappened: boolean;
  /** Returns the error reply if the ACL rules no longer allow the command; otherwise null. */
  refusal?(): Reply | null;
  settle(reply: Reply): void;
}

interface QueuedCommand {
  readonly proxied: ProxiedCommand;
  /** The time at which the command fails if no leader has accepted it. */
  deadlineMs: number;
  /** When a blocking command was last sent. */
  sentAtMs: number;
  /** Lets the leader deduplicate retries. Not needed for idempotent commands. */
  session: SessionSerial | null;
  /** True when the command was sent before and its outcome is unknown. */
  mayHaveHappened: boolean;
}

/**
 * Forwards commands to the leader in order, and resends the unanswered ones when the leader or the connection is lost.
 * Resending is safe: reads are idempotent, no write follows an unanswered read (see Connection), and each write has a
 * session (dissertation 6.3). The leader is asked not to forward, which prevents loops, and to reject everything after
 * a rejected write on the same connection, so that no command overtakes one that is resent.
 */
export class LeaderProxy {
  readonly #context: ProxyContext;
  readonly #queue: QueuedCommand[] = [];
  /** How many commands at the front of the queue have been sent and not yet answered. */
  #sentCount = 0;
  /**
   * How many more commands to send without pipelining, after the leader rejected a write for lack of resources. It may
   * do so again, and would then also reject the commands pipelined behind that write, forcing a reconnect.
   */
  #singleCount = 0;
  #upstream: Upstream | null = null;
  #timer: NodeJS.Timeout | null = null;

  constructor(context: ProxyContext) {
    this.#context = context;
  }

  get isBusy(): boolean {
    return this.#queue.length > 0;
  }

  /** The memory used by a partially received reply. */
  get incomingBytes(): number {
    return this.#upstream?.incomingBytes ?? 0;
  }

  /** This proxy's CLIENT ID on the leader while a blocking command is in flight there; otherwise null. */
  get waitingId(): string | null {
    const [first] = this.#queue;
    return this.#sentCount > 0 && first?.proxied.mayWait
      ? (this.#upstream?.clientId ?? null)
      : null;
  }

  forward(proxied: ProxiedCommand): void {
    const deadlineMs = performance.now() + leaderWaitMsMax;
    const { session, mayHaveHappened } = proxied;
    this.#queue.push({ proxied, deadlineMs, sentAtMs: 0, session, mayHaveHappened });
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
    const claims = this.#context.access?.claims();
    const isCurrent = (upstream: Upstream) =>
      upstream.login === login && upstream.claims === claims;
    if (this.#upstream && !isCurrent(this.#upstream) && this.#sentCount === 0) {
      this.#upstream.close();
      this.#upstream = null;
    }
    this.#upstream ??= this.#connect(login);
    if (this.#upstream?.isOpen && isCurrent(this.#upstream)) {
      const openMax = this.#singleCount > 0 ? 1 : sentMax;
      while (this.#sentCount < Math.min(this.#queue.length, openMax) && this.#sendNext());
    }
    this.#timer ??= this.#pollAfter(this.#sentCount > 0 ? leaderCheckIntervalMs : pollIntervalMs);
  }

  /** Sends the next queued command, or refuses it. Returns false if it has to wait, for example for a free session. */
  #sendNext(): boolean {
    const queued = this.#queue[this.#sentCount] as QueuedCommand;
    const { proxied } = queued;
    const refusal = proxied.refusal?.();
    if (refusal) {
      // Replies keep their order.
      if (this.#sentCount > 0) return false;
      this.#settle(this.#mayFirstHappen ? uncertain : refusal);
      return true;
    }
    if (proxied.mayWait) queued.sentAtMs = performance.now();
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

  /** Polls for a new leader and for overdue commands, because a hung or partitioned leader causes no socket event. */
  #poll(): void {
    const leader = this.#context.leaderAddress();
    const isLost = this.#sentCount > 0 && !this.#upstream?.isAt(leader);
    if (isLost && (leader !== null || this.#isOverdue)) this.#startOver(this.#sentCount);
    while (this.#sentCount === 0 && this.#isOverdue) {
      this.#settle(this.#mayFirstHappen ? uncertain : noLeaderReply);
    }
    this.#proceed();
  }

  /** True when the first queued command is a write whose outcome is unknown. */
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
    if (failure === otherRulesText) this.#context.access?.catchUp();
    if (isUncertain || failure.startsWith(notLeaderText)) {
      this.#startOver(isUncertain ? this.#sentCount : this.#countBehindRefusal());
      return;
    }
    this.#sentCount -= 1;
    if (refusals.has(failure) && !isFullReply(reply)) {
      this.#singleCount = sentMax;
      if (this.#sentCount === 0) this.#upstream?.resume();
    }
    // An overloaded leader rejects a retried write without checking whether its first attempt ran. The client must then
    // be told that the outcome is unknown.
    this.#settle(this.#mayFirstHappen && refusals.has(failure) ? uncertain : reply);
    if (isFullReply(reply)) this.#startOver(0);
    else this.#proceed();
  }

  /**
   * Returns how many commands pipelined behind a `not leader` reply may have run. None did if the leader had just
   * rejected a write for lack of resources, because it then rejects all later writes on the connection.
   */
  #countBehindRefusal(): number {
    const isHeldBack = this.#singleCount === sentMax;
    return isHeldBack ? 0 : this.#sentCount - 1;
  }

  /**
   * Drops the connection. Unanswered commands are resent once a leader is known. The last `openCount` commands that
   * were sent may have taken effect.
   */
  #startOver(openCount: number): void {
    // The time that a blocking command has spent at the leader was not spent waiting for one.
    for (const queued of this.#queue.slice(0, this.#sentCount - openCount))
      if (queued.proxied.mayWait) queued.deadlineMs += performance.now() - queued.sentAtMs;
    const open = this.#queue.slice(this.#sentCount - openCount, this.#sentCount);
    for (const queued of open) {
      queued.mayHaveHappened = true;
      // Restart the deadline of a blocking command, which may have used it up while waiting for data.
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
