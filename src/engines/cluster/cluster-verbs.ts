/**
 * One method for each action on a cluster, such as `kill` or `partition`. Each turns its arguments into an `Intent`
 * (the action as plain data), which the subclass executes in `carryOut`.
 */

// biome-ignore-all lint/complexity/noArguments: a rest parameter for what is refused would show in the public types.

import { badOption } from '../../core/base/index.ts';
import {
  checkArgumentCount,
  checkOptionNames,
  type DiskFault,
  type Intent,
} from '../../core/control/index.ts';

/** The ids of the nodes that a call affected, such as the node that was `leader`. */
export interface AffectedNodes {
  /** The ids of the affected nodes. Empty for actions on links or on the clock, such as `cut` or `speed`. */
  readonly nodes: readonly string[];
}

/** The actions on a cluster, such as `kill`, as methods. Each may throw any error listed on `carryOut`. */
export abstract class ClusterVerbs {
  /**
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE, LETO_BAD_OPTION, LETO_TIMED_OUT,
   * LETO_CLUSTER_GONE, or the error that keeps a node from starting
   */
  protected abstract carryOut(intent: Intent): Promise<AffectedNodes>;

  /**
   * Kills a node, `leader` or `all`: ends the thread immediately, whatever it is doing. A write that its disk has already
   * received is completed, without the delay of a slow disk. The call waits up to 5 seconds for that write.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is already dead
   * @example const { nodes: [old] } = await cluster.kill('leader');
   */
  async kill(target: string): Promise<AffectedNodes> {
    checkArgumentCount('kill', arguments, 1);
    return this.carryOut({ type: 'kill', target });
  }

  /**
   * Stops a node or `leader` gracefully. A leader transfers its leadership first, and no client
   * gets an UNCERTAIN answer.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is already dead
   * @example await cluster.stop('n2');
   */
  async stop(target: string): Promise<AffectedNodes> {
    checkArgumentCount('stop', arguments, 1);
    return this.carryOut({ type: 'stop', target });
  }

  /**
   * Starts a dead node, or `all` of them, on the same data and port; resolves when it serves.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it runs or is paused, or the error that
   * keeps it from starting
   * @example await cluster.restart('all');
   */
  async restart(target: string): Promise<AffectedNodes> {
    checkArgumentCount('restart', arguments, 1);
    return this.carryOut({ type: 'restart', target });
  }

  /**
   * Pauses a node, `leader` or `all`, like a long garbage collection; resolves once it is paused. While no node
   * runs, the election timers stand still, so the leader stays after `pause('all')`. Keys still expire.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is already dead or paused
   * @example await cluster.pause('leader');
   */
  async pause(target: string): Promise<AffectedNodes> {
    checkArgumentCount('pause', arguments, 1);
    return this.carryOut({ type: 'pause', target });
  }

  /**
   * Resumes a paused node, or `all` of them.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is not paused
   * @example await cluster.resume('all');
   */
  async resume(target: string): Promise<AffectedNodes> {
    checkArgumentCount('resume', arguments, 1);
    return this.carryOut({ type: 'resume', target });
  }

  /**
   * Cuts the link between two nodes, or only the one from the first to the second.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION when both ends are one node
   * @example await cluster.cut('n1', 'n2', { oneWay: true });
   */
  async cut(
    from: string,
    to: string,
    options: { readonly oneWay?: boolean } = {},
  ): Promise<AffectedNodes> {
    checkArgumentCount('cut', arguments, 3);
    checkOptionNames(options, ['oneWay']);
    const { oneWay = false } = options;
    return this.carryOut({ type: 'cut', from, to, oneWay });
  }

  /**
   * Splits the nodes into groups and cuts the links between them; unlisted nodes form one more.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION when a node is named twice, or all nodes are in
   * one group
   * @example await cluster.partition(['n1', 'n2'], ['n3', 'n4', 'n5']);
   */
  async partition(...groups: readonly (readonly string[])[]): Promise<AffectedNodes> {
    if (!groups.every(Array.isArray))
      throw badOption(
        "partition() takes only lists of nodes, as in partition(['n1'], ['n2', 'n3'])",
      );
    return this.carryOut({ type: 'partition', groups });
  }

  /**
   * Cuts all links of a node or `leader`.
   * @throws {LetoError} LETO_NO_SUCH_NODE
   * @example const { nodes: [lonely] } = await cluster.isolate('leader');
   */
  async isolate(target: string): Promise<AffectedNodes> {
    checkArgumentCount('isolate', arguments, 1);
    return this.carryOut({ type: 'isolate', target });
  }

  /**
   * Removes all link faults, or those between two nodes.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION when only one end is named
   * @example await cluster.heal();
   */
  heal(): Promise<AffectedNodes>;
  /**
   * Removes the faults of the link between two nodes.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION when both ends are one node
   * @example await cluster.heal('n1', 'n2');
   */
  heal(from: string, to: string): Promise<AffectedNodes>;
  async heal(from?: string, to?: string): Promise<AffectedNodes> {
    checkArgumentCount('heal', arguments, 2);
    if (from === undefined && to === undefined) return this.carryOut({ type: 'heal' });
    if (from !== undefined && to !== undefined)
      return this.carryOut({ type: 'heal', between: [from, to] });
    throw badOption('a link has two ends; name both nodes, or none to heal all links');
  }

