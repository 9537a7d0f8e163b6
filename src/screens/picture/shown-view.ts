/** Hides the parts of a view that would mislead: in a replay, and after a lesson has set its cluster up. */

import type { ClusterView } from '../../core/control/index.js';

/** Hides the "recording" indicator in a replayed view, where it would suggest that a recording is in progress. */
export function asReplayed(view: ClusterView): ClusterView {
  return { ...view, faults: { ...view.faults, recording: null } };
}

/** Hides the answered client requests whose sequence number is at most `order`. */
export function withRequestsAfter(view: ClusterView, order: number): ClusterView {
  if (order === 0) return view;
  const nodes = view.nodes.map(({ requests, ...node }) => {
    const notes = requests?.notes.filter((note) => note.state === 'waiting' || note.order > order);
    return requests && notes ? { ...node, requests: { ...requests, notes } } : node;
  });
  return { ...view, nodes };
}
