/**
 * Does to the nodes of a world what users want, as the supervisor of a real cluster does. What needs the
 * leader goes on while time passes; its failure is then an event. Intents about time are in world-time.ts.
 */

import { LetoError, unreachable } from '../../core/base/index.js';
import {
  type AdminCommand,
  checkDiskIntent,
  type DiskFault,
  type DiskIntent,
  diffLinks,
  disksWith,
  FaultHistory,
  type FaultyLink,
  faultyLinksAfter,
  type Intent,
  type LifeEvent,
  lifeError,
  type MemberIntent,
  mayLeaveNodesOpen,
  type NodeId,
  type NodeIntent,
  nodeId,
  nodesMax,
  noLeaderError,
  resolveTarget,
  type Undo,
  unknownIntent,
  verbLineOf,
} from '../../core/control/index.js';
import { bestTransferTarget } from '../../core/raft/index.js';
import type { Journal } from './journal.js';
import type { MemberChanges } from './member-changes.js';
import { noMembers } from './virtual-node.js';
import { finished, type Work } from './work.js';
import type { WorldCluster } from './world-cluster.js';
import { WorldNode } from './world-node.js';
import type { WorldTime } from './world-time.js';
import { viewOfNode, type WorldWatch } from './world-watch.js';

/** The parts of a world. */
export interface WorldParts {
  readonly seed: number;
  readonly cluster: WorldCluster;
  readonly journal: Journal;
  readonly watch: WorldWatch;
  readonly time: WorldTime;
  readonly changes: MemberChanges;
}

export class WorldOperator {
  readonly #parts: WorldParts;
  readonly #history = new FaultHistory();
  /** The nodes that were removed, with their disks. */
  readonly #former = new Map<NodeId, WorldNode>();

  constructor(parts: WorldParts) {
    this.#parts = parts;
  }

  /** Returns the nodes that the intent named or met. Only `step` pauses. @throws {LetoError} */
  *act(intent: Intent): Work<readonly NodeId[], number> {
    const { journal, watch, time } = this.#parts;
    watch.refresh();
    const before = journal.view;
    const nodes = yield* this.#carryOut(intent);
    watch.refresh();
    this.#history.add(intent, before, nodes);
    if (intent.type !== 'undo') {
      this.#showAct(verbLineOf(intent), mayLeaveNodesOpen(intent) ? nodes : []);
    }
    time.maybeExpireTimers();
    return nodes;
  }

