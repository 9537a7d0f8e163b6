/**
 * The events that the UIs show for a student's node, before they are timestamped. The node may have any bug, so an
 * event gives a Raft rule as its `reason` only if the observed facts match it. Otherwise it just says what happened.
 */

import { withVisibleControls } from '../../../core/base/index.ts';
import {
  type ClusterEvent,
  nodeId,
  type RawEvent,
  toClusterEvent,
} from '../../../core/control/index.ts';
import { isCustomBody, isPaperBody } from '../cluster/protocol.ts';
import type { LabNodeState, LabTurn } from '../cluster/state.ts';
import type { NodeTraffic } from './node-traffic.ts';

export type LabEvent = Omit<ClusterEvent, 'at' | 'order' | 'node'>;

/** A node's handling of one input, with the context that is needed to derive events from it. */
export interface SeenTurn extends LabTurn {
  readonly traffic: NodeTraffic;
  /** The state of all nodes after the input was handled. */
  readonly nodes: readonly LabNodeState[];
}

/** Builds a UI event for a student's node, with the same wording as for leto's built-in Raft nodes. */
export function standardEvent({ after }: LabTurn, event: RawEvent): LabEvent {
  return toClusterEvent({ at: '', node: nodeId(after.id), order: 0 }, event);
}

/** Describes the input that a node handled, such as `on AppendEntries of term 2 from n1`. */
export function occasionText({ input: { src, body } }: LabTurn): string {
  if (isCustomBody(body)) return `on ${withVisibleControls(body.type)} from ${src}`;
  return isPaperBody(body) ? `on ${body.type} of term ${body.term} from ${src}` : `on ${body.type}`;
}
