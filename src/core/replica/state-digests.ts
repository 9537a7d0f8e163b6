/**
 * Records hashes (digests) of the state machine, to detect nodes that diverge. All nodes hash at the same log indexes:
 * the first entry of each second, by the entries' timestamps, and the last applied entry of an idle log.
 * node/runtime/state-comparison.ts exchanges the hashes.
 */

import type { StateMachine } from '../kv/index.ts';
import type { LogIndex } from '../raft/index.ts';

const intervalMs = 1000;
/** How many seconds of state machine hashes are kept for comparison with peers that lag behind. */
const keptMax = 32;

export class StateDigests {
  /** Hashes of the state machine's contents by log index, oldest first. */
  readonly #kept = new Map<LogIndex, number>();
  #interval = 0;

  /** Records a hash of the state once per second of the cluster's clock. Must be called after each applied entry. */
  applied(index: LogIndex, machine: StateMachine): void {
    const interval = Math.floor(machine.logTimeMs / intervalMs);
    if (interval === this.#interval) return;
    this.#interval = interval;
    this.#kept.set(index, machine.digest());
    const [oldest] = this.#kept.keys();
    if (this.#kept.size > keptMax && oldest !== undefined) this.#kept.delete(oldest);
  }

  /** Returns recent hashes of the state machine by log index, oldest first, ending with its current hash. */
  upTo(lastApplied: LogIndex, machine: StateMachine): ReadonlyMap<LogIndex, number> {
    return new Map(this.#kept).set(lastApplied, machine.digest());
  }
}
