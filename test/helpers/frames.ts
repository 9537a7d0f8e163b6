/**
 * Checks a frame: one view of a cluster, as shown by a screen, `status`, a recording or a report.
 * Some states are impossible in Raft, so a frame that shows one has mixed data from different
 * instants. The behaviour of the nodes themselves is checked in test/core/sim.
 */

import type {
  ClusterEvent,
  ClusterView,
  NodeReport,
  NodeView,
} from '../../src/core/control/index.ts';
import {
  isFold,
  type LogCell,
  type LogGrid,
  type LogRow,
  logGrid,
} from '../../src/screens/picture/index.ts';

interface Running extends NodeView {
  readonly report: NodeReport;
}

/**
 * The grid that shows all nodes' logs is checked in three layouts: on a phone, on a wide screen, and scrolled back to
 * older entries.
 */
const screens = [
  { room: { narrow: 8, wide: 2 }, focus: null },
  { room: { narrow: 32, wide: 16 }, focus: null },
  { room: { narrow: 13, wide: 3 }, focus: 5 },
];

/** Describes the first contradiction in the cluster state that a screen would draw, or returns null if there is none. */
export function findImpossible(view: ClusterView): string | null {
  const nodes = view.nodes.filter((node): node is Running => node.report !== null);
  return (
    first(nodes, impossibleAlone) ??
    first(nodes, (node) => impossibleWithLeader(node, nodes)) ??
    first(screens, ({ room, focus }) => findImpossibleInGrid(logGrid(view, room, focus))) ??
    impossibleOrder(view.events) ??
    first(view.events, (event, at) => impossibleEffect(event, view.events.slice(0, at)))
  );
}

function first<T>(
  items: readonly T[],
  find: (item: T, at: number) => string | null,
): string | null {
  for (const [at, item] of items.entries()) {
    const found = find(item, at);
    if (found !== null) return found;
  }
  return null;
}

/** Checks the invariants of a single node, which do not depend on the other nodes. */
function impossibleAlone({ id, report }: Running): string | null {
  const { lastLogIndex: last, commitIndex: commit, lastApplied: applied, logTerms } = report;
  const numbers = `last ${last}, commit ${commit}, applied ${applied}`;
  if (applied > commit || commit > last) return `${id} shows ${numbers}`;
  const run = logTerms.at(-1);
  if (run && run.from > last) return `${id} shows an entry at ${run.from}, and last ${last}`;
  if (run && run.term !== report.lastLogTerm) {
    return `${id} ends with term ${run.term} and with term ${report.lastLogTerm}`;
  }
  const ahead = report.peers.find(({ matchIndex }) => matchIndex > last);
  if (ahead) return `${id} ends at ${last}, and ${ahead.id} has ${ahead.matchIndex} of its entries`;
  const isLeader = report.role === 'leader';
  return report.peers.length > 0 && !isLeader ? `${id} is a ${report.role} with peers` : null;
}

/**
 * Checks that a follower is not ahead of its leader, which is the only source of entries in that
 * term.
 */
function impossibleWithLeader({ id, report }: Running, nodes: readonly Running[]): string | null {
  const leads = nodes.find((node) => node.id === report.leader && node.id !== id);
  const leader = leads?.report;
  if (!leader) return null;
  const isKnown = leader.term >= report.term || leads.state !== 'running';
  if (!isKnown) return `${id} follows ${leads.id} in term ${report.term}, which is ahead of it`;
  if (leader.role !== 'leader' || leader.term !== report.term) return null;
  if (report.lastLogTerm === leader.term && report.lastLogIndex > leader.lastLogIndex) {
    return `${id} ends at ${report.lastLogIndex}, its leader ${leads.id} at ${leader.lastLogIndex}`;
  }
  const isFromLeader = report.commitIndex >= (leader.termStartIndex ?? 0);
  return isFromLeader && report.commitIndex > leader.commitIndex
    ? `${id} has committed ${report.commitIndex}, its leader ${leads.id} ${leader.commitIndex}`
    : null;
}

/**
 * Describes the first impossible state in the log grid, which the terminal UI and the web page both
 * draw.
 */
export function findImpossibleInGrid(grid: LogGrid): string | null {
  const { columns, rows } = grid;
  const skipped = columns.find(({ from }, at) => from !== (columns[at - 1]?.to ?? 0) + 1);
  if (skipped) return `the picture skips the indexes before ${skipped.from}`;
  return (
    first(rows, (row) => impossibleRow(grid, row)) ??
    first(rows, (row, at) =>
      first(rows.slice(at + 1), (other) => impossiblePair(grid, row, other)),
    ) ??
    first(rows, (row) => unfaithfulRow(grid, row))
  );
}

