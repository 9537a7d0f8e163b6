/**
 * The transitions that carry a leader's entry to its followers, and commit it. They are derived from how the logs have
 * changed, because under load the nodes report only a few of their messages.
 *
 * That inference is valid only for a correct Raft, so for a student's nodes in the lab, the page draws only the
 * messages that those nodes have reported.
 */

import {
  type ClusterView,
  isCutFrom,
  type MessageNote,
  type NodeId,
  type NodeReport,
} from '../../../../core/control/index.ts';
import { backgroundWriteName, reportedTerm } from '../../../picture/index.ts';
import { withDeletions } from './deletion.ts';
import {
  changesOf,
  leadersAmong,
  matchingIndex,
  type NodeChange,
  upTo,
  withEntriesTo,
  withLogOf,
  withPeers,
  withReports,
} from './earlier-state.ts';
import { durationsMs, type Progress, type Transition, wait } from './transition.ts';

/** A message lists the terms of at most this many entries. */
const entryTermsMax = 8;

/** Entries that a follower has taken from its leader, and that the picture has yet to bring there. */
interface Delivery {
  readonly leader: NodeChange;
  readonly follower: NodeChange;
  readonly from: number;
  readonly to: number;
}

/** Returns the index of the entry to follow next. Of many new entries, that is the latest. */
export function entryToFollow({ shown, actual }: NodeChange, isAnswered: boolean): number | null {
  if (actual.lastLogIndex <= shown.lastLogIndex) return null;
  const { termStartIndex, commitIndex, lastLogIndex } = actual;
  if (termStartIndex !== null && termStartIndex > shown.lastLogIndex) return termStartIndex;
  return isAnswered && commitIndex > shown.lastLogIndex ? commitIndex : lastLogIndex;
}

/** Returns the cluster just before the leader appended `index`. The entries that are not followed simply appear. */
export function beforeEntry(
  view: ClusterView,
  actual: ClusterView,
  leader: NodeChange,
  index: number,
): ClusterView {
  const isSkipping = index - 1 > leader.shown.lastLogIndex;
  const reports = changesOf(view, actual).map(({ id, shown, actual }) => {
    if (actual.lastLogTerm !== leader.shown.term) return [id, actual] as const;
    // A follower that is behind keeps its log, so that its repair is seen.
    if (matchingIndex(shown, leader.shown) < leader.shown.lastLogIndex)
      return [
        id,
        withLogOf(actual, shown, Math.min(shown.commitIndex, actual.commitIndex)),
      ] as const;
    if (!isSkipping)
      return [id, withLogOf(upTo(actual, index - 1), shown, shown.commitIndex)] as const;
    return [id, upTo(actual, index - 1)] as const;
  });
  const own = reports.find(([id]) => id === leader.id)?.[1] ?? leader.shown;
  const withOwn = isSkipping ? [] : [[leader.id, { ...own, peers: leader.shown.peers }] as const];
  return withReports({ ...actual, nodes: view.nodes, notes: view.notes }, [...reports, ...withOwn]);
}

/** Shows a leader putting entries up to `index` into its log. */
export function append(progress: Progress, leader: NodeId, index: number): Transition | null {
  const { view: during } = progress;
  const report = during.nodes.find(({ id }) => id === leader)?.report;
  if (!report) return null;
  const view = withReports(during, [[leader, withEntriesTo(report, index)]]);
  const after = { ...progress, view, entry: undefined, hasWaited: false };
  return {
    ...{ durationMs: durationsMs.append, during, after },
    entry: {
      node: leader,
      index,
      term: report.term,
      command: commandOf(progress),
    },
    next: { durationMs: durationsMs.rest, during: view, after },
  };
}

/** Only a single new entry is known to hold the command of the followed request. */
function commandOf({ request, isOnlyEntry }: Progress): string {
  return isOnlyEntry && request?.isWrite && request.command !== backgroundWriteName
    ? request.command
    : '';
}

export function deliveriesOf(view: ClusterView, actual: ClusterView): Delivery[] {
  const changes = changesOf(view, actual);
  return leadersInOffice(changes).flatMap((leader) =>
    followersOf(leader, changes).flatMap((follower) => {
      const from = matchingIndex(follower.shown, leader.shown) + 1;
      const to = matchingIndex(follower.actual, leader.shown);
      return from <= to && !isCutFrom(actual, leader.id, follower.id)
        ? { leader, follower, from, to }
        : [];
    }),
  );
}

