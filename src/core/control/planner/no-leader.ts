/** Builds the error that explains why a cluster has no leader and how to fix that. */

import { LetoError } from '../../base/index.js';
import { commandLineFor } from '../verbs/write-verb.js';
import { inEngineWords } from '../view/support.js';
import type { ClusterView, NodeState } from '../view/view.js';

/** Returns the error for a subcommand that needs a leader when there is none. It says why, and how to get one. */
export function noLeaderError(view: ClusterView): LetoError {
  const idsIn = (wanted: NodeState) =>
    view.nodes.filter(({ state }) => state === wanted).map(({ id }) => id);
  const [down, paused] = [idsIn('dead'), idsIn('paused')];
  const reasons = [
    ...(down.length > 0 ? [`${listed(down)} down; restart ${oneOf(down)}`] : []),
    ...(paused.length > 0 ? [`${listed(paused)} paused; resume ${oneOf(paused)}`] : []),
    ...(view.speed === 0
      ? [`time is stopped; let it run: ${commandLineFor(view.cluster, 'speed 1')}`]
      : []),
  ];
  if (reasons.length === 0) reasons.push(otherReason(view));
  return new LetoError(
    'LETO_NODE_STATE',
    `${inEngineWords(view, 'no leader')}: ${reasons.join(', and ')}`,
  );
}

function otherReason({ cluster, links }: ClusterView): string {
  return links.length > 0
    ? `links have faults; clear them: ${commandLineFor(cluster, 'heal')}`
    : 'the nodes have elected none yet; try again';
}

/** Returns `n2 is` or `n2 and n3 are`. */
function listed(ids: readonly string[]): string {
  if (ids.length === 1) return `${ids[0]} is`;
  return `${ids.slice(0, -1).join(', ')} and ${ids.at(-1)} are`;
}

function oneOf(ids: readonly string[]): string {
  return ids.length === 1 ? 'it' : 'one';
}
