/**
 * Tests that the writes of one client take effect in order, even when a leader temporarily rejects
 * some of them.
 */

import assert from 'node:assert/strict';
import { mock, type TestContext, test } from 'node:test';
import { defaultRaftOptions, type Message } from '../../../src/core/raft/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { CommandRouter } from '../../../src/node/server/command-router.ts';
import { n1, n2 } from '../../core/raft/node.ts';
import { startElected } from './test-cluster.ts';
import { settings, type TestNode } from './test-node.ts';

/** Enough arguments that the node checks its time budget for the event loop turn right after handling the request. */
const manyZeros = Array<string>(33).fill('0');
const writes = [`rpush l ${manyZeros.join(' ')}`, ...[1, 2, 3, 4].map((n) => `rpush l ${n}`)];

/** Starts a leadership transfer to n2. The caller must have isolated n2, so that the transfer stays in progress. */
async function beginTransfer(t: TestContext, leader: TestNode): Promise<void> {
  (await leader.connect(t)).send('raft transfer n2');
  await leader.until(() => leader.replica.raftState.leadership?.transfer != null);
}

/** Mocks the clock so that each request with many arguments uses up the time budget of a whole event loop turn. */
function slowDown(t: TestContext, { replica }: TestNode): void {
  let nowMs = performance.now();
  mock.method(performance, 'now', () => nowMs);
  const handle = replica.handle.bind(replica);
  mock.method(replica, 'handle', (input: Parameters<typeof handle>[0]) => {
    if (input.type === 'request') nowMs += 5;
    handle(input);
  });
  t.after(() => mock.restoreAll());
}

/** Makes the leadership transfer time out as soon as it has caused one write to be rejected. */
function failAfterRefusal({ clock, driver, replica }: TestNode): void {
  const { handleOutcome } = CommandRouter.prototype;
  type Args = Parameters<typeof handleOutcome>;
  mock.method(
    CommandRouter.prototype,
    'handleOutcome',
    function (this: CommandRouter, ...outcome: Args) {
      handleOutcome.apply(this, outcome);
      if (outcome[1].type !== 'notLeader' || !replica.raftState.leadership?.transfer) return;
      clock.advance(1000);
      driver.push({ type: 'tick' });
    },
  );
}

for (const [at, place] of ['the leader', 'a follower'].entries()) {
  test(`a pipeline sent to ${place} keeps its order when a leadership transfer fails partway through`, async (t) => {
    const cluster = await startElected(t, {
      settings: { follower: 'proxy' },
      raft: { checkQuorum: false },
    });
    const [leader, , follower] = cluster.nodes;
    const client = await (at === 0 ? leader : follower).connect(t);
    cluster.isolate(n2);
    await beginTransfer(t, leader);
    slowDown(t, leader);
    failAfterRefusal(leader);
    client.send(...writes, 'llen l');
    assert.deepEqual(await client.values(6), [33, 34, 35, 36, 37, 37]);
    const reader = await leader.connect(t);
    assert.deepEqual(await reader.ask('lrange l 0 -1'), [...manyZeros, '1', '2', '3', '4']);
  });
}

test("a deposed leader forwards a client's pending writes to the new leader in their original order", async (t) => {
  const cluster = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, next, voter] = cluster.nodes;
  const client = await leader.connect(t);
  cluster.isolate(n1);
  client.send('rpush l 1');
  await leader.until(() => leader.replica.raftState.log.lastIndex === 2);
  await beginTransfer(t, leader);
  client.send('rpush l 2');
  await leader.until(() => [...leader.service.connections].some(({ routes }) => routes.isBusy));
  // Let the voter's election timeout pass, so that it may vote for another node.
  voter.clock.advance(settings.electionTimeoutMsMin);
  await next.lead();
  cluster.shouldDrop = () => false;
  next.clock.advance(settings.heartbeatIntervalMs);
  assert.deepEqual(await client.values(2), [1, 2]);
  const reader = await leader.connect(t);
  assert.deepEqual(await reader.ask('lrange l 0 -1'), ['1', '2']);
});

test('a write is not forwarded while an earlier write of its client is pending on a leader that is handing over', async (t) => {
  const cluster = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, next, voter] = cluster.nodes;
  const client = await leader.connect(t);
  const [connection = assert.fail()] = leader.service.connections;
  cluster.isolate(n1);
  client.send('rpush l 1');
  await leader.until(() => leader.replica.raftState.log.lastIndex === 2);
  await beginTransfer(t, leader);
  client.send('rpush l 2');
  await leader.until(() => connection.routes.isBusy);
  client.send('rpush l 3');
  await leader.until(() => connection.socket.bytesRead === client.socket.bytesWritten);
  voter.clock.advance(settings.electionTimeoutMsMin);
  await next.lead();
  cluster.shouldDrop = () => false;
  next.clock.advance(settings.heartbeatIntervalMs);
  assert.deepEqual(await client.values(3), [1, 2, 3]);
});

