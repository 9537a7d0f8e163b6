/**
 * The digests of a node's state at indexes at which the other nodes take theirs too: after the first
 * entry of each second of log time, and where the log rests. node/runtime/state-comparison.ts exchanges them.
 * Reasons: docs/internals/design.md#state-digests
 */

import type { StateMachine } from '../kv/index.js';
import type { LogIndex } from '../raft/index.js';

const intervalMs = 1000;
/** A node that is further ahead than so many seconds is compared once the others have caught up. */
const keptMax = 32;

export class StateDigests {
  /** The oldest first. */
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

  /** Returns the recent digests by index, the oldest first, and last that of the state now. */
  upTo(lastApplied: LogIndex, machine: StateMachine): ReadonlyMap<LogIndex, number> {
    return new Map(this.#kept).set(lastApplied, machine.digest());
  }
}
