/** What the control socket needs of the cluster that it serves: a real one, or the nodes of the lab. */

import type { LocalCluster } from '../local-cluster.js';

export type ServedCluster = Pick<
  LocalCluster,
  | 'dataDir'
  | 'isTemporary'
  | 'view'
  | 'status'
  | 'nowMs'
  | 'dispatch'
  | 'ask'
  | 'watch'
  | 'onEvent'
  | 'onLines'
  | 'waitForReady'
>;
