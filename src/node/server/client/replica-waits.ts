/**
 * Tracks clients blocked in WAIT or WAITAOF until enough nodes have stored their writes. Works only on the leader. For
 * clients that wait for data, as in BLPOP, see waiting-clients.ts.
 */

import { arrayReply, integerReply, type Reply } from '../../../core/base/index.ts';
import type { LogIndex } from '../../../core/raft/index.ts';
import type { Replica } from '../../../core/replica/index.ts';
import { timerMsMax } from '../server-limits.ts';
import type { CommandOrigin, PendingReply } from './pending-command.ts';
import { unblockedReply } from './waiting-clients.ts';

interface StoredGoal {
  /** The log index of the client's last write. */
  readonly index: LogIndex;
  readonly followersMin: number;
  /** WAITAOF's `numlocal`, or null for WAIT. If it is 1, the client also waits for the leader's own fsync. */
  readonly localMin: number | null;
}

interface ReplicaWait extends StoredGoal {
  readonly pending: PendingReply;
  readonly timer: NodeJS.Timeout | null;
  /** Called when this node stops being the leader. */
  readonly onLost: () => void;
}

interface WaitOptions extends Omit<ReplicaWait, 'timer'> {
  /** The timeout argument of WAIT or WAITAOF; 0 waits forever. */
  readonly timeoutMs: number;
}

/** The pending WAIT and WAITAOF commands: at most one per client, because a blocked client runs nothing else. */
export class ReplicaWaits {
  readonly #replica: Replica;
  readonly #waits = new Map<CommandOrigin, ReplicaWait>();
  /** The last stored index of this node and of each follower, as of the previous check. */
  #matched: readonly LogIndex[] = [];

  constructor(replica: Replica) {
    this.#replica = replica;
  }

  get size(): number {
    return this.#waits.size;
  }

  replyIfReached(goal: StoredGoal): Reply | null {
    const matched = this.#matchedByNow();
    return isReached(goal, matched) ? replyOf(goal, matched) : null;
  }

  add(origin: CommandOrigin, { timeoutMs, ...wait }: WaitOptions): void {
    const onTimeout = () => this.#end(origin, replyOf(wait, this.#matchedByNow()));
    const timer = timeoutMs > 0 ? setTimeout(onTimeout, Math.min(timeoutMs, timerMsMax)) : null;
    this.#waits.set(origin, { ...wait, timer });
  }

  /** Answers the WAIT and WAITAOF commands that are now satisfied. Call it after each batch of Raft inputs. */
  turnEnded(): void {
    if (this.size === 0) return;
    if (!this.#replica.raftState.leadership) {
      for (const [origin, { onLost }] of [...this.#waits]) {
        this.remove(origin);
        // Redis closes the connections that it unblocks.
        if (origin.client.expectsRedis) origin.closeSoon();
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

  /** Ends a client's WAIT or WAITAOF early, for CLIENT UNBLOCK. Returns false if it is not blocked in either. */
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

  /** Returns this node's last durable index, followed by each follower's matchIndex. */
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