  /**
   * Makes a link lossy or slow. `drop` is the fraction of messages that are lost, from 0 to 1. Each message is
   * delayed by `delayMs` plus a random amount up to `jitterMs`, in virtual milliseconds.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION when a number is out of range
   * @example await cluster.link('n1', 'n2', { drop: 0.3, delayMs: 100 });
   */
  async link(
    from: string,
    to: string,
    options: {
      readonly drop?: number;
      readonly delayMs?: number;
      readonly jitterMs?: number;
      readonly oneWay?: boolean;
    } = {},
  ): Promise<AffectedNodes> {
    checkArgumentCount('link', arguments, 3);
    checkOptionNames(options, ['drop', 'delayMs', 'jitterMs', 'oneWay']);
    const { drop = 0, delayMs = 0, jitterMs = 0, oneWay = false } = options;
    return this.carryOut({ type: 'link', from, to, oneWay, drop, delayMs, jitterMs });
  }

  /**
   * Adds a node. It becomes a voter once it has caught up, or stays a learner with `learner`. For `force`, see `remove`.
   * @throws {LetoError} LETO_BAD_OPTION when there are nine nodes, LETO_NODE_STATE when there is no leader,
   * LETO_TIMED_OUT
   * @example const { nodes: [added] } = await cluster.add();
   */
  async add(
    options: { readonly learner?: boolean; readonly force?: boolean } = {},
  ): Promise<AffectedNodes> {
    checkArgumentCount('add', arguments, 1);
    checkOptionNames(options, ['learner', 'force']);
    const { learner = false } = options;
    return this.carryOut({ ...options, type: 'add', learner });
  }

  /**
   * Makes a learner a voter. For `force`, see `remove`.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when there is no leader, LETO_TIMED_OUT
   * @example await cluster.promote('n4');
   */
  async promote(
    target: string,
    options: { readonly force?: boolean } = {},
  ): Promise<AffectedNodes> {
    checkArgumentCount('promote', arguments, 2);
    checkOptionNames(options, ['force']);
    return this.carryOut({ ...options, type: 'promote', target });
  }

  /**
   * Removes a node or `leader` from the cluster; its data stays on disk, so that it can rejoin.
   * Without `force`, a change after which the reachable voters are no majority fails with LETO_NODE_STATE.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is the last voter or there is no leader,
   * LETO_TIMED_OUT
   * @example await cluster.remove('n3');
   */
  async remove(target: string, options: { readonly force?: boolean } = {}): Promise<AffectedNodes> {
    checkArgumentCount('remove', arguments, 2);
    checkOptionNames(options, ['force']);
    return this.carryOut({ ...options, type: 'remove', target });
  }

  /**
   * Transfers leadership to a node (dissertation 3.10), or without `target` to any follower that can take over.
   * `target` is an id, or the result of `cluster.node()`.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it did not take over or there is no leader,
   * LETO_TIMED_OUT
   * @example const { nodes: [next] } = await cluster.transfer();
   */
  async transfer(target: string | { readonly id: string } = 'any'): Promise<AffectedNodes> {
    checkArgumentCount('transfer', arguments, 1);
    const id = typeof target === 'string' ? target : target?.id;
    if (typeof id !== 'string') throw badOption('transfer() takes only one node or its id');
    return this.carryOut({ type: 'transfer', target: id });
  }

  /**
   * Takes a snapshot on a node, on `leader` or on `all`, and discards the log that it covers.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE when it is dead or paused, LETO_TIMED_OUT
   * @example await cluster.snapshot('all');
   */
  async snapshot(target: string): Promise<AffectedNodes> {
    checkArgumentCount('snapshot', arguments, 1);
    return this.carryOut({ type: 'snapshot', target });
  }

  /**
   * Sets the disk fault of a node; `{ type: 'ok' }` removes it. A failing write crashes the node.
   * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_BAD_OPTION when the delay is out of range
   * @example await cluster.disk('n1', { type: 'slow', delayMs: 100 });
   */
  async disk(target: string, fault: DiskFault): Promise<AffectedNodes> {
    checkArgumentCount('disk', arguments, 2);
    checkOptionNames(fault, fault?.type === 'slow' ? ['type', 'delayMs'] : ['type']);
    return this.carryOut({ type: 'disk', target, fault });
  }

  /**
   * Sets how fast time runs for all nodes: 1 is real time, 0.1 is ten times slower. At 0 time is
   * stopped: timers and messages wait until `step` releases them.
   * @throws {LetoError} LETO_BAD_OPTION when the factor is out of range
   * @example await cluster.speed(0.1);
   */
  async speed(factor: number): Promise<AffectedNodes> {
    checkArgumentCount('speed', arguments, 1);
    return this.carryOut({ type: 'speed', factor });
  }

  /**
   * Releases the next `count` messages and timers, one by one, while time is stopped.
   * @throws {LetoError} LETO_NODE_STATE when time is not stopped or no node is running, LETO_BAD_OPTION when the
   * count is out of range
   * @example await cluster.speed(0);
   * await cluster.step(10);
   */
  async step(count = 1): Promise<AffectedNodes> {
    checkArgumentCount('step', arguments, 1);
    return this.carryOut({ type: 'step', count });
  }

  /**
   * Splits a vote: the election timers of all followers expire at the same instant. This happens now if there is no
   * leader, otherwise as soon as the leader is killed, paused or isolated.
   * @throws {LetoError} LETO_NODE_STATE when no node can campaign
   * @example await cluster.align();
   * await cluster.kill('leader');
   */
  async align(): Promise<AffectedNodes> {
    checkArgumentCount('align', arguments, 0);
    return this.carryOut({ type: 'align' });
  }
}