test('of the forwarded writes that wait behind a large one, none overtakes another that is rejected', async (t) => {
  // With small entries, the large write takes several round trips to append.
  const raft = { commandBytesPerEntryMax: 10_000 };
  const cluster = await startElected(t, { settings: { maxMemoryBytes: 5000 }, raft });
  const [leader] = cluster.nodes;
  const forwarder = await leader.connect(t);
  await forwarder.check(['raft follower error forwarder', '+OK']);
  const large = 'x'.repeat(defaultRaftOptions.commandBytesPerEntryMax + 1);
  const bytes = encodeRequest(['set', 'filler', large]);
  const [{ socket } = assert.fail()] = leader.service.connections;
  forwarder.socket.write(bytes.slice(0, -2));
  await leader.until(() => socket.bytesRead === forwarder.socket.bytesWritten);
  forwarder.socket.write('\r\nset k 1\r\ndel k\r\n');
  const replies = await forwarder.values(3);
  assert.match(replies.join('\n'), /^\+OK\n-OOM.*\n-not leader/);
});

test('a node keeps rejecting a follower\'s forwarded writes on a connection where it has once replied "not leader"', async (t) => {
  const cluster = await startElected(t, { raft: { checkQuorum: false } });
  const [leader] = cluster.nodes;
  cluster.isolate(n2);
  const [node, client] = [await leader.connect(t), await leader.connect(t)];
  assert.equal(await node.ask('raft follower error forwarder'), '+OK');
  await beginTransfer(t, leader);
  for (const each of [node, client]) assert.equal(await each.ask('set a 1'), '-not leader');
  leader.clock.advance(1000);
  await leader.until(() => !leader.replica.raftState.leadership?.transfer);
  assert.equal(await client.ask('set a 2'), '+OK');
  assert.match(String(await node.ask('set a 3')), /^-not leader/);
  assert.equal(await node.ask('get a'), '2');
});

/**
 * Starts a cluster that is over its memory limit and whose followers forward writes. Returns the leader and a client of
 * a follower.
 */
async function startFull(t: TestContext) {
  const { nodes } = await startElected(t, {
    settings: { follower: 'proxy', maxMemoryBytes: 5000 },
  });
  const client = await nodes[2].connect(t);
  assert.equal(await client.ask(`set filler ${'x'.repeat(5000)}`), '+OK');
  return { leader: nodes[0], client };
}

test("forwarded writes keep their order even if the leader's error reply to the first one is lost", async (t) => {
  const { leader, client } = await startFull(t);
  const [forwarder = assert.fail()] = leader.service.connections;
  forwarder.socket.cork();
  client.send('set k 1', 'del k filler');
  await leader.until(() => forwarder.client.lastCommand === 'del' && forwarder.writesPending === 0);
  forwarder.socket.destroy();
  const [set, deleted] = await client.values(2);
  assert.deepEqual([deleted, await client.ask('get k')], [1, null]);
  assert.match(String(set), /^-UNCERTAIN/);
});

test("a follower returns a pipeline's replies in order when the leader rejects some of its writes with OOM", async (t) => {
  const { leader, client } = await startFull(t);
  const pairs = Array.from({ length: 20 }, () => ['set k 1', 'del k']).flat();
  client.send(...pairs, 'get k', 'del filler');
  const replies = (await client.values(42)).map((reply) => String(reply).slice(0, 4));
  const expected = pairs.map((line) => (line === 'del k' ? '0' : '-OOM'));
  assert.deepEqual(replies, [...expected, 'null', '1']);
  assert.ok(leader.service.counters.connectionsReceived <= 2, 'it reconnects for each refusal');
});

for (const hasUsers of [false, true])
  test(`a leader that removes itself completes its pending client writes through the new leader${hasUsers ? ', with ACL users' : ''}`, async (t) => {
    const cluster = await startElected(t, { settings: { follower: 'proxy' } });
    const [leader, next] = cluster.nodes;
    const [client, operator] = [await leader.connect(t), await leader.connect(t)];
    if (hasUsers) await operator.check(['acl setuser ann on', '+OK']);
    const { log } = leader.replica.raftState;
    const removalIndex = log.lastIndex + 1;
    // Hold back the followers' replies. The leader later gets only those that acknowledge its removal, although the
    // followers also store the writes after it.
    const held: Message[] = [];
    cluster.shouldDrop = (message) => message.to === n1 && held.push(message) > 0;
    operator.send('leave n1 force');
    await next.until(() => held.length === 2 && log.lastIndex === removalIndex);
    const acknowledgements = [...held];
    client.send('rpush l 1', 'rpush l 2');
    await leader.until(() => log.lastIndex === removalIndex + 2);
    for (const message of acknowledgements) leader.driver.message(message);
    assert.deepEqual(await client.values(2), [1, 2]);
    assert.deepEqual(await (await next.connect(t)).ask('lrange l 0 -1'), ['1', '2']);
  });
