/**
 * Requests to nodes while time is stopped. Each makes a node handle one event, such as a pending message or timer, or
 * only asks for its state. stepper.ts and alignment.ts choose the events and their order.
 */

import type { ForcedEvent, HeldEvent, NodeId, StepReport } from '../../../core/control/index.ts';
import type { NodeHandle } from '../threads/node-handle.ts';
import { PendingRequests } from '../threads/pending-requests.ts';
import type { Board } from '../watch/board.ts';

/** The role, term, pending messages and next timer of each running node, while time is stopped. */
export type StepReportById = ReadonlyMap<NodeId, StepReport>;

export class StepRequests {
  readonly #board: Board;
  readonly #nodes: ReadonlyMap<NodeId, NodeHandle>;
  readonly #pending = new Map<NodeId, PendingRequests<StepReport>>();

  constructor(board: Board, nodes: ReadonlyMap<NodeId, NodeHandle>) {
    this.#board = board;
    this.#nodes = nodes;
  }

  /**
   * Makes a node handle `event`, such as a timer, while time is stopped; a null event only reads its state. Resolves
   * with the node's state once all resulting work is done, or with null if the node is not running.
   */
  force(id: NodeId, event: ForcedEvent | null): Promise<StepReport | null> {
    const node = this.#nodes.get(id);
    if (!node || node.isPaused || this.#board.node(id)?.state !== 'running') {
      return Promise.resolve(null);
    }
    const requests = this.#pending.getOrInsertComputed(id, () => new PendingRequests());
    return requests.send((number) => node.post({ type: 'forceEvent', number, event }));
  }

  /** Asks all running nodes for their role, term, pending messages and next timer. */
  async reportAll(): Promise<StepReportById> {
    const ids = [...this.#nodes.keys()];
    const reports = await Promise.all(ids.map((id) => this.force(id, null)));
    return new Map(
      ids.flatMap((id, at) => {
        const report = reports[at];
        return report ? [[id, report] as const] : [];
      }),
    );
  }

  handleReport(id: NodeId, number: number, report: StepReport): void {
    this.#pending.get(id)?.settle(number, report);
  }

  /** Answers the requests to a dead or paused node with null. */
  cancel(lost: NodeId): void {
    this.#pending.get(lost)?.end();
  }
}

/** A pending message or timer that a single step can release while time is stopped. */
export type HeldStep =
  | Extract<HeldEvent, { readonly type: 'message' }>
  | { readonly type: 'timer'; readonly node: NodeId; readonly atMs: number };

/** Lists the pending events: first messages in arrival order, then timers by due time. */
export function heldStepsIn(reports: StepReportById): HeldStep[] {
  const messages = [...reports]
    .flatMap(([node, { held }]) => held.map((one) => ({ type: 'message' as const, node, ...one })))
    .sort((a, b) => a.number - b.number);
  const timers = [...reports]
    .map(([node, { nextTimerAtMs }]) => ({ type: 'timer' as const, node, atMs: nextTimerAtMs }))
    .sort((a, b) => a.atMs - b.atMs);
  return [...messages, ...timers];
}

/** Returns a pending message or timer as the view shows it. `nowMs` is the cluster's virtual time. */
export function toHeldEvent(step: HeldStep, nowMs: number): HeldEvent {
  if (step.type === 'message') return step;
  return { type: 'timer', node: step.node, inMs: Math.ceil(Math.max(0, step.atMs - nowMs)) };
}
