/**
 * Starts a life of a node on the data that a disk thread holds. Node itself (node.ts) takes over
 * from there; first-start.ts decides whether a static member may begin without data.
 */

import type { MessagePort } from 'node:worker_threads';
import type { LetoError } from '../base/index.js';
import {
  type ClusterClock,
  ClusterCounters,
  type ClusterRows,
  type FromNode,
  type Ledger,
  type NodeSettings,
} from '../control/index.js';
import type { HttpParts, NodeObserver } from '../server/index.js';
import { DiskClient, readOwner } from '../storage/index.js';
import { Node } from './node.js';
import { recover } from './recover.js';

interface StartNodeOptions {
  readonly post: (message: FromNode) => void;
  /** Called when the disk fails; the node confirms nothing after that. */
  readonly onDiskFailed: (error: LetoError) => void;
  readonly observer?: NodeObserver;
  /** Shared by all nodes of a cluster in one process. */
  readonly counters?: ClusterCounters;
  readonly rows?: ClusterRows | null;
  readonly clock: ClusterClock;
  /** What `loadHttp` returned. */
  readonly http: HttpParts | null;
  /** Absent without a supervisor, which would read it. */
  readonly ledger?: Ledger;
}

/**
 * Starts a node whose disk thread is at the other end of `disk`; resolves when it serves clients.
 * @throws {LetoError} the disk's error, or LETO_PORT_TAKEN when a port is taken
 */
export async function startNode(
  settings: NodeSettings,
  disk: MessagePort,
  {
    post,
    onDiskFailed,
    observer,
    clock,
    http,
    ledger,
    counters = new ClusterCounters(),
    rows = null,
  }: StartNodeOptions,
): Promise<Node> {
  const client = new DiskClient(disk, onDiskFailed);
  const node = new Node(settings, {
    disk: client,
    recovered: await recover(client),
    post,
    clock,
    http,
    counters,
    rows,
    ...(observer ? { observer } : {}),
    ...(ledger ? { ledger } : {}),
  });
  try {
    await node.start();
    return node;
  } catch (error) {
    await node.stop();
    throw error;
  }
}

/**
 * Returns the id of the cluster that the data in `folder` belongs to; null when there is no data.
 * @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for another format version
 */
export async function clusterIdIn(folder: string): Promise<string | null> {
  const identity = await readOwner(folder);
  return identity?.clusterId ?? null;
}
