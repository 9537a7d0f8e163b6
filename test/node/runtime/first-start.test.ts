import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Address, NodeSettings } from '../../../src/core/control/index.ts';
import { type NodeId, nodeId } from '../../../src/core/raft/index.ts';
import { listen } from '../../../src/node/platform/index.ts';
import { untilAllAreBlank } from '../../../src/node/runtime/first-start.ts';
import { untilConversionIsSafe } from '../../../src/node/runtime/index.ts';
import { type HistoryClaim, TcpTransport } from '../../../src/node/transport/index.ts';
import { appendEntries } from '../../core/raft/messages.ts';
import { until } from '../../helpers/leto.ts';
import { reservePorts } from '../../helpers/ports.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { settings } from '../server/test-node.ts';
import { dataOptions, withData } from '../storage/fixtures.ts';
import { copyVersion1Folder } from '../storage/version-1-data.ts';
import { Changes } from '../transport/changes.ts';
import { framed, frameOf, helloFrame, RawClient } from '../transport/raw-peer.ts';
import { open, ruleSets } from '../transport/tcp-network.ts';

const host = '127.0.0.1';
const resp = { host, port: 6379 };

/**
 * Reserves ports for three members. `start` boots a member without data, and `run` imitates a
 * member that is already running.
 */
async function threeMembers(t: TestContext) {
  const first = await reservePorts(3);
  const members = new Map<NodeId, Address>(
    ['a', 'b', 'c'].map((id, at) => [nodeId(id), { host, port: first + at }]),
  );
  const stopping = new AbortController();
  t.after(() => stopping.abort());
  const toSettings = (id: string): NodeSettings => {
    const raft = members.get(nodeId(id)) as Address;
    const where = { raft, respHost: host, httpHost: host };
    return { ...settings, id: nodeId(id), raftPort: raft.port, advertised: where };
  };
  const start = (id: string, signal = stopping.signal) =>
    untilAllAreBlank(toSettings(id), members, { signal, onPeerUnreachable: () => {} });
  const run = async (id: string, claim: HistoryClaim) => {
    const { clusterId, raftPort: port, advertised } = toSettings(id);
    const raft = advertised?.raft as Address;
    const options = { id: nodeId(id), clusterId, host, port, flag: '-raftbind' };
    const confirmedBy = new Set<NodeId>();
    const changes = new Changes();
    const listening = TcpTransport.listen(
      {
        ...options,
        ...ruleSets,
        advertisedAddresses: { raft, resp, http: null },
        historyClaim: () => claim,
        protection: open,
      },
      {
        onMessage: () => {},
        onPeerLost: () => {},
        onPeerConnected: (peer, _, { isAwaitingClaim }) => {
          if (!isAwaitingClaim) confirmedBy.add(peer);
          changes.happened();
        },
      },
    );
    const transport = await endWithTest(t, listening);
    for (const [peer, address] of members) if (peer !== id) transport.link(peer, address);
    const untilConfirmedBy = (peer: string) => changes.until(() => confirmedBy.has(nodeId(peer)));
    return { transport, untilConfirmedBy };
  };
  // A member's wait may end before its own confirmation has left. Its peers then get that from the running node.
  const startAndRun = (id: string) => start(id).then(() => run(id, withHistory));
  return { start, run, startAndRun };
}

const blank = { isBlank: true, isAwaitingClaim: false };
const withHistory = { isBlank: false, isAwaitingClaim: false };

for (const order of ['abc', 'cab', 'bca']) {
  test(`all three members of a new cluster finish starting when they are launched in the order ${order}`, async (t) => {
    const { startAndRun } = await threeMembers(t);
    await Promise.all([...order].map(startAndRun));
  });
}

test('a member without data starts if its running peers have no Raft history either', async (t) => {
  const { start, run } = await threeMembers(t);
  await run('b', blank);
  await run('c', blank);
  await start('a');
});

test('a member without data refuses to start if a peer shows that the cluster has run before', async (t) => {
  const { start, run } = await threeMembers(t);
  await run('b', withHistory);
  const message =
    /^\/data\/n1 holds no data of a, but b has run before; .* send LEAVE a to 127\.0\.0\.1:6379 and /;
  await assert.rejects(start('a'), { code: 'LETO_NODE_STATE', message });
});

