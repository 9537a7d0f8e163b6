/** Asks the nodes what happened to the entry whose story is open, and again while it may go on. */

import { toErrorData } from '../../../core/base/index.js';
import type { Biography, ClusterHandle } from '../../../core/control/index.js';

const askEveryMs = 1000;

export class HistoryReader {
  readonly #ask: ClusterHandle['ask'];
  readonly #onTold: (biography: Biography) => void;
  #index: number | null = null;
  #timer: NodeJS.Timeout | null = null;

  constructor(ask: ClusterHandle['ask'], onTold: (biography: Biography) => void) {
    this.#ask = ask;
    this.#onTold = onTold;
  }

  /** Tells about the entry at this index, at once and then every second. Null stops that. */
  tell(index: number | null): void {
    if (index === this.#index) return;
    this.#index = index;
    if (this.#timer) clearTimeout(this.#timer);
    if (index !== null) void this.#askAbout(index);
  }

  async #askAbout(index: number): Promise<void> {
    const biography = await this.#entryHistoryOf(index);
    if (index !== this.#index) return;
    this.#onTold(biography);
    this.#timer = setTimeout(() => void this.#askAbout(index), askEveryMs).unref();
  }

  async #entryHistoryOf(index: number): Promise<Biography> {
    try {
      return await this.#ask({ type: 'why', index, node: null });
    } catch (error) {
      return { index, entries: [], note: toErrorData(error).message };
    }
  }
}
