import { diffLinks } from '../events/link-fault.ts';
import { clockText } from './clock-text.ts';
import type { ClusterView } from './view.ts';

/**
 * Returns a short label for each kind of active fault, such as "6 links cut". A fault in both directions of a link
 * counts once. `nowMs` gives the length of a recording in progress, so it must be on the clock of its `startedAtMs`.
 */
export function armedFaultTexts(view: ClusterView, nowMs: number): string[] {
  const changes = diffLinks([], view.links);
  const open = changes.filter(({ cut }) => !cut);
  const { alignArmed, recording } = view.faults;
  return [
    ...countText(changes.length - open.length, 'cut'),
    ...countText(open.filter(({ drop }) => drop > 0).length, 'lossy'),
    ...countText(open.filter(({ delayMs, jitterMs }) => delayMs + jitterMs > 0).length, 'slow'),
    ...view.nodes.flatMap(({ id }) => diskFaultsOf(view, id).map((type) => `disk ${id} ${type}`)),
    ...(alignArmed ? ['votes will split'] : []),
    ...(recording ? [`REC ${clockText(nowMs - recording.startedAtMs)}`] : []),
  ];
}

/** Returns the type of the fault injected into a node's disk, or else `slow` if the node finds it so. */
export function diskFaultsOf({ nodes, faults }: ClusterView, id: string): string[] {
  const injected = faults.disks.find(({ node }) => node === id);
  if (injected) return [injected.type];
  const node = nodes.find((one) => one.id === id);
  return node?.state === 'running' && node.report?.slowDisk ? ['slow'] : [];
}

function countText(count: number, fault: string): string[] {
  return count === 0 ? [] : [`${count} ${count === 1 ? 'link' : 'links'} ${fault}`];
}
