/** Announces a slow command to the peers before it blocks this node, so that they do not assume a crash. */

import type { Raft } from '../raft/index.js';
import type { ReplicaOptions } from './replica-options.js';

type Options = Pick<ReplicaOptions, 'foreseenUsMax' | 'slownessMax'>;

/** The Lua steps that a script may run before peers must be warned of a pause. They take about `foreseenUsMax`. */
export const trialSteps = 500_000;

/** Delays slow commands until they have been announced to the peers. Each announcement admits one command. */
export class LongTurns {
  readonly #options: Options;
  readonly #raft: Raft;
  /** Raft's count of pause warnings when one was requested; a higher count means it was sent. Null if none is due. */
  #countBefore: number | null = null;
  /** True when the peers have just been warned of a pause, so one slow command may run now. */
  #isAnnounced = false;
  /** The estimated run time of the slow command that the peers were last warned of, in microseconds. */
  #announcedUs = 0;
  /** The term, leader and members when the peers were last warned of a slow command. */
  #announcedTo: readonly unknown[] = [];

  constructor(options: Options, raft: Raft) {
    this.#options = options;
    this.#raft = raft;
  }

  /** Checks whether a pause warning was sent. Call first in each event loop turn, before Raft produces messages. */
  beginTurn(): void {
    const { announcementCount } = this.#raft.state;
    this.#isAnnounced = this.#countBefore !== null && announcementCount > this.#countBefore;
    // A pause warning is valid for this event loop turn only, because the next messages reset the peers' timeouts.
    if (this.#isAnnounced) this.#countBefore = null;
  }

  /** True when a command this slow may run now. Otherwise warns the peers; retry in the next event loop turn. */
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

  /** Returns the state that decides which peers are warned of a slow command. If it changes, they are warned again. */
  #audience(): readonly unknown[] {
    const { currentTerm, leadership, leaderId, log } = this.#raft.state;
    return [currentTerm, leadership, leaderId, log.configuration];
  }
}
