/**
 * Six broken variants of the paper's Raft, each missing one rule.
 *
 * Because these variants are separate code, the production code needs no switches that turn rules off.
 */

import type { LabEntry } from '../cluster/protocol.ts';
import { PaperRaft } from './paper-raft.ts';
import type { LabNodeClass } from './plumbing.ts';

export type RemovedRule =
  | 'vote-restriction'
  | 'own-term-commit'
  | 'persistent-vote'
  | 'consistency-check'
  | 'conflict-truncation'
  | 'random-timeouts';

export const raftWithout: Readonly<Record<RemovedRule, LabNodeClass>> = {
  'vote-restriction': class extends PaperRaft {
    override isUpToDate(): boolean {
      return true;
    }
  },
  'own-term-commit': class extends PaperRaft {
    override mayCommit(): boolean {
      return true;
    }
  },
  'persistent-vote': class extends PaperRaft {
    override persistVote(): void {
      this.persist('currentTerm');
    }
  },
  'consistency-check': class extends PaperRaft {
    /** Ignores prevLogTerm, but still checks the length, because a log cannot have holes. */
    override hasPreviousEntry({ prevLogIndex }: { readonly prevLogIndex: number }): boolean {
      return prevLogIndex <= this.lastLogIndex;
    }
  },
  'conflict-truncation': class extends PaperRaft {
    override storeEntries(prevLogIndex: number, entries: readonly LabEntry[]): void {
      this.log = [...this.log.slice(0, prevLogIndex + 1), ...entries];
      this.persist('log');
    }
  },
  'random-timeouts': class extends PaperRaft {
    override resetElectionTimer(): void {
      this.setElectionTimer(200);
    }
  },
};
