/** Tests handshakes that reach a Raft port from several IP addresses of this host. */

import { test } from 'node:test';
import { nodeId } from '../../../src/core/raft/index.ts';
import { Endpoint } from './endpoint.ts';
import { receiver, vote } from './messages.ts';
import { framed, frameOf, helloFrame, RawClient } from './raw-peer.ts';
import { TcpNetwork } from './tcp-network.ts';

/** Systems other than Linux have only 127.0.0.1 on the loopback interface. */
const addresses = { skip: process.platform === 'linux' ? false : 'loopback has one address here' };

test(
  'a flood of connections from one IP address does not interrupt the handshake of a peer at another address',
  addresses,
  async (t) => {
    const endpoint = new Endpoint(receiver);
    const { port } = await new TcpNetwork(t).start(endpoint);
    const slow = await RawClient.connect(t, port, '127.0.0.2');
    const hello = helloFrame({ from: nodeId('n5') });
    slow.write(hello.subarray(0, 5));
    for (let wave = 0; wave < 4; wave += 1) {
      await Promise.all(Array.from({ length: 64 }, () => RawClient.connect(t, port)));
    }
    slow.write(hello.subarray(5), framed(frameOf(vote(2))));
    await endpoint.receivedTerm(2);
  },
);
