/** Describes what changed between two polls of a remote cluster. Polling shows no causes, and misses brief states. */

import type { NodeId, NodeReport, NodeView } from '../../core/control/index.js';

type Membership = Pick<NodeReport, 'voters' | 'learners'>;

export function nodeObservations(
  before: NodeView,
  after: NodeView,
  hasRestarted: boolean,
): string[] {
  const { id, state, report, error } = after;
  if (state === 'unreachable')
    return before.state === state ? [] : [`${id} is unreachable: ${error}`];
  if (!report) return [];
  const isBack = before.state === 'unreachable';
  const standing = roleText(id, report);
  const isSame = before.report !== null && roleText(id, before.report) === standing;
  const hasSnapshot = before.report !== null && report.snapshotIndex > before.report.snapshotIndex;
  return [
    ...(hasRestarted ? [`${id} has restarted`] : []),
    ...(isBack && !hasRestarted ? [`${id} is reachable${before.report ? ' again' : ''}`] : []),
    ...(isSame && !isBack ? [] : [standing]),
    ...(hasSnapshot ? [`${id} has a snapshot up to index ${report.snapshotIndex}`] : []),
  ];
}

/** Describes a node's role. A pre-candidate is shown as a follower, as an isolated node flaps between the two. */
function roleText(id: NodeId, { role, term, leader }: NodeReport): string {
  if (role === 'leader') return `${id} is the leader of term ${term}`;
  if (role === 'candidate') return `${id} is a candidate in term ${term}`;
  return `${id} ${leader === null ? 'knows no leader' : `follows ${leader}`} in term ${term}`;
}

export function memberObservations(before: Membership, after: Membership): [NodeId, string][] {
  return [...new Set([...memberIds(before), ...memberIds(after)])].flatMap((id) => {
    const [was, is] = [membershipOf(before, id), membershipOf(after, id)];
    if (was === is) return [];
    if (is === null) return [[id, `${id} has left the cluster`]];
    return [[id, was === null ? `${id} has joined as a ${is}` : `${id} is now a ${is}`]];
  });
}

export function memberIds({ voters, learners }: Membership): NodeId[] {
  return [...voters, ...learners];
}

function membershipOf({ voters, learners }: Membership, id: NodeId): string | null {
  if (voters.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : null;
}
