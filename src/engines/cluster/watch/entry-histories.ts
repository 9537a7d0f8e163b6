/**
 * Serves the `why` command: collects what each node has recorded about a log index. core/control/why/entry-history.ts
 * merges that into the entry's history.
 */

import {
  type EntryHistory,
  entryHistoryOf,
  type LogEntryView,
  type NodeId,
  nodeEvidenceOf,
  type Question,
  resolveNodeOrLeader,
} from '../../../core/control/index.ts';
import type { NodeHandle } from '../threads/node-handle.ts';
import type { Board } from './board.ts';

/** When a node truncates its log, we publish what happened to at most this many of the dropped entries. */
const droppedHistoriesMax = 10;

export class EntryHistories {
  readonly #board: Board;
  readonly #nodes: ReadonlyMap<NodeId, NodeHandle>;

  /** How many of each node's dropped log entries `publishDropped` has already processed. */
  readonly #seen = new Map<NodeHandle, number>();
  #published: Promise<void> = Promise.resolve();

  constructor(board: Board, nodes: ReadonlyMap<NodeId, NodeHandle>) {
    this.#board = board;
    this.#nodes = nodes;
  }

  /** @throws {LetoError} LETO_NO_SUCH_NODE if `node` is unknown, or is `leader` while the cluster has no leader */
  async historyOf({
    index,
    node,
  }: Extract<Question, { readonly type: 'why' }>): Promise<EntryHistory> {
    const { view } = this.#board;
    const named = node && resolveNodeOrLeader(view, node);
    const asked = [...this.#nodes.values()].filter(({ id }) => named === null || id === named);
    const entries = await Promise.all(asked.map((one) => logEntryAt(one, index)));
    const accounts = asked.flatMap(({ id, ledger }, at) => {
      const nodeView = this.#board.node(id);
      return nodeView
        ? [nodeEvidenceOf(nodeView, index, ledger.read(index), entries[at] ?? null)]
        : [];
    });
    return entryHistoryOf(index, accounts, (atMs) => this.#board.dateOf(atMs));
  }

  /**
   * Must be called when a node may have truncated its log. Publishes what happened to the first few dropped entries
   * (who proposed and stored each, and why it was dropped), so that recordings of the cluster include it.
   */
  publishDropped(node: NodeHandle): Promise<void> {
    const { ledger } = node;
    const seen = this.#seen.get(node) ?? 0;
    const count = Math.min(ledger.droppedCount - seen, droppedHistoriesMax);
    this.#seen.set(node, ledger.droppedCount);
    const indexes = Array.from({ length: count }, (_, at) => ledger.droppedIndex(seen + at));
    this.#published = this.#published.then(async () => {
      for (const index of indexes) {
        const history = await this.historyOf({ type: 'why', index, node: null });
        this.#board.publish({ type: 'dropped', biography: history });
      }
    });
    return this.#published;
  }
}

/** Resolves with null when the log has no such entry, or the node does not answer. */
async function logEntryAt(node: NodeHandle, index: number): Promise<LogEntryView | null> {
  try {
    const answer = await node.ask({ type: 'log', node: node.id, from: index, to: index });
    return 'entries' in answer ? (answer.entries[0] ?? null) : null;
  } catch {
    return null;
  }
}
