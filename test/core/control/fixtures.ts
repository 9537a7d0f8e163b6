/**
 * Example status reports of nodes, and the cluster state that a UI would show (`ClusterView`), for a cluster of three
 * in which n1 leads term 2.
 */

import {
  type ClusterView,
  type LinkIntent,
  type NodeReport,
  type NodeView,
  noArmedFaults,
} from '../../../src/core/control/index.ts';
import { faultyLinksWith, linkSettingsOf } from '../../../src/core/control/planner/link-changes.ts';
import { type LogIndex, nodeId, type Term } from '../../../src/core/raft/index.ts';

/** Returns the status report of a follower of n1 in term 2, with the given fields changed. */
export function report(change: Partial<NodeReport>): NodeReport {
  return {
    role: 'follower',
    term: 2 as Term,
    votedFor: nodeId('n1'),
    leader: nodeId('n1'),
    lastLogIndex: 9 as LogIndex,
    lastLogTerm: 2 as Term,
    commitIndex: 9 as LogIndex,
    lastApplied: 9 as LogIndex,
    snapshotIndex: 0 as LogIndex,
    voter: true,
    voters: ['n1', 'n2', 'n3'].map(nodeId),
    learners: [],
    termStartIndex: null,
    votes: null,
    peers: [],
    keys: 0,
    usedBytes: 0,
    clients: 0,
    sessions: 0,
    firstLogIndex: 1 as LogIndex,
    logTerms: [
      { from: 1 as LogIndex, term: 1 as Term },
      { from: 5 as LogIndex, term: 2 as Term },
    ],
    electionTimer: null,
    syncMsP99: null,
    ...change,
  };
}

/** The report of n1, the leader of term 2. */
export function leaderReport(change: Partial<NodeReport> = {}): NodeReport {
  const peers = ['n2', 'n3'].map((id) => ({
    id: nodeId(id),
    nextIndex: 10 as LogIndex,
    matchIndex: 9 as LogIndex,
    mode: 'replicate' as const,
  }));
  return report({ role: 'leader', termStartIndex: 5 as LogIndex, peers, ...change });
}

export function nodeView(id: string, change: Partial<Omit<NodeView, 'id'>> = {}): NodeView {
  return {
    id: nodeId(id),
    state: 'running',
    error: null,
    host: '127.0.0.1',
    respPort: 5378 + Number(id.slice(1)),
    raftPort: null,
    httpPort: null,
    dataDir: `/data/${id}`,
    startedAtMs: 1000,
    report: report({}),
    ...change,
  };
}

/**
 * Returns the displayed state of a cluster of three running nodes, led by n1. The given nodes replace those with the
 * same id.
 */
export function clusterView(...changed: readonly NodeView[]): ClusterView {
  const nodes = [nodeView('n1', { report: leaderReport() }), nodeView('n2'), nodeView('n3')];
  return {
    cluster: 'default',
    speed: 1,
    nodes: nodes.map((node) => changed.find(({ id }) => id === node.id) ?? node),
    links: [],
    faults: noArmedFaults,
    lastAct: null,
    events: [],
    notes: [],
    rates: [],
    held: [],
    dropped: [],
  };
}

export function faultyLinksAfter(view: ClusterView, intent: LinkIntent) {
  return faultyLinksWith(view, linkSettingsOf(view, intent));
}
