/** Publishes the telemetry of a simulated cluster: events as they happen, and node state whenever the view is read. */

import type { ErrorData } from '../../core/base/index.ts';
import {
  ClusterRows,
  type EntryHistory,
  entryHistoryOf,
  type HeldEvent,
  heldShownMax,
  isReady,
  type NodeId,
  type NodeView,
  newNodeView,
  nodeEvidenceOf,
} from '../../core/control/index.ts';
import type { Effects } from '../../core/replica/index.ts';
import { readLog, toMessageNote } from '../../core/telemetry/index.ts';
import { IncarnationTelemetry } from './incarnation-telemetry.ts';
import { dateOf, type WorldBoard } from './world-board.ts';
import type { WorldCluster } from './world-cluster.ts';
import type { WorldNode } from './world-node.ts';

/** The minimum interval between reports of Raft messages to the UI, in simulated ms divided by the playback speed. */
const trafficMsMin = 100;
/** When a node truncates its log, we publish what happened to at most this many of the dropped entries. */
const droppedHistoriesMax = 10;

/** The host name shown for every simulated node. */
const host = 'world';

/** Returns the initial view of a node that has not started yet. */
export function viewOfNode(id: NodeId): NodeView {
  return newNodeView(id, host, '');
}

export class WorldWatch {
  readonly #cluster: WorldCluster;
  readonly #board: WorldBoard;
  readonly #rows = new ClusterRows();
  /** The time that has passed for the viewer: simulated time divided by the speed. */
  #watchedMs = 0;
  #trafficAtMs = 0;
  #lastRequestOrder = 0;
  #wasReady = false;
  #heldText = '[]';
  /** True while the viewer holds the world still, whatever its speed. */
  looksStopped = false;

  constructor(cluster: WorldCluster, board: WorldBoard) {
    this.#cluster = cluster;
    this.#board = board;
  }

