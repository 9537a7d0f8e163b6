/**
 * Limits the work that reads do in one turn of the event loop. Otherwise a large batch of reads could delay the next
 * heartbeats.
 */

import type { Reply } from '../base/index.ts';
import type { StateMachine } from '../kv/index.ts';
import type { Raft } from '../raft/index.ts';
import { LongTurns, trialSteps } from './long-turns.ts';
import type { ReplicaOptions } from './replica-options.ts';
import type { Request } from './request.ts';

/** The limit on key lookups by read commands in one event loop turn. Once it is reached, further reads wait. */
export const readKeysPerTurnMax = 8192;

/** Converts the running time of scripts and slow commands, in steps of about 10 ns, to equivalent key lookups. */
const stepsPerKey = 16;

export class ReadBudget {
  #keysLeft = readKeysPerTurnMax;
  #isOverdue = () => false;
  readonly #postponed: Request[] = [];
  /**
   * Read-only scripts that were aborted for running too long. Each is retried once this node has warned its peers that
   * it will be unresponsive for a while.
   */
  readonly #long = new WeakSet<Request>();
  readonly longTurns: LongTurns;

  constructor(options: ReplicaOptions, raft: Raft) {
    this.longTurns = new LongTurns(options, raft);
  }

  get hasPostponed(): boolean {
    return this.#postponed.length > 0;
  }

  /** Runs a read, or returns null if it is postponed. `dateAheadMs` is how far Unix time is ahead of `nowMs`. */
  maybeRead(
    request: Request,
    machine: StateMachine,
    nowMs: number,
    dateAheadMs: number | null,
  ): Reply | null {
    const { command } = request;
    const wasLong = this.#long.has(request);
    if (this.#keysLeft <= 0 || !this.longTurns.mayRun(machine.estimateUs(command, wasLong))) {
      this.#postponed.push(request);
      return null;
    }
    const read = () =>
      wasLong
        ? machine.read(command, nowMs, dateAheadMs)
        : machine.readIfShort(command, nowMs, dateAheadMs, trialSteps);
    // A local read waits for no leader to remove expired keys, so it hides them, as a Redis replica does.
    const reply = request.client.readMode === 'local' ? machine.asOf(nowMs, read) : read();
    const steps = machine.takeSteps();
    this.#keysLeft -= command.args.length + steps / stepsPerKey;
    if (steps > 0 && this.#isOverdue()) this.#keysLeft = 0;
    if (reply !== null) return reply;
    this.#long.add(request);
    this.#postponed.push(request);
    return null;
  }

  /** Renews the budget, and returns the reads that were postponed. Call it when requests arrive, or reads are postponed. */
  beginTurn(isOverdue: () => boolean): readonly Request[] {
    this.#isOverdue = isOverdue;
    this.#keysLeft = readKeysPerTurnMax;
    this.longTurns.beginTurn();
    return this.hasPostponed ? this.#postponed.splice(0) : [];
  }
}
