/**
 * Connects unrelated clients and faulty peers to a Raft port, and checks that they are disconnected
 * without affecting other peers.
 */

import assert from 'node:assert/strict';
import type { Socket } from 'node:net';
import { PassThrough } from 'node:stream';
import { mock, type TestContext, test } from 'node:test';
import { nodeId } from '../../../src/core/raft/index.ts';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { encodeFrame } from '../../../src/node/transport/tcp-frames.ts';
import { PendingHandshakes } from '../../../src/node/transport/tcp-pending-handshakes.ts';
import { Endpoint } from './endpoint.ts';
import { receiver, sender, vote } from './messages.ts';
import { framed, frameOf, helloFrame, RawClient } from './raw-peer.ts';
import { TcpNetwork } from './tcp-network.ts';

function voteFrame(term: number): Buffer {
  return framed(frameOf(vote(term)));
}

/** Starts a node, and connects a peer whose first message it has received. */
async function node(t: TestContext) {
  const endpoint = new Endpoint(receiver);
  const { port } = await new TcpNetwork(t).start(endpoint);
  const peer = await RawClient.connect(t, port);
  peer.write(helloFrame(), voteFrame(1));
  await endpoint.receivedTerm(1);
  return { endpoint, port, peer };
}

function helloOfVersion(version: number): Buffer {
  const writer = new ByteWriter();
  writer.bytes('leto-raft');
  writer.varint(version);
  for (const text of ['', sender, receiver]) writer.bytes(text);
  return framed(writer.take());
}

function damaged(frame: Buffer): Buffer {
  frame[frame.length - 1] = (frame[frame.length - 1] as number) ^ 1;
  return frame;
}

const nobody = Uint8Array.from([99, 1, 1]);
const other = nodeId('n5');

const strangers: readonly [who: string, says: readonly (Buffer | string)[]][] = [
  ['a node of another cluster', [helloFrame({ clusterId: 'another', from: other }), voteFrame(7)]],
  [
    'a node that dials the wrong node id',
    [helloFrame({ to: nodeId('n9'), from: other }), voteFrame(7)],
  ],
  ['a node of another version', [helloOfVersion(1), voteFrame(7)]],
  ['a client that sends a frame without a handshake', [voteFrame(7)]],
  ['a client that speaks RESP', ['*2\r\n$3\r\nGET\r\n$1\r\na\r\n']],
  ['a client that speaks RESP, inline', ['PING\r\nPING\r\n']],
  ['a browser', ['GET / HTTP/1.1\r\nHost: localhost\r\n\r\n']],
  ['a client that speaks TLS', [Buffer.from('16030100c8010000c40303', 'hex')]],
  ['a client that sends garbage', [Buffer.alloc(64, 0xff)]],
  ['a node whose handshake is too long', [framed(Buffer.alloc(1025))]],
  ['a node whose handshake fails its checksum', [damaged(helloFrame({ from: other }))]],
  ['a node whose handshake is truncated', [framed(Buffer.from('\x09leto-raft'))]],
];

for (const [who, says] of strangers) {
  test(`${who} is disconnected from the Raft port without affecting other peers`, async (t) => {
    const { endpoint, port, peer } = await node(t);
    const stranger = await RawClient.connect(t, port);
    stranger.write(...says);
    await stranger.closed();
    peer.write(voteFrame(2));
    await endpoint.receivedTerm(2);
    assert.equal(endpoint.messages.length, 2);
    assert.deepEqual(endpoint.lost, []);
  });
}

const faults: readonly [what: string, frame: Buffer][] = [
  ['fails its checksum', damaged(voteFrame(7))],
  ['is too long', encodeFrame(Buffer.alloc(4)).fill(0xff)],
  ['holds a message of an unknown type', framed(nobody)],
  ['holds a truncated message', framed(Uint8Array.from([5, 1, 1]))],
];

for (const [what, frame] of faults) {
  test(`a peer whose frame ${what} is disconnected and can reconnect`, async (t) => {
    const { endpoint, port, peer } = await node(t);
    peer.write(frame);
    await peer.closed();
    const again = await RawClient.connect(t, port);
    again.write(helloFrame(), voteFrame(2));
    await endpoint.receivedTerm(2);
    assert.equal(endpoint.messages.length, 2);
  });
}

test('a new connection from a peer replaces its previous one', async (t) => {
  const { endpoint, port, peer } = await node(t);
  const again = await RawClient.connect(t, port);
  again.write(helloFrame(), voteFrame(2));
  await endpoint.receivedTerm(2);
  await peer.closed();
  again.write(voteFrame(3));
  await endpoint.receivedTerm(3);
});

test('a handshake and messages that arrive byte by byte are decoded', async (t) => {
  const { endpoint, port } = await node(t);
  const caller = await RawClient.connect(t, port);
  const bytes = Buffer.concat([helloFrame({ from: other }), voteFrame(2), voteFrame(3)]);
  for (const byte of bytes) caller.write(Uint8Array.of(byte));
  await endpoint.receivedTerm(3);
  assert.deepEqual(
    endpoint.messages.map(({ from, term }) => [from, term]),
    [
      [sender, 1],
      [other, 2],
      [other, 3],
    ],
  );
});

test('a partial frame is dropped when the peer closes the connection', async (t) => {
  const { endpoint, port } = await node(t);
  const caller = await RawClient.connect(t, port);
  caller.write(helloFrame({ from: other }), voteFrame(2), voteFrame(3).subarray(0, 9));
  await endpoint.receivedTerm(2);
  caller.socket.end();
  await caller.closed();
  assert.equal(endpoint.messages.length, 2);
});

const patience = { timeout: 60_000 };

test(
  'a connection without a complete handshake is closed after 5 s, even if bytes trickle in',
  patience,
  async (t) => {
    mock.timers.enable({ apis: ['setTimeout'] });
    t.after(() => mock.timers.reset());
    const { endpoint, port, peer } = await node(t);
    const stranger = await RawClient.connect(t, port);
    const hello = helloFrame({ from: other });
    for (let at = 0; at < 4; at += 1) {
      stranger.write(hello.subarray(at, at + 1));
      // Exchange a message with the real peer. By the time it arrives, the node has also accepted the slow client and
      // read its byte.
      peer.write(voteFrame(2 + at));
      await endpoint.receivedTerm(2 + at);
      mock.timers.tick(1300);
    }
    await stranger.closed();
    peer.write(voteFrame(9));
    await endpoint.receivedTerm(9);
  },
);

test('200 silent connections do not prevent a real peer from connecting', async (t) => {
  const { endpoint, port, peer } = await node(t);
  await Promise.all(Array.from({ length: 200 }, () => RawClient.connect(t, port)));
  const caller = await RawClient.connect(t, port);
  caller.write(helloFrame({ from: other }), voteFrame(2));
  await endpoint.receivedTerm(2);
  peer.write(voteFrame(3));
  await endpoint.receivedTerm(3);
});

test('beyond 64 unfinished handshakes, the address with the most loses its oldest one', (t) => {
  const pending = new PendingHandshakes();
  t.after(() => pending.destroyAll());
  const sockets = Array.from({ length: 67 }, (_, remotePort) => {
    const socket = Object.assign(new PassThrough(), {
      remotePort,
      remoteAddress: remotePort < 10 ? 'few' : 'many',
    }) as unknown as Socket;
    pending.add(socket);
    if (remotePort === 10) pending.release(socket);
    return socket;
  });
  assert.deepEqual(
    sockets.filter(({ destroyed }) => destroyed).map(({ remotePort }) => remotePort),
    [11, 12],
  );
});
