/** The cluster that `check`, `stress` and `bench` run against: its addresses, and waits until it serves. */

import { setTimeout as wait } from 'node:timers/promises';
import { LetoError } from '../../core/base/index.ts';
import {
  type Address,
  type Capabilities,
  type HostedCluster,
  isSupported,
  type Status,
} from '../../core/control/index.ts';
import { Inserter } from './inserter.ts';
import { sleep } from './sleep.ts';

/** The cluster API for checks and benchmarks. It omits `watch`, which makes the nodes report every message. */
export type ClusterUnderTest = Pick<HostedCluster, 'status' | 'dispatch' | 'onEvent'> &
  Capabilities;

const readyMsMax = 60_000;
const electionMsMax = 10_000;
const pollIntervalMs = 20;

/**
 * Resolves with the status once the cluster is ready. Rejects with the signal's reason on abort.
 * @throws {LetoError} LETO_TIMED_OUT after 60 s
 */
export async function untilReady(cluster: ClusterUnderTest, signal: AbortSignal): Promise<Status> {
  const deadlineMs = performance.now() + readyMsMax;
  for (;;) {
    const status = await cluster.status();
    signal.throwIfAborted();
    if (status.ready) return status;
    if (performance.now() > deadlineMs) {
      const message = `timed out after ${readyMsMax / 1000} s waiting for the cluster to be ready`;
      throw new LetoError('LETO_TIMED_OUT', message);
    }
    await sleep(pollIntervalMs, signal);
  }
}

/** Returns the addresses for Redis clients of all nodes that have ever run. */
export function addressesOf({
  nodes,
}: Pick<Status, 'nodes'>): { readonly id: string; readonly address: Address }[] {
  return nodes.flatMap(({ id, respPort: port }) =>
    port === null ? [] : [{ id, address: { host: '127.0.0.1', port } }],
  );
}

/** @throws {LetoError} LETO_NODE_STATE while there is no leader */
export function leaderAddressOf(status: Status): Address {
  const leader = addressesOf(status).find(({ id }) => id === status.leader);
  if (leader) return leader.address;
  throw new LetoError('LETO_NODE_STATE', 'the cluster has no leader now; try again');
}

/** Waits for a leader, but not for the other nodes, which the user may have stopped. @throws as `leaderAddressOf` */
export async function untilLeader(cluster: ClusterUnderTest): Promise<Address> {
  const deadlineMs = performance.now() + electionMsMax;
  for (;;) {
    const status = await cluster.status();
    if (status.leader !== null || performance.now() > deadlineMs) return leaderAddressOf(status);
    await wait(pollIntervalMs);
  }
}

/**
 * The client addresses of all members that have ever run, dead or alive. For Redis with Sentinel, only the latest
 * master is listed, as a Sentinel client would see it, because Redis replicas may be stale.
 */
export class RespAddresses {
  #all: readonly Address[] = [];

  get all(): readonly Address[] {
    return this.#all;
  }

  async refresh(cluster: ClusterUnderTest): Promise<void> {
    const { nodes, leader } = await cluster.status();
    const used = isSupported(cluster, 'raft') ? nodes : nodes.filter(({ id }) => id === leader);
    if (used.length === 0) return;
    this.#all = addressesOf({ nodes: used }).map(({ address }) => address);
  }
}

/** Resolves when any node has acknowledged a write. */
export async function untilFirstWrite(
  cluster: ClusterUnderTest,
  signal: AbortSignal,
): Promise<void> {
  const nodes = addressesOf(await cluster.status()).map(({ address }) => address);
  const inserter = new Inserter(nodes, signal);
  try {
    await inserter.insert([{ key: 'first', value: 'write' }]);
  } finally {
    inserter.close();
  }
}
