/** Tests the send queues and connections of PortTransport, beyond the shared transport tests in contract.ts. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { nodeId, type Term } from '../../../src/core/raft/index.ts';
import { PortTransport } from '../../../src/node/transport/index.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { Endpoint } from './endpoint.ts';
import { append, mebibyte, receiver, sender, vote } from './messages.ts';

/** Returns a transport with one link, and the bare port at the other end of it. */
function linked(t: TestContext) {
  const endpoint = new Endpoint(sender);
  const transport = new PortTransport(sender, endpoint);
  const { port1, port2 } = endWithTest(t, new MessageChannel());
  transport.link(receiver, port1);
  endWithTest(t, transport);
  return { endpoint, transport, port: port2, ownPort: port1 };
}

function* waiting(port: MessagePort): Generator<Uint8Array> {
  for (;;) {
    const received = receiveMessageOnPort(port);
    if (!received) return;
    yield received.message as Uint8Array;
  }
}

test('a batch of messages to one peer is posted as a single string frame', (t) => {
  const { transport, port } = linked(t);
  transport.send([vote(1), append(10), append(20_000)]);
  const [frame, ...others] = [...waiting(port)];
  assert.deepEqual(others, []);
  assert.equal(typeof frame, 'string');
});

test('the send queue for an unresponsive peer is bounded, and excess messages are dropped', (t) => {
  const { transport, ownPort } = linked(t);
  let frames = 0;
  ownPort.postMessage = () => {
    frames += 1;
  };
  const message = append(mebibyte);
  for (let count = 0; count < 300; count += 1) transport.send([message]);
  assert.equal(frames, 128);
});

test('the MessagePort transport delivers 200 MiB without loss to a peer that keeps reading', async (t) => {
  const { transport, port } = linked(t);
  const peer = new Endpoint(receiver);
  const other = new PortTransport(receiver, peer);
  t.after(() => other.close());
  other.link(sender, port);
  const message = append(mebibyte);
  for (let term = 1; term <= 200; term += 1) {
    transport.send([{ ...message, term: term as Term }]);
    await peer.receivedTerm(term);
    assert.equal(peer.messages.splice(0).length, 1);
    await setImmediate();
  }
});

test("connecting a restarted peer through a new MessagePort closes the peer's previous port", async (t) => {
  const { endpoint, transport, port } = linked(t);
  const isClosed = new Promise((resolve) => port.once('close', resolve));
  const { port1, port2 } = endWithTest(t, new MessageChannel());
  transport.link(receiver, port1);
  await isClosed;
  transport.send([vote(2)]);
  assert.equal([...waiting(port2)].length, 1);
  assert.deepEqual(endpoint.lost, []);
});

test('closing the link to one peer does not affect the others', async (t) => {
  const { endpoint, transport, port } = linked(t);
  const third = nodeId('n3');
  const { port1, port2 } = endWithTest(t, new MessageChannel());
  transport.link(third, port1);
  port.close();
  await endpoint.lostPeers(1);
  assert.deepEqual(endpoint.lost, [receiver]);
  transport.send([vote(1), vote(2, sender, third)]);
  assert.equal([...waiting(port2)].length, 1);
});
