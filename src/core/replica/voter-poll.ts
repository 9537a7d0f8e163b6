/**
 * Checks that a membership change leaves a majority that can write. A change takes effect as soon as it is appended, so
 * one that lacks such a majority stops all writes, including the change that would undo it.
 */

import {
  type AdminOutcome,
  awaitsDiskTest,
  majority,
  type NodeId,
  peerHealthProblem,
  type Raft,
  type RaftState,
} from '../raft/index.ts';

/** A voter may take at least this many maximum election timeouts for a write, because long timeouts suggest slow disks. */
const writeTimeoutsMin = 2;

export interface Poll {
  /** True when the poll is too old to be continued after the change has had to wait for something else. */
  readonly isOld: boolean;
  /** Returns the refusal if the change that leaves these `voters` must not be made. */
  resultFor(voters: readonly NodeId[]): 'passed' | 'waiting' | AdminOutcome;
}

/**
 * Asks the voters for fresh proof of their health, because one may have died a moment ago, and a full or hung disk
 * shows only when it is written to. A voter has an election timeout to answer, and `writeMsMax` to store what it lacks.
 */
export class VoterPoll implements Poll {
  readonly #raft: Raft;
  readonly #state: Readonly<RaftState>;
  readonly #writeMsMax: number;
  #asked: Question;

  constructor(raft: Raft, voters: readonly NodeId[], writeMsMax: number) {
    this.#raft = raft;
    this.#state = raft.state;
    this.#writeMsMax = Math.max(
      writeMsMax,
      writeTimeoutsMin * raft.state.options.electionTimeoutMsMax,
    );
    this.#asked = this.#ask(voters);
  }

  get isOld(): boolean {
    return this.#state.nowMs > this.#asked.atMs + this.#state.options.electionTimeoutMsMax;
  }

  resultFor(voters: readonly NodeId[]): 'passed' | 'waiting' | AdminOutcome {
    // Another change may have come first. If it promoted a learner, removing that node now needs a test of the disks.
    if (this.#asked.configurationIndex !== this.#state.log.configurationIndex)
      this.#asked = this.#ask(voters);
    const silent = voters.filter((voter) => this.#isSilent(voter));
    const lagging = voters.filter((voter) => !silent.includes(voter) && this.#isLagging(voter));
    const missingMax = voters.length - majority(voters.length);
    if (silent.length + lagging.length <= missingMax) return 'passed';
    for (const voter of lagging) this.#allowForEarlierWrite(voter);
    const mayRecover = silent.length <= missingMax && this.#state.nowMs <= this.#asked.deadlineMs;
    if (mayRecover || !this.isOld) return 'waiting';
    return { type: 'refused', reason: 'noQuorum', silent, ...(lagging.length > 0 && { lagging }) };
  }

  /** Starts a round of heartbeats. It tests the disks only if `voters` differ from the present ones. */
  #ask(voters: readonly NodeId[]): Question {
    const { log, commitIndex, nowMs: atMs } = this.#state;
    const testsDisks = voters.length !== log.configuration.voters.length;
    const round = this.#raft.startRound({ testsDisks });
    return {
      round,
      testsDisks,
      atMs,
      commitIndex,
      configurationIndex: log.configurationIndex,
      storedIndexes: new Map(voters.map((voter) => [voter, this.#storedIndexOf(voter)])),
      deadlineMs: atMs + this.#writeMsMax,
    };
  }

  /** The test write waits behind any write that had already begun, so its time starts when that one has completed. */
  #allowForEarlierWrite(voter: NodeId): void {
    const { storedIndexes } = this.#asked;
    if (this.#storedIndexOf(voter) <= (storedIndexes.get(voter) ?? Infinity)) return;
    storedIndexes.delete(voter);
    this.#asked.deadlineMs = this.#state.nowMs + this.#writeMsMax;
  }

  #storedIndexOf(voter: NodeId): number {
    const { leadership, durable } = this.#state;
    return leadership?.progress.get(voter)?.matchIndex ?? durable.lastIndex;
  }

  #isSilent(voter: NodeId): boolean {
    const state = this.#state;
    if (voter === state.id) return false;
    if ((state.leadership?.progress.get(voter)?.ackedRound ?? 0) < this.#asked.round) return true;
    return peerHealthProblem(state, voter) === 'outOfTouch';
  }

  #isLagging(voter: NodeId): boolean {
    const { testsDisks, commitIndex } = this.#asked;
    if (testsDisks && awaitsDiskTest(this.#state, voter)) return true;
    const peer = this.#state.leadership?.progress.get(voter);
    return peer !== undefined && peer.matchIndex < commitIndex;
  }
}

/** The heartbeat round that the voters must answer, and the leader's state when it began. */
interface Question {
  readonly round: number;
  readonly testsDisks: boolean;
  readonly atMs: number;
  readonly commitIndex: number;
  readonly configurationIndex: number;
  /** The last index on each voter's disk, for the voters that have stored nothing since. */
  readonly storedIndexes: Map<NodeId, number>;
  /** When the voters must have completed their writes. */
  deadlineMs: number;
}
