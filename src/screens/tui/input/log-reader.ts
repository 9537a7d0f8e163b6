/** Fetches and caches the commands of the entries that the log panel shows. */

import type { ClusterHandle, ClusterView } from '../../../core/control/index.ts';
import { EntryCommands, type LogGrid } from '../../picture/index.ts';

export class LogReader {
  readonly #newCache: () => EntryCommands;
  #commands: EntryCommands | null = null;
  /** The time of the cluster's first event, used to detect that the cluster was replaced. */
  #beganAt: string | null = null;
  #isStopped = false;

  constructor(ask: ClusterHandle['ask'], onRead: (commands: ReadonlyMap<string, string>) => void) {
    this.#newCache = () => {
      const known = new Map<string, string>();
      onRead(known);
      return new EntryCommands(known, ask, () => onRead(known));
    };
  }

  follow({ events: [first] }: ClusterView, grid: LogGrid | null): void {
    // A lesson's new cluster reuses indexes and terms. It gets its own cache, which no late answer can reach.
    if (first?.order === 1 && first.at !== this.#beganAt) {
      this.#beganAt = first.at;
      this.#commands?.follow(null);
      this.#commands = null;
    }
    this.#commands ??= this.#newCache();
    if (!this.#isStopped) this.#commands.follow(grid);
  }

  stop(): void {
    this.#isStopped = true;
    this.#commands?.follow(null);
  }
}
