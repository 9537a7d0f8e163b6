/**
 * The clock of a cluster that runs in one process, which a user can slow down, stop and step. The clock, and the queue
 * of messages that wait while it is stopped, are the production code. The rest imitates how the main thread and the
 * nodes' event loops react to it (src/engines/cluster/time/time.ts, src/node/runtime/driver.ts). time-faults.ts decides
 * when the clock changes.
 */

import type { Prng } from '../../../src/core/base/prng.ts';
import { ClusterClock } from '../../../src/core/control/index.ts';
import type { Message } from '../../../src/core/raft/index.ts';
import type { Input } from '../../../src/core/replica/index.ts';
import { HeldMessages } from '../../../src/node/runtime/held-messages.ts';
import type { SimQueue } from './cluster.ts';
import { exponential } from './network.ts';
import type { SimNode } from './node.ts';
import { type NodeClock, SharedClock } from './node-clock.ts';

/** What SharedTime needs from the simulated cluster. */
interface TimeContext {
  readonly nowMs: number;
  readonly nodes: readonly SimNode[];
  readonly queue: SimQueue;
  readonly prng: Prng;
  deliver(node: SimNode, input: Input): void;
}

export class SharedTime {
  readonly #world: TimeContext;
  /** How long a node takes on average to notice a change of speed. */
  readonly #noticeMsMean: number;
  readonly #clock: ClusterClock;
  /** The messages that arrived at each node while time stood still. */
  readonly #held: HeldMessages[];
  #lastNumber = 0;

  constructor(world: TimeContext, noticeMsMean: number) {
    this.#world = world;
    this.#noticeMsMean = noticeMsMean;
    this.#clock = ClusterClock.create(1, () => world.nowMs);
    this.#held = world.nodes.map(() => this.#noMessages());
  }

  get nowMs(): number {
    return this.#clock.nowMs;
  }

  get isStopped(): boolean {
    return this.#clock.isStopped;
  }

  /**
   * Returns the clock for a node that is starting. Messages that were waiting for the node while time was stopped are
   * dropped, because it has crashed since.
   */
  begin(node: SimNode): NodeClock {
    this.#held[node.index] = this.#noMessages();
    const worldMs = () => this.#world.nowMs;
    return new SharedClock(new ClusterClock(this.#clock.memory, worldMs), worldMs);
  }

  /**
   * The speed changes for all nodes at the same moment, but each node adjusts its timers only when
   * it is notified.
   */
  setSpeed(speed: number): void {
    const { nodes, queue, prng, nowMs } = this.#world;
    this.#clock.setSpeed(speed);
    for (const node of nodes) {
      const atMs = nowMs + exponential(prng, this.#noticeMsMean);
      queue.add(atMs, 'clockChanged', node, node.incarnation);
    }
  }

  /** Makes all nodes drop their read leases. Must be called when a node is paused, and when it resumes. */
  countChange(): void {
    this.#clock.countChange();
  }

  /**
   * Queues the message instead of delivering it if time is stopped, or if earlier messages are still queued. Returns
   * whether it did.
   */
  maybeHold(node: SimNode, message: Message): boolean {
    const held = this.#heldAt(node);
    if (!this.isStopped && held.count === 0) return false;
    if (node.replica) held.add(message);
    return true;
  }

  holdsMessagesFor(node: SimNode): boolean {
    return this.#heldAt(node).count > 0;
  }

  /**
   * Delivers the messages that were queued for a node while time was stopped, once the node has learned that time runs
   * again.
   */
  release(node: SimNode): void {
    for (const message of this.#heldAt(node).takeAll()) {
      this.#world.deliver(node, { type: 'message', message });
    }
  }

  /**
   * Advances the stopped cluster by one event: delivers the oldest queued message, or fires the next timer if there is
   * none.
   */
  step(): void {
    const held = this.#running().flatMap((node) =>
      this.#heldAt(node)
        .first(1)
        .map(({ number }) => ({ node, number })),
    );
    const [first] = held.sort((a, b) => a.number - b.number);
    const message = first && this.#heldAt(first.node).take(first.number);
    if (message) this.#world.deliver(first.node, { type: 'message', message });
    else this.#fireNextTimer();
  }

  /** Makes the election timers of all followers expire at the same time. */
  alignTimers(): void {
    for (const node of this.#running()) {
      if (!node.replica?.raftState.leadership)
        this.#world.deliver(node, { type: 'electionTimeout' });
    }
  }

  #fireNextTimer(): void {
    const dueMs = (node: SimNode) => node.replica?.nextDeadlineMs ?? Number.POSITIVE_INFINITY;
    const [next] = this.#running().sort((a, b) => dueMs(a) - dueMs(b));
    if (!next || dueMs(next) === Number.POSITIVE_INFINITY) return;
    this.#clock.advanceTo(dueMs(next));
    this.#world.deliver(next, { type: 'tick' });
  }

  /** Returns the nodes that are neither dead nor paused. */
  #running(): SimNode[] {
    const { nodes, nowMs } = this.#world;
    return nodes.filter(({ replica, busyUntilMs }) => replica !== null && busyUntilMs <= nowMs);
  }

  #heldAt({ index }: SimNode): HeldMessages {
    return this.#held[index] as HeldMessages;
  }

  #noMessages(): HeldMessages {
    return new HeldMessages(() => {
      this.#lastNumber += 1;
      return this.#lastNumber;
    });
  }
}
