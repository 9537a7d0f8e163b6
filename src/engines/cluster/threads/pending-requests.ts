/** The requests to a node's thread that have no reply yet, by number. What is asked is up to node-life.ts. */

export class PendingRequests<Reply> {
  readonly #waiting = new Map<number, (reply: Reply | null) => void>();
  #lastNumber = 0;

  get size(): number {
    return this.#waiting.size;
  }

  /** Calls `post` with the number of a new request. Resolves with the reply, or with null when none can come. */
  send(post: (number: number) => void): Promise<Reply | null> {
    this.#lastNumber += 1;
    const number = this.#lastNumber;
    const reply = new Promise<Reply | null>((resolve) => this.#waiting.set(number, resolve));
    post(number);
    return reply;
  }

  /** Hands over the reply to a request. Nothing waits for it any more if the request was given up. */
  settle(number: number, reply: Reply | null): void {
    this.#waiting.get(number)?.(reply);
    this.#waiting.delete(number);
  }

  /** Ends all requests without a reply, because the thread has gone. */
  end(): void {
    for (const number of [...this.#waiting.keys()]) this.settle(number, null);
  }
}
