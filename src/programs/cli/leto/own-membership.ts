/**
 * Finds out from the cluster whether this node is a member, finishes a join that was interrupted, and logs a removal.
 * The node's own log cannot tell: it lacks what happened while the node was down, and passes through old
 * configurations while it catches up. The requests are in join.ts.
 *
 * A voter that hears from a leader need not ask: if the voter is being removed, the leader will send it that membership
 * change. In a cluster of `leto` processes, only `JOIN` adds learners, so a node that finds itself a learner knows that
 * its join is unfinished, and asks to be promoted.
 */

import { setTimeout } from 'node:timers/promises';
import { LetoError } from '../../../core/base/index.ts';
import {
  type Address,
  formatAddress,
  type NodeId,
  type NodeReport,
} from '../../../core/control/index.ts';
import {
  askForChange,
  askForStatus,
  changeMsMax,
  failureText,
  type JoinAttempt,
  type MemberEndpoint,
  type MemberStatus,
  reportedReasonsMax,
  unreachedAdvice,
} from './join.ts';

const checkIntervalMs = 1000;
/** How many checks of a voter may fail before it says so. An ordinary election makes a few fail. */
const quietChecksMax = 5;

/** What the cluster last said of this node or, before it has answered, what the node's log suggests. */
type Standing = 'joining' | 'voter' | 'left' | 'replaced';

interface MembershipOptions {
  readonly id: NodeId;
  readonly raft: Address;
  readonly clusterId: string;
  readonly storeId: string;
  readonly standing: 'joining' | 'voter';
  /** True if the node is to join in case the cluster does not list it at this start. */
  readonly mayJoin: boolean;
  /** Returns the members to ask, in order. */
  members(): readonly MemberEndpoint[];
  notice(text: string): void;
  readonly signal: AbortSignal;
}

export class OwnMembership {
  readonly #options: MembershipOptions;
  #standing: Standing;
  /** False once the cluster has listed or refused the node, so that a later LEAVE is not undone. */
  #mayJoin: boolean;
  #report: NodeReport | null = null;
  /** Where the node's log ended when the cluster last left it out. A node that is added again receives entries. */
  #leftAtIndex: number | null = null;
  #failedChecks = 0;
  readonly #noticed = new Set<string>();

  constructor(options: MembershipOptions) {
    this.#options = options;
    this.#standing = options.standing;
    this.#mayJoin = options.mayJoin;
  }

  /** Must be called with every report of the node. */
  observe(report: NodeReport): void {
    this.#report = report;
    if (this.#isServingVoter) this.#become('voter');
  }

  /** Runs until the signal is aborted. */
  async follow(): Promise<void> {
    const { signal, members } = this.#options;
    const pause = () => setTimeout(checkIntervalMs, null, { signal }).catch(() => {});
    // Give the peers time to connect. After a plain restart, the leader's first heartbeat settles the question.
    if (this.#standing === 'voter' || members().length === 0) await pause();
    while (!signal.aborted) {
      if (this.#isInDoubt) await this.#check();
      await pause();
    }
  }

  /** A voter that hears a leader need not ask: that leader would send it the entry that removes it. */
  get #isServingVoter(): boolean {
    const own = this.#report;
    return this.#standing === 'voter' && !!own?.leader && own.voters.includes(this.#options.id);
  }

  get #isInDoubt(): boolean {
    if (this.#standing === 'left') return this.#report?.lastLogIndex !== this.#leftAtIndex;
    return !this.#isServingVoter;
  }

  /** Asks one member after the other, and acts on the first answer. */
  async #check(): Promise<void> {
    const { clusterId, signal } = this.#options;
    const members = this.#options.members();
    const ownIndex = this.#report?.lastLogIndex ?? null;
    const failures: string[] = [];
    for (const member of members) {
      const asked = await this.#attempt(member, askForStatus(member, signal));
      if (signal.aborted) return;
      if ('result' in asked && asked.result.clusterId === clusterId)
        return this.#actOn(asked.result, member, ownIndex);
      const reason = 'result' in asked ? 'it belongs to another cluster' : asked.retryReason;
      failures.push(`${formatAddress(member)}: ${reason}`);
    }
    this.#noticeFailures(failures);
  }

  #noticeFailures(failures: readonly string[]): void {
    const { id } = this.#options;
    const isVoter = this.#standing === 'voter';
    this.#failedChecks += 1;
    if (isVoter && !this.#mayJoin && this.#failedChecks <= quietChecksMax) return;
    for (const failure of failures)
      this.#noticeOnce(`${id} cannot confirm its membership, and keeps asking ${failure}`);
    // For a voter, the warning about members that it cannot reach says what to do.
    if (failures.length > 0 || isVoter) return;
    this.#noticeOnce(
      `${id} is not in a cluster yet, or reaches no member: start it again with -join`,
    );
  }

