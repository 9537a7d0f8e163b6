/** Finds the nodes that an intent names in the view of a cluster. */

import { LetoError } from '../../base/index.js';
import type { NodeId } from '../../raft/index.js';
import { matchName } from '../values/names.js';
import { verbOfIntent } from '../verbs/verb-table.js';
import { inEngineWords } from '../view/support.js';
import { type ClusterView, leaderOf } from '../view/view.js';
import type { Intent, TargetIntent } from './intents.js';

/** Returns the targets that an intent accepts besides a node's id: `leader`, `all`, or both. */
function groupTargetsOf(intent: Intent): readonly string[] {
  return verbOfIntent(intent).fields.target?.kind.choices ?? [];
}

/** True for an intent whose nodes the user need not name: it takes `leader` or `all`, or adds one. */
export function mayLeaveNodesOpen(intent: Intent): boolean {
  return intent.type === 'add' || intent.type === 'undo' || groupTargetsOf(intent).length > 0;
}

/**
 * Returns the intent with its nodes spelt as the cluster spells them: `n1` for `N1`, `leader` for `Leader`.
 * Checks, the fault history and recordings can then compare names exactly.
 */
export function withExactNames(view: ClusterView, intent: Intent): Intent {
  const exact = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(exact) : exactName(view, value as string);
  const fields = Object.entries(intent).map(([key, value]) => [
    key,
    nodeFields.includes(key) ? exact(value) : value,
  ]);
  return Object.fromEntries(fields);
}

/** The leader may be called what the screens call it. */
function exactName(view: ClusterView, name: string): string {
  const shown = inEngineWords(view, 'leader');
  const match = matchName(name, [...new Set([...idsIn(view), 'leader', shown, 'all'])]);
  return match === shown ? 'leader' : match;
}

/** The properties of intents that hold a node, or lists of nodes. */
const nodeFields = ['target', 'from', 'to', 'between', 'groups', 'event'];

function idsIn(view: ClusterView): NodeId[] {
  return view.nodes.map(({ id }) => id);
}

/**
 * Returns the nodes that an intent applies to.
 * @throws {LetoError} LETO_NO_SUCH_NODE, also for `leader` while there is none
 */
export function resolveTarget(view: ClusterView, intent: TargetIntent): NodeId[] {
  const { target } = intent;
  const groups = groupTargetsOf(intent);
  if (target === 'all' && groups.includes(target)) return idsIn(view);
  if (target === 'leader' && groups.includes(target)) return [resolveLeader(view)];
  return [resolveNode(view, target)];
}

/** @throws {LetoError} LETO_NO_SUCH_NODE while there is no leader */
function resolveLeader(view: ClusterView): NodeId {
  const leader = leaderOf(view);
  if (leader) return leader.id;
  throw new LetoError(
    'LETO_NO_SUCH_NODE',
    inEngineWords(view, 'there is no leader now; name a node, or try again'),
  );
}

/** @throws {LetoError} LETO_NO_SUCH_NODE, also for `leader` while there is none */
export function resolveNodeOrLeader(view: ClusterView, name: string): NodeId {
  const isLeader = exactName(view, name) === 'leader';
  return isLeader ? resolveLeader(view) : resolveNode(view, name);
}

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
    `there is no node ${name === '' ? "''" : name}; the nodes are ${known}`,
  );
}
