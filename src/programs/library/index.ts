/**
 * `leto-cluster`: a real Raft cluster in a test suite or a program, to use and to break.
 *
 * @module leto-cluster
 * @example
 * import { startCluster } from 'leto-cluster';
 *
 * await using cluster = await startCluster();
 * const { nodes: [old = ''] } = await cluster.kill('leader');
 * const leader = await cluster.waitForLeader({ not: old });
 * console.log(`${leader.id} leads now, at ${leader.url}`);
 */

export { ErrorCode, LetoError } from '../../core/base/index.js';
export type {
  Act,
  AnswerTo,
  ArmedFaults,
  Biography,
  ClusterEvent,
  ClusterOptions,
  ClusterView,
  DiskFault,
  EntryBiography,
  FaultyLink,
  HeldEvent,
  Intent,
  LinkRate,
  LogEntryView,
  MessageNote,
  NodeReport,
  NodeStatus,
  NodeView,
  PeerReport,
  Question,
  Status,
} from '../../core/control/index.js';
export type { MetNodes } from '../../engines/cluster/index.js';
export type { Cluster, LeaderWaitOptions, WaitOptions } from './cluster.js';
export type { ClusterNode } from './cluster-node.js';
export { type ConnectOptions, connectCluster } from './connect-cluster.js';
export type { ViewChange } from './deprecated.js';
export {
  ControlClient,
  ControlServer,
  clusterHome,
  DiskThread,
  deleteClusterData,
  forgetCluster,
  knownNames,
  logPath,
  readHomeRecord,
} from './deprecated.js';
export type { LoseReplyOptions } from './lost-replies.js';
export type { StartOptions } from './options.js';
export { startCluster } from './start-cluster.js';
