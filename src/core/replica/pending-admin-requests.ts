/**
 * Admin commands in progress (snapshot, transfer, changes of the membership), and how each of them
 * proceeds. For the commands of clients see pending-writes.ts and pending-reads.ts.
 */

import { unreachable } from '../base/index.ts';
import {
  type AdminCommand,
  type AdminOutcome,
  type LogIndex,
  type MembershipChange,
  type NodeId,
  type Raft,
  type RaftState,
  votersAfter,
} from '../raft/index.ts';
import type { AdminAnswer, AdminRequest } from './admin-request.ts';
import type { RequestPolicy } from './request-policy.ts';
import type { Poll } from './voter-poll.ts';

/** The most admin requests that may be pending before more are refused. It is low because only operators send them. */
const adminRequestsMax = 64;

const done: AdminOutcome = { type: 'done' };

type Change = Extract<AdminCommand, MembershipChange> & { poll?: Poll | null };

interface PendingAdminRequest {
  readonly request: AdminRequest;
  readonly deadlineMs: number;
  /** Advances the admin command as far as possible. Returns its outcome, or null while it is in progress. */
  proceed(): AdminOutcome | null;
}

export class PendingAdminRequests {
  readonly #raft: Raft;
  readonly #policy: RequestPolicy;
  readonly #requestTimeoutMs: number;
  #pending: PendingAdminRequest[] = [];
  #answers: AdminAnswer[] = [];
  /** True while a membership change waits for voters to answer. Later changes must not overtake it. */
  #isPolling = false;

  constructor(raft: Raft, policy: RequestPolicy, requestTimeoutMs: number) {
    this.#raft = raft;
    this.#policy = policy;
    this.#requestTimeoutMs = requestTimeoutMs;
  }

  get isEmpty(): boolean {
    return this.#pending.length === 0;
  }

  get wantsSnapshot(): boolean {
    return this.#pending.some(({ request }) => request.command.type === 'snapshot');
  }

  /** The time of the next timeout, in ms of the node's clock. Infinity when no command waits. */
  get nextDeadlineMs(): number {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of this.#pending) nextMs = Math.min(nextMs, deadlineMs);
    return nextMs;
  }

  add(request: AdminRequest, deadlineMs: number): void {
    if (this.#pending.length < adminRequestsMax) {
      this.#pending.push({ request, deadlineMs, proceed: this.#begin(request.command) });
    } else {
      this.#answers.push({ request, outcome: { type: 'refused', reason: 'busy' } });
    }
  }

  /** Advances all pending admin commands and answers the finished ones. Call whenever Raft's state may have changed. */
  proceed(): void {
    this.#isPolling = false;
    if (this.#pending.length > 0) {
      this.#pending = this.#pending.filter((pending) => !this.#maybeAnswer(pending));
    }
  }

  snapshotFailed(): void {
    for (const pending of this.#pending)
      if (pending.request.command.type === 'snapshot')
        pending.proceed = () => ({ type: 'refused', reason: 'diskFailed' });
  }

  takeAnswers(): AdminAnswer[] {
    const answers = this.#answers;
    this.#answers = [];
    return answers;
  }

  #maybeAnswer({ request, deadlineMs, proceed }: PendingAdminRequest): boolean {
    const isLate = this.#raft.state.nowMs >= deadlineMs;
    const outcome = proceed() ?? (isLate ? { type: 'timedOut' as const } : null);
    if (outcome) this.#answers.push({ request, outcome });
    return outcome !== null;
  }

