/** Keeps a node's row in shared memory up to date, for a node that has one. */

import type { ClusterRows, NodeRow } from '../control/index.js';
import type { RaftState } from '../raft/index.js';
import { LogTerms } from './log-terms.js';
import { toNodeRow } from './node-report.js';

type Raft = Readonly<RaftState>;

export class RowWriter {
  readonly #rows: ClusterRows;
  readonly #logTerms = new LogTerms();
  #row: NodeRow | null = null;
  // What the role of the row was made from.
  #role: Raft['role'] | null = null;
  #configuration: Raft['configuration'] | null = null;

  constructor(rows: ClusterRows) {
    this.#rows = rows;
  }

  /**
   * Must be called after each turn, before anything leaves that follows from it. Most turns of an idle
   * node change nothing, and those must cost nothing.
   */
  write(raft: Raft): void {
    if (this.#row && this.#isSameRole(raft) && isSameLog(this.#row, raft)) return;
    this.#row = toNodeRow(raft, this.#logTerms.of(raft.log));
    this.#role = raft.role;
    this.#configuration = raft.configuration;
    this.#rows.write(raft.id, this.#row);
  }

  /** False also for a campaign, of which each answer counts. */
  #isSameRole({ role, configuration, currentTerm, votedFor, leaderId }: Raft): boolean {
    const isCampaign = role === 'candidate' || role === 'preCandidate';
    return (
      !isCampaign &&
      this.#role === role &&
      this.#configuration === configuration &&
      this.#row?.term === currentTerm &&
      this.#row.votedFor === votedFor &&
      this.#row.leader === leaderId
    );
  }
}

/** Two logs that end with the same entry are equal (3.5), so their terms need no look. */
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