  #showAct(verb: string, nodes: readonly NodeId[]): void {
    const { cluster, journal } = this.#parts;
    journal.publish({ type: 'act', act: { verb, nodes, atMs: cluster.nowMs } });
  }

  *#carryOut(intent: Intent): Work<readonly NodeId[], number> {
    const { journal, time } = this.#parts;
    switch (intent.type) {
      case 'kill':
      case 'stop':
      case 'restart':
      case 'pause':
      case 'resume':
        return this.#changeLives(intent);
      case 'cut':
      case 'partition':
      case 'heal':
      case 'link':
      case 'isolate': {
        const nodes = intent.type === 'isolate' ? resolveTarget(journal.view, intent) : [];
        this.#changeLinks(faultyLinksAfter(journal.view, intent));
        return nodes;
      }
      case 'add':
      case 'promote':
      case 'remove':
      case 'transfer':
      case 'snapshot':
        return this.#changeMembers(intent);
      case 'disk':
        return this.#changeDisks(intent);
      case 'speed':
      case 'step':
      case 'align':
      case 'timeout':
      case 'run':
      case 'lose':
      case 'delay':
        return yield* time.change(intent);
      case 'undo':
        return this.#undoLast();
      case 'record':
        throw new LetoError(
          'LETO_BAD_OPTION',
          'a simulated run needs no recording: its recipe, or a link to it, makes it again',
        );
      default:
        throw unknownIntent(intent);
    }
  }

  #undoLast(): readonly NodeId[] {
    const { verb, undo } = this.#history.takeLast(this.#parts.journal.view);
    const nodes = this.#undo(undo);
    this.#showAct(`undo ${verb}`, nodes);
    return nodes;
  }

  #undo(undo: Undo): readonly NodeId[] {
    if (undo.type === 'links') this.#changeLinks(undo.links);
    if (undo.type === 'disarm') this.#parts.time.disarm();
    return undo.type === 'intents'
      ? undo.intents.flatMap((intent) => finished(this.#carryOut(intent)))
      : [];
  }

  #changeLives({ type, target }: NodeIntent): readonly NodeId[] {
    const met = resolveTarget(this.#parts.journal.view, { type, target }).map((id) =>
      this.#node(id),
    );
    const isFit = ({ id, state }: WorldNode) => lifeError(type, id, state) === null;
    const nodes = target === 'all' ? met.filter(isFit) : met;
    for (const node of nodes) {
      const error = lifeError(type, node.id, node.state);
      if (error) throw error;
      this.#changeLife(type, node);
    }
    return nodes.map(({ id }) => id);
  }

  #changeLife(type: NodeIntent['type'], node: WorldNode): void {
    const { cluster, journal, watch } = this.#parts;
    switch (type) {
      case 'kill':
        watch.lifeEnds(node, 'killed', null);
        node.losePower();
        break;
      case 'stop':
        this.#stop(node);
        break;
      case 'restart':
        watch.lifeBegins(node, false);
        break;
      case 'pause':
        cluster.pause(node);
        journal.change(node.id, { state: 'paused' });
        this.#record(node.id, { type: 'paused' });
        break;
      case 'resume':
        journal.change(node.id, { state: 'running' });
        this.#record(node.id, { type: 'resumed' });
        cluster.resume(node);
        break;
      default:
        unreachable(type);
    }
  }

  /** A leader hands its leadership over first (3.10). */
  #stop(node: WorldNode): void {
    const { changes, watch } = this.#parts;
    const { life, replica } = node;
    const target = replica && bestTransferTarget(replica.raftState);
    const end = () => {
      if (node.life === life) watch.lifeEnds(node, 'stopped', null);
    };
    if (node.state === 'running' && replica?.raftState.leadership && target) {
      changes.add({ type: 'transfer', target }, end);
    } else end();
  }

  #changeLinks(after: readonly FaultyLink[]): void {
    const { cluster, journal } = this.#parts;
    const before = journal.view.links;
    journal.publish({ type: 'links', links: after });
    cluster.links.setFaults(after);
    for (const change of diffLinks(before, after)) {
      this.#record(null, { type: 'linkChanged', ...change });
    }
  }

  #changeDisks(intent: DiskIntent): readonly NodeId[] {
    checkDiskIntent(intent);
    const { fault } = intent;
    const delayMs = fault.type === 'slow' ? fault.delayMs : 0;
    const ids = resolveTarget(this.#parts.journal.view, intent);
    for (const id of ids) {
      this.#node(id).diskFault = fault;
      this.#record(id, { type: 'diskChanged', fault: fault.type, delayMs });
      this.#showDisk(id, fault);
    }
    return ids;
  }

  #showDisk(id: NodeId, fault: DiskFault): void {
    const { journal } = this.#parts;
    const disks = disksWith(journal.view.faults.disks, id, fault);
    journal.publish({ type: 'faults', change: { disks } });
  }

  #changeMembers(intent: MemberIntent): readonly NodeId[] {
    const { cluster, journal } = this.#parts;
    if (intent.type !== 'snapshot' && !cluster.leader) throw noLeaderError(journal.view);
    if (intent.type === 'add') return [this.#add(intent.learner)];
    const ids = resolveTarget(journal.view, intent);
    for (const id of ids) this.#changeMember(intent.type, id);
    return ids;
  }

  #changeMember(type: Exclude<MemberIntent['type'], 'add'>, id: NodeId): void {
    switch (type) {
      case 'snapshot': {
        const request = { command: { type } };
        this.#parts.cluster.deliver(this.#node(id), { type: 'admin', request });
        break;
      }
      case 'remove':
        this.#submit({ type, id }, id, () => this.#remove(id));
        break;
      case 'promote':
        this.#submit({ type, id }, id);
        break;
      case 'transfer':
        this.#submit({ type, target: id }, id);
        break;
      default:
        unreachable(type);
    }
  }

  #submit(command: AdminCommand, id: NodeId, onDone = () => {}): void {
    this.#parts.changes.add(command, (error) => {
      if (!error) onDone();
      else {
        const reason = { type: 'warning', message: error.message } as const;
        this.#parts.journal.record(id, { type: 'warned', reason }, this.#parts.cluster.nowMs);
      }
    });
  }

  /** A node that comes back has the data of its earlier membership (3.8). */
  #add(isLearner: boolean): NodeId {
    const { cluster, journal, watch, seed } = this.#parts;
    const ids = Array.from({ length: nodesMax }, (_, at) => nodeId(`n${at + 1}`));
    const id = ids.find((one) => !cluster.nodes.has(one));
    if (!id) {
      const message = `no id from n1 to n${nodesMax} is free; remove a node first`;
      throw new LetoError('LETO_BAD_OPTION', message);
    }
    const node = this.#former.get(id) ?? new WorldNode(ids.indexOf(id), noMembers, seed);
    cluster.nodes.set(id, node);
    journal.publish({ type: 'nodeAdded', node: viewOfNode(id) });
    watch.lifeBegins(node, true);
    this.#submit({ type: isLearner ? 'addLearner' : 'addVoter', id }, id);
    return id;
  }

  /** Two users may have removed the same node. */
  #remove(id: NodeId): void {
    const { cluster, journal, watch } = this.#parts;
    const node = cluster.nodes.get(id);
    if (!node) return;
    if (node.state !== 'dead') watch.lifeEnds(node, 'stopped', null);
    cluster.nodes.delete(id);
    this.#former.set(id, node);
    node.diskFault = { type: 'ok' };
    this.#showDisk(id, node.diskFault);
    const links = journal.view.links.filter(({ from, to }) => from !== id && to !== id);
    journal.publish({ type: 'links', links });
    cluster.links.setFaults(links);
    journal.publish({ type: 'nodeRemoved', id });
    this.#record(id, { type: 'removed' });
  }

  #record(id: NodeId | null, event: LifeEvent): void {
    this.#parts.journal.record(id, event, this.#parts.cluster.nowMs);
  }

  #node(id: NodeId): WorldNode {
    const node = this.#parts.cluster.nodes.get(id);
    if (!node) throw new LetoError('LETO_NO_SUCH_NODE', `there is no node ${id}`);
    return node;
  }
}
