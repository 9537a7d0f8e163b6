/**
 * What a leader can do to the logs in its term. A node never returns to an earlier term, so any run of Raft changes the
 * logs as if each term had ended before the next began. A list of terms therefore describes a whole run.
 */

import { canWin, type Log, logOf, startsWith } from './logs.ts';

export interface LeaderTerm {
  readonly term: number;
  readonly leader: number;
  /** The number of entries that the leader appends. */
  readonly writes: number;
  /** For each node, the index up to which the leader sends it its log. 0 if it sends nothing. */
  readonly sentUpTo: readonly number[];
}

export interface PlayedTerm extends LeaderTerm {
  readonly before: readonly Log[];
  readonly after: readonly Log[];
}

/** Returns each term with the logs before and after it, or null if one of the leaders cannot be elected. */
export function playTerms(logs: readonly Log[], terms: readonly LeaderTerm[]): PlayedTerm[] | null {
  const played: PlayedTerm[] = [];
  for (const one of terms) {
    const before = played.at(-1)?.after ?? logs;
    const elected = logOf(before, one.leader);
    if (!canWin(before, elected)) return null;
    const written = [...elected, ...Array<number>(one.writes).fill(one.term)];
    const after = before.map((log, node) => {
      const sent = node === one.leader ? written : written.slice(0, one.sentUpTo[node] ?? 0);
      // A follower deletes entries only if they conflict with those that it receives.
      return startsWith(log, sent) ? log : sent;
    });
    played.push({ ...one, before, after });
  }
  return played;
}

/** Returns the logs after the last term, or null if one of the leaders cannot be elected. */
export function logsAfter(
  logs: readonly Log[],
  terms: readonly LeaderTerm[],
): readonly Log[] | null {
  const played = playTerms(logs, terms);
  return played && (played.at(-1)?.after ?? logs);
}

/** The followers whose logs change in the term. */
export function receiversIn({ before, after, leader }: PlayedTerm): number[] {
  return [...after.keys()].filter((node) => node !== leader && after[node] !== before[node]);
}
