/** Planted bugs in read leases, and in the rules that keep nodes from deposing a healthy leader (4.2.3, 6.4.1, 9.6). */

import type { Message, NodeId, Progress, RaftState } from '../../../../src/core/raft/index.ts';
import type { Effects, Input } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, startingAt, under } from './mutant.ts';

/** A base class for mutants that shift the time at which a lease starts. */
class ShiftsLeaseStart extends HookedReplica {
  #leadership: RaftState['leadership'] = null;
  #confirmed = 0;

  override handle(input: Input): void {
    super.handle(input);
    const { leadership } = this.state;
    if (leadership !== this.#leadership) this.#confirmed = 0;
    this.#leadership = leadership;
    if (!leadership || leadership.rounds.confirmed === this.#confirmed) return;
    const { rounds } = leadership;
    this.#confirmed = rounds.confirmed;
    rounds.confirmedStartMs = this.leaseStartMs(rounds.confirmedStartMs);
  }

  protected leaseStartMs(startMs: number): number {
    return startMs;
  }
}

/** Counts a lease from when a majority has answered, not from when the round began. */
class CountsFromAnswers extends ShiftsLeaseStart {
  protected override leaseStartMs(): number {
    return this.state.nowMs;
  }
}

/** Lets a lease last the whole minimum election timeout, with no margin for clock drift. */
class AllowsNoDrift extends ShiftsLeaseStart {
  protected override leaseStartMs(startMs: number): number {
    return startMs + this.state.options.electionTimeoutMsMin * 0.2;
  }
}

/** Obeys a TimeoutNow of an older term (3.10). */
class ObeysOldTransfers extends HookedReplica {
  protected override handleMessage(message: Message): void {
    const { currentTerm } = this.state;
    const isOld = message.type === 'TimeoutNow' && message.term < currentTerm;
    super.handleMessage(isOld ? { ...message, term: currentTerm } : message);
  }
}

/** Grants a PreVote although it hears a live leader (4.2.3, 9.6). */
class GrantsEveryPreVote extends HookedReplica {
  protected override handleMessage(message: Message): void {
    const { state } = this;
    const { leaderHeardAtMs } = state;
    if (message.type === 'PreVote') state.leaderHeardAtMs = Number.NEGATIVE_INFINITY;
    super.handleMessage(message);
    if (message.type === 'PreVote') state.leaderHeardAtMs = leaderHeardAtMs;
  }
}

/** Gives a server that is added again the progress that it had before it was removed (4.1). */
class KeepsOldProgress extends HookedReplica {
  readonly #known = new Map<NodeId, Progress>();

  override takeEffects(): Effects {
    const { leadership } = this.state;
    if (!leadership) this.#known.clear();
    for (const [id, progress] of leadership?.progress ?? []) {
      const before = this.#known.get(id);
      this.#known.set(id, progress);
      if (!before || before === progress) continue;
      progress.matchIndex = before.matchIndex;
      progress.nextIndex = before.nextIndex;
    }
    return super.takeEffects();
  }
}

/**
 * Is willing to vote immediately after a restart, although a leader's lease may rely on it waiting out the election
 * timeout (6.4.1).
 */
class ForgetsItsLeader extends HookedReplica {
  #isNew = true;

  override handle(input: Input): void {
    if (this.#isNew) this.state.leaderHeardAtMs = Number.NEGATIVE_INFINITY;
    this.#isNew = false;
    super.handle(input);
  }
}

export const leaseMutants: readonly Mutant[] = [
  startingAt(
    71,
    under(
      ['electAtLeaseEnd', 'heal'],
      plant(
        'starts its lease when heartbeat replies arrive, not when the heartbeats were sent',
        CountsFromAnswers,
        'lease-reads',
      ),
    ),
  ),
  startingAt(
    147,
    under(
      ['electAtLeaseEnd'],
      plant('leaves no margin for clock drift in its lease', AllowsNoDrift, 'lease-reads'),
    ),
  ),
  startingAt(
    147,
    under(
      ['lateTimeoutNow', 'transferAndCut', 'heal'],
      plant('obeys a TimeoutNow of an older term', ObeysOldTransfers, 'lease-reads'),
    ),
  ),
  under(
    ['electDuringLease', 'heal'],
    plant(
      "votes right after a restart, while a leader's lease may still be valid",
      ForgetsItsLeader,
      'lease-reads',
    ),
  ),
  plant(
    'grants a PreVote while it hears from a live leader',
    GrantsEveryPreVote,
    'undisturbed-leader',
  ),
  under(
    ['wipe', 'heal'],
    plant(
      'reuses the old matchIndex of a server that was removed and added again',
      KeepsOldProgress,
      'match-index',
    ),
  ),
];
