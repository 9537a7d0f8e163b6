/**
 * Builds the entry history that `why` shows, by merging what every node knows about the current and former entries at
 * one log index. The sentences come from history-steps.ts and history-reasons.ts.
 */

import type { NodeId } from '../../raft/index.ts';
import { type EntryTrace, leaderCommitOf } from './entry-trace.ts';
import { type Fate, reasonFor } from './history-reasons.ts';
import { type HistoryStep, type Replacement, stepsOf } from './history-steps.ts';
import type { NodeEvidence } from './node-evidence.ts';

/** The history of one log index, as returned by `why`. Times are ISO 8601. */
export interface EntryHistory {
  readonly index: number;
  /** The entries that have occupied the index, oldest term first. */
  readonly entries: readonly EntryLifecycle[];
  /** What is missing from the history. Null when it is complete. */
  readonly note: string | null;
}

export interface EntryLifecycle {
  /** A heading such as "entry 5 of term 2 was dropped". */
  readonly title: string;
  readonly term: number;
  /** The entry's command as text. Null if the entry is no longer in any log. */
  readonly command: string | null;
  readonly fate: Fate;
  /** The address of the client that submitted the entry. Null if no client did. */
  readonly client: string | null;
  /** The nodes that have had the entry on disk. */
  readonly heldBy: readonly NodeId[];
  /** The voters that had the entry when it was committed. Empty if it is uncommitted or no node recorded them. */
  readonly committedBy: readonly NodeId[];
  readonly replacedBy: Replacement | null;
  /** What happened to the entry, in chronological order. */
  readonly steps: readonly HistoryStep[];
  /** The Raft rule that explains the outcome, with its section of the dissertation. */
  readonly because: string;
}

/** What the nodes recorded about one log entry. There may be several records from the same node. */
type TraceGroup = readonly EntryTrace[];

type Facts = Omit<EntryLifecycle, 'title' | 'steps' | 'because'>;

/** Builds the history of a log index from what each node recorded. `toDate` formats a timestamp as ISO 8601. */
export function entryHistoryOf(
  index: number,
  accounts: readonly NodeEvidence[],
  toDate: (atMs: number) => string,
): EntryHistory {
  const traces = accounts.flatMap((account) => account.traces);
  const snapshots = accounts.flatMap(({ snapshot }) => snapshot ?? []);
  const terms = [...new Set(traces.map(({ term }) => term))].sort((a, b) => a - b);
  const groups = terms.map((term) => traces.filter((trace) => trace.term === term));
  const committed =
    groups.find((group) => isCommitted(group) && !isOverwritten(group, terms)) ?? null;
  const entries = groups.map((group, at): EntryLifecycle => {
    const facts = factsOf(group, committed, groups[at + 1] ?? null);
    const steps = stepsOf(group, group === committed ? snapshots : [], facts.replacedBy, toDate);
    const voterCount = Math.max(...group.map(({ voters }) => voters.length));
    const commitTerm = leaderCommitOf(group)?.committed?.term ?? null;
    const because = reasonFor({
      ...facts,
      isCommitted: isCommitted(group),
      commitTerm,
      voterCount,
    });
    return { title: titleOf(index, facts), ...facts, steps, because };
  });
  return { index, entries, note: noteOn(index, traces, accounts) };
}

function isCommitted(group: TraceGroup): boolean {
  return group.some(({ committed }) => committed !== null);
}

/**
 * True if a committed entry was replaced by a leader of a later term. Leader Completeness (dissertation 3.6.3) rules
 * this out, unless disks have lost synced writes.
 */
function isOverwritten(group: TraceGroup, terms: readonly number[]): boolean {
  const known = group.flatMap(({ committed }) => (committed?.term ? [committed.term] : []));
  return terms.some((term) => term > Math.min(...known));
}

function factsOf(group: TraceGroup, committed: TraceGroup | null, next: TraceGroup | null): Facts {
  const fate = fateOf(group, committed);
  const replacement = fate === 'dropped' ? (committed ?? next) : null;
  return {
    term: group[0]?.term ?? 0,
    command: commandOf(group),
    fate,
    client: group.find(({ client }) => client !== null)?.client ?? null,
    heldBy: group.filter(isDurable).map(({ node }) => node),
    committedBy: leaderCommitOf(group)?.committed?.by ?? [],
    replacedBy: replacement && {
      term: replacement[0]?.term ?? 0,
      command: commandOf(replacement),
    },
  };
}

const fateTexts: Readonly<Record<Fate, string>> = {
  committed: 'is committed',
  dropped: 'was dropped',
  lost: 'was lost',
  pending: 'is not committed yet',
};

function titleOf(index: number, { term, fate, command }: Facts): string {
  const what = command === null ? '' : `: ${command}`;
  return `entry ${index} of term ${term} ${fateTexts[fate]}${what}`;
}

function commandOf(group: TraceGroup): string | null {
  return group.find(({ command }) => command !== null)?.command ?? null;
}

/** True if the entry reached the node's disk: it was synced, read at startup, or predates the recorded history. */
function isDurable({ syncedMs, origin }: EntryTrace): boolean {
  return syncedMs !== null || origin === 'recovered' || origin === 'unknown';
}

function fateOf(group: TraceGroup, committed: TraceGroup | null): Fate {
  const isGone = group.every(({ left }) => left !== null);
  const isLost = isGone && group.every(({ left }) => left?.how === 'lost');
  if (isLost) return 'lost';
  if (group === committed) return 'committed';
  return committed || isGone || isCommitted(group) ? 'dropped' : 'pending';
}

/** Returns a note on what is missing from the history of an index, or null if it is complete. */
function noteOn(
  index: number,
  traces: readonly EntryTrace[],
  accounts: readonly NodeEvidence[],
): string | null {
  const firstIndex = Math.min(...accounts.map((account) => account.firstIndex));
  const lastIndex = Math.max(...accounts.map((account) => account.lastIndex));
  const reach = `the nodes remember what happened from entry ${firstIndex} on`;
  if (traces.length === 0)
    return index > lastIndex
      ? `there is no entry ${index} yet: the logs end at ${lastIndex}`
      : `${reach}; a snapshot has the effect of entry ${index}`;
  if (traces.every(({ origin }) => origin === 'unknown'))
    return `${reach}; for entry ${index} there are only the logs`;
  return traces.every(({ origin }) => origin === 'recovered')
    ? 'what happened before the cluster started is not known'
    : null;
}
