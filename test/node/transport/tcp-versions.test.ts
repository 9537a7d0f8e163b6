/** Tests which versions of the wire protocol, and of the rules for applying log entries, a node accepts from its peers. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { TcpTransport } from '../../../src/node/transport/index.ts';
import { decodeHello, encodeHello } from '../../../src/node/transport/tcp-hello.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { Endpoint } from './endpoint.ts';
import { receiver, sender, vote } from './messages.ts';
import { framed, frameOf, helloFrame, RawClient } from './raw-peer.ts';
import { clusterId, firstRuleSet, hasHistory, host, open } from './tcp-network.ts';

const place = { id: receiver, clusterId, host, port: 0, flag: '-raftbind' };
const claims = { advertisedAddresses: null, protection: open, historyClaim: () => hasHistory };

/**
 * Returns a handshake in the layout of protocol version 6 that claims to be `version`. The numbers in `added` are
 * appended as extra fields.
 */
function helloOf(version: number, ...added: number[]): Uint8Array {
  const writer = new ByteWriter();
  writer.bytes('leto-raft');
  writer.varint(version);
  for (const text of [clusterId, sender, receiver, '']) writer.bytes(text);
  for (const number of [0, 0, 0, 0, 0, ...added]) writer.varint(number);
  return writer.take();
}

test('the handshake starts with the fields of protocol version 6, so older nodes can read it', () => {
  const hello = { clusterId, from: sender, to: receiver, advertisedAddresses: null, ...hasHistory };
  assert.deepEqual(encodeHello({ ...hello, ruleSetMax: 3 }, null), helloOf(6, 9, 3, 0));
});

test('a hello has the hash of a token from version 9 on', () => {
  const hello = { clusterId, from: sender, to: receiver, advertisedAddresses: null, ...hasHistory };
  const hashIn = (frame: Uint8Array) => decodeHello(frame, clusterId, receiver).tokenHash;
  assert.equal(hashIn(encodeHello({ ...hello, ruleSetMax: 3, tokenHash: 'abc' }, null)), 'abc');
  assert.equal(hashIn(helloOf(6, 8, 3)), undefined);
});

test('handshakes from the previous and the next protocol version are accepted, and others are rejected', () => {
  const ruleSetMaxIn = (hello: Uint8Array) => decodeHello(hello, clusterId, receiver).ruleSetMax;
  assert.equal(ruleSetMaxIn(helloOf(6)), 1);
  assert.equal(ruleSetMaxIn(helloOf(9, 10, 2, 0, 99)), 2);
  assert.throws(() => ruleSetMaxIn(helloOf(5)), { reason: 'version' });
  assert.throws(() => ruleSetMaxIn(helloOf(10, 11, 2)), { reason: 'version' });
});

for (const [version, types] of [
  [7, ['PreVoteReply']],
  [8, ['Ping', 'PreVoteReply']],
] as const)
  test(`a peer that speaks protocol version ${version} is sent ${version < 8 ? 'no pings' : 'pings'}`, async (t) => {
    const [near, far] = [new Endpoint(receiver), new Endpoint(sender)];
    const transport = await endWithTest(
      t,
      TcpTransport.listen({ ...place, ...claims, ...firstRuleSet }, near),
    );
    const { port } = await endWithTest(
      t,
      TcpTransport.listen({ ...place, ...claims, ...firstRuleSet, id: sender }, far),
    );
    const peer = await RawClient.connect(t, transport.port);
    peer.write(framed(helloOf(6, version, 1)), framed(frameOf(vote(1))));
    await near.receivedTerm(1);
    transport.link(sender, { host, port });
    await until(() => transport.isLinked(sender));
    const back = { from: receiver, to: sender };
    transport.send([
      { type: 'Ping', ...back, term: vote(1).term },
      { ...vote(2), ...back },
    ]);
    await far.receivedTerm(2);
    assert.deepEqual(
      far.messages.map(({ type }) => type),
      types,
    );
  });

test('a peer is disconnected when the cluster upgrades to a command set version that the peer does not support', async (t) => {
  const endpoint = new Endpoint(receiver);
  let ruleSet = 1;
  const options = { ...place, ...claims, ruleSetMax: 2, currentRuleSet: () => ruleSet };
  const { port } = await endWithTest(t, TcpTransport.listen(options, endpoint));
  const earlier = await RawClient.connect(t, port);
  earlier.write(framed(helloOf(6)), framed(frameOf(vote(1))));
  await endpoint.receivedTerm(1);
  ruleSet = 2;
  earlier.write(framed(frameOf(vote(2))));
  await earlier.closed();
  const later = await RawClient.connect(t, port);
  later.write(framed(helloOf(6)));
  await later.closed();
  const upgraded = await RawClient.connect(t, port);
  upgraded.write(helloFrame({ ruleSetMax: 2 }), framed(frameOf(vote(3))));
  await endpoint.receivedTerm(3);
  assert.equal(endpoint.messages.length, 2);
});
