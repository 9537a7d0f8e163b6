/** Fetches and caches the commands of the entries that the log panel shows. */

import type { ClusterHandle, ClusterView } from '../../../core/control/index.js';
import { EntryCommands, type LogGrid } from '../../picture/index.js';

export class LogReader {
  readonly #known = new Map<string, string>();
  readonly #commands: EntryCommands;
  /** The time of the cluster's first event, used to detect that the cluster was replaced. */
  #beganAt: string | null = null;
  #isStopped = false;

  constructor(ask: ClusterHandle['ask'], onRead: (commands: ReadonlyMap<string, string>) => void) {
    this.#commands = new EntryCommands(this.#known, ask, () => onRead(this.#known));
  }

  follow({ events: [first] }: ClusterView, grid: LogGrid | null): void {
    // A lesson may replace the cluster. The new cluster reuses indexes and terms, so clear the cached commands.
    if (first?.order === 1 && first.at !== this.#beganAt) {
      this.#beganAt = first.at;
      this.#known.clear();
    }
    if (!this.#isStopped) this.#commands.follow(grid);
  }

  stop(): void {
    this.#isStopped = true;
    this.#commands.follow(null);
  }
}
