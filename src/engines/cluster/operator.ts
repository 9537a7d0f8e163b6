/** Hands intents to an engine, shows what was done, and remembers how to undo it. */

import {
  checkSupported,
  type Fault,
  FaultHistory,
  type Intent,
  mayLeaveNodesOpen,
  type NodeId,
  type Undo,
  unknownIntent,
  verbLineOf,
} from '../../core/control/index.js';
import { allDone } from './all-done.js';
import type { ClusterEngine } from './engine.js';
import { sharedNowMs } from './watch/board.js';

export class Operator {
  readonly #engine: ClusterEngine;
  readonly #history = new FaultHistory();

  constructor(engine: ClusterEngine) {
    this.#engine = engine;
  }

  /**
   * Resolves with the nodes that the intent named or affected, and with the fault that it made, or null.
   * @throws {LetoError} as `LocalCluster.dispatch` does
   */
  async dispatch(
    intent: Intent,
  ): Promise<{ readonly nodes: readonly NodeId[]; readonly fault: Fault | null }> {
    const before = this.#engine.board.view;
    checkSupported(before, intent.type);
    // An engine takes these too, but only from the history of faults.
    if (['links', 'disarm'].includes(intent.type)) throw unknownIntent(intent as never);
    const nodes = await this.#carryOut(intent);
    const fault = this.#history.add(intent, before, nodes);
    if (intent.type !== 'undo') {
      this.#showAct(verbLineOf(intent), mayLeaveNodesOpen(intent) ? nodes : []);
    }
    await this.#engine.settle?.();
    return { nodes, fault };
  }

  /** Undoes one fault, whatever was done after it. Does nothing when it has no effect any more. */
  async undo(fault: Fault): Promise<void> {
    const undo = this.#history.take(fault, this.#engine.board.view);
    if (undo) await this.#takeBack(fault.verb, undo);
    await this.#engine.settle?.();
  }

  async #carryOut(intent: Intent): Promise<readonly NodeId[]> {
    if (intent.type !== 'undo') return this.#engine.carryOut(intent);
    const { verb, undo } = this.#history.takeLast(this.#engine.board.view);
    return this.#takeBack(verb, undo);
  }

  async #takeBack(verb: string, undo: Undo): Promise<readonly NodeId[]> {
    const works =
      undo.type === 'intents'
        ? undo.intents.map((intent) => this.#carryOut(intent))
        : [this.#engine.carryOut(undo)];
    const nodes = (await allDone(works)).flat();
    this.#showAct(`undo ${verb}`, nodes);
    return nodes;
  }

  #showAct(verb: string, nodes: readonly NodeId[]): void {
    this.#engine.board.publish({ type: 'act', act: { verb, nodes, atMs: sharedNowMs() } });
  }
}
