/**
 * Holds a cluster's current view, the state that UIs display, and notifies subscribers of changes. An engine publishes
 * every change here; core/control/view/view.ts has the reducer that applies it.
 */

import { LetoError, Listeners } from '../../../core/base/index.ts';
import {
  ClusterCounters,
  type ClusterEvent,
  ClusterRows,
  type ClusterView,
  type EngineBoard,
  foldTelemetry,
  type NodeId,
  type NodeReport,
  type NodeView,
  type RawEvent,
  type RowsMemory,
  type Telemetry,
  toClusterEvent,
  withRow,
} from '../../../core/control/index.ts';
import { EventSequence } from './event-sequence.ts';

/** Event timestamps follow a change of the system clock only if it jumped by more than this. */
const dateStepMsMin = 50;

/** An event with its cluster-wide sequence number (`order`) and its time on the clock of `sharedNowMs`. */
interface PlacedEvent {
  readonly id: NodeId | null;
  readonly event: RawEvent;
  readonly order: number;
  readonly atMs: number;
}

/** A monotonic, high-resolution clock in ms that all threads share. It starts at the Unix time of process start. */
export function sharedNowMs(): number {
  return performance.timeOrigin + performance.now();
}

export class Board implements EngineBoard {
  #view: ClusterView;
  /** How far the wall clock is ahead of `sharedNowMs`. */
  #calendarDifferenceMs = 0;
  #latestMs = 0;
  readonly #counters: ClusterCounters;
  readonly #rows: ClusterRows;
  readonly #sequence = new EventSequence<PlacedEvent>((event) => this.#publishEvent(event));
  #isClosing = false;
  readonly #changes = new Listeners();
  readonly #events = new Listeners<[ClusterEvent]>();
  readonly #telemetry = new Listeners<[Telemetry]>();

  /**
   * `counters` and `rows` are the shared memory in which node threads number their events and publish their Raft state.
   * Omit both if the cluster has no node threads.
   */
  constructor(view: ClusterView, counters = new ClusterCounters(), rows = new ClusterRows()) {
    this.#view = view;
    this.#counters = counters;
    this.#rows = rows;
  }

  get view(): ClusterView {
    return this.#view;
  }

  get isClosing(): boolean {
    return this.#isClosing;
  }

  /** With this, another thread's board reads the nodes' Raft state too. */
  get rowsMemory(): RowsMemory {
    return this.#rows.memory;
  }

  nowMs(): number {
    return sharedNowMs();
  }

  node(id: NodeId): NodeView | undefined {
    return this.#view.nodes.find((node) => node.id === id);
  }

