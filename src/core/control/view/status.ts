/** Converts the observed cluster state to the public JSON of `status --json`, which holds a subset of it. */

import { beforeLog, type HealthProblem, type LogIndex, noTerm } from '../../raft/index.ts';
import type { FaultyLink } from '../events/link-fault.ts';
import type { NodeReport, PeerReport } from '../shared/node-report.ts';
import type { ArmedFaults } from './armed-faults.ts';
import { type Capabilities, isSupported } from './support.ts';
import {
  type ClusterView,
  healthProblemOf,
  isReady,
  leaderOf,
  type NodeState,
  type NodeView,
  termOf,
} from './view.ts';

/** The document of `status --json`. Its field names and their order are a public contract. */
export interface Status {
  readonly cluster: string;
  readonly ready: boolean;
  readonly leader: string | null;
  /** The term of the leader, or the highest one while there is none. */
  readonly term: number;
  readonly speed: number;
  readonly nodes: readonly NodeStatus[];
  /** The links that have a fault. */
  readonly links: readonly FaultyLink[];
  /** Disk faults, a pending split vote, and whether the cluster is being recorded. */
  readonly faults: FaultsStatus;
  /** The port that relays to the leader. Absent when it is off. */
  readonly primaryPort?: number;
}

interface FaultsStatus extends Omit<ArmedFaults, 'recording'> {
  readonly recording: { readonly file: string; readonly durationMs: number } | null;
}

/**
 * On the engine `sentinel`, `role` is `leader` for a master and `follower` for a replica, `term` is Sentinel's epoch and
 * `lastLogIndex` the replication offset. `lastLogTerm`, `commitIndex`, `lastApplied` and `snapshotIndex` are null there.
 */
export interface NodeStatus {
  readonly id: string;
  readonly state: NodeState;
  readonly role: NodeReport['role'] | null;
  readonly term: number;
  readonly votedFor: string | null;
  readonly leader: string | null;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number | null;
  readonly commitIndex: number | null;
  readonly lastApplied: number | null;
  readonly snapshotIndex: number | null;
  readonly respPort: number | null;
  readonly raftPort: number | null;
  readonly httpPort: number | null;
  readonly voter: boolean;
  readonly uptimeMs: number;
  readonly dataDir: string;
  readonly peers: readonly PeerReport[];
  /** The Sentinel port of a real Redis node. Absent for leto nodes, which serve SENTINEL on `respPort`. */
  readonly sentinelPort?: number;
  /** True when RESP and HTTP are served over TLS. Absent when they are not. */
  readonly tls?: true;
  /** True while the node waits for a disk whose writes take longer than an election timeout. Otherwise absent. */
  readonly slowDisk?: true;
  /** Why a running node is not healthy. Absent while it is. */
  readonly unhealthy?: HealthProblem;
  /** Why the node is dead. Absent while it is alive. */
  readonly error?: string;
}

/** Builds the output of `status --json`. `nowMs` must be on the same clock as `NodeView.startedAtMs`. */
export function toStatus(view: ClusterView, nowMs: number): Status {
  const leader = leaderOf(view);
  const { disks, alignArmed, recording } = view.faults;
  const durationMs = Math.round(nowMs - (recording?.startedAtMs ?? nowMs));
  return {
    cluster: view.cluster,
    ready: isReady(view),
    leader: leader?.id ?? null,
    term: leader?.report?.term ?? termOf(view),
    speed: view.speed,
    nodes: view.nodes.map((node) => toNodeStatus(node, nowMs, view, healthProblemOf(view, node))),
    links: view.links,
    faults: { disks, alignArmed, recording: recording && { file: recording.file, durationMs } },
    ...(view.primaryPort && { primaryPort: view.primaryPort }),
  };
}

/** Builds one node's part of `status --json`. A node that is down shows the term and log that it last reported. */
export function toNodeStatus(
  node: NodeView,
  nowMs: number,
  view: Capabilities = {},
  problem = node.report?.unhealthy ?? null,
): NodeStatus {
  const report = node.report ?? emptyReport;
  const isUp = node.state === 'running' || node.state === 'paused';
  const error = node.error ?? (node.state === 'dead' ? endedOnRequest : null);
  const { term, votedFor, lastLogIndex, lastLogTerm, commitIndex, lastApplied } = report;
  return {
    id: node.id,
    state: node.state,
    role: isUp && node.report ? report.role : null,
    term,
    votedFor,
    leader: isUp ? report.leader : null,
    lastLogIndex,
    lastLogTerm,
    commitIndex,
    lastApplied,
    snapshotIndex: report.snapshotIndex,
    respPort: node.respPort,
    raftPort: node.raftPort,
    httpPort: node.httpPort,
    voter: report.voter,
    uptimeMs: node.startedAtMs === null ? 0 : Math.max(0, Math.round(nowMs - node.startedAtMs)),
    dataDir: node.dataDir,
    peers: isUp ? report.peers : [],
    ...(node.sentinelPort !== undefined && { sentinelPort: node.sentinelPort }),
    ...(!isSupported(view, 'raft') && withoutRaft),
    ...(node.tls && { tls: node.tls }),
    ...(node.state === 'running' && healthFields(report, problem)),
    ...(error === null ? {} : { error }),
  };
}

function healthFields({ slowDisk }: NodeReport, problem: HealthProblem | null) {
  return { ...(slowDisk && { slowDisk }), ...(problem && { unhealthy: problem }) };
}

/** Overrides that clear the Raft-only status fields for a real Redis server. */
const withoutRaft = {
  votedFor: null,
  lastLogTerm: null,
  commitIndex: null,
  lastApplied: null,
  snapshotIndex: null,
  peers: [],
};

/** Infers a cluster's features from its status: a null `commitIndex` means Redis with Sentinel instead of Raft. */
export function supportOf({ nodes }: Status): Capabilities {
  return nodes.some(({ commitIndex }) => commitIndex === null) ? { supports: [] } : {};
}

/** The `error` shown for a node that was killed or stopped rather than crashed. */
const endedOnRequest = 'killed or stopped on request; restart it';

export const emptyReport: NodeReport = {
  role: 'follower',
  term: noTerm,
  votedFor: null,
  leader: null,
  lastLogIndex: beforeLog,
  lastLogTerm: noTerm,
  commitIndex: beforeLog,
  lastApplied: beforeLog,
  snapshotIndex: beforeLog,
  voter: true,
  voters: [],
  learners: [],
  termStartIndex: null,
  votes: null,
  peers: [],
  keys: 0,
  usedBytes: 0,
  clients: 0,
  sessions: 0,
  firstLogIndex: 1 as LogIndex,
  logTerms: [],
  electionTimer: null,
  syncMsP99: null,
};
