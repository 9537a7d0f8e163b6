/**
 * Shares the time of a node's thread among its clients. All that is done for them, from decoding
 * their bytes to writing their answers, has one time budget a turn, so that no number of greedy
 * clients can hold up heartbeats and votes. It knows nothing of bytes and commands; connection.ts
 * does.
 */

/** How long all connections together are served before they yield to the event loop. */
export const turnMsMax = 5;
/** A turn that has taken less is not worth a call from the event loop, so the next one shares its budget. */
const turnMsMin = 1;
/** So many new clients are let in between two turns at most. That takes about as long as a turn. */
export const newClientsPerTurnMax = 64;

export interface TurnTaker {
  /** Does a little of what waits. Returns true when more could be done at once. */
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
  /** The clients that have come since the last turn, and whether one has in this round of the event loop. */
  #newClientCount = 0;
  #hasNewClient = false;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** What the clock showed when the slice began, or when `isOver` was asked since. */
  get latestMs(): number {
    return this.#latestMs;
  }

  /** True when the connection that is being served must leave the rest for a later turn. */
  get isOver(): boolean {
    this.#readClock();
    return this.#spentMs >= turnMsMax;
  }

  /** Serves a connection now, or in a later turn. */
  serve(connection: TurnTaker): void {
    if (this.#waiting.size > 0 || this.#newClientCount > 0 || this.isOver)
      this.#waiting.add(connection);
    else this.#giveSlice(connection);
    this.#maybeEndTurnSoon();
  }

  /**
   * Must be called for each new client. Node accepts only one in a round of the event loop, so a crowd would take
   * minutes to get in between busy turns. The rounds stay empty while clients come.
   */
  yieldToNewClients(): void {
    this.#newClientCount += 1;
    this.#hasNewClient = true;
    this.#maybeEndTurnSoon();
  }

  /** A slice may serve another connection in its midst. */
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

  /** Goes round the connections; one that has more to do comes again after all others. */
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
