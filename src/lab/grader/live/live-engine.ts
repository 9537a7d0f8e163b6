/** Applies user actions in `lab up`, such as killing a node or cutting a link, to a cluster of a student's nodes. */

import { assert, LetoError, unreachable } from '../../../core/base/index.ts';
import {
  checkTimeStopped,
  faultyLinksWith,
  type Intent,
  type NodeId,
  notHeldError,
  nothingHeldError,
  type Order,
  Planner,
  publishLinks,
  publishSpeed,
  timerError,
} from '../../../core/control/index.ts';
import { heldStep, type LabTask, timeoutStep } from '../../harness/index.ts';
import type { LiveBoard } from './live-board.ts';
import type { LiveRun } from './live-run.ts';

export class LiveEngine {
  readonly #board: LiveBoard;
  readonly #run: LiveRun;
  readonly #planner: Planner;

  constructor(board: LiveBoard, run: LiveRun) {
    this.#board = board;
    this.#run = run;
    this.#planner = new Planner(board);
  }

  /**
   * Performs a user action, such as a kill, and returns the nodes that it named or affected.
   * @throws {LetoError}
   */
  *act(given: Intent): LabTask<readonly NodeId[]> {
    const plan = this.#planner.plan(given);
    for (const order of plan.orders) yield* this.#carryOut(order);
    return this.#planner.complete(plan).nodes;
  }

  *#carryOut(order: Order): LabTask<void> {
    switch (order.type) {
      // A stop is just a kill: the paper's Raft has no leadership transfer, and a node has nothing to flush.
      case 'stop':
        return yield* this.#kill(order.nodes, 'stopped');
      case 'kill':
        return yield* this.#kill(order.nodes, 'killed');
      case 'restart':
        return yield* this.#restart(order.nodes);
      case 'pause':
      case 'resume':
        return this.#setPaused(order.nodes, order.type === 'pause');
      case 'links':
        publishLinks(this.#board, faultyLinksWith(this.#board.view, order.settings));
        return yield* this.#run.setLinks(this.#board.view.links);
      case 'speed':
        return publishSpeed(this.#board, order.factor);
      case 'step':
        return yield* this.#step(order.count);
      case 'timeout':
        yield* this.#run.take(timeoutStep(order.target, this.#run.unpaused, this.#board.view));
        return;
      case 'run':
      case 'lose':
        checkTimeStopped(this.#board.view);
        yield* this.#run.take(heldStep(order.type, order.event, this.#run.unpaused));
        return;
      case 'delay':
        return this.#delay(order.event);
      case 'add':
      case 'promote':
      case 'remove':
      case 'transfer':
      case 'snapshot':
      case 'disk':
      case 'align':
      case 'disarm':
      case 'record':
        return assert(false, 'an engine is only given what it supports', order.type);
      default:
        return unreachable(order);
    }
  }

  *#kill(nodes: readonly NodeId[], end: 'killed' | 'stopped'): LabTask<void> {
    for (const node of nodes) yield* this.#run.take({ type: 'kill', node }, { end });
  }

  *#restart(nodes: readonly NodeId[]): LabTask<void> {
    for (const node of nodes) {
      const [turn] = yield* this.#run.take({ type: 'restart', node });
      if (turn?.fault) throw new LetoError('LETO_NODE_STATE', turn.fault.text);
    }
  }

  #setPaused(nodes: readonly NodeId[], isPaused: boolean): void {
    for (const id of nodes) {
      this.#board.publish({ type: 'node', id, change: { state: isPaused ? 'paused' : 'running' } });
      this.#board.record(id, { type: isPaused ? 'paused' : 'resumed' });
    }
  }

  *#step(count: number): LabTask<void> {
    checkTimeStopped(this.#board.view);
    if (!this.#run.unpaused.nodes.some(({ isRunning }) => isRunning)) throw nothingHeldError();
    if (!(yield* this.#run.step())) throw new LetoError('LETO_NODE_STATE', 'no node has a timer');
    for (let done = 1; done < count; done += 1) yield* this.#run.step();
  }

  #delay(event: string): void {
    checkTimeStopped(this.#board.view);
    const node = this.#board.view.nodes.find(({ id }) => id === event);
    if (node?.state === 'running') throw timerError('delay');
    const message = this.#run.moment.messages.find(({ number }) => String(number) === event);
    if (!message) throw notHeldError(event);
    this.#run.delay(message);
  }
}
