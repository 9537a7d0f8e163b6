/** Reports the requests of clients and a few keys while the cluster is observed; costs nothing otherwise. */

import type { FromNode } from '../../../core/control/index.js';
import type { Answer, Replica, Request } from '../../../core/replica/index.js';
import { ClientNews } from '../../../core/telemetry/index.js';
import { eventNowMs } from '../real-time.js';

const reportIntervalMs = 100;
/** Requests are ordered by timestamp. This increment keeps the timestamps distinct within one clock tick. */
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
      // Clear the samples, so that the next observer does not see stale ones.
      this.#post({ type: 'clientSide', change: { requests: null, store: null } });
    }
  }

  stop(): void {
    if (this.#timer) clearInterval(this.#timer);
    this.#timer = null;
    this.#news = null;
  }

  /** The first request after an idle period is reported immediately, in case the node is killed right after it. */
  requestSubmitted(request: Request): void {
    if (!this.#news) return;
    this.#news.requests.add(request);
    if (this.#isQuiet) this.#report();
  }

  /** Records how client requests ended, for display. Must be called after the clients have been answered. */
  requestsAnswered(answers: readonly Answer[]): void {
    const requests = this.#news?.requests;
    if (!requests) return;
    for (const { request, outcome } of answers) {
      // A request with no reply yet went to the leader, unless its outcome is null: then it is blocked, as in BLPOP.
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
