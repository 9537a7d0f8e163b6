/** A log entry formatted for display: one element of `log --json`. */

import type { LogIndex, Term } from '../../raft/index.ts';

export interface LogEntryView {
  readonly index: LogIndex;
  readonly term: Term;
  readonly command: string;
  /** Only for a configuration: what it changes, such as `+n4 learner`, `+n4 voter` or `-n2`. */
  readonly change?: string;
  readonly committed: boolean;
  readonly applied: boolean;
}
