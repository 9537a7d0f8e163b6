/** The groups of nodes with which a lesson shows that any two majorities share a node. */

import { type ClusterView, majority, type NodeId } from '../../../core/control/index.ts';
import { reportedTerm } from '../log-facts.ts';
import type { Pointer } from './direction.ts';

export interface Majority {
  readonly nodes: readonly NodeId[];
  /** The term of the election or of the entry. Null for a majority that a lesson only supposes. */
  readonly term: number | null;
  /** True for a supposed majority that cannot come about. */
  readonly isImpossible?: boolean;
  readonly label: string;
}

/** Returns the majority that a pointer means, or null if the cluster has no such majority. */
export function majorityOf(view: ClusterView, pointer: Pointer): Majority | null {
  if (pointer.type !== 'majority') return null;
  const { label } = pointer;
  if (pointer.of === 'supposition')
    return { nodes: pointer.nodes, term: null, isImpossible: pointer.isImpossible, label };
  const group = pointer.of === 'holders' ? holdersOf(view, pointer.index) : votersOf(view, pointer);
  return group && { ...group, label };
}

function votersOf({ events }: ClusterView, { nodes }: Pointer) {
  const won = events.findLast(({ event, node }) => event === 'becameLeader' && node === nodes[0]);
  if (won?.reason?.type !== 'majority') return null;
  return { nodes: won.reason.granted, term: won.term ?? 0 };
}

function holdersOf({ nodes }: ClusterView, index: number) {
  for (const { report } of nodes) {
    const term = reportedTerm(report, index);
    const voters = report?.voters ?? [];
    const holders = nodes.filter(
      (node) => voters.includes(node.id) && reportedTerm(node.report, index) === term,
    );
    if (term !== null && holders.length >= majority(voters.length))
      return { nodes: holders.map(({ id }) => id), term };
  }
  return null;
}

/** True for a node that is in all of several majorities. */
export function isShared(majorities: readonly Majority[], id: NodeId): boolean {
  return majorities.length > 1 && majorities.every(({ nodes }) => nodes.includes(id));
}
