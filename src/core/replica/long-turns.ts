/** Announces a slow command to the peers before it blocks this node, so that they do not assume a crash. */

import type { Raft } from '../raft/index.ts';
import type { ReplicaOptions } from './replica-options.ts';

type Options = Pick<ReplicaOptions, 'estimatedUsMax' | 'slownessMax'>;

/**
 * A script may run this many interpreter steps before the node must warn its peers that it will be unresponsive. They
 * take about as long as the slowest command that needs no warning (`estimatedUsMax`).
 */
export const trialSteps = 500_000;

/** Delays each slow command until the peers have been warned that this node will be unresponsive while it runs. */
export class LongTurns {
  readonly #options: Options;
  readonly #raft: Raft;
  /**
   * How many slow-command warnings Raft had sent to peers when another was requested. Once Raft's count is higher, that
   * one has been sent too. Null if no warning is pending.
   */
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

  /** True from the request for a warning until it has been used or has expired. */
  get isAnnouncing(): boolean {
    return this.#countBefore !== null || this.#isAnnounced;
  }

  /**
   * Checks whether a requested warning about a slow command has been sent to the peers. While `isAnnouncing` is true,
   * call this at the start of each turn, before Raft sends any messages.
   */
  beginTurn(): void {
    const { announcementCount } = this.#raft.state;
    this.#isAnnounced = this.#countBefore !== null && announcementCount > this.#countBefore;
    // Peers that were warned of a slow command extend their timeouts only until this node's next message. The warning
    // is therefore valid for just one event loop turn.
    if (this.#isAnnounced) this.#countBefore = null;
  }

  /**
   * True if a command estimated to take `estimatedUs` microseconds may run now. Otherwise warns the peers that this node
   * will be unresponsive, and the caller must retry in the next event loop turn.
   */
  mayRun(estimatedUs: number): boolean {
    const { estimatedUsMax, slownessMax } = this.#options;
    if (estimatedUs <= estimatedUsMax) return true;
    const audience = this.#audience();
    const isCovered =
      estimatedUs <= this.#announcedUs &&
      audience.every((part, at) => part === this.#announcedTo[at]);
    if (isCovered && this.#isAnnounced) {
      this.#isAnnounced = false;
      return true;
    }
    if (!isCovered || this.#countBefore === null) {
      this.#raft.announceLongTurn((estimatedUs * slownessMax) / 1000);
      this.#announcedUs = estimatedUs;
      this.#announcedTo = audience;
      this.#countBefore = this.#raft.state.announcementCount;
    }
    return false;
  }

  /** Returns the term, leader and members. If any changes, the peers must be warned of a slow command again. */
  #audience(): readonly unknown[] {
    const { currentTerm, leadership, leaderId, log } = this.#raft.state;
    return [currentTerm, leadership, leaderId, log.configuration];
  }
}
