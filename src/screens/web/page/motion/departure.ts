/** The transition of a leader that has removed itself. It commits that and leaves between two views. */

import { type ClusterView, majority } from '../../../../core/control/index.ts';
import { durationsMs, type Transition } from './transition.ts';

export function departure(shown: ClusterView, actual: ClusterView): Transition | null {
  const leaving = shown.nodes.find(
    ({ id, state, report }) =>
      state === 'running' &&
      report?.role === 'leader' &&
      !report.voters.includes(id) &&
      actual.nodes.every((node) => node.id !== id),
  );
  const report = leaving?.report;
  if (!report) return null;
  const holders = shown.nodes.filter(
    (node) => report.voters.includes(node.id) && node.report?.lastLogIndex === report.lastLogIndex,
  );
  // If the picture has not seen the entry reach a majority, a commit would be a false picture.
  if (holders.length < majority(report.voters.length)) return null;
  const nodes = shown.nodes.map((node) =>
    node === leaving ? { ...node, report: { ...report, commitIndex: report.lastLogIndex } } : node,
  );
  const during = { ...shown, nodes, held: [] };
  const after = { view: { ...during, nodes: nodes.filter(({ id }) => id !== leaving.id) } };
  return { durationMs: durationsMs.departure, during, after };
}
