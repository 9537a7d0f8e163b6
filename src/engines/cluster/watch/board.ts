/**
 * The board: the current view of a cluster, and the subscriptions to its changes. Everything that
 * the view shows is published here; core/control/view/view.ts folds it in.
 */

import { EventEmitter } from 'node:events';
import { LetoError } from '../../../core/base/index.js';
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
  type Telemetry,
  toClusterEvent,
  withRow,
} from '../../../core/control/index.js';
import { EventSequence } from './event-sequence.js';

/** A smaller change of the system's date is not followed. */
const dateStepMsMin = 50;

/** An event, the number of its place, and its time on the clock of `sharedNowMs`. */
interface PlacedEvent {
  readonly id: NodeId | null;
  readonly event: RawEvent;
  readonly order: number;
  readonly atMs: number;
}

/**
 * The time in milliseconds on a clock that all threads share, finer than `Date.now()`. It begins
 * with the calendar, but a step of the system's date does not move it.
 */
export function sharedNowMs(): number {
  return performance.timeOrigin + performance.now();
}

export class Board implements EngineBoard {
  #view: ClusterView;
  /** What the calendar is ahead of `sharedNowMs`. */
  #calendarDifferenceMs = 0;
  /** The time of the latest event, on the clock of `sharedNowMs`. */
  #latestMs = 0;
  readonly #counters: ClusterCounters;
  readonly #rows: ClusterRows;
  readonly #sequence = new EventSequence<PlacedEvent>((event) => this.#publishEvent(event));
  #isClosing = false;
  readonly #emitter = new EventEmitter<{
    change: [];
    event: [ClusterEvent];
    telemetry: [Telemetry];
  }>();

  /** Only nodes that run in threads of this process share counters and rows with the board. */
  constructor(view: ClusterView, counters = new ClusterCounters(), rows = new ClusterRows()) {
    this.#view = view;
    this.#counters = counters;
    this.#rows = rows;
    this.#emitter.setMaxListeners(0);
  }

  get view(): ClusterView {
    return this.#view;
  }

  nowMs(): number {
    return sharedNowMs();
  }

  node(id: NodeId): NodeView | undefined {
    return this.#view.nodes.find((node) => node.id === id);
  }

  change(id: NodeId, change: Partial<Omit<NodeView, 'id'>>): void {
    this.publish({ type: 'node', id, change });
  }

  /** Publishes a node's report, and with it the latest rows of all nodes, which are newer. */
  report(id: NodeId, report: NodeReport): void {
    this.refreshRows();
    const row = this.#rows.latest(id);
    this.change(id, { report: row ? withRow(report, row) : report });
  }

  /** Publishes the rows that have changed since the last report, as of this instant. */
  refreshRows(): void {
    const rows = this.#rows.takeChanges();
    if (rows.length > 0) this.publish({ type: 'rows', rows });
  }

  /**
   * Publishes an event, unless earlier ones are still missing: then once these are here. `order` is
   * the number that was taken when it happened, and `atMs` its time on the clock of `sharedNowMs`.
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
   * Returns the number for the end of a life that was killed, given the one that was taken just before.
   * The node may have got on for a moment, and its end comes after all that it did.
   */
  endOf(id: NodeId, order: number): number {
    if (!this.#sequence.holds((event) => event.id === id)) return order;
    this.#sequence.skip(order);
    return this.#counters.takeEvents(1);
  }

  /** Must be called when the thread of a node has ended: events that it did not report are lost. */
  threadEnded(): void {
    this.#sequence.threadEnded(this.#counters.latestEvent);
  }

  /** Resolves once all events are published that have been recorded so far. */
  eventsComplete(): Promise<void> {
    return this.#sequence.complete();
  }

  /** Publishes all recorded events at once, whatever is missing between them. */
  flushEvents(): void {
    this.#sequence.flush();
  }

  /** Times never fall from one event to the next, though threads read their clocks at any moment. */
  #publishEvent({ id: node, event: rawEvent, order, atMs }: PlacedEvent): void {
    this.#latestMs = Math.max(this.#latestMs, Math.min(atMs, sharedNowMs()));
    const at = this.dateOf(this.#latestMs);
    const event = toClusterEvent({ at, node, order }, rawEvent);
    this.publish({ type: 'event', event });
    this.#emitter.emit('event', event);
  }

  /** Returns the ISO time of a moment on the clock of `sharedNowMs`. */
  dateOf(atMs: number): string {
    return new Date(this.#toCalendar(atMs)).toISOString();
  }

  /**
   * Translates a time to the calendar. The difference is kept until the system's date is set, since
   * the dates of events would not rise with their times if each was rounded by itself.
   */
  #toCalendar(atMs: number): number {
    const differenceMs = Date.now() - sharedNowMs();
    const isDateSet = Math.abs(differenceMs - this.#calendarDifferenceMs) > dateStepMsMin;
    if (isDateSet) this.#calendarDifferenceMs = differenceMs;
    return atMs + this.#calendarDifferenceMs;
  }

  /** Changes the view, and passes the change on to listeners that keep a view of their own. */
  publish(telemetry: Telemetry): void {
    this.#view = foldTelemetry(this.#view, telemetry);
    this.#emitter.emit('telemetry', telemetry);
    this.#emitter.emit('change');
  }

  /** Returns a function that unsubscribes. */
  onTelemetry(listener: (telemetry: Telemetry) => void): () => void {
    this.#emitter.on('telemetry', listener);
    return () => this.#emitter.off('telemetry', listener);
  }

  /** Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    this.#emitter.on('change', listener);
    return () => this.#emitter.off('change', listener);
  }

  /**
   * Resolves with true at the first change after which `holds` is true, or with false when there
   * is none within `timeoutMs` (real time).
   * @throws {LetoError} LETO_CLUSTER_GONE from the call of `close` on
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

  /** Ends all waits for a change, since the nodes are about to end. */
  close(): void {
    this.#isClosing = true;
    this.#emitter.emit('change');
  }

  /** @throws {LetoError} LETO_CLUSTER_GONE from the call of `close` on */
  checkOpen(): void {
    if (this.#isClosing) throw new LetoError('LETO_CLUSTER_GONE', 'the cluster is closing');
  }

  /** Returns a function that unsubscribes. */
  onEvent(listener: (event: ClusterEvent) => void): () => void {
    this.#emitter.on('event', listener);
    return () => this.#emitter.off('event', listener);
  }
}
