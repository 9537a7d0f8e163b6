/**
 * Checks that a membership change leaves a healthy majority. A change takes effect as soon as it is appended, so one
 * that lacks such a majority stops all writes, including the change that would undo it.
 */

import {
  type AdminOutcome,
  hasSlowDisk,
  type LogIndex,
  lagMsMax,
  majority,
  type NodeId,
  peerHealthProblem,
  type Raft,
} from '../raft/index.js';

/** A voter that has stored nothing for this many maximum election timeouts is not working through a backlog. */
const stuckTimeouts = 2;

/**
 * Asks the voters for fresh proof of their health, because one may have died a moment ago, and a full or hung disk
 * shows only when it is written to.
 */
export class VoterPoll {
  readonly #raft: Raft;
  readonly #round: number;
  readonly #startMs: number;
  readonly #index: LogIndex;
  readonly #storedAtStart: ReadonlyMap<NodeId, number>;

  /** A voter passes when it has answered a new heartbeat, has stored the entry at `index`, and is healthy. */
  constructor(raft: Raft, index: LogIndex) {
    this.#raft = raft;
    this.#round = raft.startRound();
    this.#startMs = raft.state.nowMs;
    this.#index = index;
    const { voters, learners } = raft.state.configuration;
    this.#storedAtStart = new Map([...voters, ...learners].map((id) => [id, this.#storedBy(id)]));
  }

  /** True once the voters have had an election timeout to answer. */
  get isOld(): boolean {
    const { nowMs, options } = this.#raft.state;
    return nowMs > this.#startMs + options.electionTimeoutMsMax;
  }

  /** Voters that answer get more time to store the entry, because it may be at the end of a backlog. */
  resultFor(voters: readonly NodeId[]): 'passed' | 'waiting' | AdminOutcome {
    const silent = voters.filter((voter) => this.#isSilent(voter));
    const lagging = voters.filter((voter) => !silent.includes(voter) && this.#isLagging(voter));
    const missingMax = voters.length - majority(voters.length);
    if (silent.length + lagging.length <= missingMax) return 'passed';
    const stuck = lagging.filter(
      (voter) => this.#storedBy(voter) === this.#storedAtStart.get(voter),
    );
    const { nowMs, options } = this.#raft.state;
    let waitMs = lagMsMax(options);
    if (silent.length + stuck.length > missingMax)
      waitMs = stuckTimeouts * options.electionTimeoutMsMax;
    if (silent.length > missingMax) waitMs = options.electionTimeoutMsMax;
    if (nowMs <= this.#startMs + waitMs) return 'waiting';
    return { type: 'refused', reason: 'noQuorum', silent, ...(lagging.length > 0 && { lagging }) };
  }

  #isSilent(voter: NodeId): boolean {
    const { state } = this.#raft;
    if (voter === state.id) return false;
    if ((state.leadership?.progress.get(voter)?.ackedRound ?? 0) < this.#round) return true;
    return !state.options.isLegacy && peerHealthProblem(state, voter) === 'outOfTouch';
  }

  #isLagging(voter: NodeId): boolean {
    const { state } = this.#raft;
    if (state.options.isLegacy) return false;
    if (this.#storedBy(voter) < this.#index) return true;
    return voter === state.id ? hasSlowDisk(state) : peerHealthProblem(state, voter) !== null;
  }

  #storedBy(member: NodeId): number {
    const { id, durable, leadership } = this.#raft.state;
    return member === id ? durable.lastIndex : (leadership?.progress.get(member)?.matchIndex ?? 0);
  }
}
