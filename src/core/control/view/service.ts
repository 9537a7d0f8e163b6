/** Says in words who leads, and whether clients are served. It never mixes what two nodes hold true. */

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

/** A leader that can't be reached from here may lead all the same. */
function describeAbsence(nodes: Seen['nodes'], term: number): string {
  const hidden = nodes.filter(({ state }) => state === 'unreachable');
  if (hidden.length === 0) return 'no leader';
  const followed = hidden.find(({ id }) =>
    nodes.some((one) => one.leader === id && one.term === term),
  );
  return followed ? `leader ${followed.id} (unreachable)` : 'no leader seen';
}

/** What a running node makes of itself beside the cluster's term. Null when that is no news. */
function claimOf({ state, role, term }: NodeStatus, currentTerm: number): string | null {
  if (state !== 'running') return null;
  // Only a faulty node is a second leader.
  if (term === currentTerm) return role === 'leader' ? 'also leads' : null;
  if (role === 'leader') return 'still leads';
  return role === 'candidate' ? 'is a candidate' : null;
}

interface Service {
  /** True when the leader reaches a majority, so that writes are answered. */
  readonly isServing: boolean;
  /**
   * As in "serving, 2 of 3 nodes". Writes wait at a leader that has lost its majority, and fail where there is
   * none.
   */
  readonly text: string;
}

/**
 * Returns whether the cluster serves clients. Learners do not count (4.2.1). Of nodes that may be faulty it says only
 * whom the leader reaches, as it does without Raft, where a master needs no majority. Of nodes whose links it can't
 * see, it says how many answer.
 */
export function serviceOf(seen: Seen, view: Supporting = {}): Service {
  const { nodes, speed, leader } = seen;
  const voters = nodes.filter(({ voter }) => voter);
  const quorum = Math.floor(voters.length / 2) + 1;
  const isSure = isSupported(view, 'guarantees');
  const waiting = (why: string): Service => ({
    isServing: false,
    text: isSure ? `${why}: writes wait` : why,
  });
  if (speed === 0) return waiting('time is stopped');
  const hasRaft = isSupported(view, 'raft');
  if (hasRaft && !isSupported(view, 'messages')) {
    const answering = nodes.filter(({ state }) => state === 'running').length;
    return { isServing: leader !== null, text: `${answering} of ${nodes.length} nodes reachable` };
  }
  if (leader === null) {
    const running = voters.filter(({ state }) => state === 'running').length;
    const outcome = isSure ? 'writes fail' : `${running} of ${voters.length} nodes running`;
    return {
      isServing: false,
      text: `${hasRaft && running < quorum ? 'no quorum: ' : ''}${outcome}`,
    };
  }
  const reached = voters.filter(({ id }) => isReached(seen, leader, id)).length;
  const share = `${reached} of ${voters.length} nodes`;
  if (reached < quorum) return waiting(hasRaft ? 'no quorum' : `reaches ${share}`);
  return { isServing: true, text: `${isSure ? 'serving,' : 'reaches'} ${share}` };
}

/** True for the leader, and for a running node with which it exchanges messages. */
function isReached({ nodes, links }: Seen, leader: string, id: string): boolean {
  if (id === leader) return true;
  const isCut = links.some(
    ({ from, to, cut }) => cut && [from, to].every((end) => end === leader || end === id),
  );
  return !isCut && nodes.some((node) => node.id === id && node.state === 'running');
}
