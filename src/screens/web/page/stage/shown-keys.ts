/** Which keys are shown beside the nodes. All nodes show the same ones, so that a difference stands out. */

import { type ClusterView, isSupported, type NodeView } from '../../../../core/control/index.js';

export interface ShownKey {
  readonly key: string;
  /** Null when this node does not have the key. */
  readonly value: string | null;
  /** True when a node that has applied more of the log has something else. */
  readonly isStale: boolean;
}

export interface ShownKeys {
  readonly keys: readonly ShownKey[];
  /** How many other keys the node has. */
  readonly moreCount: number;
}

/**
 * Returns the keys of a node for `lines` lines, of which the number of the others takes one if there are
 * two. Null when its keys are not known.
 */
export function shownKeys(view: ClusterView, node: NodeView, lines: number): ShownKeys | null {
  if (!node.store) return null;
  // Without a log, the data of the latest epoch is the one that will stay.
  const progress = isSupported(view, 'raft') ? 'lastApplied' : 'term';
  const applied = ({ report }: NodeView) => report?.[progress] ?? 0;
  const nodes = view.nodes.filter(({ store }) => store).sort((a, b) => applied(b) - applied(a));
  const [newest = node] = nodes;
  const isStale = (one: NodeView, key: string) => {
    const [own, latest] = [valueAt(one, key), valueAt(newest, key)];
    return own !== undefined && latest !== undefined && own !== latest;
  };
  const all = [...new Set(nodes.flatMap(({ store }) => store?.pairs.map(({ key }) => key) ?? []))];
  const differing = all.filter((key) => nodes.some((one) => isStale(one, key)));
  const isWhole = all.length <= lines && nodes.every(({ store }) => (store?.count ?? 0) <= lines);
  const room = isWhole || lines < 2 ? lines : lines - 1;
  const chosen = [...new Set([...differing, ...all])].slice(0, room).sort();
  const keys = chosen.flatMap((key) => {
    const value = valueAt(node, key);
    return value === undefined ? [] : [{ key, value, isStale: isStale(node, key) }];
  });
  return { keys, moreCount: node.store.count - keys.filter(({ value }) => value !== null).length };
}

/** Returns null when the node lacks the key, and undefined when its sample does not tell. */
function valueAt({ store }: NodeView, key: string): string | null | undefined {
  const value = store?.pairs.find((pair) => pair.key === key)?.value;
  return value ?? (store && store.pairs.length >= store.count ? null : undefined);
}
