/** The entry point of the relay's thread. It carries out the orders of primary-port.ts, one at a time. */

import { parentPort } from 'node:worker_threads';
import { assertPresent, toErrorData } from '../../../core/base/index.ts';
import { ClusterRows, ConnectionMarks } from '../../../core/control/index.ts';
import { Board } from '../watch/board.ts';
import { serveFaults } from './fault-socket.ts';
import { KeptConnections } from './kept-connections.ts';
import type { FromRelay, RelayOrder, ToRelay } from './relay-messages.ts';
import { RelayServer } from './relay-server.ts';
import { ReplyLoss } from './reply-loss.ts';

const parent = assertPresent(parentPort, 'the relay runs in a worker thread');
let server: RelayServer | undefined;
let lastOrder = Promise.resolve();

async function carryOut(order: RelayOrder): Promise<Pick<FromRelay, 'opened'>> {
  if (order.type !== 'open') {
    const opened = assertPresent(server, 'the port is opened first');
    await (order.type === 'nodes' ? opened.follow(order.nodes) : opened.drain());
    return {};
  }
  const loss = new ReplyLoss();
  const board = new Board(order.view, undefined, new ClusterRows(order.rows));
  const marks = order.marks ? new ConnectionMarks(order.marks) : null;
  const kept = order.keepConnections ? new KeptConnections(board, marks) : null;
  server = new RelayServer(board, loss, order.masterName, kept);
  const port = order.port === null ? null : await server.open(order.port);
  const followingPort = await server.openFollowingPort();
  return { opened: { port, followingPort, faultAddress: await serveFaults(loss) } };
}

parent.on('message', ({ number, order }: ToRelay) => {
  const done = lastOrder
    .then(() => carryOut(order))
    .catch((error) => ({ error: toErrorData(error) }))
    .then((result) => parent.postMessage({ number, ...result } satisfies FromRelay));
  // A drain may wait for a leader, of which only a later order tells.
  if (order.type !== 'drain') lastOrder = done;
});
