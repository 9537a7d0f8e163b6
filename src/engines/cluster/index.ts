/**
 * Runs a cluster in this process, with its control socket and its entry in `~/.leto-cluster`. The command-line programs
 * import this module directly; users of the package go through src/programs/library.
 */

export { ClusterVerbs, type MetNodes } from './cluster-verbs.js';
export { deleteClusterData } from './data/cluster-folder.js';
export { createClusterData } from './data/new-cluster-data.js';
export { checkDescriptors } from './descriptor-need.js';
export type { ClusterEngine } from './engine.js';
export { LocalCluster } from './local-cluster.js';
export { connectToFaults } from './primary/fault-socket.js';
export { connectToLeader, delay, findLeader } from './primary/leader-connection.js';
export {
  type Aim,
  type FaultEnd,
  fetchesItems,
  namesBlockingCommand,
  type Outcome,
  type ReplyFaults,
  ReplyLoss,
  type ReportHit,
  type Verdict,
} from './primary/reply-loss.js';
export { ConnectedCluster } from './socket/connected-cluster.js';
export { ControlClient } from './socket/control-client.js';
export { ControlServer } from './socket/control-server.js';
export {
  checkHomeVersion,
  clusterHome,
  forgetCluster,
  isClusterRunning,
  isOwnedByTest,
  knownClusterNames,
  logPath,
  makeClusterHome,
  openLog,
  readHomeRecord,
  stoppedDataDirOf,
} from './socket/home.js';
export { serveWithinRun } from './socket/run-sockets.js';
export type { ClientSettings, TestCluster } from './test-cluster.js';
export { DiskHandle } from './threads/disk-handle.js';
export { processOptions } from './threads/node-options.js';
export { timeoutMsMax } from './wait-until.js';
export { Board, sharedNowMs } from './watch/board.js';
