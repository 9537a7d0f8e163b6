/** The settings of one node: those of Raft, and the limits of what waits and of what is stored. */

import { defaultRaftOptions, type RaftOptions } from '../raft/index.js';

export interface ReplicaOptions extends RaftOptions {
  /** How long a request may wait. Then a write is answered `uncertain`, and a read `notLeader`. */
  readonly requestTimeoutMs: number;
  /** How long an admin command may take. Then it is answered `timedOut`. */
  readonly adminTimeoutMs: number;
  /** The memory of the store at which writes that may grow it are refused. */
  readonly maxMemoryBytes: number;
  /**
   * A snapshot is due when the log since the last one is at least this large and at least as large
   * as the state, or has at least `snapshotLogEntriesMin` entries, and enough for the size of the state.
   * While the node is idle, 1/16 of that size is enough (see snapshot-schedule.ts).
   */
  readonly snapshotLogBytesMin: number;
  readonly snapshotLogEntriesMin: number;
  /**
   * How many microseconds a command may take, as `StateMachine.foresee` counts them, before it is announced to the
   * other nodes. The smallest election timeout leaves time for it, also on a machine that is a few times slower.
   */
  readonly foreseenUsMax: number;
  /** How many times longer than estimated a command may take, on a slow machine and beside other work. */
  readonly slownessMax: number;
  /**
   * Set it when all members always run the same version, as they do in one process. Otherwise a newer rule set starts
   * only when the input `peerRuleSet` has announced it forevery other member.
   */
  readonly peersRunSameVersion?: boolean;
}

/** The default options. A new member may take a long time to catch up. */
export const defaultReplicaOptions: Omit<ReplicaOptions, 'id' | 'prngSeed'> = {
  ...defaultRaftOptions,
  requestTimeoutMs: 5000,
  adminTimeoutMs: 60_000,
  maxMemoryBytes: 512 * 1024 * 1024,
  snapshotLogBytesMin: 64 * 1024 * 1024,
  snapshotLogEntriesMin: 100_000,
  foreseenUsMax: 32 * 1024,
  slownessMax: 10,
};

/**
 * How far the log time of the last entry may be behind while keys have deadlines. It bounds what a
 * restart of all nodes gives back to a deadline.
 */
export const logTimeLagMsMax = 500;
