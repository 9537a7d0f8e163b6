/**
 * Compares the positions of nodes in the log: whether all of them have committed and applied the
 * same number of entries. compare-logs.ts compares the entries themselves.
 */

/** The state of a node as RAFT STATUS shows it. */
export interface RaftStatus {
  readonly node: string;
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly firstLogIndex: number;
  /** The voters, in any order. */
  readonly voters: readonly string[];
}

const comparedFields = ['term', 'lastLogIndex', 'lastLogTerm', 'commitIndex', 'voters'] as const;

/** Returns a message for each node with uncommitted or unapplied entries, and each mismatch with the first node. */
export function compareRaftStatuses(statuses: readonly RaftStatus[]): string[] {
  const [first] = statuses;
  if (!first) return [];
  return statuses.flatMap((status) => [...findLag(status), ...findDifferences(status, first)]);
}

function findLag({ node, lastLogIndex, commitIndex, lastApplied }: RaftStatus): string[] {
  const found: string[] = [];
  if (commitIndex < lastLogIndex) {
    found.push(`${node}: only ${commitIndex} of ${lastLogIndex} entries are committed`);
  }
  if (lastApplied < commitIndex) {
    found.push(`${node}: only ${lastApplied} of ${commitIndex} committed entries are applied`);
  }
  return found;
}

function findDifferences(status: RaftStatus, first: RaftStatus): string[] {
  return comparedFields.flatMap((field) => {
    const [value, expected] = [status, first].map((each) =>
      field === 'voters' ? each.voters.toSorted().join(', ') : each[field],
    );
    if (value === expected) return [];
    return [`${status.node}: ${field} is ${value}; on ${first.node} it is ${expected}`];
  });
}
