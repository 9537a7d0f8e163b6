import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Address, formatAddress } from '../../../src/core/control/index.ts';
import type { AddressesById, NodeId } from '../../../src/core/raft/index.ts';
import { MemberLinks } from '../../../src/node/runtime/member-links.ts';
import { n1, n2, n3 } from '../../core/raft/node.ts';

/** Creates the MemberLinks of n1, and records in order each peer that it starts or stops dialling. */
function start() {
  const done: string[] = [];
  const linked = new Set<NodeId>();
  const resp = new Map<NodeId, Address>();
  const http = new Map<NodeId, Address>();
  const links = new MemberLinks(
    n1,
    {
      link: (peer, ...addresses) =>
        done.push(`link ${peer} ${addresses.map(formatAddress).join(' ')}`),
      stopRedialing: (peer) => done.push(`stop ${peer}`),
      isLinked: (peer) => linked.has(peer),
    },
    { resp, http },
  );
  const configure = (addresses?: AddressesById) =>
    links.updateConfiguration({ voters: [], learners: [], ...(addresses ? { addresses } : {}) });
  const take = () => done.splice(0);
  return { links, configure, take, resp, http, linked };
}

function at(port: number) {
  return { raft: { host: 'b', port }, resp: { host: 'c', port }, http: { host: 'd', port } };
}

test('a node dials every other member, and does not redial when it is given an unchanged configuration', () => {
  const { configure, take } = start();
  configure({ n1: 'a:1', n2: 'a:2', n3: 'a:3' });
  assert.deepEqual(take(), ['link n2 a:2', 'link n3 a:3']);
  configure({ n1: 'a:1', n2: 'a:2', n3: 'a:3' });
  assert.deepEqual(take(), []);
});

test('a removed member is no longer dialled, and a member whose address changed is dialled at the new one', () => {
  const { configure, take } = start();
  configure({ n2: 'a:2', n3: 'a:3' });
  take();
  configure({ n2: 'a:9' });
  assert.deepEqual(take(), ['link n2 a:9', 'stop n3']);
});

test('a node dials the address that a peer announced before trying the address in the cluster configuration', () => {
  const { configure, links, take, resp } = start();
  configure({ n2: 'a:2' });
  links.handlePeerConnected(n2, at(7));
  configure({ n2: 'a:8' });
  assert.deepEqual(take(), ['link n2 a:2', 'link n2 b:7 a:2', 'link n2 b:7 a:8']);
  assert.deepEqual(resp.get(n2), { host: 'c', port: 7 });
  configure({});
  configure({ n2: 'a:2' });
  assert.deepEqual(take(), ['stop n2', 'link n2 a:2']);
});

test('the HTTP address of a member is forgotten when it reconnects without one', () => {
  const { links, resp, http } = start();
  links.handlePeerConnected(n2, at(7));
  assert.deepEqual(http.get(n2), { host: 'd', port: 7 });
  links.handlePeerConnected(n2, { ...at(8), http: null });
  assert.deepEqual([resp.get(n2), http.get(n2)], [{ host: 'c', port: 8 }, undefined]);
});

test('a node opens a return connection to the leader even before it has a cluster configuration', () => {
  const { configure, links, take } = start();
  configure();
  links.handlePeerConnected(n3, at(7));
  assert.deepEqual(take(), ['link n3 b:7']);
  configure({ n1: 'a:1', n3: 'a:3' });
  assert.deepEqual(take(), ['link n3 b:7 a:3']);
});

test('an unreachable member is also dialled at addresses that other members report for it', () => {
  const { configure, links, take, linked } = start();
  const name = (peer: NodeId, port: number) =>
    links.handleNamedAddresses(new Map([[peer, { host: 'e', port }]]));
  configure({ n2: 'a:2' });
  take();
  name(n2, 7);
  name(n2, 8);
  name(n2, 7);
  assert.deepEqual(take(), ['link n2 e:7 a:2', 'link n2 e:8 e:7 a:2'], 'each once');
  for (const port of [1, 2, 3]) name(n2, port);
  assert.equal(take().at(-1), 'link n2 e:3 e:2 e:1 e:8 a:2', 'the oldest is forgotten');
  name(n3, 7);
  linked.add(n2);
  name(n2, 9);
  assert.deepEqual(take(), [], 'n3 is no member, and n2 is found');
  assert.deepEqual(
    links.members.map(({ id, isLinked }) => [id, isLinked]),
    [[n2, true]],
  );
});

test('a node opens a return connection when a non-member connects, but does not reopen it once it is lost', () => {
  const { configure, links, take } = start();
  configure({ n2: 'a:2' });
  take();
  links.handlePeerConnected(n3, at(7));
  assert.deepEqual(take(), ['link n3 b:7', 'stop n3']);
});

test('a peer that comes back on other ports is known only by the addresses that it announced last', () => {
  const { configure, links, take, resp, http } = start();
  configure({ n2: 'a:2' });
  take();
  for (const port of [7, 8, 7]) {
    links.handlePeerConnected(n2, at(port));
    assert.deepEqual(take(), [`link n2 b:${port} a:2`]);
    const raft = links.members[0]?.addresses[0];
    assert.deepEqual({ raft, resp: resp.get(n2), http: http.get(n2) }, at(port));
  }
});
