/**
 * A discrete-event simulation of nodes: an event gives a node its inputs, and the effects that the node returns become
 * new events. Subclasses carry out the effects and inject faults: world-cluster.ts for the public `World`, and
 * test/core/sim for the test simulator.
 */

import { type ChunkRequest, diskWaitIntervalMs, type Persist } from '../../core/raft/index.ts';
import type { Input, Replica } from '../../core/replica/index.ts';
import { EventQueue, type Scheduled } from './event-queue.ts';
import { nodeIdOf, type VirtualNode } from './virtual-node.ts';

/** The kinds of event that the base class handles. */
type NodeEventKind = 'message' | 'tick' | 'wake' | 'written' | 'waited' | 'chunk' | 'peerLost';

/** The base class of simulated clusters. `Kind` lists the extra kinds of event that a subclass schedules. */
export abstract class VirtualCluster<Node extends VirtualNode, Kind extends string = never> {
  readonly queue = new EventQueue<Node, NodeEventKind | Kind>();
  /** The simulated time in milliseconds, from 0. */
  nowMs = 0;
  /** Whether nodes are told that a write takes long. */
  reportsDiskWaits = false;

  /** Feeds the node its queued inputs, and carries out the resulting sends, disk writes and replies. */
  protected abstract takeTurn(node: Node, replica: Replica): void;
  /** Schedules the event `tick` for the replica's next deadline. */
  protected abstract scheduleTick(node: Node, replica: Replica): void;
  /** Returns how long the node stays busy after handling a batch of inputs. */
  protected abstract busyMsAfter(node: Node): number;
  protected abstract receive(event: Scheduled<Node, NodeEventKind | Kind>, node: Node): void;

  /** Queues an input, such as a message or a timer tick, which the node handles as soon as it is not busy. */
  deliver(node: Node, input: Input): void {
    if (node.replica !== null && node.offer(input)) this.maybeTakeTurn(node);
  }

  /** Begins a write, which is synced after `ms`. */
  write(node: Node, persist: Persist, ms: number): void {
    node.clockMark = node.replica?.takeClockMark() ?? node.clockMark;
    this.queue.add(this.nowMs + ms, 'written', node, node.disk.begin(persist));
    if (!this.reportsDiskWaits || !node.replica) return;
    const intervalMs = diskWaitIntervalMs(node.replica.raftState.options);
    if (intervalMs < ms)
      this.queue.add(this.nowMs + intervalMs, 'waited', node, node.disk.writeNumber);
  }

  /** Reads a chunk of the current snapshot, which takes `ms`. */
  read(node: Node, request: ChunkRequest, ms: number): void {
    this.queue.add(this.nowMs + ms, 'chunk', node, node.incarnation, null, request);
  }

  protected dispatch(event: Scheduled<Node, NodeEventKind | Kind>, node: Node): void {
    const { kind, detail } = event;
    if (kind === 'message') this.receive(event, node);
    else if (kind === 'written') this.#completeWrite(node, detail);
    else if (kind === 'waited') this.#reportDiskWait(node, detail);
    else if (kind === 'peerLost') this.#losePeer(node, detail);
    // Timers, wake-ups and snapshot reads are dropped if the node has died since they were scheduled.
    else if (detail === node.incarnation) this.continueIncarnation(event, node);
  }

  protected continueIncarnation(event: Scheduled<Node, NodeEventKind | Kind>, node: Node): void {
    const { kind, chunkRequest: request, atMs } = event;
    if (kind === 'tick') this.#maybeTick(node, atMs);
    else if (kind === 'chunk' && request !== null) {
      this.deliver(node, { type: 'chunk', request, chunk: node.disk.chunkOf(request) });
    } else if (node.hasInput || node.hasMore) this.maybeTakeTurn(node);
  }

  protected maybeTakeTurn(node: Node): void {
    const { replica } = node;
    if (replica === null || this.nowMs < node.busyUntilMs) return;
    this.takeTurn(node, replica);
    if (node.replica === replica) this.scheduleTick(node, replica);
    const busyMs = this.busyMsAfter(node);
    if (busyMs > 0) this.keepBusy(node, this.nowMs + busyMs);
    else if (node.hasMore) this.queue.add(this.nowMs, 'wake', node, node.incarnation);
  }

  protected keepBusy(node: Node, untilMs: number): void {
    if (untilMs <= node.busyUntilMs) return;
    node.busyUntilMs = untilMs;
    this.queue.add(untilMs, 'wake', node, node.incarnation);
  }

  protected finishWrite(node: Node): void {
    node.disk.finish();
  }

  protected tick(node: Node, replica: Replica): void {
    this.deliver(node, { type: 'tick' });
    if (node.replica === replica) this.scheduleTick(node, replica);
  }

  /** Runs the node's timers, unless the wake-up planned for `atMs` has since been rescheduled. */
  #maybeTick(node: Node, atMs: number): void {
    const { replica } = node;
    if (replica === null || atMs !== node.tickAtMs) return;
    node.tickAtMs = Number.POSITIVE_INFINITY;
    this.tick(node, replica);
  }

  /** Completes a disk write, unless a crash has discarded it. */
  #completeWrite(node: Node, number: number): void {
    if (number !== node.disk.writeNumber) return;
    this.finishWrite(node);
    this.deliver(node, { type: 'persisted' });
  }

  #reportDiskWait(node: Node, number: number): void {
    if (number !== node.disk.writeNumber || !node.replica) return;
    const ms = diskWaitIntervalMs(node.replica.raftState.options);
    this.queue.add(this.nowMs + ms, 'waited', node, number);
    this.deliver(node, { type: 'diskWaited', ms });
  }

  #losePeer(node: Node, peer: number): void {
    if (node.index !== peer) this.deliver(node, { type: 'peerLost', peer: nodeIdOf(peer) });
  }
}
