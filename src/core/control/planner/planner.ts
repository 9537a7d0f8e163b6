/**
 * Turns an action that a user requests (an intent) into concrete orders for a cluster backend (an engine). It resolves
 * targets such as `leader`, refuses impossible actions and remembers how to undo each fault, alike for all backends.
 *
 * Call `plan`, have the engine carry out the orders, and then call `complete`.
 *
 * The planner returns the orders instead of calling the engine, because real engines work with promises and simulated
 * engines with generators.
 */

import type { NodeId } from '../../raft/index.ts';
import { checkDiskIntent, checkTimeIntent } from '../intents/check-intent.ts';
import { type Intent, unknownIntent } from '../intents/intents.ts';
import { verbLineOf } from '../verbs/write-verb.ts';
import { checkSupported } from '../view/support.ts';
import type { ClusterView } from '../view/view.ts';
import type { EngineBoard } from './engine-board.ts';
import { type Fault, FaultHistory, type Undo } from './fault-history.ts';
import { linkSettingsOf } from './link-changes.ts';
import type { Order } from './order.ts';
import {
  mayLeaveNodesOpen,
  nodesToChange,
  resolveTarget,
  type StateLookup,
  withExactNames,
} from './targets.ts';

export interface IntentPlan {
  /** The action that the user requested, with node names normalized (`N1` becomes `n1`). */
  readonly intent: Intent;
  /** The equivalent command line, for display. */
  readonly verb: string;
  /** The cluster's state before the plan runs, from which an undo restores link and disk settings. */
  readonly before: ClusterView;
  readonly orders: readonly Order[];
  /** The affected nodes. Empty for a membership change, transfer or snapshot, whose nodes are only known later. */
  readonly nodes: readonly NodeId[];
}

export class Planner {
  readonly #board: EngineBoard;
  readonly #stateOf: StateLookup | undefined;
  readonly #history = new FaultHistory();

  constructor(board: EngineBoard, stateOf?: StateLookup) {
    this.#board = board;
    this.#stateOf = stateOf;
  }

  /** @throws {LetoError} LETO_BAD_OPTION, LETO_NO_SUCH_NODE or LETO_NODE_STATE if the action cannot be done */
  plan(given: Intent): IntentPlan {
    const before = this.#board.view;
    const intent = withExactNames(before, given);
    checkSupported(before, intent.type);
    if (intent.type === 'undo') return undoPlan(before, this.#history.takeLast(before));
    return { ...this.#ordersFor(before, intent), intent, verb: verbLineOf(intent), before };
  }

  /** Plans to undo a given fault, even if it is not the latest. Returns null if the fault is no longer in effect. */
  planUndo(fault: Fault): IntentPlan | null {
    const undo = this.#history.take(fault, this.#board.view);
    return undo && undoPlan(this.#board.view, undo);
  }

  /**
   * Tells the UIs that a planned action was carried out, and remembers any fault that it injected, for undo. `members`
   * are the nodes affected by a membership change, leader transfer or snapshot, known only once it has run.
   */
  complete(
    plan: IntentPlan,
    members: readonly NodeId[] = [],
  ): { readonly nodes: readonly NodeId[]; readonly fault: Fault | null } {
    const { intent, verb, before, orders } = plan;
    const nodes = [...plan.nodes, ...members];
    const fault = intent.type === 'undo' ? null : this.#history.add(verb, orders, before);
    const act = { verb, nodes: mayLeaveNodesOpen(intent) ? nodes : [], atMs: this.#board.nowMs() };
    this.#board.publish({ type: 'act', act });
    return { nodes, fault };
  }

  #ordersFor(
    view: ClusterView,
    intent: Exclude<Intent, { readonly type: 'undo' }>,
  ): Pick<IntentPlan, 'orders' | 'nodes'> {
    switch (intent.type) {
      case 'kill':
      case 'stop':
      case 'restart':
      case 'pause':
      case 'resume': {
        const nodes = nodesToChange(view, intent, this.#stateOf);
        return { nodes, orders: [{ type: intent.type, nodes }] };
      }
      case 'cut':
      case 'partition':
      case 'heal':
      case 'link':
      case 'isolate': {
        const nodes = intent.type === 'isolate' ? resolveTarget(view, intent) : [];
        return { nodes, orders: [{ type: 'links', settings: linkSettingsOf(view, intent) }] };
      }
      case 'disk': {
        checkDiskIntent(intent);
        const nodes = resolveTarget(view, intent);
        return {
          nodes,
          orders: nodes.map((node) => ({ type: 'disk', node, fault: intent.fault })),
        };
      }
      case 'timeout':
        return { nodes: resolveTarget(view, intent), orders: [intent] };
      case 'speed':
      case 'step':
        checkTimeIntent(intent);
        return { nodes: [], orders: [intent] };
      case 'align':
      case 'run':
      case 'lose':
      case 'delay':
      case 'add':
      case 'promote':
      case 'remove':
      case 'transfer':
      case 'snapshot':
      case 'record':
        return { nodes: [], orders: [intent] };
      default:
        throw unknownIntent(intent);
    }
  }
}

function undoPlan(before: ClusterView, { verb, orders }: Undo): IntentPlan {
  const nodes = orders.flatMap((order) => {
    if (order.type === 'disk') return [order.node];
    return 'nodes' in order ? order.nodes : [];
  });
  return { intent: { type: 'undo' }, verb: `undo ${verb}`, before, orders, nodes };
}
