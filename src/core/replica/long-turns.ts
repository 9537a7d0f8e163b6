/** Announces a slow command to the peers before it blocks this node, so that they do not assume a crash. */

import type { Raft } from '../raft/index.js';
import type { ReplicaOptions } from './replica-options.js';

type Options = Pick<ReplicaOptions, 'foreseenUsMax' | 'slownessMax'>;

/** The step budget for trying a script without announcing it as slow. It roughly corresponds to `foreseenUsMax`. */
export const trialSteps = 500_000;

/** Delays slow commands until they have been announced to the peers. Each announcement admits one command. */
export class LongTurns {
  readonly #options: Options;
  readonly #raft: Raft;
  /** Raft's `announcementCount` when the pending announcement was requested. Null when none is pending. */
  #countBefore: number | null = null;
  /** True when the announcement has been sent, so a slow command may run in this turn. */
  #isAnnounced = false;
  /** The longest estimated run time that the announcement covers, in microseconds. */
  #announcedUs = 0;
  /** The value of `#audience()` when the announcement was made. */
  #announcedTo: readonly unknown[] = [];

  constructor(options: Options, raft: Raft) {
    this.#options = options;
    this.#raft = raft;
  }

  /** Must be called at the start of each turn, before Raft produces its messages. */
  beginTurn(): void {
    const { announcementCount } = this.#raft.state;
    this.#isAnnounced = this.#countBefore !== null && announcementCount > this.#countBefore;
    // An announcement is valid for one turn only, because this turn's messages reset the peers' timeouts.
    if (this.#isAnnounced) this.#countBefore = null;
  }

  /** True when a command with this estimated run time may run now. Otherwise announces it; retry next turn. */
  mayRun(foreseenUs: number): boolean {
    const { foreseenUsMax, slownessMax } = this.#options;
    if (foreseenUs <= foreseenUsMax) return true;
    const audience = this.#audience();
    const isCovered =
      foreseenUs <= this.#announcedUs &&
      audience.every((part, at) => part === this.#announcedTo[at]);
    if (isCovered && this.#isAnnounced) {
      this.#isAnnounced = false;
      return true;
    }
    if (!isCovered || this.#countBefore === null) {
      this.#raft.announceLongTurn((foreseenUs * slownessMax) / 1000);
      this.#announcedUs = foreseenUs;
      this.#announcedTo = audience;
      this.#countBefore = this.#raft.state.announcementCount;
    }
    return false;
  }

  /** Returns the state that determines an announcement's recipients. If it changes, the announcement is repeated. */
  #audience(): readonly unknown[] {
    const { currentTerm, leadership, leaderId, log } = this.#raft.state;
    return [currentTerm, leadership, leaderId, log.configuration];
  }
}
