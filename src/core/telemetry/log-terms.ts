/** Summarizes a log for display, as runs of consecutive entries with the same term. */

import { assertPresent } from '../base/index.ts';
import { type TermRun, termRunsMax } from '../control/index.ts';
import type { LogIndex, RaftState } from '../raft/index.ts';

type Log = RaftState['log'];

/** Returns where each of the log's latest terms starts, oldest first: enough to show where two logs diverge. */
export function logTermsOf(log: Log): readonly TermRun[] {
  const runs: TermRun[] = [];
  let last: number = log.lastIndex;
  while (last >= log.firstIndex && runs.length < termRunsMax) {
    const from = log.firstIndexOfTermAt(last as LogIndex);
    runs.unshift({ from, term: assertPresent(log.termAt(from), 'a run begins inside the log') });
    last = from - 1;
  }
  return runs;
}

/** Caches the log index at which each term starts, because the node publishes that list very often. */
export class LogTerms {
  #runs: readonly TermRun[] = [];
  #lastIndex = 0;

  of(log: Log): readonly TermRun[] {
    if (!this.#isSameUpToLast(log)) this.#runs = logTermsOf(log);
    this.#lastIndex = log.lastIndex;
    return this.#runs;
  }

  /**
   * True when the cached list of where each term starts is still valid. That is so if both the log's last entry and the
   * entry at the previous last index still have the cached last term (Log Matching, dissertation 3.5).
   */
  #isSameUpToLast(log: Log): boolean {
    const term = this.#runs.at(-1)?.term;
    return term === log.lastTerm && log.termAt(this.#lastIndex as LogIndex) === term;
  }
}
