/** Describes in words which node leads in which term, and whether the cluster can serve clients. */

import { type HealthProblem, majority } from '../../raft/index.ts';
import { isLinkCut } from './cut-links.ts';
import type { NodeStatus, Status } from './status.ts';
import { type Capabilities, inEngineWords, isSupported } from './support.ts';

type Seen = Pick<Status, 'nodes' | 'links' | 'leader' | 'speed'>;

/**
 * Returns who leads in which term, and which other nodes are in another term: "leader n3 in term 1; n1
 * is a candidate in term 3".
 */
export function describeLeader(seen: Seen, view: Capabilities = {}): string {
  const { head, rivals } = leadershipOf(seen, view);
  return [head, ...rivals.map(({ text }) => text)].join('; ');
}

/** Returns the parts of `describeLeader`, for screens that show them separately. */
export function leadershipOf({ nodes, leader }: Seen, view: Capabilities) {
  const current = nodes.find(({ id }) => id === leader);
  const term = current?.term ?? Math.max(0, ...nodes.map((node) => node.term));
  const rivals = nodes.flatMap((node) => {
    const claim = node === current ? null : claimOf(node, term, view);
    const text = inEngineWords(view, `${node.id} ${claim} in term ${node.term}`);
    return claim === null ? [] : { role: node.role, text };
  });
  const who = current ? `leader ${leader}` : describeAbsence(nodes, term);
  return { head: inEngineWords(view, `${who} in term ${term}`), rivals };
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
function claimOf(node: NodeStatus, currentTerm: number, view: Capabilities): string | null {
  if (node.state !== 'running') return null;
  // Two leaders in the same term are possible only with a faulty implementation.
  const how = node.term === currentTerm ? 'also' : 'still';
  if (node.role === 'leader')
    return isSupported(view, 'raft') ? `${how} leads` : `is ${how} a master`;
  return node.role === 'candidate' && node.term !== currentTerm ? 'is a candidate' : null;
}

interface Service {
  /** True when the leader reaches a healthy majority, so that writes are answered. */
  readonly isServing: boolean;
  /**
   * For example "serving, 2 of 3 nodes". Writes wait if the leader has lost its majority, and fail if there is no
   * leader.
   */
  readonly text: string;
  /** True if a Raft cluster has too few voters that run, or that the leader reaches. */
  readonly lacksQuorum?: boolean;
  /** Only if Raft guarantees that writes are answered: how many of the voters serve, as in "2 of 3". */
  readonly share?: string;
}

/**
 * Reports whether the cluster serves clients. Learners do not count (dissertation 4.2.1). If the nodes' Raft may be
 * buggy, or they run Redis, whose master needs no majority, the text only says how many nodes the leader reaches. If
 * the links cannot be observed, it says how many nodes respond.
 */
export function serviceOf(seen: Seen, view: Capabilities = {}): Service {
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
    const lacksQuorum = hasRaft && running.length < quorum;
    return { isServing: false, lacksQuorum, text: `${lacksQuorum ? 'no quorum: ' : ''}${outcome}` };
  }
  const reached = running.filter(({ id }) => !isLinkCut(seen, leader, id));
  const shareOf = ({ length }: readonly NodeStatus[]) => `${length} of ${voters.length}`;
  if (reached.length < quorum)
    return {
      ...waiting(hasRaft ? 'no quorum' : `reaches ${shareOf(reached)} nodes`),
      lacksQuorum: hasRaft,
    };
  const healthy = reached.filter((node) => !shownProblemOf(seen, node));
  const share = shareOf(healthy);
  if (healthy.length < quorum) return waiting(`${share} nodes healthy`);
  if (!isSure) return { isServing: true, text: `reaches ${share} nodes` };
  return { isServing: true, share, text: `serving, ${share} nodes` };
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
  const lacksCommitted = node.lastLogIndex < (current.commitIndex ?? 0);
  return node.unhealthy === 'behind' && lacksCommitted ? 'behind' : null;
}
