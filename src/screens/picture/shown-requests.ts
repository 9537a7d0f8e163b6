/** Keeps the requests with which a lesson prepared its cluster out of the picture. */

import type { ClusterView } from '../../core/control/index.js';

/** Returns the view without the answered requests up to `order`. */
export function withRequestsAfter(view: ClusterView, order: number): ClusterView {
  if (order === 0) return view;
  const nodes = view.nodes.map(({ requests, ...node }) => {
    const notes = requests?.notes.filter((note) => note.state === 'waiting' || note.order > order);
    return requests && notes ? { ...node, requests: { ...requests, notes } } : node;
  });
  return { ...view, nodes };
}
