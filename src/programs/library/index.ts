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

export { ErrorCode, LetoError } from '../../core/base/index.ts';
export type {
  Act,
  AnswerTo,
  ArmedFaults,
  ClusterEvent,
  ClusterOptions,
  ClusterView,
  DiskFault,
  EntryHistory,
  EntryLifecycle,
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
} from '../../core/control/index.ts';
export type { AffectedNodes } from '../../engines/cluster/index.ts';
export type { Cluster, LeaderWaitOptions, ViewChange, WaitOptions } from './cluster.ts';
export type { ClusterNode } from './cluster-node.ts';
export { type ConnectOptions, connectCluster } from './connect-cluster.ts';
export type { Endpoint } from './endpoint.ts';
export type { ExploreResult } from './explore/exploration.ts';
export type { ExploreOptions } from './explore/explore-options.ts';
export type { ExploreError, ExploreFailure, ExploreRun } from './explore/failures.ts';
export type { FaultName } from './explore/plan.ts';
export type { ExploreContext } from './explore/scenario-run.ts';
export type { LoseReplyOptions } from './lost-replies.ts';
export type { StartOptions } from './options.ts';
export { startCluster } from './start-cluster.ts';
