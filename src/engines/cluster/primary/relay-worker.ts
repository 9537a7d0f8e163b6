/** The entry point of the relay's thread. It carries out the orders of relay.ts, one at a time. */

import { parentPort } from 'node:worker_threads';
import { assertPresent, toErrorData } from '../../../core/base/index.ts';
import { serveFaults } from './fault-socket.ts';
import type { FromRelay, RelayOrder, ToRelay } from './relay-messages.ts';
import { RelayServer } from './relay-server.ts';

const parent = assertPresent(parentPort, 'the relay runs in a worker thread');
let server: RelayServer | undefined;
let lastOrder = Promise.resolve();

async function carryOut(order: RelayOrder): Promise<Pick<FromRelay, 'opened'>> {
  if (order.type === 'open') {
    server = new RelayServer(order.settings);
    const port = order.port === null ? null : (await server.openPrimary(order.port)).port;
    const followingPort = (await server.openFollowing()).port;
    return { opened: { port, followingPort, faultAddress: await serveFaults(server) } };
  }
  const opened = assertPresent(server, 'the relay is opened first');
  await (order.type === 'nodes' ? opened.follow(order.nodes) : opened[order.type]());
  return {};
}

parent.on('message', ({ number, order }: ToRelay) => {
  const done = lastOrder
    .then(() => carryOut(order))
    .catch((error) => ({ error: toErrorData(error) }))
    .then((result) => parent.postMessage({ number, ...result } satisfies FromRelay));
  // A drain may wait for a leader, of which only a later order tells.
  if (order.type !== 'drain') lastOrder = done;
});
