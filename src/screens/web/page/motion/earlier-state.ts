/** Builds the states that a cluster passed through between two of its views. */

import type { ClusterView, NodeId, NodeReport, NodeView } from '../../../../core/control/index.ts';
import { reportedTerm } from '../../../picture/index.ts';

interface RunningNode extends NodeView {
  readonly report: NodeReport;
}

export function runningNodes({ nodes }: ClusterView): RunningNode[] {
  return nodes.filter((node): node is RunningNode => node.state === 'running' && !!node.report);
}

/** A running node as the picture shows it, and as it really is. */
export interface NodeChange {
  readonly id: NodeId;
  readonly shown: NodeReport;
  readonly actual: NodeReport;
}

export function changesOf(shown: ClusterView, actual: ClusterView): NodeChange[] {
  const before = runningNodes(shown);
  return runningNodes(actual).flatMap(({ id, report }) => {
    const node = before.find((one) => one.id === id);
    return node ? { id, shown: node.report, actual: report } : [];
  });
}

/** Returns the leaders that the picture already shows as such. There are two while an old one is cut off. */
export function leadersAmong(changes: readonly NodeChange[]): NodeChange[] {
  return changes
    .filter(({ shown, actual }) => shown.role === 'leader' && actual.role === 'leader')
    .filter(({ shown, actual }) => shown.term === actual.term)
    .sort((a, b) => b.shown.term - a.shown.term);
}

export function withReports(
  view: ClusterView,
  reports: readonly (readonly [NodeId, NodeReport])[],
): ClusterView {
  const byId = new Map(reports);
  const nodes = view.nodes.map((node) => ({ ...node, report: byId.get(node.id) ?? node.report }));
  return { ...view, nodes };
}

type LogIndex = NodeReport['lastLogIndex'];

function lowest(...indexes: readonly number[]): LogIndex {
  return Math.min(...indexes) as LogIndex;
}

/** Returns `report` with the log of `owner`, and with no more of it committed than `commitIndex`. */
export function withLogOf(report: NodeReport, owner: NodeReport, commitIndex: number): NodeReport {
  const { lastLogIndex, lastLogTerm, logTerms } = owner;
  return {
    ...{ ...report, lastLogIndex, lastLogTerm, logTerms },
    commitIndex: lowest(commitIndex, lastLogIndex),
    lastApplied: lowest(commitIndex, lastLogIndex),
    snapshotIndex: lowest(report.snapshotIndex, lastLogIndex),
    firstLogIndex: lowest(report.firstLogIndex, lastLogIndex + 1),
  };
}

/** Returns a node as it was when its log ended at `index`. */
export function upTo(report: NodeReport, index: number): NodeReport {
  if (report.lastLogIndex <= index) return report;
  const logTerms = report.logTerms.filter(({ from }) => from <= index);
  const lastLogTerm = logTerms.at(-1)?.term ?? report.lastLogTerm;
  const peers = report.peers.map((peer) => ({
    ...peer,
    nextIndex: lowest(peer.nextIndex, index + 1),
    matchIndex: lowest(peer.matchIndex, index),
  }));
  const shorter = { ...report, lastLogIndex: index as LogIndex, lastLogTerm, logTerms, peers };
  return withLogOf(shorter, shorter, report.commitIndex);
}

/** Returns a leader after it has appended entries up to `index`. */
export function withEntriesTo(report: NodeReport, index: number): NodeReport {
  const { term, lastLogIndex, logTerms } = report;
  const run =
    logTerms.at(-1)?.term === term ? [] : [{ from: (lastLogIndex + 1) as LogIndex, term }];
  return {
    ...report,
    lastLogIndex: index as LogIndex,
    lastLogTerm: term,
    logTerms: [...logTerms, ...run],
  };
}

/** Returns a leader with another nextIndex or matchIndex for some of its followers. */
export function withPeers(
  leader: NodeReport,
  changes: ReadonlyMap<NodeId, { readonly nextIndex?: number; readonly matchIndex?: number }>,
): NodeReport {
  const peers = leader.peers.map((peer) => ({ ...peer, ...changes.get(peer.id) }) as typeof peer);
  return { ...leader, peers };
}

/** Returns the last index up to which two logs are equal. By Log Matching, one equal entry is enough to tell. */
export function matchingIndex(one: NodeReport, other: NodeReport): number {
  const last = Math.min(one.lastLogIndex, other.lastLogIndex);
  const ends = [...one.logTerms, ...other.logTerms].map(({ from }) => from - 1);
  const termAt = (report: NodeReport, index: number) =>
    index === report.lastLogIndex ? report.lastLogTerm : reportedTerm(report, index);
  // A snapshot holds only committed entries, which the other log cannot contradict.
  const isEqual = (index: number) =>
    index <= Math.max(one.snapshotIndex, other.snapshotIndex) ||
    termAt(one, index) === termAt(other, index);
  return Math.max(0, ...[last, ...ends].filter((index) => index <= last && isEqual(index)));
}
