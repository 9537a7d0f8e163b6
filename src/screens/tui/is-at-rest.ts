import type { ClusterView, NodeView } from '../../core/control/index.js';

/** The fields that change only when something happens. */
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

/** True when nothing but heartbeats, clocks and message counts lies between two views. */
export function isAtRest(before: ClusterView, after: ClusterView): boolean {
  return (
    eventfulFields.every((field) => before[field] === after[field]) &&
    before.nodes.length === after.nodes.length &&
    after.nodes.every((node, at) => isNodeAtRest(before.nodes[at], node))
  );
}

/** A timer that runs down is watched eagerly: heartbeats keep it in its upper half. */
function isNodeAtRest(before: NodeView | undefined, node: NodeView): boolean {
  const { id, state, report, requests, store } = node;
  if (before?.id !== id || before.state !== state) return false;
  if (before.requests !== requests || before.store !== store) return false;
  const timer = report?.electionTimer;
  const isWaiting = state === 'running' && timer && timer.leftMs < timer.timeoutMs / 2;
  return !isWaiting && reportFields.every((field) => before.report?.[field] === report?.[field]);
}
