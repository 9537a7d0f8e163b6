/**
 * An event of the lab before it has a time. A node may be wrong in any way, so an event has a `reason` only when
 * the facts bear out that rule of Figure 2. Otherwise it says what was seen, and no more.
 */

import {
  type ClusterEvent,
  nodeId,
  type RawEvent,
  toClusterEvent,
} from '../../../core/control/index.js';
import type { LabNodeState, LabTurn } from '../cluster/state.js';
import type { NodeTraffic } from './node-traffic.js';

export type Sighting = Omit<ClusterEvent, 'at' | 'order' | 'node'>;

/** A turn, and all that the harness knows beside it. */
export interface SeenTurn extends LabTurn {
  readonly witness: NodeTraffic;
  /** All nodes, after the turn. */
  readonly nodes: readonly LabNodeState[];
}

/** Returns the event as a cluster of ours tells it. */
export function usualSighting({ after }: LabTurn, event: RawEvent): Sighting {
  return toClusterEvent({ at: '', node: nodeId(after.id), order: 0 }, event);
}

/** Names the input of a turn, as in `on AppendEntries of term 2 from n1`. */
export function occasionText({ input: { src, body } }: LabTurn): string {
  return 'term' in body ? `on ${body.type} of term ${body.term} from ${src}` : `on ${body.type}`;
}
