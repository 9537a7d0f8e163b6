/** Finds the nodes that an intent names in the view of a cluster. */

import type { NodeId } from '../../raft/index.js';
import type { Intent, NodeIntent, TargetIntent } from '../intents/intents.js';
import { verbOfIntent } from '../verbs/verb-table.js';
import { exactName, idsIn, resolveLeader, resolveNode } from '../view/node-names.js';
import type { ClusterView } from '../view/view.js';
import { type LifeState, lifeError } from './life-error.js';

/** Returns the targets that an intent accepts besides a node's id: `leader`, `all`, or both. */
function groupTargetsOf(intent: Intent): readonly string[] {
  return verbOfIntent(intent).fields.target?.kind.choices ?? [];
}

/** True if an intent can affect nodes that it does not name: `add`, `undo`, or a target of `leader` or `all`. */
export function mayLeaveNodesOpen(intent: Intent): boolean {
  return intent.type === 'add' || intent.type === 'undo' || groupTargetsOf(intent).length > 0;
}

/**
 * Returns the intent with node names normalized: `n1` for `N1`, `leader` for `Leader`. Validation, the fault history
 * and recordings can then compare names exactly.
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

/** The properties of intents that hold a node, or lists of nodes. */
const nodeFields = ['target', 'from', 'to', 'between', 'groups', 'event'];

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

/**
 * Returns whether a node is running, paused or dead, asking the cluster backend because the published state may lag.
 * Null if the node has state changes queued; the backend then validates a new change when it runs.
 */
export type StateLookup = (id: NodeId) => LifeState | null;

/**
 * Returns the nodes to kill, stop, restart, pause or resume. `all` skips those whose state does not allow it.
 * @throws {LetoError} LETO_NO_SUCH_NODE, or LETO_NODE_STATE when the state of a named node does not allow it
 */
export function nodesToChange(
  view: ClusterView,
  intent: NodeIntent,
  stateOf?: StateLookup,
): NodeId[] {
  const named = resolveTarget(view, intent);
  return view.nodes.flatMap(({ id, state }) => {
    if (!named.includes(id)) return [];
    const known = stateOf?.(id);
    const error = lifeError(intent.type, id, known ?? (state === 'starting' ? 'running' : state));
    if (error && intent.target === 'all') return [];
    if (error && known !== null) throw error;
    return [id];
  });
}
