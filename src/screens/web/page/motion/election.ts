/** The transitions of an election while time runs: the requests for votes, and the answers. */

import {
  type ClusterView,
  isCutFrom,
  leaderOf,
  type MessageNote,
  majority,
} from '../../../../core/control/index.ts';
import {
  changesOf,
  type NodeChange,
  runningNodes,
  upTo,
  withLogOf,
  withPeers,
  withReports,
} from './earlier-state.ts';
import { durationsMs, type Progress, type Transition } from './transition.ts';

/**
 * Returns the term whose election is animated. Nodes that are cut off from a leader campaign again and again, which
 * must not hold up the rest of the picture.
 */
export function electionTermOf(actual: ClusterView): number {
  const terms = runningNodes(actual).map(({ report }) => report.term);
  return leaderOf(actual)?.report?.term ?? Math.max(...terms);
}

/** Shows the candidates of the latest term, even if one of them has already won. */
export function campaign({ view }: Progress, actual: ClusterView): Transition | null {
  const changes = changesOf(view, actual);
  const term = electionTermOf(actual);
  const candidates = changes.filter(
    ({ id, shown, actual }) => actual.term === term && actual.votedFor === id && shown.term < term,
  );
  const messages = candidates.flatMap((candidate) =>
    changes
      .filter(({ id }) => id !== candidate.id && candidate.actual.voters.includes(id))
      .map(({ id }) => ({ note: requestVote(candidate, id, actual) })),
  );
  if (messages.every(({ note }) => note.isLost)) return null;
  const during = withReports(
    { ...actual, nodes: view.nodes },
    candidates.map(({ id, shown, actual }) => {
      const votes = { granted: 1, needed: majority(actual.voters.length) };
      return [
        id,
        {
          ...shown,
          role: 'candidate',
          term: actual.term,
          votedFor: id,
          leader: null,
          votes,
          electionTimer: null,
        },
      ];
    }),
  );
  const after = { view: during };
  const asking = { durationMs: durationsMs.message, during, messages, after, holdsTimers: true };
  // At full speed the timer has run out between two views, so that is shown first: it is the reason for the election.
  const expired = withReports(
    { ...during, nodes: view.nodes },
    candidates.map(({ id, shown }) => [
      id,
      { ...shown, electionTimer: { leftMs: 0, timeoutMs: 1 } },
    ]),
  );
  // In a transfer, the leader tells the candidate not to wait for its timer.
  const latest = actual.events.findLast(({ event }) => event === 'becameCandidate');
  if (latest?.reason?.type === 'askedByLeader') return asking;
  return {
    durationMs: durationsMs.timeout,
    during: expired,
    holdsTimers: true,
    after,
    next: asking,
  };
}

/** Shows the answers that a candidate has been given, and then what has become of it. */
export function votes(progress: Progress, actual: ClusterView): Transition | null {
  const { view, voteOrder = 0 } = progress;
  const changes = changesOf(view, actual);
  const candidates = changes.filter(({ shown }) => shown.role === 'candidate');
  const decisions = actual.events.filter(
    ({ event, order, candidate, term }) =>
      (event === 'votedFor' || event === 'voteRefused') &&
      order > voteOrder &&
      candidates.some(({ id, shown }) => id === candidate && shown.term === term),
  );
  const messages = decisions.flatMap(({ event, node: from, candidate: to }) => {
    const term = candidates.find(({ id }) => id === to)?.shown.term;
    if (!from || !to || !term) return [];
    const voteGranted = event === 'votedFor';
    const details = voteGranted ? 'granted' : 'refused';
    const [fields, isLost] = [{ voteGranted }, isCutFrom(actual, from, to)];
    return { note: { from, to, type: 'RequestVoteReply', term, details, fields, isLost } as const };
  });
  const winners = candidates.filter(
    ({ shown, actual }) => actual.role === 'leader' && actual.term === shown.term,
  );
  if (messages.length + winners.length === 0) return null;
  const voters = changes.filter(
    ({ id, shown, actual }) =>
      (shown.role !== 'candidate' || shown.term < actual.term) &&
      decisions.some(({ node, term }) => node === id && term === actual.term),
  );
  const during = withReports(
    { ...actual, nodes: view.nodes },
    voters.map(({ id, shown, actual }) => {
      const standing = { term: actual.term, votedFor: actual.votedFor };
      return [id, { ...shown, ...standing, role: 'follower', leader: null, votes: null }];
    }),
  );
  const after = withReports(
    { ...actual, nodes: during.nodes },
    winners.map((winner) => [winner.id, justElected(winner)]),
  );
  return {
    ...{ during, messages },
    durationMs: messages.length > 0 ? durationsMs.message : durationsMs.rest,
    after: { view: after, voteOrder: decisions.at(-1)?.order ?? voteOrder },
  };
}

function requestVote(candidate: NodeChange, to: MessageNote['to'], view: ClusterView): MessageNote {
  const { id: from, actual } = candidate;
  const { lastLogIndex, lastLogTerm } = logBeforeTerm(candidate);
  return {
    ...{ from, to, type: 'RequestVote', term: actual.term },
    details: `last ${lastLogIndex} (term ${lastLogTerm})`,
    fields: { lastLogIndex, lastLogTerm },
    isLost: isCutFrom(view, from, to),
  };
}

function logBeforeTerm({ actual }: NodeChange) {
  return upTo(actual, (actual.termStartIndex ?? actual.lastLogIndex + 1) - 1);
}

/** Returns a leader as it was before its no-op, with the nextIndex and matchIndex that every leader begins with. */
function justElected(winner: NodeChange) {
  const log = logBeforeTerm(winner);
  const first = { nextIndex: log.lastLogIndex + 1, matchIndex: 0 };
  const peers = new Map(log.peers.map(({ id }) => [id, first]));
  return withPeers(withLogOf(log, log, winner.shown.commitIndex), peers);
}
