/**
 * Executes user actions on a simulated cluster. An action that needs the leader completes as simulated time advances,
 * and reports failure as an event. Actions that control time are in world-time.ts.
 */

import { badOption, LetoError, unreachable } from '../../core/base/index.ts';
import {
  type AdminCommand,
  diskEvent,
  faultyLinksWith,
  firstFreeId,
  type Intent,
  type IntentPlan,
  type MemberIntent,
  type NodeId,
  type NodeIntent,
  nodeId,
  noLeaderError,
  type Order,
  Planner,
  publishDisk,
  publishLinks,
  publishRemoval,
  publishSpeed,
  resolveTarget,
} from '../../core/control/index.ts';
import type { MemberChanges } from './member-changes.ts';
import { noMembers } from './virtual-node.ts';
import type { Work } from './work.ts';
import type { WorldBoard } from './world-board.ts';
import type { WorldCluster } from './world-cluster.ts';
import { WorldNode } from './world-node.ts';
import type { WorldTime } from './world-time.ts';
import { viewOfNode, type WorldWatch } from './world-watch.ts';

export interface WorldParts {
  readonly cluster: WorldCluster;
  readonly board: WorldBoard;
  readonly watch: WorldWatch;
  readonly time: WorldTime;
  readonly changes: MemberChanges;
}

export class WorldEngine {
  readonly #parts: WorldParts;
  readonly #planner: Planner;
  /** The nodes that were removed, with their disks. */
  readonly #former = new Map<NodeId, WorldNode>();

  constructor(parts: WorldParts) {
    this.#parts = parts;
    this.#planner = new Planner(parts.board);
  }

  /**
   * Executes a user action, and returns the affected nodes and the action normalized for replay. Only the action `step`
   * (single-stepping) yields.
   * @throws {LetoError} when the action is refused
   */
  *act(given: Intent): Work<Pick<IntentPlan, 'intent' | 'nodes'>, number> {
    const { watch, time } = this.#parts;
    watch.refresh();
    const plan = this.#planner.plan(given);
    const members: NodeId[] = [];
    for (const order of plan.orders) members.push(...(yield* this.#carryOut(order)));
    watch.refresh();
    const { nodes } = this.#planner.complete(plan, members);
    time.maybeExpireTimers();
    return { intent: plan.intent, nodes };
  }

  *#carryOut(order: Order): Work<readonly NodeId[], number> {
    const { board, cluster, time } = this.#parts;
    switch (order.type) {
      case 'add':
      case 'promote':
      case 'remove':
      case 'transfer':
      case 'snapshot':
        return this.#changeMembers(order);
      case 'kill':
      case 'stop':
      case 'restart':
      case 'pause':
      case 'resume':
        for (const id of order.nodes) this.#changeRunState(order.type, this.#node(id));
        break;
      case 'links':
        publishLinks(board, faultyLinksWith(board.view, order.settings));
        cluster.links.setFaults(board.view.links);
        break;
      case 'disk':
        board.record(order.node, diskEvent(order));
        publishDisk(board, order);
        cluster.setDiskFault(this.#node(order.node), order.fault);
        break;
      case 'speed':
        publishSpeed(board, order.factor);
        break;
      case 'step':
        yield* time.step(order.count);
        break;
      case 'align':
        time.align();
        break;
      case 'timeout':
        time.expireTimer(nodeId(order.target));
        break;
      case 'run':
      case 'lose':
      case 'delay':
        time.actOnHeld(order);
        break;
      case 'disarm':
        time.trigger.disarm();
        break;
      case 'record':
        throw badOption(
          'a simulated run needs no recording: its recipe, or a link to it, makes it again',
        );
      default:
        return unreachable(order);
    }
    return [];
  }

  #changeRunState(type: NodeIntent['type'], node: WorldNode): void {
    const { cluster, board, watch } = this.#parts;
    switch (type) {
      case 'kill':
        watch.incarnationEnds(node, 'killed', null);
        node.losePower();
        break;
      case 'stop':
        this.#stop(node);
        break;
      case 'restart':
        watch.incarnationBegins(node, false);
        break;
      case 'pause':
        cluster.pause(node);
        board.change(node.id, { state: 'paused' });
        board.record(node.id, { type: 'paused' });
        break;
      case 'resume':
        board.change(node.id, { state: 'running' });
        board.record(node.id, { type: 'resumed' });
        cluster.resume(node);
        break;
      default:
        unreachable(type);
    }
  }

  /** Stops a node gracefully. A leader transfers its leadership first (dissertation 3.10). */
  #stop(node: WorldNode): void {
    const { changes, cluster, watch } = this.#parts;
    const { incarnation, replica } = node;
    const target = replica && cluster.settings.behaviour.transferTarget(replica.raftState);
    const end = () => {
      if (node.incarnation === incarnation) watch.incarnationEnds(node, 'stopped', null);
    };
    if (node.state === 'running' && replica?.raftState.leadership && target) {
      changes.add({ type: 'transfer', target }, end);
    } else end();
  }

