/** Describes in words which node leads in which term, and whether the cluster can serve clients. */

import { type HealthProblem, majority } from '../../raft/index.js';
import { isLinkCut } from './cut-links.js';
import type { NodeStatus, Status } from './status.js';
import { inEngineWords, isSupported, type Supporting } from './support.js';

type Seen = Pick<Status, 'nodes' | 'links' | 'leader' | 'speed'>;

/**
 * Returns who leads in which term, and which other nodes are in another term: "leader n3 in term 1; n1
 * is a candidate in term 3".
 */
export function describeLeader({ nodes, leader }: Seen, view: Supporting = {}): string {
  const current = nodes.find(({ id }) => id === leader);
  const term = current?.term ?? Math.max(0, ...nodes.map((node) => node.term));
  const others = nodes.flatMap((node) => {
    const claim = node === current ? null : claimOf(node, term);
    if (claim === null) return [];
    const words = isSupported(view, 'raft')
      ? claim
      : claim.replace(/(\w+) leads/, 'is $1 a master');
    return [`${node.id} ${words} in term ${node.term}`];
  });
  const head = current ? `leader ${leader}` : describeAbsence(nodes, term);
  return inEngineWords(view, [`${head} in term ${term}`, ...others].join('; '));
}

/** Describes a cluster with no visible leader. A node that we cannot reach may still be leading. */
function describeAbsence(nodes: Seen['nodes'], term: number): string {
  const hidden = nodes.filter(({ state }) => state === 'unreachable');
  if (hidden.length === 0) return 'no leader';
  const followed = hidden.find(({ id }) =>
    nodes.some((one) => one.leader === id && one.term === term),
  );
  return followed ? `leader ${followed.id} (unreachable)` : 'no leader seen';
}

/** Returns a phrase such as "still leads" for a rival leader, or a candidate in another term. Otherwise null. */
function claimOf({ state, role, term }: NodeStatus, currentTerm: number): string | null {
  if (state !== 'running') return null;
  // Two leaders in the same term are possible only with a faulty implementation.
  if (term === currentTerm) return role === 'leader' ? 'also leads' : null;
  if (role === 'leader') return 'still leads';
  return role === 'candidate' ? 'is a candidate' : null;
}

interface Service {
  /** True when the leader reaches a healthy majority, so that writes are answered. */
  readonly isServing: boolean;
  /**
   * For example "serving, 2 of 3 nodes". Writes wait if the leader has lost its majority, and fail if there is no
   * leader.
   */
  readonly text: string;
}

/**
 * Reports whether the cluster serves clients. Learners do not count (dissertation 4.2.1). If the nodes' Raft may be
 * buggy, or they run Redis, whose master needs no majority, the text only says how many nodes the leader reaches. If
 * the links cannot be observed, it says how many nodes respond.
 */
export function serviceOf(seen: Seen, view: Supporting = {}): Service {
  const { nodes, speed, leader } = seen;
  const voters = nodes.filter(({ voter }) => voter);
  const quorum = majority(voters.length);
  const isSure = isSupported(view, 'guarantees');
  const waiting = (why: string): Service => ({
    isServing: false,
    text: isSure ? `${why}: writes wait` : why,
  });
  if (speed === 0) return waiting('time is stopped');
  const hasRaft = isSupported(view, 'raft');
  if (hasRaft && !isSupported(view, 'messages')) return remoteServiceOf(seen);
  const running = voters.filter(({ state }) => state === 'running');
  if (leader === null) {
    const outcome = isSure ? 'writes fail' : `${running.length} of ${voters.length} nodes running`;
    return {
      isServing: false,
      text: `${hasRaft && running.length < quorum ? 'no quorum: ' : ''}${outcome}`,
    };
  }
  const reached = running.filter(({ id }) => !isLinkCut(seen, leader, id));
  const shareOf = ({ length }: readonly NodeStatus[]) => `${length} of ${voters.length} nodes`;
  if (reached.length < quorum)
    return waiting(hasRaft ? 'no quorum' : `reaches ${shareOf(reached)}`);
  const healthy = reached.filter((node) => !shownProblemOf(seen, node));
  if (healthy.length < quorum) return waiting(`${shareOf(healthy)} healthy`);
  return { isServing: true, text: `${isSure ? 'serving,' : 'reaches'} ${shareOf(healthy)}` };
}

function remoteServiceOf(seen: Seen): Service {
  const { nodes, leader } = seen;
  const answering = nodes.filter(({ state }) => state === 'running');
  const healthy = answering.filter((node) => !shownProblemOf(seen, node));
  const health = healthy.length < answering.length ? `, ${healthy.length} healthy` : '';
  return {
    isServing: leader !== null,
    text: `${answering.length} of ${nodes.length} nodes reachable${health}`,
  };
}

/**
 * Returns why a node is not healthy, if that is worth showing. After each election, followers are briefly unhealthy only
 * because they have yet to hear from the new leader, or to learn what it has committed.
 */
export function shownProblemOf({ nodes, leader }: Seen, node: NodeStatus): HealthProblem | null {
  if (!node.unhealthy || node.unhealthy === 'slowDisk') return node.unhealthy ?? null;
  const current = nodes.find(({ id }) => id === leader);
  if (!current) return null;
  if (current.peers.find(({ id }) => id === node.id)?.unhealthy === 'outOfTouch')
    return 'outOfTouch';
  return node.unhealthy === 'behind' && node.lastLogIndex < current.commitIndex ? 'behind' : null;
}