/** Shows entries on their way to the followers. If one of them rejected a first attempt, that comes first. */
export function deliver(progress: Progress, actual: ClusterView): Transition | null {
  const all = deliveriesOf(progress.view, actual);
  const leader = all[0]?.leader;
  if (!leader) return null;
  const deliveries = all.filter((one) => one.leader === leader);
  const view = { ...actual, nodes: progress.view.nodes };
  const rejected = reject({ ...progress, view }, leader, deliveries);
  if (rejected) return rejected;
  const sent = new Map(deliveries.map(({ follower, to }) => [follower.id, { nextIndex: to + 1 }]));
  const during = withReports(view, [[leader.id, withPeers(leader.shown, sent)]]);
  const landed = deliveries.map(({ follower: { id, shown, actual }, to }) => {
    const commitIndex = Math.max(
      shown.commitIndex,
      Math.min(leader.shown.commitIndex, actual.commitIndex),
    );
    return [id, withLogOf(actual, upTo(leader.shown, to), commitIndex)] as const;
  });
  const arrival = {
    ...{ durationMs: durationsMs.entries, during },
    messages: deliveries.map((delivery) => ({ note: noteOfDelivery(delivery) })),
    after: { ...progress, view: withReports(during, landed) },
  };
  return withDeletions(arrival, progress.view);
}

function reject(
  progress: Progress,
  leader: NodeChange,
  deliveries: readonly Delivery[],
): Transition | null {
  const { view } = progress;
  const refusals = deliveries.flatMap(({ follower: { id }, from }) => {
    const nextIndex = leader.shown.peers.find((peer) => peer.id === id)?.nextIndex ?? 0;
    const reply = view.notes.findLast(
      (note) =>
        note.from === id && note.term === leader.shown.term && note.fields?.success === false,
    );
    return reply && nextIndex > from ? { id, from, nextIndex, reply } : [];
  });
  if (refusals.length === 0) return null;
  const back = new Map(refusals.map(({ id, from }) => [id, { nextIndex: from }]));
  const after = {
    ...progress,
    view: withReports(view, [[leader.id, withPeers(leader.shown, back)]]),
  };
  const both = { durationMs: durationsMs.message, during: view, after };
  return {
    ...both,
    messages: refusals.map(({ id, nextIndex }) => ({
      note: appendEntries(leader, id, nextIndex, leader.shown.lastLogIndex),
    })),
    next: { ...both, messages: refusals.map(({ reply }) => ({ note: reply })) },
  };
}

/** Shows the followers' confirmations, and then the leader's new commit index. */
export function acknowledge(progress: Progress, actual: ClusterView): Transition | null {
  const changes = changesOf(progress.view, actual);
  for (const leader of leadersInOffice(changes)) {
    const commitIndex = Math.min(leader.actual.commitIndex, leader.shown.lastLogIndex);
    const isCommitting = commitIndex > leader.shown.commitIndex;
    const confirming = followersOf(leader, changes).flatMap(({ id, shown }) => {
      const matchIndex = matchingIndex(shown, leader.shown);
      // A new member is not yet among the peers of the leader that is drawn.
      const [drawn = matchIndex, known = 0] = [leader.shown, leader.actual].map((one) =>
        matchIndexOf(one, id),
      );
      const isNews = drawn < matchIndex && known >= matchIndex;
      return isNews ? [[id, { matchIndex }] as const] : [];
    });
    if (confirming.length === 0 && !isCommitting) continue;
    // A real leader reports its followers' progress a little later than its commit index.
    if (confirming.length === 0 && !progress.hasWaited) return wait(progress);
    const during = { ...actual, nodes: progress.view.nodes };
    const report = withPeers(leader.shown, new Map(confirming));
    const committed = withLogOf(report, report, Math.max(commitIndex, report.commitIndex));
    const view = withKeysOf(withReports(during, [[leader.id, committed]]), actual, [leader.id]);
    const after = { ...progress, view, hasWaited: false };
    return {
      next: { durationMs: 2 * durationsMs.rest, during: view, after },
      durationMs: confirming.length > 0 ? durationsMs.message : durationsMs.rest,
      messages: confirming.map(([id, fields]) => ({ note: acknowledgement(id, leader, fields) })),
      ...{ during, after },
    };
  }
  return null;
}

