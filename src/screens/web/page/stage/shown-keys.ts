/** Which keys are shown beside the nodes. All nodes show the same ones, so that a difference stands out. */

import { type ClusterView, isSupported, type NodeView } from '../../../../core/control/index.ts';

interface ShownKey {
  readonly key: string;
  /** The key's value on this node, or null if the node does not have the key. */
  readonly value: string | null;
  /** True if a node that has applied more of the log has a different value. */
  readonly isStale: boolean;
}

export interface ShownKeys {
  readonly keys: readonly ShownKey[];
  /** How many of the node's keys are not shown. */
  readonly moreCount: number;
}

/**
 * Picks the keys to show in `lines` lines. If not all fit and there are at least two lines, one is reserved for the
 * count of the rest. Returns null if the node's keys are unknown.
 */
export function shownKeys(view: ClusterView, node: NodeView, lines: number): ShownKeys | null {
  if (!node.store) return null;
  // Redis with Sentinel has no log, so the node with the latest epoch (`term`) has the authoritative data.
  const progress = isSupported(view, 'raft') ? 'lastApplied' : 'term';
  // A node that has applied a wrong entry is no measure for the others, however far it has got.
  const applied = ({ report, wrong }: NodeView) =>
    wrong?.indexes.some((index) => index <= (report?.lastApplied ?? 0))
      ? -1
      : (report?.[progress] ?? 0);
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

/** Returns a key's value on a node: null if it is absent, or undefined if the node reported too few keys to tell. */
function valueAt({ store }: NodeView, key: string): string | null | undefined {
  const value = store?.pairs.find((pair) => pair.key === key)?.value;
  return value ?? (store && store.pairs.length >= store.count ? null : undefined);
}
