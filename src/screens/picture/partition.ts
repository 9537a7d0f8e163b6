/** Recognises a network partition in a set of cut links. */

import type { ClusterView } from '../../core/control/index.ts';

/** Returns the groups into which the cut links split the nodes, or null unless they split them cleanly. */
export function partitionOf({
  nodes,
  links,
}: Pick<ClusterView, 'nodes' | 'links'>): string[][] | null {
  const cuts = links.filter(({ cut }) => cut).map(({ from, to }) => `${from} ${to}`);
  const ids = nodes.map(({ id }) => id);
  return groupsApart(ids, new Set(cuts));
}

/** Like `partitionOf`. `cuts` holds each cut direction as `n1 n2`. */
export function groupsApart(ids: readonly string[], cuts: ReadonlySet<string>): string[][] | null {
  const reached = ids.map((from) => ids.filter((to) => !cuts.has(`${from} ${to}`)));
  const groups = [...new Map(reached.map((group) => [group.join(), group])).values()];
  return groups.length > 1 && groups.flat().length === ids.length ? groups : null;
}
