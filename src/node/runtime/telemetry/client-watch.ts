/** Reports the requests of clients and a few keys while the cluster is observed; costs nothing otherwise. */

import type { FromNode } from '../../../core/control/index.js';
import type { Answer, Replica, Request } from '../../../core/replica/index.js';
import { ClientNews } from '../../../core/telemetry/index.js';
import { eventNowMs } from '../real-time.js';

const reportIntervalMs = 100;
/** Keeps apart the orders of what happens within one tick of the clock. */
const orderStepMs = 0.001;

export class ClientWatch {
  readonly #post: (message: FromNode) => void;
  readonly #replica: Replica;
  readonly #hideValues: boolean;
  #timer: NodeJS.Timeout | null = null;
  #news: ClientNews | null = null;
  #lastOrder = 0;
  #isQuiet = true;

  constructor(post: (message: FromNode) => void, replica: Replica, hideValues: boolean) {
    this.#post = post;
    this.#replica = replica;
    this.#hideValues = hideValues;
  }

  watch(isWatched: boolean): void {
    if (isWatched === (this.#news !== null)) return;
    this.stop();
    if (isWatched) {
      this.#news = new ClientNews(this.#replica, () => this.#takeOrder(), this.#hideValues);
      this.#timer = setInterval(() => this.#report(), reportIntervalMs);
      this.#report();
    } else {
      // The next observer must not be shown what nobody has kept up to date.
      this.#post({ type: 'clientSide', change: { requests: null, store: null } });
    }
  }

  stop(): void {
    if (this.#timer) clearInterval(this.#timer);
    this.#timer = null;
    this.#news = null;
  }

  /** A request after a quiet time is reported immediately, because the node may be killed next. */
  requestSubmitted(request: Request): void {
    if (!this.#news) return;
    this.#news.requests.add(request);
    if (this.#isQuiet) this.#report();
  }

  /** Must be called after the clients have been given these answers. */
  requestsAnswered(answers: readonly Answer[]): void {
    const requests = this.#news?.requests;
    if (!requests) return;
    for (const { request, outcome } of answers) {
      // A command that waits for data, such as BLPOP, has no reply yet either.
      const isForwarded = 'reply' in request && request.reply === null && outcome.type !== 'null';
      requests.end(request, isForwarded ? { type: 'forwarded' } : outcome);
    }
  }

  #takeOrder(): number {
    this.#lastOrder = Math.max(eventNowMs(), this.#lastOrder + orderStepMs);
    return this.#lastOrder;
  }

  #report(): void {
    const change = this.#news?.take();
    this.#isQuiet = !change?.requests;
    if (change) this.#post({ type: 'clientSide', change });
  }
}
