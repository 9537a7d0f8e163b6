/** Resolves the target of a user action, such as `leader` in `kill leader`, to node ids. */

import type { NodeId } from '../../raft/index.ts';
import type { Intent, NodeIntent, TargetIntent } from '../intents/intents.ts';
import { verbOfIntent } from '../verbs/verb-table.ts';
import { isLinkCut } from '../view/cut-links.ts';
import { exactName, idsIn, resolveLeader, resolveNode } from '../view/node-names.ts';
import { type ClusterView, leaderOf, type NodeView } from '../view/view.ts';
import { type RunState, runStateError, stateError } from './refusals.ts';

/** Returns the targets that a user action accepts besides a node id, such as `leader` and `all`. */
function groupTargetsOf(intent: Intent): readonly string[] {
  return verbOfIntent(intent).fields.target?.kind.choices ?? [];
}

/** True if a user action can affect nodes that it does not name: `add`, `undo`, or a target such as `leader`. */
export function mayLeaveNodesOpen(intent: Intent): boolean {
  return intent.type === 'add' || intent.type === 'undo' || groupTargetsOf(intent).length > 0;
}

/**
 * Normalizes the node names in a user action: `N1` becomes `n1`, and `Leader` becomes `leader`. Validation, the fault
 * history and recordings can then compare names exactly.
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

/** The fields of a user action (an `Intent`) that hold node names. */
const nodeFields = ['target', 'from', 'to', 'between', 'groups', 'event'];

/**
 * Returns the ids of the nodes that a user action applies to, resolving the targets `leader`, `all` and `any`.
 * @throws {LetoError} LETO_NO_SUCH_NODE, also for `leader` while there is none; LETO_NODE_STATE if no node fits `any`
 */
export function resolveTarget(view: ClusterView, intent: TargetIntent): NodeId[] {
  const { target } = intent;
  const groups = groupTargetsOf(intent);
  if (target === 'all' && groups.includes(target)) return idsIn(view);
  if (target === 'leader' && groups.includes(target)) return [resolveLeader(view)];
  if (target === 'any' && groups.includes(target)) return [chooseSuccessor(view)];
  return [resolveNode(view, target)];
}

/** Returns the follower that is best placed to take over: one without a fault, and then the one with the longest log. */
function chooseSuccessor(view: ClusterView): NodeId {
  const leader = resolveLeader(view);
  const hasFault = ({ id }: NodeView) =>
    view.faults.disks.some(({ node }) => node === id) ||
    view.links.some(({ from, to }) => [from, to].includes(id) && [from, to].includes(leader));
  const logLength = ({ report }: NodeView) => report?.lastLogIndex ?? 0;
  const voters = leaderOf(view)?.report?.voters ?? [];
  const [best] = view.nodes
    .filter(({ id, state }) => id !== leader && state === 'running' && voters.includes(id))
    .filter(({ id }) => !isLinkCut(view, leader, id))
    .sort((a, b) => Number(hasFault(a)) - Number(hasFault(b)) || logLength(b) - logLength(a));
  if (best) return best.id;
  const problem = `can't transfer: ${leader} reaches no other voter that is running`;
  throw stateError(`${problem}; end the faults, or use more nodes`);
}

/**
 * Returns whether a node is running, paused or dead right now; the state shown to users may lag behind. Returns null
 * while an action such as a kill is queued for the node. A further action is then validated only when it runs.
 */
export type StateLookup = (id: NodeId) => RunState | null;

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
    const error = runStateError(
      intent.type,
      id,
      known ?? (state === 'starting' ? 'running' : state),
    );
    if (error && intent.target === 'all') return [];
    if (error && known !== null) throw error;
    return [id];
  });
}
