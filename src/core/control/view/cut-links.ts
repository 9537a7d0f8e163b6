/** Predicates on cut links, which the UIs use to decide whether to offer "cut" or "heal". */

import type { ClusterView } from './view.ts';

type Linked = Pick<ClusterView, 'links'>;

/** True when at least one direction between the two nodes is cut. */
export function isLinkCut(view: Linked, one: string, other: string): boolean {
  return isCutFrom(view, one, other) || isCutFrom(view, other, one);
}

export function isCutFrom({ links }: Linked, one: string, other: string): boolean {
  return links.some(({ from, to, cut }) => cut && from === one && to === other);
}

/** True when the links to all other nodes are cut in both directions. */
export function isIsolated({ nodes, links }: ClusterView, id: string): boolean {
  const cutLinks = links.filter(({ from, to, cut }) => cut && (from === id || to === id));
  return nodes.length > 1 && cutLinks.length === 2 * (nodes.length - 1);
}
