/** Connections that last as long as their node leads. The relay uses them. */

import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import {
  type ClusterView,
  isSupported,
  type NodeView,
  redisSocketName,
  servingLeaderOf,
  type TlsSettings,
} from '../../../core/control/index.ts';
import { canConnectAt, connectAt } from '../../../node/platform/index.ts';
import { toTlsDialOptions } from '../../../node/transport/index.ts';
import type { Board } from '../watch/board.ts';

/** How often a wait for a leader reads the nodes' shared memory, which is ahead of their reports. */
const refreshIntervalMs = 10;
/** How long a former leader has to answer the commands that it has received. Its own request timeout is 5 s. */
export const drainMsMax = 6000;

/** Resolves with the leader, or with null once `isWanted` returns false or the cluster closes. */
export async function findLeader(board: Board, isWanted: () => boolean): Promise<NodeView | null> {
  while (isWanted() && !board.isClosing) {
    board.refreshRows();
    const leader = servingLeaderOf(board.view);
    if (leader) return leader;
    await delay(refreshIntervalMs);
  }
  return null;
}

/** True once a leader has been elected after the term in which `leader` was seen. */
function isReplaced(view: ClusterView, leader: NodeView): boolean {
  const term = leader.report?.term ?? 0;
  // The Sentinels may name a master before its report has the new epoch.
  const rivals = view.nodes.filter(({ id }) => id !== leader.id || isSupported(view, 'raft'));
  return rivals.some(({ report }) => report?.role === 'leader' && report.term > term);
}

/** Opens a connection that does not keep the process alive. */
export function connectToNode(view: ClusterView, node: NodeView, takesShortcut: boolean): Socket {
  if (takesShortcut && hasShortcut(view, node))
    return connectAt(join(node.dataDir, redisSocketName)).unref();
  return connect({ host: node.host, port: node.respPort ?? 0, noDelay: true }).unref();
}

export function secure(socket: Socket, tls: TlsSettings | null): Socket {
  return tls ? connectTls({ ...toTlsDialOptions(tls), socket }) : socket;
}

/**
 * Connects to `leader`, and ends the connection when that node is replaced.
 *
 * Only our half is closed at first, so that the node still answers what it has received, and the client need not guess
 * whether that took effect. A node that cannot answer gets a reset. Otherwise it would run the commands in its socket
 * when it resumes, and in `proxy` mode forward them, long after the client has sent later ones.
 */
export function connectToLeader(
  board: Board,
  leader: NodeView,
  { tls, takesShortcut }: { readonly tls: TlsSettings | null; readonly takesShortcut: boolean },
): Socket {
  const plain = connectToNode(board.view, leader, takesShortcut);
  const socket = secure(plain, tls);
  // Only a connected TCP socket has a remote port, and can be reset.
  const reset = () => {
    if (plain.connecting || plain.destroyed || !plain.remotePort) socket.destroy();
    // During a half-close, a reset fails with EINVAL, and the socket then never closes.
    else if (plain.writableEnded && !plain.writableFinished && plain.writableLength === 0)
      plain.once('finish', reset);
    else plain.resetAndDestroy();
  };
  let timer: NodeJS.Timeout | undefined;
  const stop = board.onChange(() => {
    if (timer || !isReplaced(board.view, leader)) return;
    const isPaused = board.node(leader.id)?.state === 'paused';
    if (!isPaused) socket.end();
    timer = setTimeout(reset, isPaused ? 0 : drainMsMax).unref();
  });
  return socket.once('close', () => {
    stop();
    clearTimeout(timer);
  });
}

/**
 * True if the Unix socket of a real Redis server can be reached. Its TCP port is only a relay to that socket, which exists to
 * cut the links between nodes, and no fault cuts a client.
 */
export function hasShortcut(view: ClusterView, { dataDir }: NodeView): boolean {
  return !isSupported(view, 'raft') && canConnectAt(join(dataDir, redisSocketName));
}

/** Waits without keeping the process alive. */
export function delay(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms).unref());
}
