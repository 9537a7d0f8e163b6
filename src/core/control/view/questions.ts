/**
 * Queries for per-node data that the UIs fetch on demand, such as log entries and keys, and their results. Queries
 * bypass Raft, so a node answers from its local state, which may be stale.
 */

import { badOption } from '../../base/index.ts';
import type { LogIndex, NodeId } from '../../raft/index.ts';
import type { LogEntryView } from '../events/log-entry-view.ts';
import type { EntryHistory } from '../why/entry-history.ts';

/** A query for a node's Raft log, text log or keys, or for the history of a log entry. */
export type Question =
  /** The log entries `from` to `to`, at most `entriesAskedMax`; the latest when both are null. */
  | {
      readonly type: 'log';
      readonly node: string;
      readonly from: number | null;
      readonly to: number | null;
    }
  /** The node's text log, oldest line first. Also available for a dead node. */
  | { readonly type: 'lines'; readonly node: string }
  /** Asks what happened to the log entry at `index`. `node` is a node id, `leader`, or null to ask all nodes. */
  | { readonly type: 'why'; readonly node: string | null; readonly index: number }
  /** The first `max` keys with this prefix, in order, with their values on this node. */
  | { readonly type: 'keys'; readonly node: string; readonly prefix: string; readonly max: number };

/** A query that only a running node can answer. The `lines` and `why` queries also work for a dead node. */
export type NodeQuestion = Exclude<Question, { readonly type: 'lines' | 'why' }>;
export type NodeAnswer = Answers[NodeQuestion['type']];

export interface LogAnswer {
  readonly node: NodeId;
  /** The index of the first entry in memory. The earlier ones are in a snapshot, or only on the disk. */
  readonly firstLogIndex: LogIndex;
  readonly entries: readonly LogEntryView[];
}

export interface LinesAnswer {
  readonly lines: readonly string[];
}

export interface KeysAnswer {
  /** The keys found and their values, as printable text. Long values are shortened. */
  readonly pairs: readonly { readonly key: string; readonly value: string }[];
  /** The number of all keys with the prefix. */
  readonly count: number;
}

export interface Answers {
  readonly log: LogAnswer;
  readonly lines: LinesAnswer;
  readonly keys: KeysAnswer;
  readonly why: EntryHistory;
}

export type AnswerTo<Q extends Question> = Answers[Q['type']];

export const entriesAskedMax = 1000;
export const keysAskedMax = 1000;
/** A listing of a node's keys truncates each key and each value to this many bytes. */
export const foundCharsMax = { key: 256, value: 64 } as const;
/** The number of latest log lines that the supervisor keeps of each node. */
export const linesKeptMax = 1000;

/** @throws {LetoError} LETO_BAD_OPTION when a bound of the question is out of range */
export function checkQuestion(question: Question): void {
  if (question.type === 'log') checkRange(question.from, question.to);
  if (question.type === 'why') checkIndex(question.index);
  if (question.type !== 'keys') return;
  const { max } = question;
  if (Number.isInteger(max) && max >= 1 && max <= keysAskedMax) return;
  throw badOption(`can't list ${max} keys; ask for 1 to ${keysAskedMax}`);
}

function checkRange(from: number | null, to: number | null): void {
  for (const index of [from, to]) if (index !== null) checkIndex(index);
  if (from !== null && to !== null && to < from) {
    throw badOption(`there are no entries from ${from} to ${to}; --from must be the lower index`);
  }
}

function checkIndex(index: number): void {
  if (Number.isSafeInteger(index) && index >= 1) return;
  throw badOption(`${index} is not a log index; use a whole number from 1 up`);
}
