import {
  AlignmentTrigger,
  checkTimeStopped,
  type HeldIntent,
  type NodeId,
  nodeId,
  noTimeoutError,
  notHeldError,
  nothingHeldError,
  timerError,
} from '../../core/control/index.ts';
import type { Work } from './work.ts';
import type { WorldBoard } from './world-board.ts';
import type { WorldCluster } from './world-cluster.ts';
import type { WorldNode } from './world-node.ts';

export class WorldTime {
  readonly #cluster: WorldCluster;
  readonly #board: WorldBoard;
  readonly trigger: AlignmentTrigger;

  constructor(cluster: WorldCluster, board: WorldBoard) {
    this.#cluster = cluster;
    this.#board = board;
    this.trigger = new AlignmentTrigger(board);
  }

  /** Forces a split vote if the user requested one and the leader is now lost. Call after any node or link fault. */
  maybeExpireTimers(): void {
    if (this.trigger.takeLeaderLoss()) this.#expireTimers();
  }

  step(count: number): Work<void, number> {
    checkTimeStopped(this.#board.view);
    if (this.#cluster.running.length === 0) throw nothingHeldError();
    return this.#cluster.stepping(count);
  }

  actOnHeld({ type, event }: HeldIntent): void {
    checkTimeStopped(this.#board.view);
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

  /** Unlike a real node's forced timeout, this leaves read leases alone: the lease lesson shows the stale read. */
  expireTimer(id: NodeId): void {
    const node = this.#cluster.nodes.get(id);
    const isLeader = Boolean(node?.replica?.raftState.leadership);
    if (node?.state !== 'running' || isLeader) throw noTimeoutError(id, isLeader);
    this.#cluster.deliver(node, { type: 'electionTimeout' });
  }

  align(): void {
    this.#board.record(null, { type: 'timersAligned' });
    this.trigger.arm();
    if (!this.trigger.isArmed) this.#expireTimers();
  }

  /** Fires all election timers at once. That makes read leases unsafe, so they are revoked (dissertation 6.4.1). */
  #expireTimers(): void {
    const isLeader = ({ replica }: WorldNode) => Boolean(replica?.raftState.leadership);
    const followers = this.#cluster.running.filter((node) => !isLeader(node));
    // Deliver the old leader's messages before the timeouts fire, or they would turn candidates back into followers.
    for (const flight of [...this.#cluster.links.flights]) {
      if (!followers.some(({ id }) => id === flight.message.from)) this.#cluster.run(flight);
    }
    for (const node of this.#cluster.running) {
      this.#cluster.deliver(node, { type: 'timeDisturbed' });
    }
    for (const node of followers) this.#cluster.deliver(node, { type: 'electionTimeout' });
  }
}
