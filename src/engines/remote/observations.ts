/** Describes what changed between two polls of a remote cluster. Polling shows no causes, and misses brief states. */

import type { NodeId, NodeReport, NodeView, Observation } from '../../core/control/index.ts';

type Membership = Pick<NodeReport, 'voters' | 'learners'>;

export function nodeObservations(
  before: NodeView,
  after: NodeView,
  hasRestarted: boolean,
): Observation[] {
  const { id, state, report, error } = after;
  if (state === 'unreachable')
    return before.state === state ? [] : [seen('unreachable', `${id} is unreachable: ${error}`)];
  if (!report) return [];
  const isBack = before.state === 'unreachable';
  const standing = roleOf(id, report);
  const isSame = before.report !== null && roleOf(id, before.report).message === standing.message;
  const hasSnapshot = before.report !== null && report.snapshotIndex > before.report.snapshotIndex;
  return [
    hasRestarted && seen('restarted', `${id} has restarted`),
    isBack &&
      !hasRestarted &&
      seen('reachable', `${id} is reachable${before.report ? ' again' : ''}`),
    (!isSame || isBack) && standing,
    hasSnapshot && seen('snapshot', `${id} has a snapshot up to index ${report.snapshotIndex}`),
  ].filter((one) => one !== false);
}

function seen(kind: NonNullable<Observation['kind']>, message: string): Observation {
  return { kind, message };
}

/** Describes a node's role. A pre-candidate is shown as a follower, as an isolated node flaps between the two. */
function roleOf(id: NodeId, { role, term, leader }: NodeReport): Observation {
  if (role === 'leader') return seen(role, `${id} is the leader of term ${term}`);
  if (role === 'candidate') return seen(role, `${id} is a candidate in term ${term}`);
  if (leader === null) return seen('leaderless', `${id} knows no leader in term ${term}`);
  return seen('follower', `${id} follows ${leader} in term ${term}`);
}

export function memberObservations(before: Membership, after: Membership): [NodeId, Observation][] {
  return [...new Set([...memberIds(before), ...memberIds(after)])].flatMap((id) => {
    const [was, is] = [membershipOf(before, id), membershipOf(after, id)];
    if (was === is) return [];
    if (is === null) return [[id, seen('left', `${id} has left the cluster`)]];
    if (was === null) return [[id, seen('joined', `${id} has joined as a ${is}`)]];
    return [[id, seen('membershipChanged', `${id} is now a ${is}`)]];
  });
}

export function memberIds({ voters, learners }: Membership): NodeId[] {
  return [...voters, ...learners];
}

function membershipOf({ voters, learners }: Membership, id: NodeId): string | null {
  if (voters.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : null;
}
