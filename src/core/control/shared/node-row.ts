/**
 * A node's core Raft state (its "row"), and its encoding as an array of numbers for shared memory and telemetry.
 * node-report.ts has the rest of what a node reports.
 */

import { type LogIndex, type NodeId, nodeId, type Role, type Term } from '../../raft/index.ts';

export interface NodeRow {
  readonly role: Role | 'learner';
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly snapshotIndex: LogIndex;
  /** The index of the no-op that began the leader's term. Null on other nodes. */
  readonly termStartIndex: LogIndex | null;
  /** The vote count of a candidate or pre-candidate. Null on other nodes. */
  readonly votes: VoteCount | null;
  /** The index of the first entry in the log. Earlier entries are covered by a snapshot. */
  readonly firstLogIndex: LogIndex;
  /**
   * The terms of the log entries, run-length encoded, oldest first, and limited to the latest `termRunsMax` runs. A run
   * starts at `from` and ends before the next run.
   */
  readonly logTerms: readonly TermRun[];
}

interface VoteCount {
  readonly granted: number;
  /** The number of votes that make a majority. */
  readonly needed: number;
}

export interface TermRun {
  readonly from: LogIndex;
  readonly term: Term;
}

/** A node's Raft state, encoded as numbers by `encodeRow`. */
export interface NumberedRow {
  readonly id: NodeId;
  readonly numbers: readonly number[];
}

/** The maximum length of `NodeRow.logTerms`, which says where each of the latest terms starts in a node's log. */
export const termRunsMax = 32;

const roles: readonly NodeRow['role'][] = [
  'follower',
  'preCandidate',
  'candidate',
  'leader',
  'learner',
];

/** The number of fixed fields in an encoded Raft state. A (first index, term) pair follows for each term in the log. */
const fixedCount = 14;
const runCountAt = 13;
export const rowNumbersMax = fixedCount + 2 * termRunsMax;

/** Encodes a node's Raft state as at most `rowNumbersMax` numbers. Node ids must have the form n1, n2, ... */
export function encodeRow(row: NodeRow): number[] {
  const numbers = [
    roles.indexOf(row.role),
    row.term,
    encodeId(row.votedFor),
    encodeId(row.leader),
    row.lastLogIndex,
    row.lastLogTerm,
    row.commitIndex,
    row.lastApplied,
    row.snapshotIndex,
    row.termStartIndex ?? 0,
    row.votes?.granted ?? 0,
    row.votes?.needed ?? 0,
    row.firstLogIndex,
    row.logTerms.length,
  ];
  for (const { from, term } of row.logTerms) numbers.push(from, term);
  return numbers;
}

/** Returns how many of the leading `numbers` make up one node's encoded Raft state. */
export function rowLengthOf(numbers: ArrayLike<number>): number {
  return fixedCount + 2 * (numbers[runCountAt] ?? 0);
}

/** Decodes one node's Raft state from the start of `numbers`, and ignores any numbers after it. */
export function decodeRow(numbers: ArrayLike<number>): NodeRow {
  const at = (position: number) => numbers[position] ?? 0;
  const runs = Array.from({ length: Math.min(at(runCountAt), termRunsMax) }, (_, run) => ({
    from: at(fixedCount + 2 * run) as LogIndex,
    term: at(fixedCount + 2 * run + 1) as Term,
  }));
  return {
    role: roles[at(0)] ?? 'follower',
    term: at(1) as Term,
    votedFor: decodeId(at(2)),
    leader: decodeId(at(3)),
    lastLogIndex: at(4) as LogIndex,
    lastLogTerm: at(5) as Term,
    commitIndex: at(6) as LogIndex,
    lastApplied: at(7) as LogIndex,
    snapshotIndex: at(8) as LogIndex,
    termStartIndex: at(9) === 0 ? null : (at(9) as LogIndex),
    votes: at(11) === 0 ? null : { granted: at(10), needed: at(11) },
    firstLogIndex: at(12) as LogIndex,
    logTerms: runs,
  };
}

/** Encodes n1 as 1, n2 as 2 and so on, and null as 0. */
function encodeId(id: NodeId | null): number {
  return id === null ? 0 : Number(id.slice(1));
}

function decodeId(number: number): NodeId | null {
  return number === 0 ? null : nodeId(`n${number}`);
}
