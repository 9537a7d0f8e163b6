/** The terms of a log's entries, as the runs that observers are shown. */

import { assertPresent } from '../base/index.js';
import { type TermRun, termRunsMax } from '../control/index.js';
import type { LogIndex, RaftState } from '../raft/index.js';

type Log = RaftState['log'];

/** Returns the latest runs, oldest first. However long they are, a picture can show where two logs diverge. */
export function logTermsOf(log: Log): readonly TermRun[] {
  const runs: TermRun[] = [];
  let last: number = log.lastIndex;
  while (last >= log.firstIndex && runs.length < termRunsMax) {
    const run = runEndingAt(log, last as LogIndex);
    runs.unshift(run);
    last = run.from - 1;
  }
  return runs;
}

/** Terms never fall along a log, so bisection finds where one begins. */
function runEndingAt(log: Log, last: LogIndex): TermRun {
  const term = assertPresent(log.termAt(last), 'a run ends inside the log');
  let [low, high]: [number, number] = [log.firstIndex, last];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (log.termAt(middle as LogIndex) === term) high = middle;
    else low = middle + 1;
  }
  return { from: low as LogIndex, term };
}

/** Keeps the runs of a log that changes, since a node needs them in each turn. */
export class LogTerms {
  #runs: readonly TermRun[] = [];
  #lastIndex = 0;

  of(log: Log): readonly TermRun[] {
    if (!this.#isSameUpToLast(log)) this.#runs = logTermsOf(log);
    this.#lastIndex = log.lastIndex;
    return this.#runs;
  }

  /**
   * Terms never fall along a log, so that equal last terms mean no new run. And two logs with the same
   * term at an index are equal up to there (3.5).
   */
  #isSameUpToLast(log: Log): boolean {
    const term = this.#runs.at(-1)?.term;
    return term === log.lastTerm && log.termAt(this.#lastIndex as LogIndex) === term;
  }
}
