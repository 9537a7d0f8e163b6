/**
 * The clients that wait in WAIT or WAITAOF until enough nodes have stored what they wrote. Only a leader knows that. For
 * clients that wait for data, as in BLPOP, see waiting-clients.ts.
 */

import { arrayReply, errorReply, integerReply, type Reply } from '../../../core/base/index.js';
import type { LogIndex } from '../../../core/raft/index.js';
import type { Replica } from '../../../core/replica/index.js';
import { timerMsMax } from '../server-limits.js';
import type { CommandOrigin, PendingReply } from './pending-command.js';

const unblockedReply = errorReply('UNBLOCKED client unblocked via CLIENT UNBLOCK');

interface StoredGoal {
  /** What the client wrote last. */
  readonly index: LogIndex;
  readonly followersMin: number;
  /** 1 when the leader's own disk must have it too, which a majority need not include. Null for WAIT, which does not ask. */
  readonly localMin: number | null;
}

interface ReplicaWait extends StoredGoal {
  readonly pending: PendingReply;
  /** Null when the client waits as long as it takes. */
  readonly timer: NodeJS.Timeout | null;
  /** Called when this node leads no more. */
  readonly onLost: () => void;
}

interface WaitOptions extends Omit<ReplicaWait, 'timer'> {
  /** 0 forever. */
  readonly timeoutMs: number;
}

/** Each client waits once at most, since nothing of it runs meanwhile. */
export class ReplicaWaits {
  readonly #replica: Replica;
  readonly #waits = new Map<CommandOrigin, ReplicaWait>();
  /** What this node and the followers had stored when the waits were last looked at. */
  #matched: readonly LogIndex[] = [];

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  get size(): number {
    return this.#waits.size;
  }

  /** Returns the reply if enough nodes have stored the entry already, and otherwise null. */
  replyIfReached(goal: StoredGoal): Reply | null {
    const matched = this.#matchedByNow();
    return isReached(goal, matched) ? replyOf(goal, matched) : null;
  }

  add(origin: CommandOrigin, { timeoutMs, ...wait }: WaitOptions): void {
    const onTimeout = () => this.#end(origin, replyOf(wait, this.#matchedByNow()));
    const timer = timeoutMs > 0 ? setTimeout(onTimeout, Math.min(timeoutMs, timerMsMax)) : null;
    this.#waits.set(origin, { ...wait, timer });
  }

  /** Must be called after each turn, in which followers may have stored more. */
  turnEnded(): void {
    if (this.size === 0) return;
    if (!this.#replica.raftState.leadership) {
      for (const [origin, { onLost }] of [...this.#waits]) {
        this.remove(origin);
        onLost();
      }
      return;
    }
    const matched = this.#matchedByNow();
    const isSame = matched.every((index, at) => index === this.#matched[at]);
    if (isSame && matched.length === this.#matched.length) return;
    this.#matched = matched;
    for (const [origin, wait] of [...this.#waits])
      if (isReached(wait, matched)) this.#end(origin, replyOf(wait, matched));
  }

  /** Ends the wait of a client. Returns false when it does not wait. */
  unblock(origin: CommandOrigin, isError: boolean): boolean {
    const wait = this.#waits.get(origin);
    if (!wait) return false;
    this.#end(origin, isError ? unblockedReply : replyOf(wait, this.#matchedByNow()));
    return true;
  }

  /** Must be called when the connection of a client has closed. */
  remove(origin: CommandOrigin): void {
    const timer = this.#waits.get(origin)?.timer;
    if (timer) clearTimeout(timer);
    this.#waits.delete(origin);
  }

  #end(origin: CommandOrigin, reply: Reply): void {
    const pending = this.#waits.get(origin)?.pending;
    this.remove(origin);
    pending?.settle(reply);
  }

  /** Returns up to where this node, and then each follower, is known to have stored the log. */
  #matchedByNow(): readonly LogIndex[] {
    const { leadership, id, durable } = this.#replica.raftState;
    const followers = [...(leadership?.progress ?? [])].filter(([peer]) => peer !== id);
    return [durable.lastIndex, ...followers.map(([, { matchIndex }]) => matchIndex)];
  }
}

function holdersOf(index: LogIndex, matched: readonly LogIndex[]) {
  const count = (some: readonly LogIndex[]) => some.filter((match) => match >= index).length;
  return { local: count(matched.slice(0, 1)), followers: count(matched.slice(1)) };
}

function isReached(
  { index, followersMin, localMin }: StoredGoal,
  matched: readonly LogIndex[],
): boolean {
  const { local, followers } = holdersOf(index, matched);
  return followers >= followersMin && local >= (localMin ?? 0);
}

function replyOf({ index, localMin }: StoredGoal, matched: readonly LogIndex[]): Reply {
  const { local, followers } = holdersOf(index, matched);
  return localMin === null
    ? integerReply(followers)
    : arrayReply([local, followers].map(integerReply));
}
