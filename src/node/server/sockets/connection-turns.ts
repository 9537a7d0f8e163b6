/**
 * Schedules client work fairly on the node's thread. All client work, from decoding to writing replies, shares one time
 * budget per turn of the event loop, so that busy clients cannot delay heartbeats and votes. Each connection works in
 * small slices; see connection.ts.
 */

/** How long all connections together are served before they yield to the event loop. */
export const turnMsMax = 5;
/**
 * Clients share a time budget in each event loop iteration. Resetting it costs a `setImmediate`, so the reset is
 * skipped until they have used this many milliseconds.
 */
const turnMsMin = 1;
/** How many new clients are accepted before existing ones are served again. Accepting this many takes about 5 ms. */
export const newClientsPerTurnMax = 64;

export interface TurnTaker {
  /** Does a small amount of pending work. Returns true if more work is ready. */
  takeSlice(): boolean;
}

export class ConnectionTurns {
  readonly #nowMs: () => number;
  /** The connections with work left for a later event loop iteration, in the order in which they will be served. */
  readonly #waiting = new Set<TurnTaker>();
  #isTurnDue = false;
  #isServing = false;
  #spentMs = 0;
  #latestMs = 0;
  /** The number of clients accepted since existing connections were last served. */
  #newClientCount = 0;
  /** True when a client was accepted in the current event loop iteration. */
  #hasNewClient = false;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** The approximate current time: a cached clock reading, refreshed whenever a connection is served. */
  get latestMs(): number {
    return this.#latestMs;
  }

  /** True when clients have used up their time for this event loop iteration, so the current connection must yield. */
  get isOver(): boolean {
    this.#readClock();
    return this.#spentMs >= turnMsMax;
  }

  /** Serves a connection now, or queues it if others are waiting or this event loop iteration's time is used up. */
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

  /** Lets a connection do a little of its pending work, which may call this method again for another connection. */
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
