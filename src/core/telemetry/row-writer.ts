/** Publishes a node's Raft status to its row of the cluster's status table in shared memory. */

import type { ClusterRows, NodeRow } from '../control/index.ts';
import type { RaftState } from '../raft/index.ts';
import { LogTerms } from './log-terms.ts';
import { toNodeRow } from './node-report.ts';

type Raft = Readonly<RaftState>;

export class RowWriter {
  readonly #rows: ClusterRows;
  readonly #logTerms = new LogTerms();
  #row: NodeRow | null = null;
  // The Raft role and membership as last published. Both determine the displayed role, such as learner.
  #role: Raft['role'] | null = null;
  #configuration: Raft['configuration'] | null = null;

  constructor(rows: ClusterRows) {
    this.#rows = rows;
  }

  /**
   * Publishes the node's Raft state in shared memory. Call it after each batch of inputs, before sending the resulting
   * messages or replies. It returns early when nothing has changed, as is usual on an idle node.
   */
  write(raft: Raft): void {
    const last = this.#row;
    const isSame = last !== null && this.#isSameRole(raft) && isSameLog(last, raft);
    if (isSame && last.votes === null) return;
    const row = toNodeRow(raft, this.#logTerms.of(raft.log));
    // A candidate's tally may change alone. A row that is published again makes every screen draw again.
    if (isSame && last.votes?.granted === row.votes?.granted) return;
    this.#row = row;
    this.#role = raft.role;
    this.#configuration = raft.configuration;
    this.#rows.write(raft.id, this.#row);
  }

  /** True if role, term, vote and leader are as last published. */
  #isSameRole({ role, configuration, currentTerm, votedFor, leaderId }: Raft): boolean {
    return (
      this.#role === role &&
      this.#configuration === configuration &&
      this.#row?.term === currentTerm &&
      this.#row.votedFor === votedFor &&
      this.#row.leader === leaderId
    );
  }
}

/**
 * True if the log and its commit, apply and snapshot indexes are as published in `row`. The entries need no comparing:
 * logs with the same last index and last term are identical (Log Matching, dissertation 3.5).
 */
function isSameLog(row: NodeRow, { log, commitIndex, lastApplied, snapshot }: Raft): boolean {
  return (
    row.lastLogIndex === log.lastIndex &&
    row.lastLogTerm === log.lastTerm &&
    row.firstLogIndex === log.firstIndex &&
    row.commitIndex === commitIndex &&
    row.lastApplied === lastApplied &&
    row.snapshotIndex === snapshot.index
  );
}
