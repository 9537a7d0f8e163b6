/** Finds where each recent term starts in a remote log. Terms never decrease along a log, so a k-ary search works. */

import type { NodeReport, TermRun } from '../../core/control/index.ts';

/** How many of a remote log's latest terms are located, at a few round trips each. Older entries show term `?`. */
const runsSoughtMax = 8;
/** Entries fetched per round trip in the search for a term's first index. Four trips cover a million entries. */
const samplesMax = 32;

/** Fetches the terms at these indexes of a remote node's log, with 0 for an entry that the log no longer has. */
type TermsAt = (indexes: readonly number[]) => Promise<readonly number[]>;

export async function findTermRuns(
  {
    firstLogIndex,
    lastLogIndex,
    lastLogTerm,
  }: Pick<NodeReport, 'firstLogIndex' | 'lastLogIndex' | 'lastLogTerm'>,
  termsAt: TermsAt,
): Promise<TermRun[]> {
  const runs: TermRun[] = [];
  let [last, term]: [number, number] = [lastLogIndex, lastLogTerm];
  while (term > 0 && runs.length < runsSoughtMax) {
    // Invariant: the first entry of `term` is in (before, from].
    let [before, termBefore, from] = [firstLogIndex - 1, 0, last];
    while (from - before > 1) {
      const indexes = indexesBetween(before, from);
      const terms = await termsAt(indexes);
      const at = terms.findLastIndex((one) => one !== term);
      [before, termBefore] = [indexes[at] ?? before, terms[at] ?? termBefore];
      from = indexes[at + 1] ?? from;
    }
    runs.unshift({ from, term } as TermRun);
    [last, term] = [before, termBefore];
  }
  return runs;
}

function indexesBetween(low: number, high: number): number[] {
  const count = Math.min(samplesMax, high - low - 1);
  return Array.from(
    { length: count },
    (_, at) => low + Math.floor(((at + 1) * (high - low)) / (count + 1)),
  );
}
