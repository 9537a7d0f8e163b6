import type { ClusterView, NodeView } from '../../core/control/index.js';

/** The fields of the cluster view that stay unchanged while the cluster is idle. */
const eventfulFields = [
  'events',
  'dropped',
  'links',
  'faults',
  'lastAct',
  'held',
  'speed',
] as const;

const reportFields = ['role', 'term', 'votedFor', 'lastLogIndex', 'commitIndex'] as const;

/** True if the cluster was idle between two views: only heartbeats, clocks and message counts differ. */
export function isAtRest(before: ClusterView, after: ClusterView): boolean {
  return (
    eventfulFields.every((field) => before[field] === after[field]) &&
    before.nodes.length === after.nodes.length &&
    after.nodes.every((node, at) => isNodeAtRest(before.nodes[at], node))
  );
}

/** A node whose election timer is more than half expired is not idle: heartbeats would have reset the timer. */
function isNodeAtRest(before: NodeView | undefined, node: NodeView): boolean {
  const { id, state, report, requests, store } = node;
  if (before?.id !== id || before.state !== state) return false;
  if (before.requests !== requests || before.store !== store) return false;
  const timer = report?.electionTimer;
  const isWaiting = state === 'running' && timer && timer.leftMs < timer.timeoutMs / 2;
  return !isWaiting && reportFields.every((field) => before.report?.[field] === report?.[field]);
}
