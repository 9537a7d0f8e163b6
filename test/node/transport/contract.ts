/** The tests that every implementation of Transport must pass. */

import assert from 'node:assert/strict';
import { describe, type TestContext, test } from 'node:test';
import { type NodeId, nodeId } from '../../../src/core/raft/index.ts';
import type { Transport } from '../../../src/node/transport/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { anyMessage } from './arbitrary-messages.ts';
import { Endpoint } from './endpoint.ts';
import { append, mebibyte, receiver, sender, vote } from './messages.ts';

/** Starts and links the nodes of one kind of transport, and closes them after the test. */
export interface Network {
  start(endpoint: Endpoint): Promise<Transport>;
  /** Connects two nodes. If a node has restarted, its newest instance is used. */
  link(a: NodeId, b: NodeId): void;
}

/** Two linked nodes, of which `a` is the sender and `b` the receiver. */
interface Pair {
  readonly network: Network;
  readonly a: Endpoint;
  readonly b: Endpoint;
  readonly fromA: Transport;
  readonly fromB: Transport;
}

async function startPair(network: Network): Promise<Pair> {
  const [a, b] = [new Endpoint(sender), new Endpoint(receiver)];
  const [fromA, fromB] = [await network.start(a), await network.start(b)];
  network.link(sender, receiver);
  return { network, a, b, fromA, fromB };
}

const facts: readonly [fact: string, check: (pair: Pair) => Promise<void>][] = [
  ['messages arrive unchanged and in order', checkOrder],
  ['a link carries messages both ways', checkBothDirections],
  ['each of several peers gets its own messages', checkSeveralPeers],
  ...[0, 16 * 1024 - 100, 16 * 1024, mebibyte].map((bytes): [string, typeof checkOrder] => [
    `an entry of ${bytes} bytes arrives, and so does the next message`,
    (pair) => checkEntrySize(pair, bytes),
  ]),
  ['entries of 4, 3 and 64 MiB sent in one batch with small messages all arrive', checkLargeBatch],
  ['messages to an unknown peer are silently dropped', checkUnknownPeer],
  ['a peer that closes is reported lost once, and messages to it are dropped', checkLostPeer],
  ['a closed transport reports no lost peer, and neither sends nor receives', checkClosedTransport],
  ['a peer can send and receive again after each restart', checkRestarts],
  [
    'linking to a running peer again replaces the old link, and no peer is reported lost',
    checkRelink,
  ],
];

/** Defines the tests of one kind of transport. */
export function testTransport(name: string, makeNetwork: (t: TestContext) => Network): void {
  describe(name, () => {
    for (const [fact, check] of facts) {
      test(fact, async (t) => check(await startPair(makeNetwork(t))));
    }
  });
}

async function checkOrder({ b, fromA }: Pair): Promise<void> {
  const sent = await fc.sample(fc.array(anyMessage, { minLength: 1, maxLength: 20 }), {
    numRuns: 100,
  });
  for (const messages of sent) fromA.send(messages);
  const all = sent.flat();
  assert.deepEqual(await b.received(all.length), all);
}

async function checkBothDirections({ a, b, fromA, fromB }: Pair): Promise<void> {
  fromA.send([vote(1)]);
  fromB.send([vote(2, receiver, sender)]);
  assert.deepEqual(await b.received(1), [vote(1)]);
  assert.deepEqual(await a.received(1), [vote(2, receiver, sender)]);
}

async function checkSeveralPeers({ network, b, fromA }: Pair): Promise<void> {
  const c = new Endpoint(nodeId('n3'));
  await network.start(c);
  network.link(sender, c.id);
  const toC = (term: number) => vote(term, sender, c.id);
  fromA.send([vote(1), toC(2), vote(3), toC(4)]);
  assert.deepEqual(await b.received(2), [vote(1), vote(3)]);
  assert.deepEqual(await c.received(2), [toC(2), toC(4)]);
}

async function checkEntrySize({ b, fromA }: Pair, bytes: number): Promise<void> {
  fromA.send([append(bytes)]);
  assert.deepEqual(await b.received(1), [append(bytes)]);
  fromA.send([vote(2)]);
  await b.receivedTerm(2);
}

async function checkLargeBatch({ a, b, fromA, fromB }: Pair): Promise<void> {
  // Let the handshake finish first. On a busy machine, it could time out while the batch is encoded.
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  b.messages.length = 0;
  const sent = [
    append(4 * mebibyte, 1),
    append(3 * mebibyte, 2),
    vote(2),
    append(64 * mebibyte, 3),
    vote(3),
  ];
  fromA.send(sent);
  assert.deepEqual(await b.received(sent.length), sent);
  // Wait for a reply, as a leader does. On Windows, the batch can arrive before the sender learns that its queue has
  // emptied, and a full queue drops messages.
  fromB.send([vote(3, receiver, sender)]);
  await a.receivedTerm(3);
  fromA.send([vote(4)]);
  await b.receivedTerm(4);
}

async function checkUnknownPeer({ b, fromA }: Pair): Promise<void> {
  fromA.send([vote(1, sender, nodeId('n9')), vote(2)]);
  assert.deepEqual(await b.received(1), [vote(2)]);
}

async function checkLostPeer({ a, b, fromA, fromB }: Pair): Promise<void> {
  fromA.send([vote(1)]);
  fromB.send([vote(1, receiver, sender)]);
  await Promise.all([a.received(1), b.received(1)]);
  await fromB.close();
  await a.lostPeers(1);
  fromA.send([append(mebibyte), vote(2)]);
  await fromA.close();
  assert.deepEqual(a.lost, [receiver]);
}

async function checkClosedTransport({ a, b, fromA, fromB }: Pair): Promise<void> {
  fromA.send([vote(1)]);
  await b.received(1);
  await fromA.close();
  fromA.send([vote(2)]);
  fromB.send([vote(3, receiver, sender)]);
  await b.lostPeers(1);
  assert.deepEqual([...a.lost, ...a.messages], []);
  assert.equal(b.messages.length, 1);
}

async function checkRestarts({ network, a, fromA, fromB }: Pair): Promise<void> {
  let incarnation = fromB;
  for (const term of [1, 2, 3]) {
    incarnation.send([vote(term, receiver, sender)]);
    await a.receivedTerm(term);
    await incarnation.close();
    await a.lostPeers(term);
    const b = new Endpoint(receiver);
    incarnation = await network.start(b);
    network.link(sender, receiver);
    fromA.send([vote(term)]);
    await b.receivedTerm(term);
  }
  assert.equal(a.lost.length, 3);
}

async function checkRelink({ network, a, b, fromA, fromB }: Pair): Promise<void> {
  fromA.send([vote(1)]);
  await b.receivedTerm(1);
  network.link(sender, receiver);
  fromA.send([vote(2)]);
  fromB.send([vote(2, receiver, sender)]);
  await Promise.all([b.receivedTerm(2), a.receivedTerm(2)]);
  assert.deepEqual([...a.lost, ...b.lost], []);
}
