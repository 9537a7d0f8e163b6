/**
 * Detects states that a correct Raft never reaches, and steers the cluster from each to a broken guarantee. Detection
 * runs no student code, and random testing then only has to trigger a bug, not its consequences too.
 */

import type { LabTask } from '../cluster/protocol.ts';
import type { LabNodeState } from '../cluster/state.ts';
import { firstCopyIndex, isSameLabEntry, mayVoteFor, sharedLength } from '../judge/entries.ts';
import type { Explorer } from './explorer.ts';

/** The most election timeouts to force on a lagging node, to make it a rival candidate in the leader's term. */
const termsBehindMax = 3;

/** Returns the running peers that could vote for the candidate. */
export function votersFor(explorer: Explorer, candidate: LabNodeState): string[] {
  return explorer.peersOf(candidate.id).filter((id) => mayVoteFor(explorer.node(id), candidate));
}

/** Whether a running candidate could get the votes of a majority, including its own. */
export function canWin(explorer: Explorer, candidate: LabNodeState): boolean {
  return votersFor(explorer, candidate).length + 1 >= explorer.majority;
}

/** Returns the running nodes that lack an entry which another node has committed or acknowledged to a client. */
export function nodesBehind(explorer: Explorer): LabNodeState[] {
  const { nodes, calls } = explorer.moment;
  const served = new Set(
    calls.filter(({ reply }) => reply?.ok).map(({ command }) => command.client),
  );
  const decided = nodes.map(({ log, commitIndex }) => {
    const at = log.findLastIndex(({ command }, i) => {
      const client = command?.client ?? '';
      return i < commitIndex || (served.has(client) && firstCopyIndex(log, client) === i + 1);
    });
    return { at, entry: log[at] };
  });
  return explorer.running.filter(({ log }) =>
    decided.some(({ at, entry }) => !isSameLabEntry(entry, log[at])),
  );
}

/** Returns the running nodes that have unpersisted state. */
export function nodesUnsaved(explorer: Explorer): LabNodeState[] {
  return explorer.running.filter(
    ({ currentTerm, votedFor, log, disk }) =>
      currentTerm !== disk.currentTerm ||
      votedFor !== disk.votedFor ||
      log.length !== disk.log.length ||
      !isSameLabEntry(log.at(-1), disk.log.at(-1)),
  );
}

export function* restartUnsaved(explorer: Explorer): LabTask<void> {
  if (!explorer.powers.restarts) return;
  for (const { id } of nodesUnsaved(explorer)) {
    const { currentTerm } = explorer.node(id);
    yield* explorer.take({ type: 'restart', node: id });
    if (explorer.node(id).currentTerm === currentTerm) continue;
    // The node has forgotten its term, so it no longer refuses the requests of earlier ones.
    for (const message of explorer.moment.messages) {
      if (message.dest === id && Number(message.body.term) < currentTerm)
        yield* explorer.exchange(message);
    }
  }
}

/** Whether the node is a candidate in `term`, or would be after at most `termsBehindMax` election timeouts. */
export function canStandIn(term: number, { role, currentTerm }: LabNodeState): boolean {
  if (currentTerm === term) return role === 'candidate';
  return role !== 'leader' && currentTerm < term && currentTerm >= term - termsBehindMax;
}

export function* standIn(
  explorer: Explorer,
  term: number,
  id: string,
  voters: readonly string[],
): LabTask<void> {
  for (let count = term - explorer.node(id).currentTerm; count > 0; count -= 1) {
    yield* explorer.campaign(id, [...voters]);
  }
  yield* explorer.canvass(id, voters);
}

/** Elects a node that lacks a committed entry, if one can win. For speed, it picks the one with the highest term. */
function unsafeCommit(explorer: Explorer): LabTask<void> | null {
  const able = nodesBehind(explorer).filter((behind) => canWin(explorer, behind));
  const [node] = able.sort((a, b) => b.currentTerm - a.currentTerm);
  return node ? explorer.elect(node.id, votersFor(explorer, node)) : null;
}

/** Exposes a voting bug: elects a second leader in a term that has had one, if a majority can still vote in that term. */
function unsafeElection(explorer: Explorer): LabTask<void> | null {
  const { running, majority } = explorer;
  for (const term of explorer.ledTerms) {
    for (const rival of running.filter((node) => canStandIn(term, node))) {
      const isFree = ({ currentTerm, votedFor }: LabNodeState) =>
        currentTerm < term || (currentTerm === term && (votedFor ?? rival.id) === rival.id);
      const voters = running
        .filter((voter) => voter !== rival && isFree(voter) && mayVoteFor(voter, rival))
        .map(({ id }) => id);
      if (voters.length + 1 >= majority) return standIn(explorer, term, rival.id, voters);
    }
  }
  return null;
}

/** Looks for a follower whose log violates Log Matching, and returns steps that make it apply the wrong entry. */
function unmatchedLog(explorer: Explorer): LabTask<void> | null {
  const { running } = explorer;
  for (const leader of running.filter(({ role }) => role === 'leader')) {
    const follower = running.find(({ log, currentTerm }) => {
      if (currentTerm !== leader.currentTerm) return false;
      const shared = sharedLength(log, leader.log);
      return log.some(({ term }, at) => at >= shared && term === leader.log[at]?.term);
    });
    if (follower) return commitAt(explorer, leader.id, follower.id);
  }
  return null;
}

function* commitAt(explorer: Explorer, leader: string, follower: string): LabTask<void> {
  if (explorer.powers.writes) yield* explorer.write(leader, 'x');
  for (const peer of explorer.peersOf(leader)) yield* explorer.replicate(leader, peer);
  yield* explorer.replicate(leader, follower);
}

/** Drives the cluster from an unsafe state to a broken Raft guarantee. Does nothing if it looks safe. */
export function* attackOnWeakSpot(explorer: Explorer): LabTask<void> {
  yield* unsafeCommit(explorer) ?? unsafeElection(explorer) ?? unmatchedLog(explorer) ?? [];
}
