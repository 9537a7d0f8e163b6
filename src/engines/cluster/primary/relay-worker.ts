/** The entry point of the relay's thread. It carries out the orders of primary-port.ts, one at a time. */

import { parentPort } from 'node:worker_threads';
import { assertPresent, toErrorData } from '../../../core/base/index.js';
import { ClusterRows } from '../../../core/control/index.js';
import { Board } from '../watch/board.js';
import { serveFaults } from './fault-socket.js';
import type { FromRelay, RelayOrder, ToRelay } from './relay-messages.js';
import { RelayServer } from './relay-server.js';
import { ReplyLoss } from './reply-loss.js';

const parent = assertPresent(parentPort, 'the relay runs in a worker thread');
let server: RelayServer | undefined;
let lastOrder = Promise.resolve();

async function carryOut(order: RelayOrder): Promise<Pick<FromRelay, 'opened'>> {
  if (order.type === 'nodes') {
    await assertPresent(server, 'the port is opened first').follow(order.nodes);
    return {};
  }
  const loss = new ReplyLoss();
  const board = new Board(order.view, undefined, new ClusterRows(order.rows));
  server = new RelayServer(board, loss, order.masterName);
  return { opened: { port: await server.open(order.port), faults: await serveFaults(loss) } };
}

parent.on('message', ({ number, order }: ToRelay) => {
  lastOrder = lastOrder
    .then(() => carryOut(order))
    .catch((error) => ({ error: toErrorData(error) }))
    .then((result) => parent.postMessage({ number, ...result } satisfies FromRelay));
});
