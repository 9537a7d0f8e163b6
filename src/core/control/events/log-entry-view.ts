/** An entry as its node shows it: one element of `log --json`. */

import type { LogIndex, Term } from '../../raft/index.js';

export interface LogEntryView {
  readonly index: LogIndex;
  readonly term: Term;
  readonly command: string;
  /** Only for a configuration: what it changes, such as `+n4 learner`, `+n4 voter` or `-n2`. */
  readonly change?: string;
  readonly committed: boolean;
  readonly applied: boolean;
}

/** Begins the id of a session that a node has opened to forward writes. Its id means nothing to a reader. */
export const forwardedSessionPrefix = 'forwarded:';
