/** Predicates on cut links, which the UIs use to decide whether to offer "cut" or "heal". */

import type { ClusterView, NodeView } from './view.js';

type NodeId = NodeView['id'];

/** True when at least one direction between the two nodes is cut. */
export function isLinkCut(
  { links }: Pick<ClusterView, 'links'>,
  one: NodeId,
  other: NodeId,
): boolean {
  return links.some(
    ({ from, to, cut }) =>
      cut && ((from === one && to === other) || (from === other && to === one)),
  );
}

export function isCutFrom({ links }: ClusterView, one: NodeId, other: NodeId): boolean {
  return links.some(({ from, to, cut }) => cut && from === one && to === other);
}

/** True when the links to all other nodes are cut in both directions. */
export function isIsolated({ nodes, links }: ClusterView, id: NodeId): boolean {
  const cutLinks = links.filter(({ from, to, cut }) => cut && (from === id || to === id));
  return nodes.length > 1 && cutLinks.length === 2 * (nodes.length - 1);
}
