import type { HostedCluster, Supporting } from '../../core/control/index.js';

/** Checks and benchmarks do not watch the view, because that would make the nodes report every message. */
export type ClusterUnderTest = Pick<HostedCluster, 'status' | 'dispatch' | 'onEvent'> & Supporting;