/** Shows the heartbeats from which the followers learn that entries are committed. */
export function announceCommit(progress: Progress, actual: ClusterView): Transition | null {
  const changes = changesOf(progress.view, actual);
  const learning = leadersInOffice(changes).flatMap((leader) =>
    followersOf(leader, changes).flatMap(({ id, shown, actual: own }) => {
      const commitIndex = Math.min(own.commitIndex, leader.shown.commitIndex, shown.lastLogIndex);
      if (commitIndex <= shown.commitIndex || isCutFrom(actual, leader.id, id)) return [];
      const note = appendEntries(leader, id, shown.lastLogIndex + 1, shown.lastLogIndex);
      return { id, note, report: withLogOf(shown, shown, commitIndex) };
    }),
  );
  if (learning.length === 0) return null;
  const during = { ...actual, nodes: progress.view.nodes };
  const view = withReports(
    during,
    learning.map(({ id, report }) => [id, report]),
  );
  const ids = learning.map(({ id }) => id);
  return {
    ...{ durationMs: durationsMs.message, during },
    messages: learning.map(({ note }) => ({ note })),
    after: { ...progress, view: withKeysOf(view, actual, ids) },
  };
}

/** A leader sends nothing before it has appended its no-op. */
function leadersInOffice(changes: readonly NodeChange[]): NodeChange[] {
  return leadersAmong(changes).filter(({ shown }) => shown.lastLogTerm === shown.term);
}

function followersOf(leader: NodeChange, changes: readonly NodeChange[]): NodeChange[] {
  const { id, shown } = leader;
  return changes.filter(
    ({ id: own, actual }) => own !== id && actual.leader === id && actual.term === shown.term,
  );
}

function matchIndexOf({ peers }: NodeReport, id: NodeId): number | undefined {
  return peers.find((peer) => peer.id === id)?.matchIndex;
}

function withKeysOf(view: ClusterView, actual: ClusterView, ids: readonly NodeId[]): ClusterView {
  const nodes = view.nodes.map((node) => {
    const store = actual.nodes.find(({ id }) => id === node.id)?.store;
    return store && ids.includes(node.id) ? { ...node, store } : node;
  });
  return { ...view, nodes };
}

export function noteOfDelivery({ leader, follower, from, to }: Delivery): MessageNote {
  if (from >= leader.shown.firstLogIndex) return appendEntries(leader, follower.id, from, to);
  const { term, snapshotIndex } = leader.shown;
  return {
    ...{ from: leader.id, to: follower.id, type: 'InstallSnapshot', term, isLost: false },
    details: `the snapshot at ${snapshotIndex}`,
    fields: { lastIncludedIndex: snapshotIndex },
  };
}

/** Returns the AppendEntries with the entries `from` to `last`, which is a heartbeat if there are none. */
function appendEntries(leader: NodeChange, to: NodeId, from: number, last: number): MessageNote {
  const { term, commitIndex: leaderCommit } = leader.shown;
  const termAt = (index: number) => reportedTerm(leader.shown, index) ?? 0;
  const entryCount = Math.max(0, last - from + 1);
  const length = Math.min(entryCount, entryTermsMax);
  const entryTerms = Array.from({ length }, (_, at) => termAt(from + at));
  const previous = { prevLogIndex: from - 1, prevLogTerm: termAt(from - 1) };
  return {
    ...{ from: leader.id, to, type: 'AppendEntries', term, isLost: false },
    details: entryCount === 0 ? 'heartbeat' : 'entries',
    fields: { ...previous, entryCount, entryTerms, leaderCommit },
  };
}

function acknowledgement(
  from: NodeId,
  leader: NodeChange,
  { matchIndex }: { readonly matchIndex: number },
): MessageNote {
  return {
    ...{ from, to: leader.id, type: 'AppendEntriesReply', term: leader.shown.term, isLost: false },
    details: `match ${matchIndex}`,
    fields: { success: true, matchIndex },
  };
}
