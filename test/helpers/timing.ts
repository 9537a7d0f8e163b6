/**
 * The timing of test clusters, as docs/guides/test-suites.md recommends it. A busy machine can hold up a leader
 * for longer than the product's default election timeout, and a test would have to retry what that election
 * refused. Only tests of elections and timeouts, and those that wait out many of them, choose another timing.
 */

/** For tests of lease reads, which fast failover turns off, and of elections that begin with a timeout. */
export const steadyTimeouts = { electionTimeoutMs: [1000, 2000] } as const;

/** Options for `startCluster` and `LocalCluster.start`. A killed leader is still replaced at once. */
export const steadyTiming = { ...steadyTimeouts, failover: 'fast' } as const;

/** The same for `leto-cluster up`. */
export const steadyFlags = [
  ...['--election-timeout', steadyTiming.electionTimeoutMs.join('-')],
  ...['--failover', steadyTiming.failover],
];
