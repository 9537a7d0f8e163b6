/** Lets the other nodes know before a command runs that takes long, so that they do not take this node for dead. */

import type { Raft } from '../raft/index.js';
import type { ReplicaOptions } from './replica-options.js';

type Options = Pick<ReplicaOptions, 'foreseenUsMax' | 'slownessMax'>;

/** The steps that scripts may take before the others must be told. They take about as long as `foreseenUsMax`. */
export const trialSteps = 500_000;

/** Commands of one kind that wait until the others know. One of them runs at a time. */
export class LongTurns {
  readonly #options: Options;
  readonly #raft: Raft;
  /** How many announcements had been made messages before that of the next command. Null when none is under way. */
  #countBefore: number | null = null;
  /** Whether the others know of a command that runs in this turn. */
  #isKnown = false;
  /** The longest command that the announcement is good for. */
  #announcedUs = 0;
  /** Whom the announcement reaches, as `#audience` returns it. */
  #told: readonly unknown[] = [];

  constructor(options: Options, raft: Raft) {
    this.#options = options;
    this.#raft = raft;
  }

  /** Must be called at the begin of each turn, before its messages are made. */
  beginTurn(): void {
    const { announcementCount } = this.#raft.state;
    this.#isKnown = this.#countBefore !== null && announcementCount > this.#countBefore;
    // The messages of this turn end the wait of the others, so it covers no later one.
    if (this.#isKnown) this.#countBefore = null;
  }

  /** Returns whether a command may run in this turn. When not, it must be offered again in the next one. */
  mayRun(foreseenUs: number): boolean {
    const { foreseenUsMax, slownessMax } = this.#options;
    if (foreseenUs <= foreseenUsMax) return true;
    const audience = this.#audience();
    const isCovered =
      foreseenUs <= this.#announcedUs && audience.every((part, at) => part === this.#told[at]);
    if (isCovered && this.#isKnown) {
      this.#isKnown = false;
      return true;
    }
    if (!isCovered || this.#countBefore === null) {
      this.#raft.announceLongTurn((foreseenUs * slownessMax) / 1000);
      this.#announcedUs = foreseenUs;
      this.#told = audience;
      this.#countBefore = this.#raft.state.announcementCount;
    }
    return false;
  }

  /** Returns what decides who must know. It changes when a node joins, or when this one has another role or leader. */
  #audience(): readonly unknown[] {
    const { currentTerm, leadership, leaderId, log } = this.#raft.state;
    return [currentTerm, leadership, leaderId, log.configuration];
  }
}
