/** What watchers of a world are told: its view, and the changes since they last asked. */

import {
  type ClusterView,
  type EngineBoard,
  foldTelemetry,
  type NodeId,
  type NodeView,
  type RawEvent,
  type Telemetry,
  toClusterEvent,
} from '../../core/control/index.js';

/**
 * How many changes wait for a watcher. Then the older half is dropped: who comes so late must begin with
 * the view.
 */
const changesMax = 20_000;

export class WorldBoard implements EngineBoard {
  readonly nowMs: () => number;
  #view: ClusterView;
  #changes: Telemetry[] = [];
  #lastOrder = 0;

  constructor(view: ClusterView, nowMs: () => number) {
    this.nowMs = nowMs;
    this.#view = view;
  }

  get view(): ClusterView {
    return this.#view;
  }

  publish(change: Telemetry): void {
    this.#view = foldTelemetry(this.#view, change);
    this.#changes.push(change);
    if (this.#changes.length > changesMax) this.#changes.splice(0, changesMax / 2);
  }

  change(id: NodeId, change: Partial<Omit<NodeView, 'id'>>): void {
    this.publish({ type: 'node', id, change });
  }

  /** Publishes an event at a time in simulated milliseconds. Null stands for the whole cluster. */
  record(id: NodeId | null, event: RawEvent, atMs = this.nowMs()): void {
    this.#lastOrder += 1;
    const place = { at: dateOf(atMs), node: id, order: this.#lastOrder };
    this.publish({ type: 'event', event: toClusterEvent(place, event) });
  }

  takeChanges(): readonly Telemetry[] {
    const changes = this.#changes;
    this.#changes = [];
    return changes;
  }
}

/** Returns the ISO time of a moment. A world begins at 1970-01-01T00:00:00.000Z. */
export function dateOf(atMs: number): string {
  return new Date(atMs).toISOString();
}
