/**
 * Routes the nodes' lifecycle events and messages to the supervisor's components. Replies to requests are handled
 * earlier, in threads/incarnation.ts.
 */

import { unreachable } from '../../../core/base/index.ts';
import {
  describeEvent,
  type FromNode,
  isReady,
  type LifecycleEvent,
  type NodeId,
  type NodePorts,
  type TransportKind,
} from '../../../core/control/index.ts';
import type { Death } from '../threads/incarnation.ts';
import { linkByChannels, shareAddresses } from '../threads/mesh.ts';
import type { NodeHandle, NodeLifecycleHandlers } from '../threads/node-handle.ts';
import type { StepRequests } from '../time/step-requests.ts';
import type { ClusterTime } from '../time/time.ts';
import { type Board, sharedNowMs } from './board.ts';
import type { EntryHistories } from './entry-histories.ts';
import type { NodeLines } from './node-lines.ts';
import type { Watchers } from './watchers.ts';

/** The supervisor's components that receive node events. */
interface Listeners {
  readonly board: Board;
  readonly nodes: ReadonlyMap<NodeId, NodeHandle>;
  readonly transport: TransportKind;
  readonly stepRequests: StepRequests;
  readonly time: ClusterTime;
  readonly watchers: Watchers;
  readonly lines: NodeLines;
  readonly histories: EntryHistories;
}

export class NodeEventRouter implements NodeLifecycleHandlers {
  readonly #listeners: Listeners;

  constructor(listeners: Listeners) {
    this.#listeners = listeners;
    recordReady(listeners.board);
  }

  onIncarnationStart(node: NodeHandle, isFirst: boolean): void {
    const { board, watchers, nodes, transport } = this.#listeners;
    const startedAtMs = sharedNowMs();
    board.change(node.id, { state: 'starting', error: null, startedAtMs, report: null });
    this.record(node.id, { type: isFirst ? 'started' : 'restarted' });
    // Set link faults before connecting the node, so that no message bypasses them.
    node.setLinkFaults(board.view.links);
    watchers.sendTo(node);
    // With TCP, the nodes dial each other.
    if (transport !== 'tcp') linkByChannels(node, nodes.values());
  }

  onMessage(node: NodeHandle, message: FromNode): void {
    const { board, stepRequests, time, watchers, lines, histories } = this.#listeners;
    const { id } = node;
    switch (message.type) {
      case 'running':
        this.#onRunning(node, message);
        break;
      case 'paused':
        board.change(id, { state: 'paused' });
        this.record(id, { type: 'paused' }, message.order);
        this.#dropLiveState(id);
        break;
      case 'resumed':
        board.change(id, { state: 'running' });
        this.record(id, { type: 'resumed' }, message.order);
        break;
      case 'report':
        board.report(id, message.report);
        break;
      case 'stepReport':
        stepRequests.handleReport(id, message.number, message.report);
        break;
      case 'heldChanged':
        void time.refresh();
        break;
      case 'events':
        for (const [at, event] of message.events.entries()) {
          board.record(id, event, message.order + at, message.atMs);
        }
        void histories.publishDropped(node);
        break;
      case 'traffic':
        watchers.handleTraffic(id, message.report);
        break;
      case 'clientSide':
        board.change(id, message.change);
        break;
      case 'lines':
        lines.add(id, message.lines);
        break;
      case 'thread':
      case 'linkFaultsObeyed':
      case 'adminAnswered':
      case 'questionAnswered':
      case 'defaultUserRestored':
      case 'clientsDrained':
      case 'cleared':
      case 'hasUsers':
      case 'ended':
        // These message types were already handled in threads/.
        break;
      default:
        unreachable(message);
    }
  }

  onDeath({ id }: NodeHandle, death: Death): void {
    const reason = death.type === 'crashed' ? death.error.message : null;
    this.#listeners.board.threadEnded();
    this.#listeners.board.change(id, { state: 'dead', error: reason, startedAtMs: null });
    if (death.type === 'killed') {
      this.record(id, { type: 'killed' }, this.#listeners.board.endOf(id, death.order));
    } else if (death.type === 'crashed') {
      this.record(id, { type: 'crashed', reason: { type: 'error', ...death.error } });
    } else {
      this.record(id, death);
    }
    this.#dropLiveState(id);
    void this.#listeners.time.refresh();
  }

  /** Publishes a lifecycle event, such as `killed`, and adds a line about it to the node's log output. */
  record(id: NodeId, lifecycleEvent: LifecycleEvent, order?: number): void {
    const { board, lines } = this.#listeners;
    board.record(id, lifecycleEvent, order);
    lines.add(id, [`${new Date().toISOString()} ${describeEvent(id, lifecycleEvent)}`]);
  }

  #onRunning(node: NodeHandle, { respPort, raftPort, httpPort }: NodePorts): void {
    const { board, nodes } = this.#listeners;
    board.change(node.id, { state: 'running', respPort, raftPort, httpPort });
    shareAddresses(node, nodes.values(), board);
  }

  #dropLiveState(id: NodeId): void {
    this.#listeners.stepRequests.cancel(id);
    this.#listeners.watchers.clearTraffic(id);
  }
}

/** Publishes the `ready` event the first time that all members have applied an entry of the leader's term. */
function recordReady(board: Board): void {
  const stop = board.onChange(() => {
    if (!isReady(board.view)) return;
    stop();
    board.record(null, { type: 'ready' });
  });
}
