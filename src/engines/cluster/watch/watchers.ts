/**
 * Counts the subscribers, such as UIs, that are watching a cluster. Nodes report the Raft messages they send only while
 * there is at least one, so that an unwatched cluster has no reporting overhead.
 */

import type { NodeId, Telemetry, TrafficReport, WatchLevel } from '../../../core/control/index.ts';
import type { NodeHandle } from '../threads/node-handle.ts';
import type { Board } from './board.ts';

export class Watchers {
  readonly #board: Board;
  readonly #nodes: ReadonlyMap<NodeId, NodeHandle>;
  readonly #counts = { none: 0, changes: 0, heartbeats: 0 };

  constructor(board: Board, nodes: ReadonlyMap<NodeId, NodeHandle>) {
    this.#board = board;
    this.#nodes = nodes;
    board.onEvent(() => this.#wakeNodes());
  }

  get #level(): WatchLevel {
    if (this.#counts.heartbeats > 0) return 'heartbeats';
    return this.#counts.changes > 0 ? 'changes' : 'none';
  }

  /** Makes idle nodes report promptly again. They cannot tell at once that a peer was paused, for example. */
  #wakeNodes(): void {
    if (this.#level !== 'changes') return;
    for (const node of this.#nodes.values())
      if (this.#board.node(node.id)?.state === 'running') this.sendTo(node);
  }

  /** Adds a watcher. Returns a function that removes it. */
  add(listener: (telemetry: Telemetry) => void, level: WatchLevel = 'heartbeats'): () => void {
    const stop = this.#board.onTelemetry(listener);
    this.#changeCount(level, 1);
    let isOver = false;
    return () => {
      if (isOver) return;
      isOver = true;
      stop();
      this.#changeCount(level, -1);
    };
  }

  /** Tells a node to report the Raft messages it sends, if anyone is watching the cluster. */
  sendTo(node: NodeHandle): void {
    if (this.#level !== 'none') node.post({ type: 'watch', level: this.#level });
  }

  handleTraffic(from: NodeId, report: TrafficReport): void {
    if (this.#level !== 'none') this.#board.publish({ type: 'traffic', from, report });
  }

  /** Clears the message rates of a node that is paused or dead. */
  clearTraffic(from: NodeId): void {
    const isShown = this.#board.view.rates.some((rate) => rate.from === from);
    if (!isShown) return;
    const report = { notes: [], sent: [], overMs: 1 };
    this.#board.publish({ type: 'traffic', from, report });
  }

  #changeCount(of: WatchLevel, by: 1 | -1): void {
    const before = this.#level;
    this.#counts[of] += by;
    const level = this.#level;
    if (level === before) return;
    for (const node of this.#nodes.values()) {
      node.post({ type: 'watch', level });
      if (level === 'none') this.clearTraffic(node.id);
    }
  }
}