  /** Returns the RESP address of each node that has ever served clients. */
  addresses(): { readonly id: string; readonly host: string; readonly port: number }[] {
    return this.#view.nodes.flatMap(({ id, host, respPort }) =>
      respPort === null ? [] : [{ id, host, port: respPort }],
    );
  }

  change(id: NodeId, change: Partial<Omit<NodeView, 'id'>>): void {
    this.publish({ type: 'node', id, change });
  }

  /** Call this before anybody copies the view, because no telemetry announces it. */
  showPrimaryPort(primaryPort: number): void {
    this.#view = { ...this.#view, primaryPort };
  }

  /** Publishes a node's status report, updated with the newer Raft state that the node wrote to shared memory. */
  report(id: NodeId, report: NodeReport): void {
    this.refreshRows();
    const row = this.#rows.latest(id);
    this.change(id, { report: row ? withRow(report, row) : report });
  }

  /** Reads the nodes' state from shared memory (one row per node), and publishes what has changed. */
  refreshRows(): void {
    const rows = this.#rows.takeChanges();
    if (rows.length > 0) this.publish({ type: 'rows', rows });
  }

  /**
   * Publishes an event, after all earlier ones have arrived. `order` is the sequence number that was reserved when it
   * happened, and `atMs` its time on the clock of `sharedNowMs`.
   */
  record(
    id: NodeId | null,
    event: RawEvent,
    order: number = this.#counters.takeEvents(1),
    atMs: number = sharedNowMs(),
  ): void {
    this.#sequence.add({ id, event, order, atMs });
  }

  /**
   * Returns the sequence number for a node's `killed` event, which must be its last. That is normally `order`, which
   * was reserved just before the kill. If the node emitted more events before it died, a new number is taken.
   */
  endOf(id: NodeId, order: number): number {
    if (!this.#sequence.holds((event) => event.id === id)) return order;
    this.#sequence.skip(order);
    return this.#counters.takeEvents(1);
  }

  /**
   * Call this when a node's thread ends. Events are published in sequence, and the thread may have taken sequence
   * numbers for events that it never sent. After this call, such gaps delay later events only briefly.
   */
  threadEnded(): void {
    this.#sequence.threadEnded(this.#counters.latestEvent);
  }

  /** Resolves once all events are published that have been recorded so far. */
  eventsComplete(): Promise<void> {
    return this.#sequence.complete();
  }

  /** Publishes all buffered events now, without waiting for gaps in their sequence numbers to be filled. */
  flushEvents(): void {
    this.#sequence.flush();
  }

  /** Publishes an event. If needed, its timestamp is raised to the previous event's, so that time never goes back. */
  #publishEvent({ id: node, event: rawEvent, order, atMs }: PlacedEvent): void {
    this.#latestMs = Math.max(this.#latestMs, Math.min(atMs, sharedNowMs()));
    const at = this.dateOf(this.#latestMs);
    const event = toClusterEvent({ at, node, order }, rawEvent);
    this.publish({ type: 'event', event });
  }

  /** Converts a reading of the monotonic clock (`sharedNowMs`) to an ISO 8601 date and time. */
  dateOf(atMs: number): string {
    return new Date(this.#toCalendar(atMs)).toISOString();
  }

  /**
   * Converts a `sharedNowMs` time to wall-clock time. The offset is cached until the system clock jumps: measuring it
   * for each event would add rounding errors that could put timestamps out of order.
   */
  #toCalendar(atMs: number): number {
    const differenceMs = Date.now() - sharedNowMs();
    const isDateSet = Math.abs(differenceMs - this.#calendarDifferenceMs) > dateStepMsMin;
    if (isDateSet) this.#calendarDifferenceMs = differenceMs;
    return atMs + this.#calendarDifferenceMs;
  }

  /** Applies a change to the view, and forwards it to listeners that keep a copy of the view. */
  publish(telemetry: Telemetry): void {
    this.#view = foldTelemetry(this.#view, telemetry);
    this.#telemetry.emit(telemetry);
    this.#changes.emit();
    if (telemetry.type === 'event') this.#events.emit(telemetry.event);
  }

  readonly onTelemetry = this.#telemetry.subscribe;

  /** Calls `listener` whenever the cluster's state changes. Returns a function that unsubscribes. */
  readonly onChange = this.#changes.subscribe;

  /**
   * Resolves with true at the first change after which `holds()` is true, or with false after `timeoutMs` (real time).
   * @throws {LetoError} LETO_CLUSTER_GONE once `close` has been called
   */
  async untilChange(holds: () => boolean, timeoutMs: number): Promise<boolean> {
    this.checkOpen();
    const hasChanged = await new Promise<boolean>((resolve) => {
      const settle = (result: boolean) => {
        clearTimeout(timer);
        stop();
        resolve(result);
      };
      const timer = setTimeout(() => settle(false), timeoutMs).unref();
      const stop = this.onChange(() => {
        if (this.#isClosing || holds()) settle(true);
      });
    });
    this.checkOpen();
    return hasChanged;
  }

  /** Makes all pending `untilChange` calls fail, because the nodes are about to stop. */
  close(): void {
    this.#isClosing = true;
    this.#changes.emit();
  }

  /** @throws {LetoError} LETO_CLUSTER_GONE once `close` has been called */
  checkOpen(): void {
    if (this.#isClosing) throw new LetoError('LETO_CLUSTER_GONE', 'the cluster is closing');
  }

  readonly onEvent = this.#events.subscribe;
}
