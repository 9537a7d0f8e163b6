/**
 * Connects ioredis to the node that leads. It asks the cluster, which is in the same process. ioredis finds a
 * connector in its options, so the duplicates of a client have one too.
 */

import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { AbstractConnector } from 'ioredis';
import {
  type ClientAccess,
  type ClusterView,
  leaderOf,
  type NodeView,
} from '../../core/control/index.js';
import type { LocalCluster } from '../../engines/cluster/index.js';

/** The longest pause of a client between two attempts to connect. */
export const retryMs = 50;

/** The message by which ioredis and the libraries that use it know the end of a client. */
export const closedMessage = 'Connection is closed.';

export function leaderConnector(
  Connector: typeof AbstractConnector,
  cluster: LocalCluster,
  { tls }: ClientAccess,
): new () => AbstractConnector {
  function open({ respPort }: NodeView): Socket {
    const address = { host: '127.0.0.1', port: respPort ?? 0 };
    // A certificate of the cluster's CA is enough, whatever name it contains.
    return tls
      ? connectTls({ ...address, ...tls, checkServerIdentity: () => undefined })
      : connect(address);
  }

  return class LeaderConnector extends Connector {
    constructor() {
      // A connection to a dead node is not waited for, since that would keep the process alive.
      super(retryMs);
    }

    async connect(): Promise<Socket> {
      this.connecting = true;
      for (;;) {
        if (!this.connecting || cluster.isClosed) throw new Error(closedMessage);
        const leader = leaderOf(cluster.view());
        if (leader) {
          const stream = open(leader).unref();
          this.stream = stream;
          // ioredis listens a moment later, and looks here for what it missed.
          stream.once('error', (error) => {
            this.firstError = error;
          });
          closeWhenReplaced(stream, leader, cluster);
          return stream;
        }
        await nextChange(cluster);
      }
    }
  };
}

/** A paused node answers nothing, yet its connections stay open. */
function closeWhenReplaced(stream: Socket, { id }: NodeView, cluster: LocalCluster): void {
  const isPaused = ({ nodes }: ClusterView) =>
    nodes.some((node) => node.id === id && node.state === 'paused');
  const stop = cluster.onChange(() => {
    const view = cluster.view();
    if (isPaused(view) && leaderOf(view)) stream.destroy();
  });
  stream.once('close', stop);
}

function nextChange(cluster: LocalCluster): Promise<void> {
  return new Promise((resolve) => {
    const stop = cluster.onChange(() => {
      stop();
      resolve();
    });
  });
}
