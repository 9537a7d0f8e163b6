/**
 * Runs a cluster in this process, with its control socket and its entry in `~/.leto-cluster`. The command-line programs
 * import this module directly; users of the package go through src/programs/library.
 */

export { type AffectedNodes, ClusterVerbs } from './cluster-verbs.ts';
export { deleteClusterData } from './data/cluster-folder.ts';
export { createClusterData } from './data/new-cluster-data.ts';
export { checkDescriptors } from './descriptor-need.ts';
export type { ClusterEngine } from './engine.ts';
export { LocalCluster } from './local-cluster.ts';
export { fitsPattern, widenPattern } from './primary/command-text.ts';
export {
  type CommandRecording,
  recordedCommandsMax,
  type SeenCommand,
  type Trap,
} from './primary/command-watch.ts';
export { type CallRelay, connectToRelay } from './primary/fault-socket.ts';
export { delay, findLeader } from './primary/leader-connection.ts';
export {
  type Aim,
  type FaultEnd,
  fetchesItems,
  isPreparation,
  namesBlockingCommand,
} from './primary/reply-loss.ts';
export { ConnectedCluster } from './socket/connected-cluster.ts';
export { ControlClient } from './socket/control-client.ts';
export { ControlServer } from './socket/control-server.ts';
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
} from './socket/home.ts';
export { serveWithinRun } from './socket/run-sockets.ts';
export type { ClientSettings, TestCluster } from './test-cluster.ts';
export { DiskHandle } from './threads/disk-handle.ts';
export { processOptions } from './threads/node-options.ts';
export { timeoutMsMax } from './wait-until.ts';
export { Board, sharedNowMs } from './watch/board.ts';