  #begin(command: AdminCommand): PendingAdminRequest['proceed'] {
    switch (command.type) {
      case 'snapshot':
        return this.#beginSnapshot();
      case 'transfer':
        return this.#beginTransfer(command.target);
      case 'addVoter':
        return this.#beginAddVoter(command);
      case 'addLearner':
      case 'promote':
      case 'remove':
        return this.#beginChanges([command]);
      default:
        return unreachable(command);
    }
  }

  /** Completes once the current snapshot covers everything that was applied when the request arrived. */
  #beginSnapshot(): PendingAdminRequest['proceed'] {
    const { lastApplied, snapshot } = this.#raft.state;
    if (lastApplied === snapshot.index) return () => ({ type: 'nothingNew' });
    return () => (this.#raft.state.snapshot.index >= lastApplied ? done : null);
  }

  #beginTransfer(target: NodeId): PendingAdminRequest['proceed'] {
    const { leadership, id } = this.#raft.state;
    if (!leadership) return () => this.#notLeader();
    if (target === id) return () => done;
    if (!this.#raft.transferLeadership(target)) {
      return () => ({ type: 'refused', reason: 'notMember' });
    }
    return () => {
      const { state } = this.#raft;
      if (state.leadership === leadership) return leadership.transfer ? null : { type: 'failed' };
      // This node has stepped down. Wait to learn who leads, unless it is campaigning: then the transfer has failed.
      if (state.leaderId === null) return state.role === 'follower' ? null : { type: 'failed' };
      return state.leaderId === target ? done : { type: 'failed' };
    };
  }

  /** Adds a learner and promotes it. If only the promotion is refused, the outcome says so. */
  #beginAddVoter(command: AdminCommand & { type: 'addVoter' }): PendingAdminRequest['proceed'] {
    const proceed = this.#beginChanges([
      { ...command, type: 'addLearner' },
      { ...command, type: 'promote' },
    ]);
    return () => {
      const outcome = proceed();
      const isLearner = this.#raft.state.configuration.learners.includes(command.id);
      const lacksQuorum = outcome?.type === 'refused' && outcome.reason === 'noQuorum';
      return lacksQuorum && isLearner ? { ...outcome, learner: command.id } : outcome;
    };
  }

  /** Proposes the changes one after the other, each once the previous one is committed. */
  #beginChanges(changes: readonly Change[]): PendingAdminRequest['proceed'] {
    const { leadership, currentTerm } = this.#raft.state;
    if (!leadership) return () => this.#notLeader();
    const rest = changes.map((change) => ({ ...change }));
    let index: LogIndex | null = null;
    const proceed = (): AdminOutcome | null => {
      const { state } = this.#raft;
      const isStillLeader = state.leadership === leadership;
      const isCommitted = index !== null && state.commitIndex >= index;
      // If this node no longer leads, check that the entry at `index` is still the change that it proposed. It is if
      // the node stepped down by removing itself, but if it was deposed, the new leader may have overwritten the entry.
      const isOwn = index !== null && (isStillLeader || state.log.matches(index, currentTerm));
      if (isCommitted && isOwn && rest.length === 0) return done;
      if (!isStillLeader) return this.#notLeader();
      if (index !== null && !isCommitted) return null;
      const answer = this.#propose(rest[0] as Change);
      if (typeof answer !== 'number') return answer;
      rest.shift();
      index = answer;
      // If the membership change was already in effect, there is no commit to wait for, so continue immediately.
      return state.commitIndex >= index ? proceed() : null;
    };
    return proceed;
  }

  /** Refuses a change unless a majority of the resulting voters can write, and sets `#isPolling` meanwhile. */
  #pollVoters(change: Change): AdminOutcome | null {
    const voters = votersAfter(this.#raft.state, change);
    if (!voters && change.poll?.isOld) change.poll = null;
    if (!voters) return null;
    change.poll ??= this.#policy.pollVoters(this.#raft, voters, this.#requestTimeoutMs);
    const result = change.poll.resultFor(voters);
    this.#isPolling = result === 'waiting';
    return typeof result === 'string' ? null : result;
  }

  /** True for the promotion of a learner that answers, but has not caught up yet (dissertation 4.2.1). */
  #isTooEarly({ type, id, force }: Change): boolean {
    const { state } = this.#raft;
    if (type !== 'promote' || force) return false;
    return state.configuration.learners.includes(id) && this.#policy.isCatchingUp(state, id);
  }

  /** Returns the index of the change's entry, or the outcome of a refusal, or null to retry later. */
  #propose(change: Change): LogIndex | AdminOutcome | null {
    if (this.#isTooEarly(change)) {
      change.poll = null;
      return null;
    }
    const noQuorum = change.force || this.#isPolling ? null : this.#pollVoters(change);
    if (noQuorum || this.#isPolling) return noQuorum;
    const answer = this.#raft.proposeChange(change);
    if ('index' in answer) return answer.index;
    const { refusal } = answer;
    if (refusal === 'notReady' || refusal === 'notCaughtUp') return null;
    return refusal === 'notLeader' ? this.#notLeader() : { type: 'refused', reason: refusal };
  }

  #notLeader(): AdminOutcome {
    return { type: 'notLeader', leader: this.#raft.state.leaderId };
  }
}

/** Returns the log index of the latest membership change that this leader has completed. Null on a non-leader. */
export function settledConfigurationIndex({ leadership }: Readonly<RaftState>): LogIndex | null {
  return leadership?.settledConfigurationIndex ?? null;
}
