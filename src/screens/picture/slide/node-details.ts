/** What a slide can show of a node besides its log: its configuration, its disk, its snapshot and its indexes. */

import {
  type ClusterView,
  isCutFrom,
  leaderOf,
  majority,
  type NodeId,
  type NodeView,
} from '../../../core/control/index.ts';
import type { Layer, StepStart } from './direction.ts';
import { type AppliedState, isLying, type Past, type Stored } from './past.ts';

/** The members according to one node's log. */
export interface ShownConfiguration {
  readonly voters: readonly { readonly id: NodeId; readonly isReachable: boolean }[];
  readonly learners: readonly NodeId[];
  /** Such as `needs 2 of 3`. */
  readonly majority: string;
}

export function configurationOf(view: ClusterView, node: NodeView): ShownConfiguration | null {
  const { voters = [], learners = [] } = node.report ?? {};
  if (voters.length === 0 || node.state === 'dead') return null;
  const isReachable = (id: NodeId) =>
    !isCutFrom(view, node.id, id) &&
    view.nodes.some((one) => one.id === id && one.state === 'running');
  return {
    voters: voters.map((id) => ({ id, isReachable: isReachable(id) })),
    learners,
    majority: `needs ${majority(voters.length)} of ${voters.length}`,
  };
}

/** Returns what a node would find after a power failure. A lesson lets each write finish, so only a lying disk lags. */
export function storedOf(view: ClusterView, { id, report }: NodeView, past: Past): Stored | null {
  const stored = (isLying(view, id) && past.disks[id]) || report;
  if (!stored || !report) return null;
  const { term, votedFor } = stored;
  const { lastLogIndex } = stored.lastLogIndex < report.lastLogIndex ? stored : report;
  return { term, votedFor, lastLogIndex };
}

/** Returns what a node's snapshot holds, or null if it has none, or the lesson has not seen that state. */
export function snapshotOf({ report }: NodeView, past: Past): AppliedState | null {
  return past.states.find(({ index }) => index === report?.snapshotIndex) ?? null;
}

/** One of the indexes of the Raft paper. `before` is null if the step has not changed it. */
export interface ShownIndex {
  readonly name: Layer;
  readonly before: number | null;
  readonly now: number;
}

/** Returns the leader's nextIndex and matchIndex for a node, and the node's own commitIndex and lastApplied. */
export function indexesOf(view: ClusterView, node: NodeView, start: StepStart): ShownIndex[] {
  const leader = leaderOf(view);
  const [peer, earlierPeer] = [leader?.report, leader && start.reports[leader.id]].map((report) =>
    report?.peers.find(({ id }) => id === node.id),
  );
  const own = node.state === 'dead' ? null : node.report;
  const shown = (name: Layer, now: number | undefined, before = now) =>
    now === undefined ? [] : [{ name, now, before: before === now ? null : (before ?? null) }];
  return [
    ...(['nextIndex', 'matchIndex'] as const).flatMap((name) =>
      shown(name, peer?.[name], earlierPeer?.[name]),
    ),
    ...(['commitIndex', 'lastApplied'] as const).flatMap((name) =>
      shown(name, own?.[name], start.reports[node.id]?.[name]),
    ),
  ];
}
