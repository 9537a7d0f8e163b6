/**
 * Checks that a membership change leaves a healthy majority. A change takes effect as soon as it is appended, so one
 * that lacks such a majority stops all writes, including the change that would undo it.
 */

import {
  type AdminOutcome,
  awaitsDiskTest,
  majority,
  type NodeId,
  peerHealthProblem,
  type Raft,
  type RaftState,
} from '../raft/index.js';

/** How many maximum election timeouts a voter that answers may take for its write, and for the one before it. */
const writeTimeouts = 2;

/**
 * Asks the voters for fresh proof of their health, because one may have died a moment ago, and a full or hung disk
 * shows only when it is written to.
 */
export class VoterPoll {
  readonly #state: Readonly<RaftState>;
  readonly #testsDisks: boolean;
  readonly #round: number;
  readonly #startMs: number;

  /** `voters` are those that the change would leave. Disks are tested only if they differ from the present ones. */
  constructor(raft: Raft, voters: readonly NodeId[]) {
    const { configuration, options, nowMs } = raft.state;
    this.#state = raft.state;
    this.#testsDisks = voters.length !== configuration.voters.length && !options.isLegacy;
    this.#round = raft.startRound({ testsDisks: this.#testsDisks });
    this.#startMs = nowMs;
  }

  /** True once the voters have had an election timeout to answer. */
  get isOld(): boolean {
    return this.#hasTaken(1);
  }

  resultFor(voters: readonly NodeId[]): 'passed' | 'waiting' | AdminOutcome {
    const silent = voters.filter((voter) => this.#isSilent(voter));
    const lagging = voters.filter((voter) => !silent.includes(voter) && this.#isLagging(voter));
    const missingMax = voters.length - majority(voters.length);
    if (silent.length + lagging.length <= missingMax) return 'passed';
    if (!this.#hasTaken(silent.length > missingMax ? 1 : writeTimeouts)) return 'waiting';
    return { type: 'refused', reason: 'noQuorum', silent, ...(lagging.length > 0 && { lagging }) };
  }

  #hasTaken(timeouts: number): boolean {
    const { nowMs, options } = this.#state;
    return nowMs > this.#startMs + timeouts * options.electionTimeoutMsMax;
  }

  #isSilent(voter: NodeId): boolean {
    const state = this.#state;
    if (voter === state.id) return false;
    if ((state.leadership?.progress.get(voter)?.ackedRound ?? 0) < this.#round) return true;
    return !state.options.isLegacy && peerHealthProblem(state, voter) === 'outOfTouch';
  }

  #isLagging(voter: NodeId): boolean {
    const state = this.#state;
    if (this.#testsDisks && awaitsDiskTest(state, voter)) return true;
    if (voter === state.id || state.options.isLegacy) return false;
    return peerHealthProblem(state, voter) !== null;
  }
}
