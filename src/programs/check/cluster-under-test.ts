import type { HostedCluster, Supporting } from '../../core/control/index.js';

/** The cluster API for checks and benchmarks. It omits `watch`, which makes the nodes report every message. */
export type ClusterUnderTest = Pick<HostedCluster, 'status' | 'dispatch' | 'onEvent'> & Supporting;
