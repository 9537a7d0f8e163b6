/**
 * Limits how many keys the reads of one turn look up, and how much they return. Otherwise the reads that one heartbeat round
 * serves could take so long that the next heartbeats come late.
 */

import type { Reply } from '../base/index.js';
import type { StateMachine } from '../kv/index.js';
import type { Raft } from '../raft/index.js';
import { LongTurns, trialSteps } from './long-turns.js';
import type { ReplicaOptions } from './replica-options.js';
import type { Request } from './request.js';

/** The number of keys that the reads of one turn look up; a larger read runs alone. */
export const readKeysPerTurnMax = 8192;

/** The steps of `StateMachine.takeSteps` that take as long as to look up a key. */
const stepsPerKey = 16;

export class ReadBudget {
  #keysLeft = readKeysPerTurnMax;
  #postponed: Request[] = [];
  /** The reads whose scripts were too long for a trial. */
  readonly #long = new WeakSet<Request>();
  readonly #longTurns: LongTurns;

  constructor(options: ReplicaOptions, raft: Raft) {
    this.#longTurns = new LongTurns(options, raft);
  }

  get hasPostponed(): boolean {
    return this.#postponed.length > 0;
  }

  /** Runs a read and returns its reply, or postpones it and returns null. The times are those of `StateMachine.read`. */
  maybeRead(
    request: Request,
    machine: StateMachine,
    nowMs: number,
    dateAheadMs: number | null,
  ): Reply | null {
    const { command } = request;
    const wasLong = this.#long.has(request);
    if (this.#keysLeft <= 0 || !this.#longTurns.mayRun(machine.foresee(command, wasLong))) {
      this.#postponed.push(request);
      return null;
    }
    const reply = wasLong
      ? machine.read(command, nowMs, dateAheadMs)
      : machine.readIfShort(command, nowMs, dateAheadMs, trialSteps);
    this.#keysLeft -= command.args.length + machine.takeSteps() / stepsPerKey;
    if (reply !== null) return reply;
    this.#long.add(request);
    this.#postponed.push(request);
    return null;
  }

  /** Begins a turn with a new budget, and returns the reads that were postponed. */
  beginTurn(): readonly Request[] {
    this.#keysLeft = readKeysPerTurnMax;
    this.#longTurns.beginTurn();
    if (!this.hasPostponed) return [];
    const postponed = this.#postponed;
    this.#postponed = [];
    return postponed;
  }
}
