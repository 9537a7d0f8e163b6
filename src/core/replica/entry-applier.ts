/** Applies committed entries within a work budget per event loop turn, so that heartbeats are not held up. */

import { okReply, type Reply } from '../base/index.ts';
import { entryFailure, type StateMachine } from '../kv/index.ts';
import { type Entry, predecessor, type Raft } from '../raft/index.ts';
import { LongTurns, trialSteps } from './long-turns.ts';
import type { PendingWrites } from './pending-writes.ts';
import type { ReplicaOptions } from './replica-options.ts';
import { StateDigests } from './state-digests.ts';

/** The work budget for applying entries in one event loop iteration, in steps of about 10 ns. */
const stepsPerTurnMax = 2_000_000;
/** Cheap entries, such as SETs, count no steps. After this many, the driver is asked whether the turn is overdue. */
const entriesPerTimeCheck = 256;

export class EntryApplier {
  readonly digests = new StateDigests();
  readonly #raft: Raft;
  readonly #writes: PendingWrites;
  readonly longTurns: LongTurns;

  constructor(options: ReplicaOptions, raft: Raft, writes: PendingWrites) {
    this.#raft = raft;
    this.#writes = writes;
    this.longTurns = new LongTurns(options, raft);
  }

  /** Unblocks a slow command once peers know that this node will stall. See `LongTurns.beginTurn`. */
  beginTurn(): void {
    this.longTurns.beginTurn();
  }

  /** Applies entries in order, calling `applied` after each. Any beyond the work budget or the time limit are postponed. */
  apply(
    entries: readonly Entry[],
    machine: StateMachine,
    isOverdue: () => boolean,
    applied: (entry: Entry, reply: Reply) => void,
  ): void {
    let spentSteps = 0;
    for (const entry of entries) {
      const reply = this.#maybeApply(entry, machine);
      if (reply === null) {
        this.#raft.postponeAfter(predecessor(entry.index));
        return;
      }
      this.digests.applied(entry.index, machine);
      applied(entry, reply);
      const steps = machine.takeSteps();
      spentSteps += steps;
      const isCheckDue = steps > 0 || entry.index % entriesPerTimeCheck === 0;
      const isLate = isCheckDue && entry !== entries.at(-1) && isOverdue();
      if (spentSteps < stepsPerTurnMax && !isLate) continue;
      // A thread with a backlog never sleeps, so a busy machine may keep it from the CPU for an election timeout.
      if (isLate && steps > 0)
        this.#raft.announceLongTurn(this.#raft.state.options.electionTimeoutMsMax);
      this.#raft.postponeAfter(entry.index);
      return;
    }
  }

  /**
   * Applies an entry, or returns null if it is so slow that the peers must first be warned of the pause. Followers warn
   * too, because they may apply an entry later than the leader and take longer.
   */
  #maybeApply(entry: Entry, machine: StateMachine): Reply | null {
    const known = this.#writes.find(entry)?.command;
    try {
      if (!this.longTurns.mayRun(machine.estimateEntryUs(entry, known))) return null;
      if (entry.kind === 'noop') machine.termBegins();
      return entry.kind === 'command'
        ? machine.applyIfShort(entry.data, known ?? null, trialSteps)
        : okReply;
    } catch (error) {
      throw entryFailure(entry.index, machine.commandName, error);
    }
  }
}
