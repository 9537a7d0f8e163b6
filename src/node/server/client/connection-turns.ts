/**
 * Schedules client work fairly on the node's thread. All client work, from decoding to writing replies, shares one time
 * budget per turn of the event loop, so that busy clients cannot delay heartbeats and votes. Each connection works in
 * small slices; see connection.ts.
 */

/** How long all connections together are served before they yield to the event loop. */
export const turnMsMax = 5;
/** Below this much work, scheduling a budget reset is not worth the cost, so the time spent carries over. */
const turnMsMin = 1;
/** How many new clients are accepted before existing ones are served again. Accepting them takes about `turnMsMax`. */
export const newClientsPerTurnMax = 64;

export interface TurnTaker {
  /** Does a small amount of pending work. Returns true if more work is ready. */
  takeSlice(): boolean;
}

export class ConnectionTurns {
  readonly #nowMs: () => number;
  /** The connections that wait for the next turn, in the order in which they are served. */
  readonly #waiting = new Set<TurnTaker>();
  #isTurnDue = false;
  #isServing = false;
  #spentMs = 0;
  #latestMs = 0;
  /** The number of clients accepted since connections were last served; the flag covers this loop iteration only. */
  #newClientCount = 0;
  #hasNewClient = false;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** The cached time, refreshed around each slice of work and by `isOver`. */
  get latestMs(): number {
    return this.#latestMs;
  }

  /** True when the time budget is used up, so the current connection must yield to the event loop. */
  get isOver(): boolean {
    this.#readClock();
    return this.#spentMs >= turnMsMax;
  }

  /** Serves a connection now if the time budget allows and nobody is ahead of it, and otherwise queues it. */
  serve(connection: TurnTaker): void {
    if (this.#waiting.size > 0 || this.#newClientCount > 0 || this.isOver)
      this.#waiting.add(connection);
    else this.#giveSlice(connection);
    this.#maybeEndTurnSoon();
  }

  /**
   * Call for each new client. Defers other client work while connections keep arriving: Node accepts only one per event
   * loop iteration, so under load a burst of them would take minutes to accept.
   */
  yieldToNewClients(): void {
    this.#newClientCount += 1;
    this.#hasNewClient = true;
    this.#maybeEndTurnSoon();
  }

  /** Runs one slice of a connection's work. Reentrant, because that work may serve another connection. */
  #giveSlice(connection: TurnTaker): void {
    const wasServing = this.#isServing;
    this.#isServing = true;
    if (connection.takeSlice()) this.#waiting.add(connection);
    this.#readClock();
    this.#isServing = wasServing;
  }

  #readClock(): void {
    const nowMs = this.#nowMs();
    if (this.#isServing) this.#spentMs += nowMs - this.#latestMs;
    this.#latestMs = nowMs;
  }

  #maybeEndTurnSoon(): void {
    const isWorthIt =
      this.#waiting.size > 0 || this.#newClientCount > 0 || this.#spentMs >= turnMsMin;
    if (this.#isTurnDue || !isWorthIt) return;
    this.#isTurnDue = true;
    setImmediate(() => this.#endRound());
  }

  #endRound(): void {
    const yields = this.#hasNewClient && this.#newClientCount < newClientsPerTurnMax;
    this.#hasNewClient = false;
    if (!yields) this.#takeTurn();
    this.#isTurnDue = false;
    this.#maybeEndTurnSoon();
  }

  /** Serves the waiting connections round-robin until the time budget is used up. */
  #takeTurn(): void {
    this.#spentMs = 0;
    this.#newClientCount = 0;
    this.#readClock();
    for (const connection of this.#waiting) {
      this.#waiting.delete(connection);
      this.#giveSlice(connection);
      if (this.#spentMs >= turnMsMax) break;
    }
  }
}
