/** Publishes the state and events of `lab up` to the UIs. Timestamps use the wall clock, as in a real cluster. */

import { shortened, withVisibleControls } from '../../../core/base/index.ts';
import {
  type ClusterView,
  type EngineBoard,
  type HeldEvent,
  type NodeId,
  type RawEvent,
  type Telemetry,
  toClusterEvent,
} from '../../../core/control/index.ts';
import { type LabTurn, LabWatcher, labSupport, type StepRecord } from '../../harness/index.ts';

interface BoardOptions {
  readonly cluster: string;
  /** Returns the wall-clock time, like `Date.now`. */
  readonly dateMs: () => number;
  readonly onChange: (change: Telemetry) => void;
  /** Called with the lines that a node has written to stderr. */
  readonly onLines: (node: string, lines: readonly string[]) => void;
}

const printedCharsMax = 120;

export class LiveBoard implements EngineBoard {
  readonly #options: BoardOptions;
  readonly watcher: LabWatcher;

  constructor(options: BoardOptions) {
    this.#options = options;
    this.watcher = new LabWatcher(options.cluster, labSupport.live, options.dateMs);
  }

  get view(): ClusterView {
    return this.watcher.view;
  }

  publish(change: Telemetry): void {
    this.watcher.apply(change);
    this.#options.onChange(change);
  }

  record(node: NodeId | null, event: RawEvent): void {
    this.publish({ type: 'event', event: toClusterEvent(this.watcher.placeOf(node, 0), event) });
  }

  /** Publishes a simulation step's changes to the UIs. `end` says how to label a node that the step terminated. */
  see(record: StepRecord, end?: 'killed' | 'stopped'): void {
    const turns = record.turns.map((turn) => this.#withDatedLines(turn));
    for (const change of this.watcher.see({ ...record, turns }, end)) {
      this.#options.onChange(change);
    }
    for (const { after, stderr } of turns.filter((turn) => turn.stderr !== '')) {
      const { lines } = this.watcher.answer({ type: 'lines', node: after.id });
      this.#options.onLines(after.id, lines.slice(-stderr.split('\n').length));
    }
    this.#adviseOnTimers(record);
  }

  nowMs(): number {
    return this.#options.dateMs();
  }

  showHeld(held: readonly HeldEvent[]): void {
    if (JSON.stringify(held) !== JSON.stringify(this.view.held))
      this.publish({ type: 'held', held });
  }

  /** Reports a violation of Raft's guarantees. The UI keeps showing the first one, which causes the later ones. */
  showHarm(harm: string): void {
    if (this.view.faults.harm === undefined) this.publish({ type: 'faults', change: { harm } });
    this.record(null, { type: 'warned', reason: { type: 'warning', message: harm } });
  }

  /** Explains why nothing happens while no node has a timer. What a starter prints says where to begin. */
  #adviseOnTimers({ turns, after }: StepRecord): void {
    const turn = turns.at(-1);
    if (!turn || turn.fault) return;
    if (after.nodes.some(({ timerDueMs }) => timerDueMs !== null)) {
      if (this.view.faults.advice) this.publish({ type: 'faults', change: { advice: null } });
    } else if (!this.view.faults.advice) {
      const line = shortened(turn.stderr.trim().split(/\r?\n/, 1)[0] ?? '', printedCharsMax);
      const hint = line ? `Your program says: ${line}` : 'Set it when a node starts.';
      const advice = withVisibleControls(`No node has set its election timer. ${hint}`);
      this.publish({ type: 'faults', change: { advice } });
      this.record(null, { type: 'warned', reason: { type: 'warning', message: advice } });
    }
  }

  /** Prefixes each stderr line with a timestamp, which the `logs` subcommand expects. */
  #withDatedLines(turn: LabTurn): LabTurn {
    if (turn.stderr === '') return turn;
    const at = new Date(this.#options.dateMs()).toISOString();
    const lines = turn.stderr.trimEnd().split('\n');
    return { ...turn, stderr: lines.map((line) => `${at} ${line}`).join('\n') };
  }
}
