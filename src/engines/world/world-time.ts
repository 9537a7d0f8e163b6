/**
 * The intents about time. A world has one time for everything: messages and disks slow down and stop with
 * it, and neither speed nor steps change what happens.
 */

import { unreachable } from '../../core/base/index.js';
import {
  AlignmentTrigger,
  checkTimeIntent,
  type NodeId,
  nodeId,
  noTimeoutError,
  notHeldError,
  nothingHeldError,
  notStoppedError,
  resolveNode,
  type TimeIntent,
  timerError,
} from '../../core/control/index.js';
import type { Journal } from './journal.js';
import type { Work } from './work.js';
import type { WorldCluster } from './world-cluster.js';
import type { WorldNode } from './world-node.js';

type HeldIntent = Extract<TimeIntent, { readonly event: string }>;

export class WorldTime {
  readonly #cluster: WorldCluster;
  readonly #journal: Journal;
  readonly #trigger = new AlignmentTrigger();

  constructor(cluster: WorldCluster, journal: Journal) {
    this.#cluster = cluster;
    this.#journal = journal;
  }

  /** @throws {LetoError} LETO_BAD_OPTION, LETO_NODE_STATE, LETO_NO_SUCH_NODE */
  *change(intent: TimeIntent): Work<readonly NodeId[], number> {
    checkTimeIntent(intent);
    switch (intent.type) {
      case 'speed':
        this.#setSpeed(intent.factor);
        return [];
      case 'step':
        yield* this.#step(intent.count);
        return [];
      case 'align':
        this.#align();
        return [];
      case 'timeout':
        return [this.#expireTimer(intent.target)];
      case 'run':
      case 'lose':
      case 'delay':
        this.#actOnHeld(intent);
        return [];
      default:
        return unreachable(intent);
    }
  }

  disarm(): void {
    this.#trigger.disarm();
    this.#showTrigger();
  }

  /** Must be called when a node or a link may have failed. */
  maybeExpireTimers(): void {
    if (!this.#trigger.isArmed) return;
    const isLost = this.#trigger.takeLeaderLoss(this.#journal.view);
    this.#showTrigger();
    if (isLost) this.#expireTimers();
  }

  #setSpeed(speed: number): void {
    if (speed === this.#journal.view.speed) return;
    this.#journal.publish({ type: 'speed', speed });
    this.#journal.record(null, { type: 'speedChanged', speed }, this.#cluster.nowMs);
  }

  #step(count: number): Work<void, number> {
    this.#checkStopped();
    if (this.#cluster.running.length === 0) throw nothingHeldError();
    return this.#cluster.stepping(count);
  }

  #actOnHeld({ type, event }: HeldIntent): void {
    this.#checkStopped();
    const { links, nodes } = this.#cluster;
    const flight = links.find(Number(event));
    const node = nodes.get(nodeId(event));
    if (node?.state === 'running') {
      if (type !== 'run') throw timerError(type);
      this.#cluster.runTimer(node);
    } else if (!flight || flight.isLost) throw notHeldError(event);
    else if (type === 'run') this.#cluster.run(flight);
    else if (type === 'delay') this.#cluster.delay(flight);
    else flight.isLost = true;
  }

  #checkStopped(): void {
    const { speed, cluster } = this.#journal.view;
    if (speed !== 0) throw notStoppedError(cluster);
  }

  #expireTimer(target: string): NodeId {
    const id = resolveNode(this.#journal.view, target);
    const node = this.#cluster.nodes.get(id);
    const isLeader = Boolean(node?.replica?.raftState.leadership);
    if (node?.state !== 'running' || isLeader) throw noTimeoutError(id, isLeader);
    this.#cluster.deliver(node, { type: 'electionTimeout' });
    return id;
  }

  #align(): void {
    this.#journal.record(null, { type: 'timersAligned' }, this.#cluster.nowMs);
    this.#trigger.arm(this.#journal.view);
    this.#showTrigger();
    if (!this.#trigger.isArmed) this.#expireTimers();
  }

  /** All timers expire at one instant, and what a lease relied on is void (6.4.1). */
  #expireTimers(): void {
    const isLeader = ({ replica }: WorldNode) => Boolean(replica?.raftState.leadership);
    const followers = this.#cluster.running.filter((node) => !isLeader(node));
    // Delivered later, a message of the lost leader would make a candidate a follower again.
    for (const flight of [...this.#cluster.links.flights]) {
      if (!followers.some(({ id }) => id === flight.message.from)) this.#cluster.run(flight);
    }
    for (const node of this.#cluster.running) {
      this.#cluster.deliver(node, { type: 'timeDisturbed' });
    }
    for (const node of followers) this.#cluster.deliver(node, { type: 'electionTimeout' });
  }

  #showTrigger(): void {
    const alignArmed = this.#trigger.isArmed;
    if (alignArmed === this.#journal.view.faults.alignArmed) return;
    this.#journal.publish({ type: 'faults', change: { alignArmed } });
  }
}