test('a node of a new cluster still starts if a peer had no Raft history at first contact but has some now', async (t) => {
  const { start, run } = await threeMembers(t);
  const b = await run('b', blank);
  let hasStarted = false;
  const waiting = start('a').then(() => {
    hasStarted = true;
  });
  await b.untilConfirmedBy('a');
  await b.transport.close();
  const again = await run('b', withHistory);
  await again.untilConfirmedBy('a');
  assert.equal(hasStarted, false);
  await run('c', blank);
  await waiting;
});

test('a member of a new cluster does not start while a peer has not heard from it, because that peer could then never start', async (t) => {
  const { startAndRun, run } = await threeMembers(t);
  const deaf = await run('b', { isBlank: true, isAwaitingClaim: true });
  const c = await run('c', blank);
  const aRuns = startAndRun('a');
  const aHasHeardAll = Promise.all([deaf.untilConfirmedBy('a'), c.untilConfirmedBy('a')]);
  await Promise.race([aRuns, aHasHeardAll]);
  await deaf.transport.close();
  await Promise.all([startAndRun('b'), aRuns]);
});

test("waiting for peers at a node's first start can be cancelled with an AbortSignal", async (t) => {
  const { start } = await threeMembers(t);
  const stopping = new AbortController();
  const waiting = start('a', stopping.signal);
  stopping.abort();
  await assert.rejects(waiting, { name: 'AbortError' });
});

test("waiting for peers at a node's first start throws AbortError if the AbortSignal is already aborted", async (t) => {
  const { start } = await threeMembers(t);
  await assert.rejects(start('a', AbortSignal.abort()), { name: 'AbortError' });
});

test('a node with data of an older format waits for a majority or a leader before it may convert the data', async (t) => {
  const dataDir = join(temporaryFolder(t), 'n1');
  copyVersion1Folder(dataDir);
  const [raftPort, peerPort] = [await reservePorts(1), await reservePorts(1)];
  const { id, clusterId } = settings;
  const notices: string[] = [];
  /** Lets peers connect, and then cancels the wait. Resolves with whether it had ended by itself. */
  const endsAfter = async (peers: string[], ...frames: Buffer[]) => {
    const stopping = new AbortController();
    t.after(() => stopping.abort());
    const options = { signal: stopping.signal, notice: (text: string) => notices.push(text) };
    const waiting = untilConversionIsSafe({ ...settings, dataDir, raftPort }, options);
    for (const peer of peers) {
      await until(() => RawClient.connect(t, raftPort).then(Boolean, () => false));
      const client = await RawClient.connect(t, raftPort);
      const advertisedAddresses = { raft: { host, port: peerPort }, resp: null, http: null };
      client.write(
        Buffer.concat([
          helloFrame({ clusterId, from: nodeId(peer), to: id, advertisedAddresses }),
          ...frames,
        ]),
      );
      await until(() => client.socket.bytesRead > 0 || client.socket.destroyed);
    }
    stopping.abort();
    return waiting.then(
      () => true,
      () => false,
    );
  };
  // The voters in this folder are n8 and n2.
  assert.equal(await endsAfter(['n2', 'n5']), false);
  assert.match(notices[0] ?? '', /^n1 has data of an older version .* the others \(n8, n2\)/);
  assert.equal(await endsAfter(['n2', 'n8']), true);
  assert.equal(await endsAfter(['n5'], framed(frameOf(appendEntries(nodeId('n5'), id, 9)))), true);
  await withData(dataOptions(dataDir), async () => {});
  assert.equal(await endsAfter([]), true);
});

test('a node that waits to convert its data dials a voter at the address that the voter announces', {
  timeout: 30_000,
}, async (t) => {
  const dataDir = join(temporaryFolder(t), 'n1');
  copyVersion1Folder(dataDir);
  const raftPort = await reservePorts(1);
  const moved = createServer((socket) => socket.destroy());
  const port = await listen(endWithTest(t, moved), { host, port: 0, flag: '-raftbind' });
  const stopping = new AbortController();
  t.after(() => stopping.abort());
  const options = { signal: stopping.signal, notice: () => {} };
  const waiting = untilConversionIsSafe({ ...settings, dataDir, raftPort }, options);
  await until(() => RawClient.connect(t, raftPort).then(Boolean, () => false));
  const { id: to, clusterId } = settings;
  const advertisedAddresses = { raft: { host, port }, resp: null, http: null };
  const voter = await RawClient.connect(t, raftPort);
  voter.write(helloFrame({ clusterId, from: nodeId('n2'), to, advertisedAddresses }));
  await once(moved, 'connection');
  stopping.abort();
  await assert.rejects(waiting, { name: 'AbortError' });
});
