/**
 * Tests what a former leader answers on a connection that the primary port has kept, and that no other connection gets
 * those answers. test/product/redis/failover-comparison.ts compares every command with real Redis.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type TestContext, test } from 'node:test';
import { ConnectionMarks } from '../../../src/core/control/index.ts';
import { sha1 } from '../../../src/core/lua/index.ts';
import type { Message } from '../../../src/core/raft/index.ts';
import { electionGraceMs } from '../../../src/node/server/client/demoted-primary.ts';
import { givenScriptsMax } from '../../../src/node/server/client/given-scripts.ts';
import { leaderWaitMsMax } from '../../../src/node/server/forward/leader-proxy.ts';
import type { Publication } from '../../../src/node/transport/index.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { stopTime } from '../runtime/stopped-time.ts';
import type { TestClient } from './test-client.ts';
import { startCluster, startElected } from './test-cluster.ts';
import { settings, type TestNode } from './test-node.ts';

const readonly = "-READONLY You can't write against a read only replica.";
const noScript = '-NOSCRIPT No matching script. Please use EVAL.';

async function start(t: TestContext, startNodes = startElected) {
  const marks = new ConnectionMarks();
  const published: Publication[] = [];
  const cluster = await startNodes(t, {
    settings: { follower: 'readonly', connectionMarksMemory: marks.memory },
    publish: (publications) => published.push(...publications),
  });
  const keep = async (node: TestNode): Promise<TestClient> => {
    const client = await node.connect(t);
    marks.add(node.id, client.socket.localPort ?? 0);
    return client;
  };
  const [leader, follower] = cluster.nodes;
  return { cluster, leader, follower, keep, published };
}

test('what a kept connection publishes on a follower stays there, unlike on its own port', async (t) => {
  const { leader, follower, keep, published } = await start(t);
  const [kept, own] = [await keep(follower), await follower.connect(t)];
  await kept.check(['publish news a', 0], ['spublish news b', 0]);
  await own.check(['publish news c', 0]);
  await (await keep(leader)).check(['publish news d', 0]);
  await kept.check(['raft follower proxy', '+OK'], ['publish news e', 0]);
  assert.deepEqual([...new Set(published.map(({ text }) => text))], ['c', 'd', 'e']);
});

test("a follower refuses to queue a kept connection's write, but queues one from its own port", async (t) => {
  const { follower, keep } = await start(t);
  const [kept, own] = [await keep(follower), await follower.connect(t)];
  await kept.check(['multi', '+OK'], ['set a 1', readonly], ['exec', /^-EXECABORT/]);
  await own.check(['multi', '+OK'], ['set a 1', '+QUEUED'], ['exec', readonly]);
  await kept.check(['subscribe news', ['subscribe', 'news', 1]], ['set a 1', readonly]);
  await own.check(['subscribe news', ['subscribe', 'news', 1]], ['set a 1', /^-ERR Can't/]);
});

test('only the script of a kept connection can catch READONLY, and it changes nothing', async (t) => {
  const { leader, follower, keep } = await start(t);
  const [kept, own] = [await keep(follower), await follower.connect(t)];
  const script = "return{redis.pcall('set','a',1).err}";
  await kept.check([`eval ${script} 0`, [readonly.slice(1)]]);
  await kept.check([`evalsha ${sha1(script)} 0`, [readonly.slice(1)]]);
  await kept.check([`eval_ro ${script} 0`, /^ERR Write commands are not allowed/]);
  await own.check([`eval ${script} 0`, readonly], ['get a', null]);
  await (await leader.connect(t)).check(['get a', null]);
});

test('a script on a kept connection cannot call WAIT, as on a Redis replica', async (t) => {
  const { leader, follower, keep } = await start(t);
  const call = "eval return(redis.pcall('wait',0,0)) 0";
  await (await keep(follower)).check([call, /^-ERR WAIT cannot be used with replica/]);
  await (await keep(leader)).check([call, 0]);
});

test('SCRIPT on a kept connection to a follower does not change what the leader has', async (t) => {
  const { leader, follower, keep } = await start(t);
  const [kept, atLeader] = [await keep(follower), await keep(leader)];
  const [here, there] = [sha1('return(1)'), sha1('return(2)')];
  const exists = `script exists ${here} ${there}`;
  await atLeader.check(['script load return(2)', there]);
  await kept.check(['script load return(1)', here], [exists, [1, 0]]);
  await atLeader.check([exists, [0, 1]]);
  await kept.check(['script flush now', /^-ERR/], [exists, [1, 0]]);
  await kept.check(['script flush', '+OK'], [`evalsha ${here} 0`, noScript]);
  await atLeader.check([exists, [0, 1]]);
});

test('a kept connection gets NOSCRIPT, not READONLY, for a writing script that only another node was given', async (t) => {
  const { leader, follower, keep } = await start(t);
  const script = '#!lua\nreturn(1)';
  await (await keep(leader)).check([`script load ${script}`, sha1(script)]);
  const [kept, call] = [await keep(follower), `evalsha ${sha1(script)} 0`];
  await kept.check(['get a', null], [call, noScript], ['multi', '+OK'], [call, '+QUEUED']);
  await kept.check(['exec', [noScript]]);
});

test('a pipeline or a transaction on a kept connection sees the scripts that it has changed itself', async (t) => {
  const { leader, follower, keep } = await start(t);
  for (const node of [leader, follower]) {
    const kept = await keep(node);
    const [load, call] = ['eval return(1) 0', `evalsha ${sha1('return(1)')} 0`];
    const steps = [call, load, call, 'script flush', call, load, call];
    const replies = [noScript, 1, 1, '+OK', noScript, 1, 1];
    kept.send(...steps, 'script flush');
    assert.deepEqual(await kept.values(steps.length + 1), [...replies, '+OK']);
    kept.send('multi', ...steps, 'exec', call);
    assert.deepEqual((await kept.values(steps.length + 3)).slice(-2), [replies, 1]);
  }
});

test('a transaction that WATCH aborts neither gives a script nor flushes one', async (t) => {
  const { leader, follower, keep } = await start(t);
  const [kept, writer] = [await keep(leader), await leader.connect(t)];
  await (await keep(follower)).check(['script load return(1)', sha1('return(1)')]);
  await kept.check(['eval return(2) 0', 2], ['watch a', '+OK']);
  await writer.check(['set a 1', '+OK']);
  const exists = `script exists ${sha1('return(1)')} ${sha1('return(2)')}`;
  kept.send('multi', 'script flush', 'eval return(1) 0', 'exec', exists);
  assert.deepEqual((await kept.values(5)).slice(-2), [null, [0, 1]]);
});

test("a kept connection sees what any client has given to its node, and the node's own port sees every script", async (t) => {
  const { leader, follower, keep } = await start(t);
  const [kept, own] = [await keep(leader), await leader.connect(t)];
  await (await keep(follower)).check(['eval return(1) 0', 1]);
  await own.check(['script load return(2)', sha1('return(2)')]);
  const exists = `script exists ${sha1('return(1)')} ${sha1('return(2)')}`;
  await kept.check([exists, [0, 1]]);
  await own.check([exists, [1, 1]], ['script flush', '+OK']);
  await (await keep(follower)).check(['eval return(2) 0', 2]);
  await kept.check([exists, [0, 0]]);
});

test('a script that is in use stays, however many others a node is given', async (t) => {
  const { leader, keep } = await start(t);
  const kept = await keep(leader);
  await kept.check(['eval return(0) 0', 0]);
  for (let first = 1; first <= givenScriptsMax; first += 100) {
    const others = Array.from({ length: 100 }, (_, at) => `eval return(${first + at}) 0`);
    kept.send('multi', ...others, 'exec');
    await kept.values(others.length + 2);
    await kept.check([`evalsha ${sha1('return(0)')} 0`, 0]);
  }
  await kept.check([
    `script exists ${sha1('return(1)')} ${sha1(`return(${givenScriptsMax})`)}`,
    [0, 1],
  ]);
});

test("an EVAL on a kept connection caches its script again after another client's SCRIPT FLUSH", async (t) => {
  stopTime(t);
  const { cluster, leader, follower, keep } = await start(t);
  const [kept, atLeader] = [await keep(follower), await leader.connect(t)];
  await kept.check(['eval return(1) 0', 1], ['get a', null]);
  const late: Message[] = [];
  cluster.shouldDrop = (message) => message.to === follower.id && late.push(message) > 0;
  await atLeader.check(['script flush', '+OK']);
  const { counters } = follower.service;
  const before = counters.commandsProcessed;
  kept.send('eval return(1) 0');
  await follower.until(() => counters.commandsProcessed > before);
  cluster.shouldDrop = () => false;
  cluster.deliver(late);
  assert.equal(await kept.value(), 1);
  await atLeader.check([`evalsha ${sha1('return(1)')} 0`, 1]);
});

test('a script that waited for an election is not loaded if its user has lost the permission meanwhile', async (t) => {
  stopTime(t);
  const { leader, follower, keep } = await start(t);
  const [kept, admin] = [await keep(follower), await leader.connect(t)];
  await admin.check(['acl setuser ann on nopass +@all', '+OK']);
  await kept.check(['get a', null], ['auth ann a', '+OK']);
  const address = follower.service.addresses.get(leader.id) ?? assert.fail();
  follower.service.addresses.delete(leader.id);
  const { counters } = follower.service;
  const before = counters.commandsProcessed;
  kept.send('script load return');
  await follower.until(() => counters.commandsProcessed > before);
  await admin.check(['acl setuser ann -script', '+OK']);
  await (await follower.connect(t)).check(['get a', null]);
  follower.service.addresses.set(leader.id, address);
  assert.match(String(await kept.value()), /^-NOPERM/);
  await admin.check([`script exists ${sha1('return')}`, [0]]);
});

test('a read on a kept connection does not overtake an earlier one that waits', async (t) => {
  stopTime(t);
  const { leader, follower, keep } = await start(t, startCluster);
  const [kept, own] = [await keep(follower), await follower.connect(t)];
  // Without the leader's address, the first read goes on waiting, while the node can already serve the second.
  const address = follower.service.addresses.get(leader.id) ?? assert.fail();
  follower.service.addresses.delete(leader.id);
  kept.send('get a');
  await follower.until(() => follower.service.counters.commandsProcessed === 1);
  await own.check(['get a', readonly]);
  await leader.lead();
  await follower.until(() => follower.replica.raftState.leaderId === leader.id);
  kept.send('get a');
  await follower.until(() => follower.service.counters.commandsProcessed === 3);
  await own.check(['get a', null]);
  await (await leader.connect(t)).check(['set a 1', '+OK']);
  follower.service.addresses.set(leader.id, address);
  assert.deepEqual(await kept.values(2), ['1', '1']);
});

test('a read on a kept connection does not overtake an earlier one whose request to the leader was lost', async (t) => {
  const { cluster, leader, follower, keep } = await start(t);
  const [kept, own] = [await keep(follower), await follower.connect(t)];
  let isLost = false;
  cluster.shouldDrop = ({ type }) => {
    const drops = type === 'ReadIndex' && !isLost;
    isLost ||= drops;
    return drops;
  };
  kept.send('get a');
  await follower.until(() => isLost);
  kept.send('get a');
  await follower.until(() => follower.service.counters.commandsProcessed === 2);
  await own.check(['get a', null]);
  await (await leader.connect(t)).check(['set a 1', '+OK']);
  follower.clock.advance(2 * settings.heartbeatIntervalMs);
  assert.deepEqual(await kept.values(2), ['1', '1']);
});

test('a slow script on a kept connection publishes once, although it is started twice', async (t) => {
  const { follower, keep } = await start(t);
  const [kept, subscriber] = [await keep(follower), await keep(follower)];
  await subscriber.ask('subscribe news');
  await kept.check(["eval redis.call('publish','news','a')for\ti=1,2e6\tdo\tend 0", null]);
  await kept.check(['publish news b', 1]);
  assert.deepEqual(await subscriber.values(2), [
    ['message', 'news', 'a'],
    ['message', 'news', 'b'],
  ]);
});

test('a read on a kept connection waits for an election, and one on the own port does not', async (t) => {
  stopTime(t);
  const { leader, follower, keep } = await start(t, startCluster);
  const [kept, own] = [await keep(follower), await follower.connect(t)];
  kept.send('get a', 'eval return(1) 0', 'set a 1');
  await own.check(['get a', readonly]);
  await leader.lead();
  assert.deepEqual(await kept.values(3), [null, 1, readonly]);
});

test('a script is cached even if the leader could not be reached at the first attempt', async (t) => {
  const pass = stopTime(t);
  const { leader, follower, keep } = await start(t);
  const kept = await keep(follower);
  const { addresses } = follower.service;
  const address = addresses.get(leader.id) ?? assert.fail();
  const deaf = endWithTest(t, createServer((socket) => socket.destroy()).listen(0, '127.0.0.1'));
  await once(deaf, 'listening');
  addresses.set(leader.id, { ...address, port: (deaf.address() as AddressInfo).port });
  kept.send('eval return(1) 0', `evalsha ${sha1('return(1)')} 0`);
  await once(deaf, 'connection');
  pass(leaderWaitMsMax);
  addresses.set(leader.id, address);
  assert.deepEqual(await kept.values(2), [1, 1]);
});

test('when no leader is elected in time, reads on a kept connection fail, and later ones do not wait', async (t) => {
  const pass = stopTime(t);
  const { follower, keep } = await start(t, startCluster);
  const [kept, own] = [await keep(follower), await follower.connect(t)];
  kept.send('get a');
  await follower.until(() => follower.service.counters.commandsProcessed === 1);
  await own.check(['get a', readonly]);
  pass(settings.electionTimeoutMsMax + electionGraceMs);
  assert.equal(await kept.value(), readonly);
  await kept.check(['get a', readonly], ['script exists a', readonly]);
});
