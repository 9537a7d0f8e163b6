/** Names the faults of a node's disk and links, or else why the node is not healthy. */

import {
  type ClusterView,
  diskFaultsOf,
  type FaultyLink,
  isCutFrom,
  isIsolated,
  majority,
  type NodeView,
  shownProblemOf,
  toStatus,
} from '../../../core/control/index.ts';
import { partitionOf } from '../../picture/index.ts';
import type { Line } from '../terminal/paint.ts';
import { alert, firstThatFits, quiet } from '../text/format.ts';

/** The wordings of one fault, from the longest to the shortest. */
type Wordings = readonly [string, string?, string?];

const healthLabels = { outOfTouch: 'out of touch', slowDisk: 'slow disk', behind: 'catching up' };

/** Names the faults as fully as `columns` allows. Empty if there are none. */
export function faultLine(view: ClusterView, { id }: NodeView, columns: number): Line {
  const faults = faultsOf(view, id);
  if (faults.length === 0) return healthLine(view, id);
  // Red on both sides of a partition would hide which side is in trouble.
  const style = faults.length === 1 && isWithMajority(view, id) ? quiet : alert;
  const textOf = (brevity: number) => faults.map((texts) => texts[brevity] ?? texts[0]).join(', ');
  return firstThatFits(
    [0, 1, 2].map((brevity) => [style(textOf(brevity))]),
    columns,
  );
}

/** Without a fault to explain it, says that a node is not healthy. */
function healthLine(view: ClusterView, id: NodeView['id']): Line {
  const status = toStatus(view, 0);
  const node = status.nodes.find((one) => one.id === id);
  const problem = node && shownProblemOf(status, node);
  return problem ? [quiet(healthLabels[problem])] : [];
}

function faultsOf(view: ClusterView, id: NodeView['id']): Wordings[] {
  const links = view.links.filter(({ from, to }) => from === id || to === id);
  const withPeers = (
    faulty: readonly FaultyLink[],
    long: string,
    short: string,
    alone = short,
  ): Wordings[] => {
    const peers = [...new Set(faulty.map(({ from, to }) => (from === id ? to : from)))]
      .sort()
      .join(' ');
    return peers === '' ? [] : [[`${long} ${peers}`, `${short} ${peers}`, alone]];
  };
  const cuts = links.filter(({ cut, from, to }) => cut && isCutFrom(view, to, from));
  const oneWay = links.filter((link) => link.cut && !cuts.includes(link));
  const lossy = links.filter(({ cut, drop }) => !cut && drop > 0);
  const slow = links.filter(({ cut, delayMs, jitterMs }) => !cut && delayMs + jitterMs > 0);
  return [
    ...diskFaultsOf(view, id).map((type): Wordings => [`${type} disk`]),
    ...(isIsolated(view, id)
      ? [['✂ isolated'] as const]
      : withPeers(cuts, '✂ cut from', '✂', '✂ cut')),
    ...oneWay.map(({ from, to }): Wordings => [`✂ ${from}→${to}`]),
    ...withPeers(lossy, 'lossy to', 'lossy'),
    ...withPeers(slow, 'slow to', 'slow'),
  ];
}

function isWithMajority(view: ClusterView, id: string): boolean {
  const side = partitionOf(view)?.find((group) => group.includes(id)) ?? [];
  const voters = view.nodes.filter(({ report }) => report?.voter !== false);
  const near = voters.filter((node) => node.state === 'running' && side.includes(node.id));
  return near.length >= majority(voters.length);
}
