/** Reports a node's client requests and a few of its keys for display. It does no work unless a UI is watching. */

import type { FromNode } from '../../../core/control/index.ts';
import type { Answer, Replica, Request } from '../../../core/replica/index.ts';
import { ClientNews } from '../../../core/telemetry/index.ts';
import { eventNowMs } from '../real-time.ts';

/** Requests are ordered by timestamp. This increment keeps the timestamps distinct within one clock tick. */
const orderStepMs = 0.001;

export class ClientWatch {
  readonly #post: (message: FromNode) => void;
  readonly #replica: Replica;
  readonly #hideValues: boolean;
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
      this.report();
    } else {
      // Clear the reported requests and keys, so that the next UI to attach does not show stale ones.
      this.#post({ type: 'clientSide', change: { requests: null, store: null } });
    }
  }

  stop(): void {
    this.#news = null;
  }

  /** Records a request for display. An idle node reports it at once, so it is shown even if a kill follows. */
  requestSubmitted(request: Request): void {
    if (!this.#news) return;
    this.#news.requests.add(request);
    if (this.#isQuiet) this.report();
  }

  /** Records how client requests ended, for display. Must be called after the clients have been answered. */
  requestsAnswered(answers: readonly Answer[]): void {
    const requests = this.#news?.requests;
    if (!requests) return;
    for (const { request, outcome } of answers) {
      // If the client has no reply yet, the request was forwarded to the leader. The exception is a nil outcome, which
      // means that the command is blocked waiting for data, as in BLPOP.
      const isForwarded = 'reply' in request && request.reply === null && outcome.type !== 'null';
      requests.end(request, isForwarded ? { type: 'forwarded' } : outcome);
    }
  }

  #takeOrder(): number {
    this.#lastOrder = Math.max(eventNowMs(), this.#lastOrder + orderStepMs);
    return this.#lastOrder;
  }

  report(): void {
    const change = this.#news?.take();
    this.#isQuiet = !change?.requests;
    if (change) this.#post({ type: 'clientSide', change });
  }
}