  #changeMembers(intent: MemberIntent): readonly NodeId[] {
    const { cluster, board } = this.#parts;
    if (intent.type !== 'snapshot' && !cluster.leader) throw noLeaderError(board.view);
    const force = 'force' in intent && intent.force === true;
    if (intent.type === 'add') return [this.#add(intent.learner, force)];
    const ids = resolveTarget(board.view, intent);
    const { type } = intent;
    for (const id of ids) {
      switch (type) {
        case 'snapshot':
          cluster.deliver(this.#node(id), { type: 'admin', request: { command: { type } } });
          break;
        case 'remove':
        case 'promote':
          this.#submit({ type, id, force }, id);
          break;
        case 'transfer':
          this.#submit({ type, target: id }, id);
          break;
        default:
          unreachable(type);
      }
    }
    return ids;
  }

  #submit(command: AdminCommand, id: NodeId): void {
    const { board, changes } = this.#parts;
    changes.add(command, (error) => {
      if (!error && command.type === 'remove') this.#remove(id);
      if (!error) return;
      board.record(id, { type: 'warned', reason: { type: 'warning', message: error.message } });
      const mayStillJoin = command.type !== 'remove' && error.code === 'LETO_TIMED_OUT';
      if (!mayStillJoin) changes.onDeparture.set(id, () => this.#remove(id));
    });
  }

  /** Adds a node under the first free id. A node that was removed rejoins with its old disk (dissertation 3.8). */
  #add(isLearner: boolean, force: boolean): NodeId {
    const { cluster, board, watch } = this.#parts;
    const id = firstFreeId((one) => !cluster.nodes.has(one));
    const index = Number(id.slice(1)) - 1;
    const node = this.#former.get(id) ?? new WorldNode(index, noMembers, cluster.settings.seed);
    cluster.nodes.set(id, node);
    board.publish({ type: 'nodeAdded', node: viewOfNode(id) });
    watch.incarnationBegins(node, true);
    this.#submit({ type: isLearner ? 'addLearner' : 'addVoter', id, force }, id);
    return id;
  }

  /** Takes a removed member out of the simulation, keeping its disk. Idempotent, as removal may be requested twice. */
  #remove(id: NodeId): void {
    const { cluster, board, watch, changes } = this.#parts;
    changes.onDeparture.delete(id);
    const node = cluster.nodes.get(id);
    if (!node) return;
    if (node.state !== 'dead') watch.incarnationEnds(node, 'stopped', null);
    cluster.nodes.delete(id);
    this.#former.set(id, node);
    node.diskFault = { type: 'ok' };
    publishRemoval(board, id);
    cluster.links.setFaults(board.view.links);
  }

  #node(id: NodeId): WorldNode {
    const node = this.#parts.cluster.nodes.get(id);
    if (!node) throw new LetoError('LETO_NO_SUCH_NODE', `there is no node ${id}`);
    return node;
  }
}
