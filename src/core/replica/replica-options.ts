/** The settings of one node: Raft's options, plus request timeouts, memory limits and snapshot thresholds. */

import { defaultRaftOptions, type RaftOptions } from '../raft/index.ts';
import type { RequestPolicy } from './request-policy.ts';

export interface ReplicaOptions extends RaftOptions {
  /** The timeout of client requests. After it, an uncommitted write is answered `uncertain` and a read `notLeader`. */
  readonly requestTimeoutMs: number;
  /** How long an admin command may take. Then it is answered `timedOut`. */
  readonly adminTimeoutMs: number;
  /** Once the key-value store uses this much memory, writes that may grow it are refused. */
  readonly maxMemoryBytes: number;
  /**
   * A snapshot is due when the log since the last one reaches both this size and the size of the state; 1/16 of that
   * suffices on an idle node. It is also due after `snapshotLogEntriesMin` entries, or proportionally more for a large
   * state (see snapshot-schedule.ts).
   */
  readonly snapshotLogBytesMin: number;
  readonly snapshotLogEntriesMin: number;
  /**
   * If set, a snapshot that is due by the number of entries waits for this many entries per stored key. At most
   * `snapshotLogEntriesMin` keys count, because a restart after a crash has to replay all those entries.
   */
  readonly snapshotLogEntriesPerKey?: number;
  /**
   * Before a command that is estimated to take more microseconds than this, the node warns its peers that it will be
   * silent. Shorter commands fit within the minimum election timeout, even on a machine that is a few times slower.
   */
  readonly estimatedUsMax: number;
  /** The safety factor applied to a command's estimated run time, to allow for a slow or busy machine. */
  readonly slownessMax: number;
  /**
   * Set this when all members always run the same version, as they do in one process. Otherwise a cluster that has data
   * switches to a newer rule set only after every other member has announced support through the input `peerRuleSet`.
   */
  readonly peersRunSameVersion?: boolean;
  /** The rule set that a member supports at least, because it could not connect otherwise. By default the first. */
  readonly peerRuleSetMin?: number;
  /** @internal Replaces `defaultRequestPolicy`. */
  readonly requestPolicy?: RequestPolicy;
}

/** The default options. `adminTimeoutMs` is long because a new member may need time to catch up. */
export const defaultReplicaOptions: Omit<ReplicaOptions, 'id' | 'prngSeed'> = {
  ...defaultRaftOptions,
  requestTimeoutMs: 5000,
  adminTimeoutMs: 60_000,
  maxMemoryBytes: 512 * 1024 * 1024,
  snapshotLogBytesMin: 64 * 1024 * 1024,
  snapshotLogEntriesMin: 100_000,
  estimatedUsMax: 32 * 1024,
  slownessMax: 10,
};

/**
 * While any key has a TTL, the leader appends a timestamped entry at least this often. A restored cluster counts from
 * the last timestamp in its backup, so this bounds by how much that extends TTLs.
 */
export const logTimeLagMsMax = 500;
