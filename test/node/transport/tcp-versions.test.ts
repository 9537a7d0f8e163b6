/** Tests which versions of the wire protocol, and of the rules for applying log entries, a node accepts from its peers. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LogIndex, Term } from '../../../src/core/raft/index.ts';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { TcpTransport } from '../../../src/node/transport/index.ts';
import { decodeHello, encodeHello } from '../../../src/node/transport/tcp-hello.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { Endpoint } from './endpoint.ts';
import { receiver, sender, vote } from './messages.ts';
import { framed, frameOf, helloFrame, RawClient } from './raw-peer.ts';
import { clusterId, hasHistory, host, open } from './tcp-network.ts';

const place = { id: receiver, clusterId, host, port: 0, flag: '-raftbind' };
const claims = { advertisedAddresses: null, protection: open, historyClaim: () => hasHistory };

/** Returns a hello that opens with `version`. `added` are the newest version, the rule set and any later fields. */
function helloOf(version: number, ...added: number[]): Uint8Array {
  const writer = new ByteWriter();
  writer.bytes('leto-raft');
  writer.varint(version);
  for (const text of [clusterId, sender, receiver, '']) writer.bytes(text);
  for (const number of [0, 0, 0, 0, 0, ...added]) writer.varint(number);
  return writer.take();
}

test("a hello names protocol versions 9 to 10, the rule set, the hash of a token, a password's presence and the store", () => {
  const hello = { clusterId, from: sender, to: receiver, advertisedAddresses: null, ...hasHistory };
  assert.deepEqual(encodeHello({ ...hello, ruleSetMax: 3 }, null), helloOf(9, 10, 3, 0, 0, 0));
  const store = {
    storeId: 'a1',
    receiverStoreId: 'b2',
    lastLogIndex: 7 as LogIndex,
    lastLogTerm: 2 as Term,
  };
  const full = { ...hello, ruleSetMax: 3, tokenHash: 'abc', hasPassword: true, store };
  assert.deepEqual(decodeHello(encodeHello(full, null)), { ...full, wantsProof: false });
});

test('a hello is accepted only if its versions include 9 or 10', () => {
  const ruleSetMaxIn = (hello: Uint8Array) => decodeHello(hello).ruleSetMax;
  assert.equal(ruleSetMaxIn(helloOf(6, 9, 7, 0)), 7);
  assert.equal(ruleSetMaxIn(helloOf(10, 11, 2, 0, 0, 0, 99)), 2);
  for (const hello of [helloOf(3), helloOf(6), helloOf(6, 8, 5), helloOf(11, 11, 2, 0, 0)])
    assert.throws(() => ruleSetMaxIn(hello), { reason: 'version' });
});

test('a peer is disconnected when the cluster upgrades to a command set version that the peer does not support', async (t) => {
  const endpoint = new Endpoint(receiver);
  let ruleSet = 1;
  const options = { ...place, ...claims, ruleSetMax: 2, ruleSetMin: () => ruleSet };
  const { port } = await endWithTest(t, TcpTransport.listen(options, endpoint));
  const earlier = await RawClient.connect(t, port);
  earlier.write(helloFrame({ ruleSetMax: 1 }), framed(frameOf(vote(1))));
  await endpoint.receivedTerm(1);
  ruleSet = 2;
  earlier.write(framed(frameOf(vote(2))));
  await earlier.closed();
  const later = await RawClient.connect(t, port);
  later.write(helloFrame({ ruleSetMax: 1 }));
  await later.closed();
  const upgraded = await RawClient.connect(t, port);
  upgraded.write(helloFrame({ ruleSetMax: 2 }), framed(frameOf(vote(3))));
  await endpoint.receivedTerm(3);
  assert.equal(endpoint.messages.length, 2);
});
