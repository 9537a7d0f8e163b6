/** The leaders' leases, and the followers' promises on which they rest, on one line of time (dissertation 6.4.1). */

import type { ClusterView, NodeId } from '../../../core/control/index.ts';

/** A leader's `lease`, or a follower's `promise` not to vote. Times are in the cluster's milliseconds. */
interface LeaseSpan {
  readonly node: NodeId;
  readonly kind: 'lease' | 'promise';
  readonly term: number;
  readonly startMs: number;
  readonly endMs: number;
  /** How much of the span its node has skipped, because its clock jumped ahead. */
  readonly skippedMs: number;
}

export interface Leases {
  /** The time at which the line begins. Null until there has been a span. */
  readonly originMs: number | null;
  readonly nowMs: number;
  /** Each node's latest span of each term, oldest first. */
  readonly spans: readonly LeaseSpan[];
}

export const noLeases: Leases = { originMs: null, nowMs: 0, spans: [] };

const spansKeptMax = 20;
/** The line is as long as one of these, so that it seldom changes its scale. */
const lengthsMs = [1000, 1250] as const;

export function leasesAfter(before: Leases, view: ClusterView): Leases {
  const running = view.nodes.filter(({ state }) => state === 'running');
  const nowMs = Math.max(0, ...running.map(({ report }) => report?.clock?.nowMs ?? 0));
  const current = running.flatMap(({ id, report }): LeaseSpan[] => {
    if (!report?.clock?.span) return [];
    const kind = report.role === 'leader' ? 'lease' : 'promise';
    return [{ node: id, kind, term: report.term, ...report.clock.span, skippedMs: 0 }];
  });
  const earlier = before.spans
    .filter(({ node, term }) => !current.some((one) => one.node === node && one.term === term))
    // A replay of a step shows views from before the latest spans began.
    .filter(({ startMs }) => nowMs === 0 || startMs <= nowMs)
    // A lease that its node no longer reports has ended by now, as when the node has stepped down.
    .map((span) =>
      span.kind === 'lease'
        ? { ...span, endMs: Math.min(span.endMs, nowMs || before.nowMs) }
        : withSkip(span, view, before.nowMs),
    );
  const spans = [...earlier, ...current].sort((a, b) => a.term - b.term).slice(-spansKeptMax);
  const firstMs = spans.length > 0 ? Math.min(...spans.map(({ startMs }) => startMs)) : null;
  const originMs = Math.min(before.originMs ?? Infinity, firstMs ?? Infinity);
  return { originMs: firstMs === null ? null : originMs, nowMs: nowMs || before.nowMs, spans };
}

/** A timer that was made to expire has the same effect as a clock that jumps to the end of the promise. */
function withSkip(span: LeaseSpan, { events }: ClusterView, lastSeenMs: number): LeaseSpan {
  const timeout = events.findLast(
    ({ node, reason }) =>
      node === span.node && /^(timerForced|electionTimeout)$/.test(reason?.type ?? ''),
  );
  if (timeout?.reason?.type !== 'timerForced' || span.skippedMs > 0) return span;
  return { ...span, skippedMs: Math.max(0, span.endMs - lastSeenMs) };
}

export interface LeaseLine {
  readonly lengthMs: number;
  /** Times count from the start of the line. */
  readonly nowMs: number;
  readonly rows: readonly LeaseRow[];
}

export interface LeaseRow {
  readonly node: NodeId;
  /** What the node's own clock says. */
  readonly clockMs: number;
  readonly spans: readonly (LeaseSpan & { readonly isOver: boolean })[];
}

export function leaseLineOf(before: Leases, view: ClusterView): LeaseLine {
  const { originMs, nowMs, spans } = leasesAfter(before, view);
  const lastMs = Math.max(nowMs, ...spans.map(({ endMs }) => endMs));
  const fromMs = Math.max(originMs ?? nowMs, lastMs - Math.max(...lengthsMs));
  const rows = view.nodes.map(({ id }) => {
    const own = spans.filter(({ node, endMs }) => node === id && endMs > fromMs);
    return {
      node: id,
      clockMs: Math.round(own.reduce((sum, { skippedMs }) => sum + skippedMs, nowMs - fromMs)),
      spans: own.map((span) => ({
        ...span,
        startMs: Math.max(0, span.startMs - fromMs),
        endMs: span.endMs - fromMs,
        isOver: span.endMs - span.skippedMs <= nowMs,
      })),
    };
  });
  const lengthMs = lengthsMs.find((ms) => ms >= lastMs - fromMs) ?? Math.max(...lengthsMs);
  return { lengthMs, nowMs: nowMs - fromMs, rows };
}
