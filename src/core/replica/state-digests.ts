/**
 * Records digests of the state to detect divergence. All nodes use the same indexes: the first entry in each second of
 * log time, and the last applied entry of an idle log. node/runtime/state-comparison.ts exchanges them.
 * Reasons: docs/internals/design.md#state-digests
 */

import type { StateMachine } from '../kv/index.js';
import type { LogIndex } from '../raft/index.js';

const intervalMs = 1000;
/** The number of digests kept, one per second. Nodes further apart are compared once they have caught up. */
const keptMax = 32;

export class StateDigests {
  /** Digests by log index, oldest first. */
  readonly #kept = new Map<LogIndex, number>();
  #interval = 0;

  /** Must be called after each entry that the machine has applied. */
  applied(index: LogIndex, machine: StateMachine): void {
    const interval = Math.floor(machine.logTimeMs / intervalMs);
    if (interval === this.#interval) return;
    this.#interval = interval;
    this.#kept.set(index, machine.digest());
    const [oldest] = this.#kept.keys();
    if (this.#kept.size > keptMax && oldest !== undefined) this.#kept.delete(oldest);
  }

  /** Returns the recent digests by index, oldest first, ending with the digest of the current state. */
  upTo(lastApplied: LogIndex, machine: StateMachine): ReadonlyMap<LogIndex, number> {
    return new Map(this.#kept).set(lastApplied, machine.digest());
  }
}
