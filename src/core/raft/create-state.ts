/**
 * Builds a node's Raft state at startup from its persisted state (3.8).
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { Prng } from '../base/index.ts';
import { newCatchUp } from './catch-up.ts';
import { checkConfiguration } from './configuration.ts';
import { RaftLog } from './log.ts';
import type { RaftOptions } from './options.ts';
import { resetElectionTimer, startElectionTimer } from './roles.ts';
import type { RaftState } from './state.ts';
import { type DurableState, noTerm } from './types.ts';

/**
 * Every node starts as a follower that knows no leader (3.4).
 * @throws {LetoError} LETO_ASSERTION when the log or the configuration is not well-formed.
 */
export function createState(options: RaftOptions, durable: DurableState, nowMs: number): RaftState {
  checkConfiguration(durable.base.configuration);
  const { hardState } = durable;
  const log = new RaftLog(durable.base, durable.entries);
  const fields: Omit<RaftState, 'configuration'> = {
    id: options.id,
    options,
    prng: new Prng(options.prngSeed),
    currentTerm: hardState.currentTerm,
    votedFor: hardState.votedFor,
    log,
    snapshot: durable.snapshot,
    role: 'follower',
    leaderId: null,
    commitIndex: durable.snapshot.index,
    lastApplied: durable.snapshot.index,
    nowMs,
    electionDeadlineMs: 0,
    electionTimeoutMs: 0,
    leaderHeardAtMs: mayHaveHeardLeader(durable) ? nowMs : Number.NEGATIVE_INFINITY,
    announcedMs: 0,
    announcementCount: 0,
    votes: new Map(),
    termVotes: null,
    expectsLateVotes: false,
    delayedVoteCount: 0,
    missedRequest: null,
    leadership: null,
    following: null,
    catchUp: newCatchUp(),
    advancedAtMs: nowMs,
    durable: {
      hardState,
      lastIndex: log.lastIndex,
      writing: null,
      lastWaitedMs: 0,
      writtenAtMs: Number.NEGATIVE_INFINITY,
      isTestDue: false,
    },
    snapshotReadAtMs: Number.NEGATIVE_INFINITY,
    staging: null,
    outbox: [],
    readResults: [],
    chunkRequests: [],
    receivedChunks: [],
    hasInstalledSnapshot: false,
    events: [],
    dropped: [],
  };
  const state = Object.defineProperty(fields, 'configuration', configurationOfLog) as RaftState;
  const isFirst = options.campaignsFirst && state.currentTerm === noTerm;
  if (isFirst) startElectionTimer(state, 0);
  else resetElectionTimer(state);
  return state;
}

/**
 * One getter shared by all RaftState objects. A getter in the object literal would be a new function each time, which
 * would put the objects into V8's slow dictionary mode.
 */
const configurationOfLog: PropertyDescriptor & ThisType<RaftState> = {
  configurable: true,
  enumerable: true,
  get() {
    return this.log.configuration;
  },
};

/**
 * A restarted node cannot know whether it heard from a leader just before the crash, but that leader's lease relies on
 * it (6.4.1). So a node that has ever seen a term starts as if it had just heard from a leader.
 */
function mayHaveHeardLeader({ hardState }: DurableState): boolean {
  return hardState.currentTerm > noTerm;
}
