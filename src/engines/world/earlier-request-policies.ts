/** When the nodes of recipe versions 1 to 5 refused reads and membership changes. Used only to replay those recipes. */

import {
  type AdminOutcome,
  awaitsDiskTest,
  hasSlowDisk,
  isCaughtUp,
  isHardStateDurable,
  lagMsMax,
  majority,
  type NodeId,
  ownHealthProblem,
  peerHealthProblem,
  type Raft,
  type RaftState,
} from '../../core/raft/index.ts';
import { defaultRequestPolicy, type Poll, type RequestPolicy } from '../../core/replica/index.ts';

/** Reads wait until they time out, and a membership change needs only a majority that answers. */
export const version4Policy: RequestPolicy = {
  readableUntilMs: () => Infinity,
  isLagging: () => false,
  readRetryDoublingsMax: 0,
  isCatchingUp: () => false,
  pollVoters: (raft) => new HeartbeatPoll(raft, false),
};

/** Reads and membership changes are refused after fixed times, even if a slow node is making progress. */
export const version5Policy: RequestPolicy = {
  ...defaultRequestPolicy,
  readableUntilMs,
  isLagging: (state) => readableUntilMs(state) <= state.nowMs,
  pollVoters: (raft, voters) =>
    new HealthPoll(raft, voters.length !== raft.state.configuration.voters.length),
};

function readableUntilMs(state: Readonly<RaftState>): number {
  const { id, following, catchUp, configuration, staging, options } = state;
  if (!following) return Infinity;
  const isMute = hasSlowDisk(state) && !isHardStateDurable(state);
  const isLost = !configuration.voters.includes(id) && ownHealthProblem(state) === 'outOfTouch';
  if (isMute || isLost) return state.nowMs;
  if (isCaughtUp(state) || state.lastApplied >= catchUp.leaderCommit) return Infinity;
  const waitMs = staging?.leaderId ? options.electionTimeoutMsMax : lagMsMax(options);
  return Math.max(catchUp.goalAtMs, following.sinceMs) + waitMs;
}

/** Gives the voters an election timeout to answer a heartbeat, and those that lag a second one. */
class HeartbeatPoll implements Poll {
  protected readonly state: Readonly<RaftState>;
  protected readonly testsDisks: boolean;
  readonly #round: number;
  readonly #startMs: number;

  constructor(raft: Raft, testsDisks: boolean) {
    this.state = raft.state;
    this.testsDisks = testsDisks;
    this.#round = raft.startRound({ testsDisks });
    this.#startMs = raft.state.nowMs;
  }

  get isOld(): boolean {
    return this.#hasTaken(1);
  }

  resultFor(voters: readonly NodeId[]): 'passed' | 'waiting' | AdminOutcome {
    const silent = voters.filter((voter) => voter !== this.state.id && this.isSilent(voter));
    const lagging = voters.filter((voter) => !silent.includes(voter) && this.isLagging(voter));
    const spare = voters.length - majority(voters.length) - silent.length;
    if (lagging.length <= spare) return 'passed';
    if (!this.#hasTaken(spare < 0 ? 1 : 2)) return 'waiting';
    return { type: 'refused', reason: 'noQuorum', silent, lagging };
  }

  protected isSilent(peer: NodeId): boolean {
    return (this.state.leadership?.progress.get(peer)?.ackedRound ?? 0) < this.#round;
  }

  protected isLagging(_voter: NodeId): boolean {
    return false;
  }

  #hasTaken(timeouts: number): boolean {
    return this.state.nowMs > this.#startMs + timeouts * this.state.options.electionTimeoutMsMax;
  }
}

/** Also requires that the voters are healthy, and pass the test of their disks. */
class HealthPoll extends HeartbeatPoll {
  protected override isSilent(peer: NodeId): boolean {
    return super.isSilent(peer) || peerHealthProblem(this.state, peer) === 'outOfTouch';
  }

  protected override isLagging(voter: NodeId): boolean {
    if (this.testsDisks && awaitsDiskTest(this.state, voter)) return true;
    return voter !== this.state.id && peerHealthProblem(this.state, voter) !== null;
  }
}
