/** Finds the node that a user has named, by its id in any letter case or as `leader`. */

import { LetoError } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import { matchName } from '../values/names.ts';
import { shownWord } from '../values/shown-words.ts';
import { inEngineWords } from './support.ts';
import { type ClusterView, leaderOf } from './view.ts';

/**
 * Returns the id of the node that is called `name`, in any letter case.
 * @throws {LetoError} LETO_NO_SUCH_NODE
 */
export function resolveNode(view: ClusterView, name: string): NodeId {
  const ids = idsIn(view);
  const match = matchName(name, ids);
  const found = ids.find((id) => id === match);
  if (found) return found;
  const known = ids.join(', ');
  throw new LetoError(
    'LETO_NO_SUCH_NODE',
    `there is no node ${name === '' ? "''" : shownWord(String(name), [...ids, 'leader'])}; the nodes are ${known}`,
  );
}

/** @throws {LetoError} LETO_NO_SUCH_NODE, also for `leader` while there is none */
export function resolveNodeOrLeader(view: ClusterView, name: string): NodeId {
  const isLeader = exactName(view, name) === 'leader';
  return isLeader ? resolveLeader(view) : resolveNode(view, name);
}

/** @throws {LetoError} LETO_NO_SUCH_NODE while there is no leader */
export function resolveLeader(view: ClusterView): NodeId {
  const leader = leaderOf(view);
  if (leader) return leader.id;
  throw new LetoError(
    'LETO_NO_SUCH_NODE',
    inEngineWords(view, 'there is no leader now; name a node, or try again'),
  );
}

/** Normalizes the case of a node name. In a Redis Sentinel cluster, also translates `master` to `leader`. */
export function exactName(view: ClusterView, name: string): string {
  const shown = inEngineWords(view, 'leader');
  const match = matchName(name, [...new Set([...idsIn(view), 'leader', shown, 'all', 'any'])]);
  return match === shown ? 'leader' : match;
}

export function idsIn(view: ClusterView): NodeId[] {
  return view.nodes.map(({ id }) => id);
}
