/**
 * The interface through which a cluster backend (an engine) publishes its state and events to the UIs, with helpers for
 * the changes that are common to all backends.
 */

import type { NodeId } from '../../raft/index.ts';
import type { LifecycleEvent, RawEvent } from '../events/events.ts';
import { diffLinks, type FaultyLink } from '../events/link-fault.ts';
import { disksWith } from '../view/armed-faults.ts';
import type { ClusterView, Telemetry } from '../view/view.ts';
import type { DiskOrder } from './order.ts';

export interface EngineBoard {
  readonly view: ClusterView;
  /** Returns the current time, on the clock that also stamps node start times (`NodeView.startedAtMs`). */
  nowMs(): number;
  publish(change: Telemetry): void;
  /** Publishes an event of a node, or of the whole cluster if `node` is null. */
  record(node: NodeId | null, event: RawEvent): void;
}

/** Replaces the faulty links in the view, and records an event for each link that changed. */
export function publishLinks(board: EngineBoard, links: readonly FaultyLink[]): void {
  const changes = diffLinks(board.view.links, links);
  board.publish({ type: 'links', links });
  for (const change of changes) board.record(null, { type: 'linkChanged', ...change });
}

export function publishDisk(board: EngineBoard, { node, fault }: DiskOrder): void {
  const disks = disksWith(board.view.faults.disks, node, fault);
  board.publish({ type: 'faults', change: { disks } });
}

export function diskEvent({ fault }: DiskOrder): LifecycleEvent {
  const delayMs = fault.type === 'slow' ? fault.delayMs : 0;
  return { type: 'diskChanged', fault: fault.type, delayMs };
}

export function publishSpeed(board: EngineBoard, speed: number): void {
  if (speed === board.view.speed) return;
  board.publish({ type: 'speed', speed });
  board.record(null, { type: 'speedChanged', speed });
}

/**
 * Removes a node from the view, with its faults: a later node with this id starts healthy. `whyNotAdded`
 * says why a new node never became a member.
 */
export function publishRemoval(board: EngineBoard, id: NodeId, whyNotAdded?: string): void {
  publishDisk(board, { type: 'disk', node: id, fault: { type: 'ok' } });
  const links = board.view.links.filter(({ from, to }) => from !== id && to !== id);
  board.publish({ type: 'links', links });
  board.publish({ type: 'nodeRemoved', id });
  if (whyNotAdded === undefined) board.record(id, { type: 'removed' });
  else board.record(id, { type: 'removed', reason: { type: 'addFailed', message: whyNotAdded } });
}
