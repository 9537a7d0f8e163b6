/** Planted bugs in disk writes, and in what a node reports as written. */

import type { LogIndex, Message } from '../../../../src/core/raft/index.ts';
import { maxIndex } from '../../../../src/core/raft/types.ts';
import type { Effects, Input } from '../../../../src/core/replica/index.ts';
import { HookedReplica, type Mutant, plant, plantAtStart, under } from './mutant.ts';

/** Confirms writes without writing anything. */
class WritesNothing extends HookedReplica {
  override takeEffects(): Effects {
    const effects = super.takeEffects();
    if (effects.persist === null) return effects;
    super.handle({ type: 'persisted' });
    return { ...effects, persist: null, hasMore: true };
  }
}

/** Writes, but does not wait for the disk. */
class AwaitsNoWrite extends HookedReplica {
  override handle(input: Input): void {
    if (input.type !== 'persisted') super.handle(input);
  }

  override takeEffects(): Effects {
    const effects = super.takeEffects();
    if (effects.persist !== null) super.handle({ type: 'persisted' });
    return effects;
  }
}

/** Counts an entry as stored as soon as it is received. */
class AcknowledgesBeforeWriting extends HookedReplica {
  protected override sent(message: Message): Message[] {
    if (message.type !== 'AppendEntriesReply' || message.rejection !== null) return [message];
    const matchIndex = this.raftState.following?.matchIndex ?? message.matchIndex;
    return [{ ...message, matchIndex: message.round === 0 ? message.matchIndex : matchIndex }];
  }
}

/** Writes the term and vote without the entries. */
class WritesInPart extends HookedReplica {
  override takeEffects(): Effects {
    const effects = super.takeEffects();
    if (effects.persist === null) return effects;
    return { ...effects, persist: { ...effects.persist, entries: [] } };
  }
}

/** Assumes that a peer has everything that is committed. */
class OverstatesMatchIndex extends HookedReplica {
  protected override handleMessage(message: Message): void {
    const isAnswer = message.type === 'AppendEntriesReply' && message.rejection === null;
    const isLeader =
      this.raftState.leadership !== null && message.term === this.raftState.currentTerm;
    if (!isAnswer || !isLeader) {
      super.handleMessage(message);
      return;
    }
    const matchIndex = maxIndex(message.matchIndex, this.raftState.commitIndex);
    super.handleMessage({ ...message, matchIndex });
  }
}

/** Writes an old entry again, which removes everything after it from the disk. */
class RewritesCommitted extends HookedReplica {
  override takeEffects(): Effects {
    const effects = super.takeEffects();
    const { commitIndex, log } = this.raftState;
    const entry = log.entryAt((commitIndex - 2) as LogIndex);
    if (effects.persist === null || !entry) return effects;
    return { ...effects, persist: { ...effects.persist, entries: [entry] } };
  }
}

/**
 * A base class for mutants that misremember in which heartbeat round a peer acknowledged its entries. A leader needs
 * that round to tell a delayed rejection from a real loss of entries.
 */
abstract class MisdatesMatches extends HookedReplica {
  protected abstract readonly matchRound: number;

  protected override handleMessage(message: Message): void {
    const progress = this.state.leadership?.progress.get(message.from);
    if (progress) progress.matchRound = this.matchRound;
    super.handleMessage(message);
  }
}

/** Treats every rejection of an acknowledged entry as a delayed message. */
class IgnoresLostEntries extends MisdatesMatches {
  protected readonly matchRound = Number.POSITIVE_INFINITY;
}

class BelievesLateRejections extends MisdatesMatches {
  protected readonly matchRound = 0;
}

export const durabilityMutants: readonly Mutant[] = [
  plant('skips a disk write but treats it as complete', WritesNothing, 'durable-before-sent'),
  plant(
    'does not wait for its disk writes to complete',
    AwaitsNoWrite,
    'durable-before-sent',
    'true-admin-answers',
    'bounds',
  ),
  plant(
    'acknowledges entries that are not written yet',
    AcknowledgesBeforeWriting,
    'durable-before-sent',
  ),
  plant(
    'persists its term but not its log entries',
    WritesInPart,
    'durable-before-sent',
    'quorum-durable',
  ),
  plant('assumes that every peer holds all committed entries', OverstatesMatchIndex, 'match-index'),
  under(
    ['loseTail', 'heal'],
    plant('never resends entries that a follower has lost', IgnoresLostEntries, 'convergence'),
  ),
  plant(
    'mistakes a delayed rejection for proof that a follower lost entries',
    BelievesLateRejections,
    'match-index',
  ),
  plant(
    'removes committed entries from its disk',
    RewritesCommitted,
    'quorum-durable',
    'durable-before-sent',
    'core-assertion',
  ),
  plantAtStart(
    'forgets its vote when it restarts',
    (options, durable, ...rest) => {
      const hardState = { ...durable.hardState, votedFor: null };
      return [options, { ...durable, hardState }, ...rest];
    },
    'durable-state',
  ),
  plantAtStart(
    'loses its last entry when it restarts',
    (options, durable, ...rest) => [
      options,
      { ...durable, entries: durable.entries.slice(0, -1) },
      ...rest,
    ],
    'durable-state',
  ),
];