const termIn = (cell: LogCell | undefined) => (cell?.type === 'held' ? cell.term : null);

/** The states that a log entry can be shown in, in the order in which they must appear along a log. */
const parts = ['compacted', 'committed', 'uncommitted', 'missing'] as const;

function partOf(cell: LogCell): (typeof parts)[number] {
  if (cell.type !== 'held') return cell.type;
  return cell.isCommitted ? 'committed' : 'uncommitted';
}

/**
 * Checks that a log has no holes, its committed entries come first, and its terms never decrease.
 */
function impossibleRow({ columns }: LogGrid, { node, cells }: LogRow): string | null {
  return first(cells, (cell, at) => {
    const before = cells[at - 1];
    if (!before) return null;
    const where = `${node.id} is drawn with`;
    const from = columns[at]?.from ?? 0;
    const isBroken =
      before.type === 'missing' || (before.type === 'held' && before.lastIndex < from - 1);
    if (isBroken && cell.type !== 'missing') return `${where} a hole before ${from}`;
    if (parts.indexOf(partOf(cell)) < parts.indexOf(partOf(before))) {
      return `${where} ${from} ${partOf(cell)} after ${partOf(before)} entries`;
    }
    const isFalling = (termIn(cell) ?? Number.POSITIVE_INFINITY) < (termIn(before) ?? 0);
    return isFalling ? `${where} a term that falls at ${from}` : null;
  });
}

/**
 * Checks Log Matching (dissertation 3.5): two logs that share an entry are equal up to that entry. Also checks that the
 * grid shows the first index at which they differ.
 */
function impossiblePair({ columns, divergence }: LogGrid, a: LogRow, b: LogRow): string | null {
  const isKnown = (at: number) => termIn(a.cells[at]) !== null && termIn(b.cells[at]) !== null;
  const isSame = (at: number) => termIn(a.cells[at]) === termIn(b.cells[at]);
  const differs = columns.findIndex((_, at) => isKnown(at) && !isSame(at));
  if (differs < 0) return null;
  const from = columns[differs]?.from ?? 0;
  const pair = `${a.node.id} and ${b.node.id}`;
  const agrees = columns.find((_, at) => at > differs && isKnown(at) && isSame(at));
  if (agrees) return `${pair} are drawn different at ${from} and equal at ${agrees.from}`;
  const isShown = columns.some(
    (one) => one.from === divergence && one.from <= from && !isFold(one),
  );
  return isShown ? null : `where ${pair} diverge is not in view`;
}

/** Checks that each cell shows the entry that its node currently holds. */
function unfaithfulRow(
  { columns }: LogGrid,
  { node: { id, report }, cells }: LogRow,
): string | null {
  return first(columns, ({ from }, at) => {
    const isHeld = from <= (report?.lastLogIndex ?? 0);
    if (isHeld === (cells[at]?.type === 'missing')) {
      return `${id} is drawn ${isHeld ? 'without' : 'with'} entry ${from}`;
    }
    const drawn = termIn(cells[at]);
    const term = report?.logTerms.findLast((run) => run.from <= from)?.term;
    return drawn === null || drawn === term ? null : `${id} is drawn with term ${drawn} at ${from}`;
  });
}

function impossibleOrder(events: readonly ClusterEvent[]): string | null {
  const at = events.findIndex(({ order }, index) => order <= (events[index - 1]?.order ?? 0));
  return at < 0 ? null : `event ${events[at]?.order} stands after ${events[at - 1]?.order}`;
}

/**
 * Returns an error text if the event that must precede `event` is missing from `before`, or else null. Skips the check
 * once the oldest events have been dropped.
 */
function impossibleEffect(event: ClusterEvent, before: readonly ClusterEvent[]): string | null {
  if (before[0]?.order !== 1) return null;
  const cause = causeOf(event);
  if (!cause) return null;
  const isCause = ({ node, event: type, term }: ClusterEvent) =>
    node === cause.node && type === cause.event && term === event.term;
  return before.some(isCause) ? null : `no ${cause.event} of ${cause.node} before: ${event.text}`;
}

/** Returns the event that must precede `event` in the same term, such as becoming a candidate before becoming leader. */
function causeOf(event: ClusterEvent): { readonly node: unknown; readonly event: string } | null {
  switch (event.event) {
    case 'votedFor':
    case 'voteRefused':
      return { node: event.candidate, event: 'becameCandidate' };
    case 'preVoteRefused':
      return { node: event.candidate, event: 'becamePreCandidate' };
    case 'becameLeader':
      return { node: event.node, event: 'becameCandidate' };
    case 'becameFollower':
      return event.leader ? { node: event.leader, event: 'becameLeader' } : null;
    default:
      return null;
  }
}
