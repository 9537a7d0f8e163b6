/**
 * Joins the cluster that -cluster-id names. A node with an empty folder cannot distinguish a first start from a lost
 * disk, and the peers that would know may be down. So with -cluster-id a node never creates a cluster: it waits
 * indefinitely for the named one, which `leto -init` creates (init-cluster.ts).
 */

import { LetoError } from '../../../core/base/index.ts';
import { formatAddress } from '../../../core/control/index.ts';
import { probePort } from '../../../node/runtime/index.ts';
import {
  askForChange,
  askForStatus,
  askOnceToJoin,
  changeMsMax,
  type JoinAttempt,
  type MemberEndpoint,
  type MemberStatus,
  retryUntilDeadline,
} from './join.ts';
import type { LetoPlan } from './plan.ts';
import { rehearseStart } from './rehearse-start.ts';

/**
 * Checks that a node with -cluster-id can run. `own` is the cluster id in its data, or null without data.
 * @throws {LetoError} LETO_DATA_FOREIGN; LETO_NODE_STATE when it has neither data nor -join
 */
export function checkOwnData({ clusterId, folder, join }: LetoPlan, own: string | null): void {
  if (!clusterId || own === clusterId) return;
  if (own !== null) {
    const message =
      `${folder} holds data of the cluster ${own}, but -cluster-id is ${clusterId}; correct the id, or ` +
      'move that data away so that this node joins with an empty folder';
    throw new LetoError('LETO_DATA_FOREIGN', message);
  }
  if (join) return;
  const message = `${folder} holds no data, and a node with -cluster-id creates no cluster; give -join, or the -raftdir that holds the data`;
  throw new LetoError('LETO_NODE_STATE', message);
}

/** The error for a member that has lost its data. If it started, it could vote twice in a term (dissertation 3.8). */
export function alreadyMemberError({ id, folder }: LetoPlan): LetoError {
  const message =
    `${id} is already a member of that cluster, but its data is not in ${folder}; give the ` +
    `-raftdir that holds it, choose another -id, or send LEAVE ${id} to a member first`;
  return new LetoError('LETO_NODE_STATE', message);
}

function stillRunningError({ id, folder, advertised }: LetoPlan): LetoError {
  const message =
    `${id} has no data in ${folder}, but a node already runs at its address ${formatAddress(advertised.raft)}; ` +
    'stop that node first, and check -raftdir';
  return new LetoError('LETO_NODE_STATE', message);
}

export class NamedCluster {
  readonly #plan: LetoPlan;
  readonly #member: MemberEndpoint;
  readonly #signal: AbortSignal;
  readonly #notice: (text: string) => void;

  constructor(
    plan: LetoPlan,
    member: MemberEndpoint,
    signal: AbortSignal,
    notice: (text: string) => void,
  ) {
    this.#plan = plan;
    this.#member = member;
    this.#signal = signal;
    this.#notice = notice;
  }

  /**
   * Waits until a committed configuration excludes this node, so that it can safely start without data. If it is still
   * a member, it has lost its data and is removed first, which needs a majority without this node.
   * @throws {LetoError} LETO_NODE_STATE when a member at another address has its id, or that member still runs
   */
  untilNoMember(): Promise<void> {
    const { id, folder } = this.#plan;
    this.#notice(
      `${id} has no data in ${folder} yet, and contacts ${formatAddress(this.#member)}; it can join only while ` +
        'a majority of the members runs, so if their data is lost too, restore a backup',
    );
    let firstAbsence: MemberStatus | null = null;
    return this.#retry<void>(async () => {
      const asked = await this.#askForStatus();
      if (!('result' in asked)) return asked;
      const status = asked.result;
      if (status.members.includes(id)) {
        firstAbsence = null;
        return this.#leave(status);
      }
      // Wait for the removal to commit. A new term may overwrite an uncommitted removal, so start over then.
      if (firstAbsence?.term !== status.term) firstAbsence = status;
      if (status.commitIndex >= firstAbsence.lastLogIndex) return { result: undefined };
      return { retryReason: 'its latest entries are not committed yet' };
    });
  }

  /** As `askToJoin` in join.ts, but without a deadline, and only through a member of the named cluster. */
  askToJoin(isReached: () => boolean): Promise<boolean> {
    const { id, advertised } = this.#plan;
    const joiner = { id, raft: advertised.raft };
    return this.#retry(async () => {
      if (isReached()) return { result: false };
      const asked = await this.#askForStatus();
      if (!('result' in asked)) return asked;
      return askOnceToJoin(this.#member, joiner, changeMsMax, this.#signal, isReached);
    });
  }

  async #leave({ addresses }: MemberStatus): Promise<JoinAttempt<never>> {
    const { id, advertised } = this.#plan;
    // Remove the existing member with this node's id only if it also has this node's address. Otherwise, starting a
    // copy of a member's settings on another machine would evict that member.
    if (addresses.get(id) !== formatAddress(advertised.raft)) throw alreadyMemberError(this.#plan);
    // Do not evict a member that is running or frozen, as when a node is started twice with different -raftdir values.
    const port = await probePort(advertised.raft, this.#member.tls);
    if (port !== 'other') throw stillRunningError(this.#plan);
    await rehearseStart(this.#plan);
    const left = await askForChange(this.#member, ['leave', id], changeMsMax, this.#signal);
    if (!('result' in left)) return left;
    return { retryReason: `${id} has lost its data, so it was removed and joins as a new member` };
  }

  /**
   * Fetches the status of the node at the -join address. Tells the caller to retry if that node belongs to a different
   * cluster, which can happen behind a load balancer.
   */
  async #askForStatus(): Promise<JoinAttempt<MemberStatus>> {
    const asked = await askForStatus(this.#member, this.#signal);
    if (!('result' in asked) || asked.result.clusterId === this.#plan.clusterId) return asked;
    return { retryReason: 'it belongs to another cluster than -cluster-id' };
  }

  #retry<T>(attempt: () => Promise<JoinAttempt<T>>): Promise<T> {
    const onRetry = (reason: string) =>
      this.#notice(`${this.#plan.id} keeps asking ${formatAddress(this.#member)}: ${reason}`);
    const limits = { retryMsMax: Number.POSITIVE_INFINITY, signal: this.#signal, onRetry };
    return retryUntilDeadline(this.#member, limits, attempt);
  }
}
