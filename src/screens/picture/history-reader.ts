/** Polls the nodes for the history of one log entry, which can grow while a panel shows it. */

import { toErrorData } from '../../core/base/index.ts';
import type { ClusterHandle, EntryHistory } from '../../core/control/index.ts';

const askEveryMs = 1000;

export class HistoryReader {
  readonly #ask: ClusterHandle['ask'];
  readonly #onRead: (result: EntryHistory) => void;
  #index: number | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(ask: ClusterHandle['ask'], onRead: (result: EntryHistory) => void) {
    this.#ask = ask;
    this.#onRead = onRead;
  }

  /** Fetches the history of the entry at `index` now, and then every second. Null stops the polling. */
  watch(index: number | null): void {
    if (index === this.#index) return;
    this.#index = index;
    clearTimeout(this.#timer);
    if (index !== null) void this.#askAbout(index);
  }

  async #askAbout(index: number): Promise<void> {
    const result = await this.#entryHistoryOf(index);
    if (index !== this.#index) return;
    this.#onRead(result);
    // After a move to another entry and back, two questions about this one may have been under way.
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#askAbout(index), askEveryMs);
  }

  async #entryHistoryOf(index: number): Promise<EntryHistory> {
    try {
      return await this.#ask({ type: 'why', index, node: null });
    } catch (error) {
      return { index, entries: [], note: toErrorData(error).message };
    }
  }
}