  async #actOn(status: MemberStatus, member: MemberEndpoint, ownIndex: number | null) {
    const { id, storeId } = this.#options;
    if ((status.storeIds.get(id) ?? storeId) !== storeId) return this.#become('replaced');
    if (status.voters.includes(id)) return this.#become('voter');
    const isLearner = status.members.includes(id);
    if (!isLearner && !this.#mayJoin) {
      this.#leftAtIndex = ownIndex;
      return this.#become('left');
    }
    if (isLearner) this.#mayJoin = false;
    // Leave a JOIN that was just sent one interval to finish: a second one could undo a LEAVE that follows it.
    const isNews = isLearner && this.#standing !== 'joining';
    this.#become('joining');
    if (!isNews) await this.#join(member);
  }

  /** Only JOIN adds learners to a cluster of processes, so a learner is always a join that has not finished. */
  async #join(member: MemberEndpoint): Promise<void> {
    const { id, raft, signal } = this.#options;
    this.#noticeOnce(`${id} is not a voter yet, and asks ${formatAddress(member)} to make it one`);
    const command = ['join', formatAddress(raft), id];
    const asking = askForChange(member, command, changeMsMax, signal).catch((error) => {
      if (error instanceof LetoError) this.#mayJoin = false;
      throw error;
    });
    const joined = await this.#attempt(member, asking);
    if (signal.aborted) return;
    if ('result' in joined) return this.#become('voter');
    this.#noticeOnce(`${id} has not joined yet: ${joined.retryReason}`);
    if (this.#report?.leader) return;
    this.#noticeOnce(
      `${id} hears from no leader at ${formatAddress(raft)}; if that lasts, ${unreachedAdvice}`,
    );
  }

  /** Turns even a permanent refusal into a reason to retry, because a node with data may be needed as it is. */
  #attempt<T>(member: MemberEndpoint, asking: Promise<JoinAttempt<T>>): Promise<JoinAttempt<T>> {
    return asking.catch((error) => ({ retryReason: failureText(member, error) }));
  }

  #become(standing: Standing): void {
    if (standing !== 'joining') {
      this.#mayJoin = false;
      this.#failedChecks = 0;
      this.#noticed.clear();
    }
    if (standing === this.#standing) return;
    this.#standing = standing;
    const { id, raft, notice } = this.#options;
    if (standing === 'voter') notice(`${id} has joined the cluster`);
    if (standing === 'replaced')
      notice(
        `${id} has been replaced by a node with another data folder, so its peers refuse it; stop it, and start ` +
          `${id} on its current folder, or give this node a new -id and an empty folder`,
      );
    if (standing !== 'left') return;
    notice(
      `${id} has left the cluster: it keeps running but receives no new entries; ` +
        `send JOIN ${formatAddress(raft)} ${id} to a member to bring it back`,
    );
  }

  #noticeOnce(text: string): void {
    if (this.#noticed.has(text) || this.#noticed.size >= reportedReasonsMax) return;
    this.#noticed.add(text);
    this.#options.notice(text);
  }
}
