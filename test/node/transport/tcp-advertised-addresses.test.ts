/**
 * Tests what a node announces in its handshake: its addresses, and whether it has any Raft state. Also tests that a
 * node stops reconnecting to a peer that has left.
 */

import assert from 'node:assert/strict';
import { createServer } from 'node:net';
import { type TestContext, test } from 'node:test';
import { type NodeId, nodeId } from '../../../src/core/raft/index.ts';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { listen } from '../../../src/node/platform/index.ts';
import {
  type AdvertisedAddresses,
  type HistoryClaim,
  TcpTransport,
  type TcpTransportOptions,
} from '../../../src/node/transport/index.ts';
import { atEnd, endWithTest } from '../../helpers/resources.ts';
import { Changes } from './changes.ts';
import { Endpoint } from './endpoint.ts';
import { receiver, sender, vote } from './messages.ts';
import { framed, helloFrame, RawClient } from './raw-peer.ts';
import { clusterId, hasHistory, host, open, ruleSets, TcpNetwork } from './tcp-network.ts';

const addresses: AdvertisedAddresses = {
  raft: { host: 'raft.example', port: 15_379 },
  resp: { host: '::1', port: 65_535 },
  http: { host: '127.0.0.1', port: 1 },
};

const other = nodeId('another peer');

/** An endpoint that records, for each peer that connects, its addresses and whether it says that it has Raft state. */
class Listener extends Endpoint {
  readonly met: [NodeId, AdvertisedAddresses, HistoryClaim][] = [];
  readonly gone: NodeId[] = [];
  readonly changes = new Changes();

  onPeerDisconnected(peer: NodeId): void {
    this.gone.push(peer);
    this.changes.happened();
  }

  onPeerConnected(
    peer: NodeId,
    where: AdvertisedAddresses,
    { isBlank, isAwaitingClaim }: HistoryClaim,
  ): void {
    this.met.push([peer, where, { isBlank, isAwaitingClaim }]);
  }
}

async function startNode(
  t: TestContext,
  endpoint: Endpoint,
  where: AdvertisedAddresses | null,
  historyClaim: TcpTransportOptions['historyClaim'] = () => hasHistory,
) {
  const options = {
    id: endpoint.id,
    clusterId,
    host,
    port: 0,
    flag: '-raftbind',
    protection: open,
    historyClaim,
    ...ruleSets,
  };
  return endWithTest(t, TcpTransport.listen({ ...options, advertisedAddresses: where }, endpoint));
}

test('a peer announces its addresses in the handshake if it has any to advertise', async (t) => {
  const listener = new Listener(receiver);
  const { port } = await startNode(t, listener, null);
  const nowhere = { ...addresses, resp: null, http: null };
  for (const [term, where] of [addresses, nowhere, null].entries()) {
    const caller = await startNode(t, new Endpoint(sender), where);
    caller.link(receiver, { host, port });
    caller.send([vote(term + 1)]);
    await listener.receivedTerm(term + 1);
  }
  assert.deepEqual(listener.met, [
    [sender, addresses, hasHistory],
    [sender, nowhere, hasHistory],
  ]);
});

test('onPeerDisconnected fires when a peer disconnects, but not when the peer switches to a new connection', async (t) => {
  const listener = new Listener(receiver);
  const { port } = await startNode(t, listener, null);
  const caller = await startNode(t, new Endpoint(sender), addresses);
  for (const term of [1, 2]) {
    caller.reconnect(receiver, { host, port });
    caller.send([vote(term)]);
    await listener.receivedTerm(term);
  }
  await caller.close();
  await listener.changes.until(() => listener.gone.length > 0);
  assert.deepEqual(listener.gone, [sender]);
});

test('a peer is dialled at each of its addresses in turn', async (t) => {
  const network = new TcpNetwork(t);
  const [a, b] = [new Endpoint(sender), new Endpoint(receiver)];
  const [fromA, { port }] = [await network.start(a), await network.start(b)];
  const taken = await network.start(new Endpoint(other));
  // Nothing listens at the first address, and a different node listens at the second.
  const left = await startNode(t, new Endpoint(nodeId('left')), null);
  await left.close();
  const [nobody, wrong, right] = [left, taken, { port }].map((at) => ({ host, port: at.port }));
  assert.ok(nobody && wrong && right);
  assert.ok(!fromA.isLinked(receiver));
  fromA.link(receiver, nobody, wrong, right);
  const sending = setInterval(() => fromA.send([vote(1)]), 10);
  atEnd(t, () => clearInterval(sending));
  await b.receivedTerm(1);
  assert.ok(fromA.isLinked(receiver));
});

test('each handshake tells the peer whether the sender has any Raft state at that moment', async (t) => {
  const listener = new Listener(receiver);
  const { port } = await startNode(t, listener, null);
  const asking = { isBlank: true, isAwaitingClaim: true };
  let claim = asking;
  const caller = await startNode(t, new Endpoint(sender), addresses, () => claim);
  caller.link(receiver, { host, port });
  caller.send([vote(1)]);
  await listener.receivedTerm(1);
  claim = { isBlank: true, isAwaitingClaim: false };
  caller.reconnect(receiver, { host, port });
  caller.send([vote(2)]);
  await listener.receivedTerm(2);
  const claims = listener.met.map(([, , received]) => received);
  assert.deepEqual(claims, [asking, claim]);
});

test('a handshake with an invalid address closes the connection', async (t) => {
  const listener = new Listener(receiver);
  const { port } = await startNode(t, listener, null);
  for (const wrong of [
    { host, port: 65_536 },
    { host: '', port: 1 },
    { host: 'a\r\nlocation: b', port: 1 },
  ]) {
    const caller = await RawClient.connect(t, port);
    caller.write(helloFrame({ advertisedAddresses: { ...addresses, raft: wrong } }));
    await caller.closed();
  }
  assert.deepEqual(listener.met, []);
});

test('a handshake with a truncated address closes the connection', async (t) => {
  const { port } = await startNode(t, new Listener(receiver), null);
  const writer = new ByteWriter();
  writer.bytes('leto-raft');
  writer.varint(9);
  for (const text of [clusterId, sender, receiver, '']) writer.bytes(text);
  writer.varint(15_379);
  const caller = await RawClient.connect(t, port);
  caller.write(framed(writer.take()));
  await caller.closed();
});

test('after stopRedialing, the connection to a peer stays open, but is not reopened once the peer closes it', async (t) => {
  const network = new TcpNetwork(t);
  const [a, b] = [new Endpoint(sender), new Endpoint(receiver)];
  const [fromA, fromB] = [await network.start(a), await network.start(b)];
  network.link(sender, receiver);
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  fromA.stopRedialing(receiver);
  fromA.send([vote(2)]);
  await b.receivedTerm(2);
  const { port } = fromB;
  await fromB.close();
  await a.lostPeers(1);
  // Wait until another peer on this port has been dialled four times. That is long enough to see an unwanted redial of
  // the first peer.
  const called: string[] = [];
  const changes = new Changes();
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.once('data', (hello) => {
      called.push(hello.includes(receiver) ? receiver : other);
      socket.destroy();
      changes.happened();
    });
  });
  await listen(endWithTest(t, server), { host, port, flag: '-raftbind' });
  fromA.link(other, { host, port });
  await changes.until(() => called.length >= 4);
  assert.ok(!called.includes(receiver));
  fromA.link(receiver, { host, port });
  await changes.until(() => called.includes(receiver));
});
