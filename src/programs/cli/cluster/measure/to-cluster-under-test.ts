/**
 * Adapts a cluster of this process to what the load, the faults and the checks of src/programs/check need.
 */

import type { LocalCluster } from '../../../../engines/cluster/index.js';
import type { ClusterUnderTest } from '../../../check/index.js';

export function toClusterUnderTest(cluster: LocalCluster): ClusterUnderTest {
  const { supports } = cluster.view();
  return {
    ...(supports && { supports }),
    status: async () => cluster.status(),
    dispatch: (intent) => cluster.dispatch(intent),
    onEvent: (listener) => cluster.onEvent(listener),
  };
}