  get #isStopped(): boolean {
    return this.looksStopped || this.#board.view.speed === 0;
  }

  timePasses(watchedMs: number): void {
    this.#watchedMs += watchedMs;
  }

  incarnationBegins(node: WorldNode, isFirst: boolean): void {
    const { nowMs } = this.#cluster;
    const replica = this.#cluster.begin(node);
    const clock = () => this.#cluster.nowMs;
    const takeOrder = () => ++this.#lastRequestOrder;
    node.telemetry = new IncarnationTelemetry(
      node.ledger,
      replica,
      this.#rows,
      clock,
      this.#watchedMs,
      takeOrder,
    );
    const incarnation = { state: 'running', error: null, startedAtMs: nowMs } as const;
    this.#board.change(node.id, { ...incarnation, report: node.telemetry.takeReport(0) });
    this.#board.record(node.id, { type: isFirst ? 'started' : 'restarted' });
  }

  /** Terminates a simulated node and reports it as dead. `error` is null unless the node crashed. */
  incarnationEnds(node: WorldNode, type: 'killed' | 'stopped', error: ErrorData | null): void {
    const { nowMs } = this.#cluster;
    this.refresh();
    node.ledger.mark('ended', 0, 0, nowMs);
    this.#cluster.end(node);
    const message = error?.message ?? null;
    this.#board.change(node.id, { state: 'dead', error: message, startedAtMs: null });
    if (error)
      this.#board.record(node.id, { type: 'crashed', reason: { type: 'error', ...error } });
    else this.#board.record(node.id, { type });
  }

  /** Publishes the Raft events in `effects`. Call it before performing the sends and disk writes in `effects`. */
  turnTaken(node: WorldNode, effects: Effects): void {
    for (const event of node.telemetry?.turnTaken(effects) ?? []) {
      this.#board.record(node.id, event);
    }
    for (const { index } of effects.dropped.slice(0, droppedHistoriesMax)) {
      this.#board.publish({ type: 'dropped', biography: this.historyOf(index, null) });
    }
    if (!this.#wasReady) this.#maybeRecordReady();
  }

  #maybeRecordReady(): void {
    const raft = this.#cluster.leader?.replica?.raftState;
    if (!raft?.leadership || raft.commitIndex < raft.leadership.noopIndex) return;
    this.refresh();
    if (!isReady(this.#board.view)) return;
    this.#wasReady = true;
    this.#board.record(null, { type: 'ready' });
  }

  /** Returns the history of a log index, merged from all nodes, or from the node `only` if given. */
  historyOf(index: number, only: NodeId | null): EntryHistory {
    const asked = [...this.#cluster.nodes.values()].filter(
      ({ id }) => only === null || id === only,
    );
    const accounts = asked.map(({ id, ledger, replica, telemetry }) => {
      const known = this.#board.view.nodes.find((node) => node.id === id);
      const report = telemetry?.report(0) ?? known?.report ?? null;
      const question = { type: 'log', node: id, from: index, to: index } as const;
      const [entry = null] = replica ? readLog(replica, question, false).entries : [];
      return nodeEvidenceOf({ id, host, report }, index, ledger.read(index), entry);
    });
    return entryHistoryOf(index, accounts, dateOf);
  }

  /** Publishes the current node states, message traffic and, while time is stopped, the pending events. */
  refresh(): void {
    const alive = [...this.#cluster.nodes.values()].filter(({ telemetry }) => telemetry !== null);
    for (const { telemetry } of alive) telemetry?.writeRow();
    const rows = this.#rows.takeChanges();
    if (rows.length > 0) this.#board.publish({ type: 'rows', rows });
    for (const { id, telemetry, openRequests } of alive) {
      const report = telemetry?.takeReport(openRequests.size, this.#isStopped);
      if (report) this.#board.change(id, { report });
      const clientSide = telemetry?.clientNews.take();
      if (clientSide) this.#board.change(id, clientSide);
    }
    if (this.#watchedMs >= this.#trafficAtMs + trafficMsMin) this.#refreshTraffic(alive);
    else if (this.#isStopped) this.#refreshSteppedTraffic(alive);
    this.#refreshHeld();
  }

  #refreshTraffic(alive: readonly WorldNode[]): void {
    this.#trafficAtMs = this.#watchedMs;
    for (const { id, telemetry } of alive) {
      const report = telemetry?.sent.takeReport(this.#watchedMs);
      if (report) this.#board.publish({ type: 'traffic', from: id, report });
    }
  }

  /**
   * Reports new Raft messages to the UI immediately while the user is single-stepping. The periodic reports stop along
   * with the clock, so the user would otherwise not see that a message was lost.
   */
  #refreshSteppedTraffic(alive: readonly WorldNode[]): void {
    if (!alive.some(({ telemetry }) => telemetry?.sent.hasUnreported)) return;
    this.#watchedMs += trafficMsMin;
    this.#refreshTraffic(alive);
  }

  #refreshHeld(): void {
    const held = this.#isStopped ? this.#heldEvents() : [];
    const text = JSON.stringify(held);
    if (text === this.#heldText) return;
    this.#heldText = text;
    this.#board.publish({ type: 'held', held });
  }

  /** Returns the pending messages and timers, in the order in which single-stepping would run them. */
  #heldEvents(): readonly HeldEvent[] {
    const { nowMs, arriving, running } = this.#cluster;
    const due: { readonly atMs: number; readonly event: HeldEvent }[] = [];
    for (const { number, message, dueAtMs: atMs } of arriving) {
      const note = toMessageNote(message, false);
      due.push({ atMs, event: { type: 'message', node: message.to, number, message: note } });
    }
    for (const node of running) {
      const atMs = this.#cluster.timerAtMs(node);
      const inMs = Math.ceil(Math.max(0, atMs - nowMs));
      due.push({ atMs, event: { type: 'timer', node: node.id, inMs } });
    }
    const sorted = due.sort((a, b) => a.atMs - b.atMs);
    return sorted.slice(0, heldShownMax).map(({ event }) => event);
  }
}
