/** Checks the answers to admin commands. For the answers to clients see clients.ts. */

import type {
  AdminCommand,
  Configuration,
  NodeId,
  RaftState,
} from '../../../../src/core/raft/index.ts';
import type { AdminAnswer, Replica } from '../../../../src/core/replica/index.ts';
import { adminRequestText, isForced, memberOf, type SimAdminRequest } from '../admin-request.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';
import type { Committed } from './committed.ts';
import type { Elections } from './elections.ts';

/** Checks that an operator is answered once, in time, and truthfully. */
export class AdminRequests {
  readonly #nodes: readonly SimNode[];
  readonly #committed: Committed;
  readonly #elections: Elections;
  readonly #adminTimeoutMs: number;
  #done = 0;

  constructor(
    nodes: readonly SimNode[],
    committed: Committed,
    elections: Elections,
    adminTimeoutMs: number,
  ) {
    this.#nodes = nodes;
    this.#committed = committed;
    this.#elections = elections;
    this.#adminTimeoutMs = adminTimeoutMs;
  }

  get done(): number {
    return this.#done;
  }

  beforeHandled({ raftState: raft }: Replica, request: SimAdminRequest): void {
    request.handledAtMs = raft.nowMs;
    request.appliedIndex = raft.lastApplied;
    request.writeNumbers = new Map(this.#nodes.map(({ id, disk }) => [id, disk.writeNumber]));
    request.term = raft.currentTerm;
    request.round = raft.leadership?.rounds.latest ?? 0;
  }

  /**
   * Checks that a leader changes the set of voters only if the operator forced the change, or after a majority of the
   * new voters has replied to it and completed a disk write since the request.
   */
  afterEffects(node: SimNode, raft: Readonly<RaftState>, lastIndexBefore: number): void {
    const { log, leadership } = raft;
    if (!leadership || log.configurationIndex <= lastIndexBefore) return;
    const { voters } = log.configuration;
    const before = log.previousConfiguration?.voters ?? voters;
    const changed = [...voters, ...before].find(
      (id) => voters.includes(id) !== before.includes(id),
    );
    if (!changed) return;
    for (const { command, round, writeNumbers } of node.openAdminRequests) {
      if (memberOf(command) !== changed) continue;
      const heard = this.#nodes.filter(({ id, disk }) => {
        const hasAnswered =
          id === raft.id || (leadership.progress.get(id)?.ackedRound ?? 0) > round;
        return voters.includes(id) && hasAnswered && disk.writeNumber !== writeNumbers.get(id);
      });
      if (isForced(command) || 2 * heard.length > voters.length) return;
    }
    violate(
      'reachable-majority',
      `${node.id} makes ${voters} the voters, but most may be unhealthy`,
    );
  }

  /** Called when an answer reaches its operator. */
  afterAnswer(node: SimNode, { request: answered, outcome }: AdminAnswer): void {
    const request = answered as SimAdminRequest;
    if (
      request.node !== node ||
      request.incarnation !== node.incarnation ||
      request.outcome !== null
    ) {
      violate('answered-once', `${node.id} answers ${adminRequestText(request)} again`);
    }
    request.outcome = outcome;
    if (outcome.type !== 'done') return;
    this.#done += 1;
    if (this.#isDone(node, request)) return;
    violate(
      'true-admin-answers',
      `${node.id} wrongly answers that ${adminRequestText(request)} is done`,
    );
  }

  /** Checks that no command waits beyond its timeout. */
  afterTick(node: SimNode, { nowMs }: Readonly<RaftState>): void {
    for (const request of node.openAdminRequests) {
      if (nowMs - request.handledAtMs <= this.#adminTimeoutMs) continue;
      violate('bounds', `${node.id} leaves ${adminRequestText(request)} without an answer`);
    }
  }

  #isDone(node: SimNode, { command, appliedIndex, term }: SimAdminRequest): boolean {
    switch (command.type) {
      case 'snapshot':
        return node.disk.snapshot.index >= appliedIndex;
      case 'transfer':
        return command.target === node.id || this.#elections.hasLedSince(term, command.target);
      default:
        return this.#wasInEffect(command);
    }
  }

  /**
   * Returns whether any committed configuration reflects the membership change. The latest one is not enough, because a
   * later command may have undone the change.
   */
  #wasInEffect(command: Extract<AdminCommand, { id: NodeId }>): boolean {
    for (let index = this.#committed.lastIndex; index >= 0; index -= 1) {
      if (isInEffect(this.#committed.membersAt(index).configuration, command)) return true;
    }
    return false;
  }
}

function isInEffect(
  { voters, learners }: Configuration,
  { type, id }: Extract<AdminCommand, { id: NodeId }>,
): boolean {
  if (type === 'remove') return !voters.includes(id) && !learners.includes(id);
  return voters.includes(id) || (type === 'addLearner' && learners.includes(id));
}
