/** What a lesson has seen of its cluster, and the nodes no longer report. It is plain data, like a direction. */

import {
  type ClusterView,
  diskFaultsOf,
  type NodeId,
  type NodeReport,
  type NodeView,
} from '../../../core/control/index.ts';
import { cut } from '../fit-text.ts';
import { reportedTerm } from '../log-facts.ts';
import { type Leases, leasesAfter, noLeases } from './leases.ts';

export interface Past {
  readonly leases: Leases;
  /** The last view of each node, including those that have been removed. */
  readonly nodes: Readonly<Record<string, NodeView>>;
  /** For each node, what its disk held when it last told the truth. */
  readonly disks: Readonly<Record<NodeId, Stored>>;
  /** The state machine at each index that a node has applied last, or that its snapshot ends with. */
  readonly states: readonly AppliedState[];
}

export type Stored = Pick<NodeReport, 'term' | 'votedFor' | 'lastLogIndex'>;

export interface AppliedState {
  readonly index: number;
  readonly term: number;
  /** The first few keys, such as `hits = 3`, and then how many more there are. */
  readonly keys: readonly string[];
}

export const noPast: Past = { leases: noLeases, nodes: {}, disks: {}, states: [] };

const keysShownMax = 2;
const keyCharsMax = 16;

type Values = Readonly<Record<string, string>>;

/** Adds what the cluster shows now. `valuesOf` returns a node's keys, if it has answered. */
export function pastAfter(
  past: Past,
  view: ClusterView,
  valuesOf: (node: NodeId) => Values | undefined,
): Past {
  const disks = { ...past.disks };
  const states = new Map(past.states.map((state) => [state.index, state]));
  for (const { id, report } of view.nodes) {
    if (!report) continue;
    const { term, votedFor, lastLogIndex, lastApplied: index } = report;
    if (!isLying(view, id)) disks[id] = { term, votedFor, lastLogIndex };
    const [values, lastTerm] = [valuesOf(id), reportedTerm(report, index)];
    if (values && lastTerm) states.set(index, { index, term: lastTerm, keys: keyTexts(values) });
  }
  const isInUse = ({ index }: AppliedState) =>
    view.nodes.some(
      ({ report }) => report?.lastApplied === index || report?.snapshotIndex === index,
    );
  return {
    leases: leasesAfter(past.leases, view),
    nodes: { ...past.nodes, ...Object.fromEntries(view.nodes.map((node) => [node.id, node])) },
    disks,
    states: [...states.values()].filter(isInUse),
  };
}

export function isLying(view: ClusterView, id: NodeId): boolean {
  return diskFaultsOf(view, id).includes('lying');
}

function keyTexts(values: Values): string[] {
  const all = Object.entries(values).map(([key, value]) => cut(`${key} = ${value}`, keyCharsMax));
  if (all.length <= keysShownMax) return all.length > 0 ? all : ['no keys'];
  return [...all.slice(0, keysShownMax - 1), `${all.length - keysShownMax + 1} more keys`];
}
