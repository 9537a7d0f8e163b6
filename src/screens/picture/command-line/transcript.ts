/** What a command line shows: the lines that were typed, their replies, and what happened in between. */

import { Listeners, shortened } from '../../../core/base/index.ts';

export interface Exchange {
  readonly number: number;
  /** The line as it may be shown, as in `n2[1](TX)> set a 1`. Empty for a pushed message, and for a notice. */
  readonly command: string;
  /** The lines of the replies so far, as redis-cli shows them. */
  readonly reply: readonly string[];
  readonly isFailure: boolean;
  readonly isWaiting: boolean;
}

const exchangesKeptMax = 100;
/** The middle of a longer command, or line of a reply, is left out. */
const lengthsMax = { command: 300, replyLine: 100_000 };

export class Transcript {
  readonly #listeners = new Listeners();
  #exchanges: readonly Exchange[] = [];
  #count = 0;

  /** Returns the latest exchanges. It is the same array until one changes. */
  readonly exchanges = () => this.#exchanges;
  readonly subscribe = this.#listeners.subscribe;

  /** Appends an exchange, and returns the function that changes it. */
  add(start: Partial<Exchange>): (change: Partial<Exchange>) => void {
    const number = ++this.#count;
    const added = { command: '', reply: [], isFailure: false, isWaiting: false, ...start, number };
    this.#show([...this.#exchanges, bounded(added)].slice(-exchangesKeptMax));
    return (change) =>
      this.#show(
        this.#exchanges.map((one) =>
          one.number === number ? bounded({ ...one, ...change }) : one,
        ),
      );
  }

  clear(): void {
    this.#show([]);
  }

  #show(exchanges: readonly Exchange[]): void {
    this.#exchanges = exchanges;
    this.#listeners.emit();
  }
}

function bounded(exchange: Exchange): Exchange {
  return {
    ...exchange,
    command: shortened(exchange.command, lengthsMax.command),
    reply: exchange.reply.map((line) => shortened(line, lengthsMax.replyLine)),
  };
}
