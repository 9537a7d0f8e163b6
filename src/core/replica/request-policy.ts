/**
 * How long a replica lets requests wait, and which it refuses. Safety depends on none of these decisions, so a simulation
 * may replace them.
 */

import {
  type NodeId,
  peerHealthProblem,
  type Raft,
  type RaftState,
  readableUntilMs,
} from '../raft/index.ts';
import { type Poll, VoterPoll } from './voter-poll.ts';

export interface RequestPolicy {
  /** Returns the time after which this node refuses reads instead of making them wait, or Infinity. */
  readableUntilMs(state: Readonly<RaftState>): number;
  /** True when the leader could serve a read that this follower would have to delay or refuse. */
  isLagging(state: Readonly<RaftState>): boolean;
  /** The wait before a ReadIndex request is repeated doubles each time, at most this many times. */
  readonly readRetryDoublingsMax: number;
  /** True when the promotion of a learner must wait, because it answers but has not caught up (dissertation 4.2.1). */
  isCatchingUp(state: Readonly<RaftState>, learner: NodeId): boolean;
  /** Begins to check the `voters` that a membership change would leave. A write may take them `writeMsMax`. */
  pollVoters(raft: Raft, voters: readonly NodeId[], writeMsMax: number): Poll;
}

export const defaultRequestPolicy: RequestPolicy = {
  readableUntilMs,
  isLagging: (state) => readableUntilMs(state) !== Infinity,
  readRetryDoublingsMax: 2,
  isCatchingUp: (state, learner) => peerHealthProblem(state, learner) === 'behind',
  pollVoters: (raft, voters, writeMsMax) => new VoterPoll(raft, voters, writeMsMax),
};
