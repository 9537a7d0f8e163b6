/** What a lesson step shows and points at. It is plain data, because a server sends it to its pages. */

import type { ClusterView, NodeId, NodeReport } from '../../../core/control/index.ts';
import type { Past } from './past.ts';

/** The details that a lesson can reveal. Without any, only the nodes and their faults are drawn. */
export const layers = [
  'roles',
  'terms',
  'timers',
  'votes',
  'messages',
  'client',
  'keys',
  'logs',
  'commands',
  'commits',
  'nextIndex',
  'matchIndex',
  'commitIndex',
  'lastApplied',
  'configuration',
  'sessions',
  'leases',
  'disks',
  'dashboard',
] as const;
export type Layer = (typeof layers)[number];

export type Target =
  /** `check` is the consistency check of each given node, and `vote` its latest campaign. */
  | { readonly type: 'nodes' | 'last entry' | 'check' | 'vote' | 'client' }
  | { readonly type: 'entries'; readonly from: number; readonly to: number }
  | { readonly type: 'messages'; readonly kind: string; readonly end: 'from' | 'to' }
  /** The voters that elected the given node, the nodes that hold an entry, or the given nodes as a supposition. */
  | { readonly type: 'majority'; readonly of: 'voters' }
  | { readonly type: 'majority'; readonly of: 'supposition'; readonly isImpossible: boolean }
  | { readonly type: 'majority'; readonly of: 'holders'; readonly index: number };

/** Something to highlight on the given nodes. The label may be empty. */
export type Pointer = Target & { readonly nodes: readonly NodeId[]; readonly label: string };

export interface Direction {
  /** What gets most of the screen. */
  readonly subject: 'stage' | 'logs';
  readonly layers: readonly Layer[];
  readonly pointers: readonly Pointer[];
  /** The `momentOf` the cluster that the pointers are about. Null while the step plays. */
  readonly moment: string | null;
  readonly start: StepStart;
  /** True if the entries make no claim about whether they are committed, as in the figures of the Raft paper. */
  readonly hidesCommitment?: boolean;
  /** What the picture says about hiding that. Absent in a lesson that may not have taught the word "commit" yet. */
  readonly commitNote?: 'hidden' | 'withAnswer';
  /** Takes the place of the picture. */
  readonly title?: string;
  /** What the step supposes, although it has not happened. */
  readonly supposition?: string;
  /** True if the step's motion is shown again and again once it has played. */
  readonly loops?: boolean;
  /** True if the step begins on another cluster than the one before it. */
  readonly isNewCluster?: boolean;
  readonly past?: Past;
}

export function showsLayer(
  { subject, layers }: Pick<Direction, 'subject' | 'layers'>,
  layer: Layer,
): boolean {
  return (
    layers.includes(layer) || layer === subject || (layer === 'logs' && layers.includes('disks'))
  );
}

/** The cluster as a step found it, to show what the step has changed. */
export interface StepStart {
  readonly reports: Readonly<Record<NodeId, NodeReport | null>>;
  /** The sequence numbers of the latest event, and of the latest client request or reply. */
  readonly eventOrder: number;
  readonly requestOrder: number;
}

export function stepStartOf({ nodes, events }: ClusterView): StepStart {
  const requests = nodes.flatMap(({ requests }) => requests?.notes ?? []);
  return {
    reports: Object.fromEntries(nodes.map(({ id, report }) => [id, report])),
    eventOrder: events.at(-1)?.order ?? 0,
    requestOrder: Math.max(0, ...requests.map(({ order }) => order)),
  };
}

/** Changes whenever anybody acts on the cluster, after which a step's labels may be untrue. */
export function momentOf({ lastAct }: ClusterView): string {
  return `${lastAct?.verb} ${lastAct?.atMs}`;
}
