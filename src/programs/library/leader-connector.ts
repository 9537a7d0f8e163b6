/**
 * An ioredis connector that connects to the current leader, which it looks up in the in-process cluster. The connector
 * is part of the client's options, so duplicates of the client inherit it.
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

/** The maximum delay between an ioredis client's attempts to connect to the leader. */
export const retryMs = 50;

/** The error message by which ioredis, and libraries built on it, recognize a closed client. */
export const closedMessage = 'Connection is closed.';

export function leaderConnector(
  Connector: typeof AbstractConnector,
  cluster: LocalCluster,
  { tls }: ClientAccess,
): new () => AbstractConnector {
  function open({ respPort }: NodeView): Socket {
    const address = { host: '127.0.0.1', port: respPort ?? 0 };
    // Accept any certificate signed by the cluster's CA, without checking its host name.
    return tls
      ? connectTls({ ...address, ...tls, checkServerIdentity: () => undefined })
      : connect(address);
  }

  return class LeaderConnector extends Connector {
    constructor() {
      // Use a short disconnect timeout: waiting for a dead node's connection to close would keep the process alive.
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
          // An error may occur before ioredis attaches its own listener. ioredis looks for it in `firstError`.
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

/** Drops the connection if its node is paused and another leads. A paused node keeps connections open but silent. */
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
