/** Collects what one node knows about the entries that it has held at one log index, for `leto-cluster why`. */

import type { NodeId } from '../../raft/index.ts';
import type { LedgerExcerpt } from '../shared/ledger.ts';
import type { NodeReport } from '../shared/node-report.ts';
import { type EntryTrace, type LogEntry, tracesInLedger, withLogEntry } from './entry-trace.ts';
import type { CoveringSnapshot } from './history-steps.ts';

interface KnownNode {
  readonly id: NodeId;
  readonly host: string;
  readonly report: NodeReport | null;
}

export interface NodeEvidence {
  readonly traces: readonly EntryTrace[];
  /** The node's earliest snapshot that includes the queried log index, or null if none does. */
  readonly snapshot: CoveringSnapshot | null;
  /** The lowest log index whose history the node still has. Infinity if it has recorded none. */
  readonly firstIndex: number;
  /** The node's last log index, according to its latest status report. */
  readonly lastIndex: number;
}

/** Collects what a node knows about a log index. `entry` is its entry there: null if absent or the node is down. */
export function nodeEvidenceOf(
  node: KnownNode,
  index: number,
  excerpt: LedgerExcerpt,
  entry: LogEntry | null,
): NodeEvidence {
  const traces = tracesInLedger(node, index, excerpt);
  return {
    traces: entry ? withLogEntry(traces, node.id, entry) : traces,
    snapshot: snapshotOver(node, index, excerpt),
    firstIndex: excerpt.firstIndex,
    lastIndex: node.report?.lastLogIndex ?? 0,
  };
}

function snapshotOver(
  { id: node, report }: KnownNode,
  index: number,
  { marks }: LedgerExcerpt,
): CoveringSnapshot | null {
  const mark = marks.find(({ kind }) => kind === 'compacted' || kind === 'installed');
  if (mark)
    return { node, index: mark.to, atMs: mark.atMs, isInstalled: mark.kind === 'installed' };
  const covered = report?.snapshotIndex ?? 0;
  return covered < index ? null : { node, index: covered, atMs: null, isInstalled: false };
}
