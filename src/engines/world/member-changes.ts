/** Queues a simulated cluster's admin commands, and submits them to the leader one at a time (dissertation 4.1). */

import type { LetoError } from '../../core/base/index.ts';
import {
  type AdminCommand,
  adminError,
  adminLateError,
  adminMsMax,
} from '../../core/control/index.ts';
import { isMember, type NodeId } from '../../core/raft/index.ts';
import type { AdminAnswer, AdminRequest } from '../../core/replica/index.ts';
import type { WorldCluster } from './world-cluster.ts';
import type { WorldNode } from './world-node.ts';

interface MemberChange {
  readonly command: AdminCommand;
  readonly untilMs: number;
  /** Called when the command has taken effect, or with the reason why not. */
  readonly onEnd: (error: LetoError | null) => void;
}

/** An admin request in flight to a leader. It is void once `node` has died, which changes its `incarnation` counter. */
interface Asked {
  readonly request: AdminRequest;
  readonly node: WorldNode;
  readonly incarnation: number;
}

export class MemberChanges {
  readonly #cluster: WorldCluster;
  #waiting: MemberChange[] = [];
  #asked: Asked | null = null;
  #askedAtMs = Number.NEGATIVE_INFINITY;
  #askedTerm = 0;
  /** For nodes whose change has failed: what to do if the committed configuration turns out to lack them. */
  readonly onDeparture = new Map<NodeId, () => void>();

  constructor(cluster: WorldCluster) {
    this.#cluster = cluster;
  }

  add(command: AdminCommand, onEnd: MemberChange['onEnd']): void {
    this.#waiting.push({ command, untilMs: this.#cluster.nowMs + adminMsMax, onEnd });
    this.proceed();
  }

  /** Submits the oldest admin command, or resubmits it to a new leader. Call whenever a node has handled input. */
  proceed(): void {
    const [change] = this.#waiting;
    const { checksChanges } = this.#cluster.settings.behaviour;
    if (!change && this.onDeparture.size > 0 && checksChanges) this.#followConfiguration();
    if (!change) return;
    const { nowMs } = this.#cluster;
    if (nowMs >= change.untilMs) this.#end(adminLateError(change.command));
    if (nowMs >= change.untilMs && checksChanges) return;
    if (this.#asked && this.#asked.node.incarnation !== this.#asked.incarnation) this.#asked = null;
    // Retry only after time has advanced: at the same instant the leader would refuse again.
    if (this.#asked || nowMs <= this.#askedAtMs) return;
    const leader = this.#cluster.leader;
    if (!leader) return;
    const request = { command: { ...change.command, ...(!checksChanges && { force: true }) } };
    this.#asked = { request, node: leader, incarnation: leader.incarnation };
    this.#askedAtMs = nowMs;
    this.#askedTerm = Math.max(this.#askedTerm, leader.replica?.raftState.currentTerm ?? 0);
    this.#cluster.submit(leader, { type: 'admin', request });
  }

  answered({ request, outcome }: AdminAnswer): void {
    if (request !== this.#asked?.request) return;
    this.#asked = null;
    if (outcome.type === 'notLeader') return;
    this.#end(outcome.type === 'done' ? null : adminError(request.command, outcome));
  }

  #followConfiguration(): void {
    const raft = this.#cluster.leader?.replica?.raftState;
    if (!raft?.leadership || raft.currentTerm < this.#askedTerm) return;
    if (raft.commitIndex < Math.max(raft.leadership.noopIndex, raft.log.configurationIndex)) return;
    for (const [id, depart] of this.onDeparture) if (!isMember(raft.configuration, id)) depart();
  }

  #end(error: LetoError | null): void {
    this.#asked = null;
    const change = this.#waiting.shift();
    change?.onEnd(error);
    this.proceed();
  }
}
