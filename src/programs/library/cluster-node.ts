/** One node of a cluster, for users of the library. It holds no state: it asks the cluster each time. */

// biome-ignore-all lint/complexity/noArguments: a rest parameter for what is refused would show in the public types.

import {
  type AnswerTo,
  checkArgumentCount,
  checkOptionNames,
  type EntryHistory,
  type Intent,
  type LogEntryView,
  type NodeStatus,
  type Question,
} from '../../core/control/index.ts';
import type { AffectedNodes, ClusterVerbs } from '../../engines/cluster/index.ts';

export interface NodeOwner {
  readonly verbs: ClusterVerbs;
  statusOf(id: string): NodeStatus;
  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>>;
  /** Returns the Redis URL for a node's client port. */
  urlOf(port: number): string;
}

/** An inclusive range of log indexes. */
interface LogRange {
  readonly from?: number;
  readonly to?: number;
}

/**
 * A node of a cluster. It stays the same node after kills and restarts, whatever its role.
 * @example const leader = await cluster.leader();
 * await leader.kill();
 */
export class ClusterNode {
  readonly id: string;
  readonly #owner: NodeOwner;

  /** @internal */
  constructor(id: string, owner: NodeOwner) {
    this.id = id;
    this.#owner = owner;
  }

  /** The port for Redis clients on 127.0.0.1. It stays the same after a restart. */
  get port(): number {
    return this.status().respPort ?? 0;
  }

  /** The URL at which Redis clients reach this node, as in `redis://127.0.0.1:5379`. */
  get url(): string {
    return this.#owner.urlOf(this.port);
  }

  /**
   * Returns the state, role, term and log indexes of the node.
   * @throws {LetoError} LETO_NO_SUCH_NODE when it was removed
   * @example const { role, term } = node.status();
   */
  status(): NodeStatus {
    checkArgumentCount('status', arguments, 0);
    return this.#owner.statusOf(this.id);
  }

  /**
   * Resolves with the entries `from` to `to` of the node's log, at most 1,000. Without a range it resolves with the
   * latest entries.
   * @throws {LetoError} LETO_NODE_STATE when the node is dead or paused
   * @example const [last] = (await node.log()).slice(-1);
   */
  async log(range: LogRange = {}): Promise<readonly LogEntryView[]> {
    checkArgumentCount('log', arguments, 1);
    checkOptionNames(range, ['from', 'to']);
    const { from = null, to = null } = range;
    return (await this.#owner.ask({ type: 'log', node: this.id, from, to })).entries;
  }

  /**
   * Explains what happened to the entry at a log index, using only what this node knows.
   * @throws {LetoError} LETO_BAD_OPTION when `index` is not a log index, LETO_NO_SUCH_NODE when the node was
   * removed
   * @example const { entries, note } = await node.why(4);
   */
  async why(index: number): Promise<EntryHistory> {
    checkArgumentCount('why', arguments, 1);
    return this.#owner.ask({ type: 'why', node: this.id, index });
  }

  /**
   * Kills the node immediately, whatever it is doing. Its data stays on disk.
   * @throws {LetoError} LETO_NODE_STATE when it is already dead
   * @example await node.kill();
   */
  async kill(): Promise<AffectedNodes> {
    checkArgumentCount('kill', arguments, 0);
    return this.#owner.verbs.kill(this.id);
  }

  /**
   * Starts the dead node on the same data and port; resolves when it serves clients.
   * @throws {LetoError} LETO_NODE_STATE when it is alive, or the error that keeps it from starting
   * @example await node.kill();
   * await node.restart();
   */
  async restart(): Promise<AffectedNodes> {
    checkArgumentCount('restart', arguments, 0);
    return this.#owner.verbs.restart(this.id);
  }

  /**
   * Stops the node gracefully. A leader transfers its leadership first.
   * @throws {LetoError} LETO_NODE_STATE when it is already dead
   * @example await node.stop();
   */
  async stop(): Promise<AffectedNodes> {
    checkArgumentCount('stop', arguments, 0);
    return this.#owner.verbs.stop(this.id);
  }

  /**
   * Freezes the node, like a long garbage collection.
   * @throws {LetoError} LETO_NODE_STATE when it is already dead or paused
   * @example await node.pause();
   */
  async pause(): Promise<AffectedNodes> {
    checkArgumentCount('pause', arguments, 0);
    return this.#owner.verbs.pause(this.id);
  }

  /**
   * Lets a paused node run again.
   * @throws {LetoError} LETO_NODE_STATE when it is not paused
   * @example await node.resume();
   */
  async resume(): Promise<AffectedNodes> {
    checkArgumentCount('resume', arguments, 0);
    return this.#owner.verbs.resume(this.id);
  }
}

/** Replaces each node that a caller has passed in place of its id, as in `transfer(cluster.node('n2'))`. */
export function withNodeIds(intent: Intent): Intent {
  const toIds = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(toIds);
    return value instanceof ClusterNode ? value.id : value;
  };
  const fields = Object.entries(intent).map(([name, value]) => [name, toIds(value)]);
  return Object.fromEntries(fields);
}
