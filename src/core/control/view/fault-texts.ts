import { diffLinks } from '../events/link-fault.js';
import { clockText } from './clock-text.js';
import type { ClusterView } from './view.js';

/**
 * Returns a short label for each kind of active fault, such as "6 links cut". A fault in both directions of a link
 * counts once. `nowMs` gives the length of a recording in progress, so it must be on the clock of its `startedAtMs`.
 */
export function armedFaultTexts({ links, faults }: ClusterView, nowMs: number): string[] {
  const changes = diffLinks([], links);
  const open = changes.filter(({ cut }) => !cut);
  const { disks, alignArmed, recording } = faults;
  return [
    ...countText(changes.length - open.length, 'cut'),
    ...countText(open.filter(({ drop }) => drop > 0).length, 'lossy'),
    ...countText(open.filter(({ delayMs, jitterMs }) => delayMs + jitterMs > 0).length, 'slow'),
    ...disks.map(({ node, type }) => `disk ${node} ${type}`),
    ...(alignArmed ? ['votes will split'] : []),
    ...(recording ? [`REC ${clockText(nowMs - recording.startedAtMs)}`] : []),
  ];
}

function countText(count: number, fault: string): string[] {
  return count === 0 ? [] : [`${count} ${count === 1 ? 'link' : 'links'} ${fault}`];
}
