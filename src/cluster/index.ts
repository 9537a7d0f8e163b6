/**
 * The cluster in this process, its control socket and its place in the user's home. The programs use
 * it directly, and users of the package through src/library.
 */

export { deleteClusterData } from './cluster-folder.js';
export { ClusterVerbs, type MetNodes } from './cluster-verbs.js';
export { ControlClient } from './control-client.js';
export { ControlServer } from './control-server.js';
export { DiskHandle } from './disk-handle.js';
export {
  checkHomeVersion,
  clusterHome,
  forgetCluster,
  knownClusterNames,
  logPath,
  makeClusterHome,
  readHomeRecord,
  stoppedDataDirOf,
} from './home.js';
export { LocalCluster } from './local-cluster.js';
export { createClusterData } from './new-cluster-data.js';
