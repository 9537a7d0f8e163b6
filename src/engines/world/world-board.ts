/** Holds a simulated cluster's state as the UIs see it, and buffers its changes until `takeChanges` is called. */

import {
  type ClusterView,
  type EngineBoard,
  foldTelemetry,
  type NodeId,
  type NodeView,
  type RawEvent,
  type Telemetry,
  toClusterEvent,
} from '../../core/control/index.ts';

/** The limit on buffered changes. On overflow the older half is dropped, and readers must reload the view. */
const changesMax = 20_000;

export class WorldBoard implements EngineBoard {
  readonly nowMs: () => number;
  #view: ClusterView;
  readonly #changes: Telemetry[] = [];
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

  /** Publishes an event at the current simulated time. `id` is null for cluster-wide events. */
  record(id: NodeId | null, event: RawEvent): void {
    this.#lastOrder += 1;
    const place = { at: dateOf(this.nowMs()), node: id, order: this.#lastOrder };
    this.publish({ type: 'event', event: toClusterEvent(place, event) });
  }

  takeChanges(): readonly Telemetry[] {
    return this.#changes.splice(0);
  }
}

/** Formats a simulated time as an ISO date. Simulated time starts at 1970-01-01T00:00:00.000Z. */
export function dateOf(atMs: number): string {
  return new Date(atMs).toISOString();
}
