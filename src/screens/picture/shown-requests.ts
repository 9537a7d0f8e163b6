/** Hides the client requests that a lesson made while setting up its cluster. */

import type { ClusterView } from '../../core/control/index.js';

/** Hides the answered client requests whose sequence number is at most `order`. */
export function withRequestsAfter(view: ClusterView, order: number): ClusterView {
  if (order === 0) return view;
  const nodes = view.nodes.map(({ requests, ...node }) => {
    const notes = requests?.notes.filter((note) => note.state === 'waiting' || note.order > order);
    return requests && notes ? { ...node, requests: { ...requests, notes } } : node;
  });
  return { ...view, nodes };
}
