/** Keeps the latest log lines of each node, also after its death. */

import { Listeners } from '../../../core/base/index.ts';
import { linesKeptMax, type NodeId } from '../../../core/control/index.ts';

export class NodeLines {
  readonly #kept = new Map<NodeId, string[]>();
  readonly #listeners = new Listeners<[NodeId, readonly string[]]>();

  add(id: NodeId, lines: readonly string[]): void {
    const kept = [...(this.#kept.get(id) ?? []), ...lines];
    this.#kept.set(id, kept.slice(-linesKeptMax));
    this.#listeners.emit(id, lines);
  }

  of(id: NodeId): readonly string[] {
    return this.#kept.get(id) ?? [];
  }

  forget(id: NodeId): void {
    this.#kept.delete(id);
  }

  /** Calls `listener` with the new lines of a node. Returns a function that unsubscribes. */
  onLines(id: NodeId, listener: (lines: readonly string[]) => void): () => void {
    return this.#listeners.subscribe((node, lines) => {
      if (node === id) listener(lines);
    });
  }
}
