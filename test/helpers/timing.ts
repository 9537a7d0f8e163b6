/**
 * The timing of test clusters, as in the preset `managed-redis`. A busy machine can
 * stall a leader for longer than the election timeout of `up`, and a test would then have to retry
 * the rejected commands. Only tests of elections and timeouts, and tests that wait for many of
 * them, use other timing.
 */

/**
 * For tests of lease reads, which fast failover disables, and of elections that start with a
 * timeout.
 */
export const steadyTimeouts = { electionTimeoutMs: [1000, 2000], failover: 'timeout' } as const;

/**
 * Options for `startCluster` and `LocalCluster.start` with long election timeouts. Fast failover is on, so a killed
 * leader is replaced without waiting for a timeout.
 */
export const steadyTiming = { ...steadyTimeouts, failover: 'fast' } as const;

/**
 * The timing of `up`, for tests of `startCluster` that wait for elections: after a cut or a pause, or at a start on
 * existing data.
 */
export const quickElections = { electionTimeoutMs: [300, 600], failover: 'timeout' } as const;

/** The options in `steadyTiming`, as flags for `leto-cluster up`. */
export const steadyFlags = [
  ...['--election-timeout', steadyTiming.electionTimeoutMs.join('-')],
  ...['--failover', steadyTiming.failover],
];

/** The options in `steadyTimeouts`, as flags for `leto`, which has no fast failover. */
export const steadyLetoFlags = ['-election-timeout', steadyTimeouts.electionTimeoutMs.join('-')];
