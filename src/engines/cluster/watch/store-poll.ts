/** Polls each node for a few keys to display in the UIs. Used for nodes that do not report keys on their own. */

import { isDeepStrictEqual } from 'node:util';
import type { KeysAnswer, NodeId, Telemetry } from '../../../core/control/index.ts';
import type { Board } from './board.ts';

const pollEveryMs = 300;
const polledKeysMax = 8;
/** Above this many keys, only a node's key count is shown, because listing even a few keys takes a full scan. */
const storeKeysMax = 1000;

type ListKeys = (node: NodeId, max: number) => Promise<KeysAnswer>;

export class StorePoll {
  readonly #board: Board;
  readonly #listKeys: ListKeys;
  readonly #asked = new Set<NodeId>();
  #watcherCount = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(board: Board, listKeys: ListKeys) {
    this.#board = board;
    this.#listKeys = listKeys;
  }

  /** Subscribes to view changes, and polls the nodes' keys meanwhile. Returns a function that unsubscribes. */
  watch(listener: (telemetry: Telemetry) => void): () => void {
    const unsubscribe = this.#board.onTelemetry(listener);
    this.#watcherCount += 1;
    this.#timer ??= setInterval(() => this.#poll(), pollEveryMs).unref();
    let isWatching = true;
    return () => {
      if (!isWatching) return;
      isWatching = false;
      unsubscribe();
      this.#watcherCount -= 1;
      if (this.#watcherCount === 0) this.stop();
    };
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  #poll(): void {
    for (const { id, state, report } of this.#board.view.nodes) {
      if (state !== 'running' || !report || this.#asked.has(id)) continue;
      this.#asked.add(id);
      // Ignore errors: if the node is busy or has just died, the view keeps its previous keys.
      this.#update(id, report.keys)
        .catch(() => {})
        .finally(() => this.#asked.delete(id));
    }
  }

  async #update(id: NodeId, count: number): Promise<void> {
    const store =
      count > storeKeysMax ? { pairs: [], count } : await this.#listKeys(id, polledKeysMax);
    const node = this.#board.node(id);
    if (node?.state === 'running' && !isDeepStrictEqual(node.store, store))
      this.#board.change(id, { store });
  }
}
