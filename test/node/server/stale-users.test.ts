/** Tests a node that has missed a change to the ACL users, and commands that wait while the users change. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { ConfirmationWait } from '../../../src/node/server/access/confirmation-wait.ts';
import { unconfirmed } from '../../../src/node/server/access/gate.ts';
import { restoreDefaultUser } from '../../../src/node/server/index.ts';
import { until } from '../../helpers/leto.ts';
import { watchTimers } from '../runtime/stopped-time.ts';
import { HttpNode } from './http-node.ts';
import { startCluster, startElected } from './test-cluster.ts';
import { settings, startLeader, TestNode } from './test-node.ts';

const scriptDenied = /ACL failure in script: .* no permissions to run/;

/** Three nodes that forward writes, and the user ann. */
async function setUp(t: TestContext) {
  const cluster = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, , follower] = cluster.nodes;
  for (const { id: peer } of cluster.nodes.slice(1))
    leader.replica.handle({ type: 'peerRuleSet', peer, ruleSetMax: allRuleSets.length });
  const admin = await (await follower.connect(t)).ask('acl setuser ann on >old ~* &* +@all');
  assert.equal(admin, '+OK');
  const logIn = async (node: TestNode) => {
    const client = await node.connect(t);
    assert.equal(await client.ask('auth ann old'), '+OK');
    return client;
  };
  /** Lets time pass until the follower has applied what the leader has. */
  const catchUp = async () => {
    cluster.shouldDrop = () => false;
    await until(() => {
      for (const node of cluster.nodes) node.clock.advance(25);
      return follower.replica.raftState.lastApplied === leader.replica.raftState.lastApplied;
    });
  };
  /** Lets time pass in steps, so that the leader keeps its majority. */
  const pass = async (ms: number) => {
    for (let leftMs = ms; leftMs > 0; leftMs -= 25) {
      for (const node of cluster.nodes) node.clock.advance(25);
      assert.equal(await reader.ask('exists none'), 0);
    }
  };
  /**
   * Lets time pass until the cut-off follower has forgotten its leader. A read that reached it any earlier would wait for
   * a retry, which never comes on a clock that stands still.
   */
  const loseLeader = async () => {
    await pass(2 * settings.electionTimeoutMsMax);
    await follower.until(() => follower.replica.raftState.leaderId === null);
  };
  const reader = await leader.connect(t);
  /** Sends a write that the leader must refuse. Resolves when the follower tries it again. */
  const sendRefused = async (client: typeof reader, ...lines: string[]) => {
    const { counters } = leader.service;
    const { connectionsReceived } = counters;
    client.send(...lines);
    await leader.until(() => counters.connectionsReceived > connectionsReceived + 1);
  };
  const helpers = { logIn, catchUp, pass, loseLeader, sendRefused };
  return { cluster, leader, follower, admin: await leader.connect(t), ...helpers };
}

test('a login with a password that the cluster had already replaced ends when the node catches up', async (t) => {
  const { cluster, follower, admin, logIn, catchUp } = await setUp(t);
  cluster.isolate(follower.id);
  await admin.ask('acl setuser ann resetpass >new');
  follower.clock.advance(5);
  const late = await logIn(follower);
  await catchUp();
  assert.equal(await late.closed(), '');
});

for (const line of ['monitor', 'subscribe news'])
  test(`a failed AUTH does not save "${line}" of a login that came too late`, async (t) => {
    const { cluster, follower, admin, logIn, catchUp } = await setUp(t);
    cluster.isolate(follower.id);
    await admin.ask('acl setuser ann resetpass >new');
    follower.clock.advance(5);
    const late = await logIn(follower);
    late.send('hello 3', line, 'auth ann wrong');
    while (!(await late.line()).startsWith('-WRONGPASS'));
    await catchUp();
    await late.closed();
  });

test('a client of a follower stays logged in when its password is replaced after its login', async (t) => {
  const { follower, admin, logIn, catchUp } = await setUp(t);
  const ann = await logIn(follower);
  await admin.ask('acl setuser ann resetpass >new');
  await catchUp();
  assert.equal(await ann.ask('set a 1'), '+OK');
});

for (const [change, refusal] of [
  ['acl deluser ann', /^-NOAUTH/],
  ['acl setuser ann -set', /^-NOPERM/],
] as const)
  test(`the leader does not run a write that a cut-off follower forwards after "${change}"`, async (t) => {
    const { cluster, follower, admin, logIn, catchUp, sendRefused } = await setUp(t);
    const ann = await logIn(follower);
    assert.equal(await ann.ask('set a before'), '+OK');
    cluster.isolate(follower.id);
    await admin.ask(change);
    await sendRefused(ann, 'set a after');
    await catchUp();
    assert.match(String(await ann.value()), refusal);
    assert.equal(await admin.ask('get a'), 'before');
  });

test('a follower forwards writes again without waiting for a heartbeat after a harmless ACL change', async (t) => {
  const { leader, follower, admin, logIn } = await setUp(t);
  const ann = await logIn(follower);
  assert.equal(await ann.ask('incr n'), 1);
  await admin.ask('acl setuser ann -keys');
  ann.send('incr n', 'incr n', 'get n');
  assert.deepEqual(await ann.values(3), [2, 3, '3']);
  // A read would bring the follower up to date by itself.
  for (const rule of ['-del', '-scan']) {
    await admin.ask(`acl setuser ann ${rule}`);
    await ann.check(['set a 1', '+OK']);
  }
  // The follower has closed the connections that it opened under earlier rules.
  const forwarders = () =>
    [...leader.service.connections].filter(({ client }) =>
      /^(set|incr|get)$/.test(client.lastCommand),
    );
  await leader.until(() => forwarders().length === 1);
});

test('a read that waits for its node to catch up is refused if its user has lost the key meanwhile', async (t) => {
  const { cluster, follower, admin, logIn, catchUp } = await setUp(t);
  const ann = await logIn(follower);
  const http = await HttpNode.start(t, follower);
  cluster.shouldDrop = ({ to, type }) => to === follower.id && type === 'AppendEntries';
  await admin.ask('acl setuser ann resetkeys');
  await admin.ask('set a private');
  const submit = t.mock.method(follower.driver, 'request');
  ann.send('get a');
  const overHttp = http.ask('GET /db/a', undefined, { authorization: `Basic ${btoa('ann:old')}` });
  await follower.until(() => submit.mock.callCount() === 2);
  await catchUp();
  assert.match(String(await ann.value()), /^-NOPERM/);
  assert.equal((await overHttp).status, 403);
});

for (const role of ['leader', 'follower'] as const) {
  test(`a BLPOP that waits at the ${role} takes no element after its user has lost the key`, async (t) => {
    const nodes = await setUp(t);
    const { leader, admin } = nodes;
    const ann = await nodes.logIn(nodes[role]);
    ann.send('blpop jobs 0');
    await leader.until(() => leader.service.waitingClients.size === 1);
    await admin.ask('acl setuser ann resetkeys');
    await admin.ask('rpush jobs private');
    assert.match(String(await ann.value()), /^-NOPERM/);
    assert.equal(await admin.ask('llen jobs'), 1);
  });

  test(`a BLPOP that waits at the ${role} gets its element after a harmless ACL change`, async (t) => {
    const nodes = await setUp(t);
    const { leader, admin } = nodes;
    const ann = await nodes.logIn(nodes[role]);
    ann.send('blpop jobs 0');
    await leader.until(() => leader.service.waitingClients.size === 1);
    // The command has waited for longer than a command may wait for a leader.
    const now = performance.now.bind(performance);
    t.mock.method(performance, 'now', () => now() + 60_000);
    await admin.ask('acl setuser bob on');
    await admin.ask('rpush jobs job');
    assert.deepEqual(await ann.value(), ['jobs', 'job']);
  });

  test(`at the ${role}, a user that sends another user's session id does not get that user's reply`, async (t) => {
    const nodes = await setUp(t);
    const ann = await nodes.logIn(nodes[role]);
    const once = async (client: typeof ann, command: string) => {
      await client.ask('raft session shared 1');
      return client.ask(command);
    };
    await nodes.admin.ask('set a private');
    assert.equal(await once(nodes.admin, 'getdel a'), 'private');
    assert.match(String(await once(ann, 'getdel a')), /^-ERR another user/);
    assert.equal(await once(nodes.admin, 'getdel a'), 'private');
    assert.match(String(await ann.ask('raft session shared 1 0')), /^-ERR RAFT SESSION takes/);
  });
}

test("a follower without a password does not carry its anonymous clients past the leader's password", async (t) => {
  const { leader, follower, logIn } = await setUp(t);
  Object.assign(leader.service.settings, { password: 'sesame' });
  const anonymous = await follower.connect(t);
  assert.match(String(await anonymous.ask('set a 1')), /^-NOAUTH/);
  assert.match(String(await anonymous.ask('acl setuser bob on nopass +@all')), /^-NOAUTH/);
  assert.equal(await (await logIn(follower)).ask('set a 1'), '+OK');
  await anonymous.check(['auth ann old', '+OK'], ['set a 1', '+OK']);
});

test('a script does not run as a new user of the same name whose creation is before it in the log', async (t) => {
  const { cluster, leader, admin, logIn, catchUp } = await setUp(t);
  await admin.ask('acl setuser ann resetkeys ~ann:*');
  const [ann, other] = [await logIn(leader), await leader.connect(t)];
  const lastIndex = () => leader.replica.raftState.log.lastIndex;
  cluster.shouldDrop = () => true;
  for (const [client, line] of [
    [admin, 'acl deluser ann'],
    [other, 'acl setuser ann on >new ~* +@all'],
    [ann, "eval return(redis.call('set','secret','x')) 0"],
  ] as const) {
    const before = lastIndex();
    client.send(line);
    await until(() => lastIndex() > before);
  }
  await catchUp();
  await until(() => {
    for (const node of cluster.nodes) node.clock.advance(25);
    return leader.replica.raftState.lastApplied === lastIndex();
  });
  assert.match(await ann.closed(), /NOPERM the user .* does not exist/);
  assert.equal(await admin.value(), 1);
  await admin.check(['get secret', null]);
});

test('EXEC refuses a queued PUBLISH whose permission was revoked', async (t) => {
  const { leader, admin, logIn } = await setUp(t);
  const ann = await logIn(leader);
  ann.send('multi', 'publish news x');
  await ann.values(2);
  await admin.ask('acl setuser ann -publish');
  assert.match(String(await ann.ask('exec')), /^-NOPERM ACLs rules changed/);
});

test('a read is not refused because of a login or an ACL rule that its client sends after it', async (t) => {
  const { admin } = await setUp(t);
  await admin.ask('acl setuser bob on nopass');
  admin.send('get a', 'acl setuser default -get', 'exists a', 'auth bob x');
  assert.deepEqual(await admin.values(4), [null, '+OK', 0, '+OK']);
});

/** Restarts a node whose log changes the default user's rules and the password of bob. It has no leader until the test says so. */
async function restartWithUsers(t: TestContext) {
  const before = await startLeader(t);
  const admin = await before.connect(t);
  for (const rules of [
    'default -get',
    'default +get -set',
    'bob on >old ~* +@all',
    'bob resetpass >new',
    'eve on >pw ~* +@all',
  ])
    await admin.check([`acl setuser ${rules}`, '+OK']);
  await before.stop();
  const node = await TestNode.start(t, { restarts: before, settings: { reads: 'local' } });
  return { node, client: await node.connect(t), timers: watchTimers(t, 3000) };
}

test('a restarted node without a leader allows only what all rules in its log allow, and gives up on the rest after 3 s', async (t) => {
  const { node, client, timers } = await restartWithUsers(t);
  await client.check(['ping', '+PONG'], ['set a 1', /^-NOPERM/]);
  assert.equal(timers.wasSet(3000), false);
  client.send('get a');
  await node.until(() => timers.wasSet(3000));
  timers.fire(3000);
  assert.match(String(await client.value()), /^-LOADING/);
  await client.check(
    ["eval_ro return(redis.call('exists','a')) 0", 0],
    ["eval_ro redis.pcall('get','a') 0", /^-LOADING/],
    ['auth bob old', /^-WRONGPASS/],
    ['auth bob new', /^-LOADING/],
    ['auth eve pw', /^-LOADING/],
  );
  const http = await HttpNode.start(t, node);
  const waits = t.mock.method(ConfirmationWait.prototype, 'add').mock;
  const overHttp = http.ask('GET /db/a');
  await until(() => waits.callCount() > 0);
  timers.fire(3000);
  assert.equal((await overHttp).status, 503);
  await node.lead();
  await client.check(['auth bob new', '+OK']);
  assert.equal((await http.ask('GET /db/a')).status, 404);
});

test('a login at a restarted node waits until the node has confirmed its users, whether the password is right or wrong', async (t) => {
  for (const [line, reply] of [
    ['hello 2 auth bob new', /^server,redis/],
    ['hello 2 setname auth auth bob old', /^-WRONGPASS/],
    ['auth bob old', /^-WRONGPASS/],
  ] as const)
    await t.test(line, async (t) => {
      const { node, client, timers } = await restartWithUsers(t);
      client.send(line);
      await node.until(() => timers.wasSet(3000));
      await node.lead();
      assert.match(String(await client.value()), reply);
    });
});

test('a node that joins a cluster with users serves nobody until it has caught up', async (t) => {
  const node = await TestNode.start(t, { settings: { joinsClusterWithUsers: true } });
  const http = await HttpNode.start(t, node);
  const timers = watchTimers(t, 3000);
  const reply = http.ask('GET /db/a?relaxed=true');
  await node.until(() => timers.wasSet(3000));
  const waits = t.mock.method(ConfirmationWait.prototype, 'add').mock;
  const client = await node.connect(t);
  client.send('auth default any');
  await until(() => waits.callCount() > 0);
  await node.lead();
  assert.equal((await reply).status, 404);
  assert.equal(await client.value(), '+OK');
});

test('a node that catches up ends a monitor and refuses a waiting script that were admitted under outdated rules', async (t) => {
  const { cluster, follower, admin, logIn, catchUp } = await setUp(t);
  const ann = await logIn(follower);
  cluster.shouldDrop = ({ to, type }) => to === follower.id && type === 'AppendEntries';
  await admin.ask('acl setuser ann -monitor -get');
  follower.clock.advance(5);
  const monitor = await logIn(follower);
  await monitor.check(['monitor', '+OK']);
  ann.send("eval_ro return(redis.call('get','a')) 0");
  assert.match(String(await monitor.value()), /eval_ro/);
  await catchUp();
  assert.match(String(await ann.value()), scriptDenied);
  await monitor.closed();
});

test('a transaction that waits for its node to catch up runs only if its user may still run each command', async (t) => {
  const { cluster, follower, admin, logIn, catchUp } = await setUp(t);
  const submitted = t.mock.method(follower.driver, 'request').mock;
  for (const [before, change, reply] of [
    ['-keys', '-del', /^0,7$/],
    ['-keys', '-exists', /^-NOPERM .* the 'exists' command/],
    ['-keys', '-eval_ro', /^-NOPERM .* the 'eval_ro' command/],
    ['-keys', 'resetkeys ~a', /^-NOPERM No permissions to access a key/],
    ['+@all', '-del', /^0,7$/],
  ] as const) {
    await admin.check([`acl setuser ann allkeys +@all ${before}`, '+OK']);
    await catchUp();
    const ann = await logIn(follower);
    cluster.shouldDrop = ({ to, type }) => to === follower.id && type === 'AppendEntries';
    await admin.check([`acl setuser ann ${change}`, '+OK']);
    submitted.resetCalls();
    ann.send('multi', 'exists a', 'eval_ro return(7) 1 b', 'exec');
    await follower.until(() => submitted.callCount() > 0);
    await catchUp();
    assert.match(String((await ann.values(4)).at(-1)), reply);
  }
});

test('a restarted node forgets the ACL changes in its log that the new leader overwrites', async (t) => {
  const { cluster, leader: old, follower, admin } = await setUp(t);
  const [, next] = cluster.nodes;
  const { raftState } = old.replica;
  cluster.isolate(old.id);
  admin.send('acl setuser ann resetpass >lost');
  await old.until(() => raftState.durable.lastIndex > raftState.commitIndex);
  await old.stop();
  follower.clock.advance(settings.electionTimeoutMsMin);
  await next.lead();

  const node = await TestNode.start(t, { restarts: old, send: (sent) => cluster.deliver(sent) });
  Object.assign(cluster.nodes, [node]);
  const { access } = node.service;
  assert.equal(access.logins.logIn('ann', 'old'), null);
  cluster.shouldDrop = () => false;
  next.clock.advance(settings.heartbeatIntervalMs);
  await node.until(() => access.known.state === 'confirmed');
  await (await node.connect(t)).check(['auth ann lost', /^-WRONGPASS/], ['auth ann old', '+OK']);
});

test('a new leader enforces an ACL change of its predecessor before it knows that the change is committed', async (t) => {
  const { cluster, leader: old, follower, admin, logIn } = await setUp(t);
  const [, next] = cluster.nodes;
  const ann = await logIn(next);
  const { raftState } = next.replica;
  const changeIndex = raftState.log.lastIndex + 1;
  cluster.shouldDrop = ({ type }) => type === 'AppendEntriesReply';
  admin.send('acl setuser ann -echo');
  await next.until(() => raftState.log.lastIndex === changeIndex);
  await old.stop();
  await ann.check(['echo a', 'a']);
  assert.equal(await restoreDefaultUser(next.service), false);
  follower.clock.advance(settings.electionTimeoutMsMin);
  next.clock.advance(settings.electionTimeoutMsMax);
  await next.until(() => raftState.role === 'leader');
  await ann.check(['echo a', /^-NOPERM/], ['ping', '+PONG']);
  assert.equal(await restoreDefaultUser(next.service), false);
  assert.ok(raftState.commitIndex < changeIndex);
});

test('a new leader does not grant an unconfirmed permission to a client whose password the same change replaces', async (t) => {
  const { cluster, leader: old, follower, admin, logIn } = await setUp(t);
  const [, next] = cluster.nodes;
  const { raftState } = next.replica;
  await admin.ask('acl setuser ann -echo');
  const ann = await logIn(next);
  await ann.check(['get a', null], ['echo a', /^-NOPERM/]);
  const changeIndex = raftState.log.lastIndex + 1;
  cluster.shouldDrop = ({ type }) => type === 'AppendEntriesReply';
  admin.send('acl setuser ann resetpass >new +echo');
  await next.until(() => raftState.log.lastIndex === changeIndex);
  await old.stop();
  follower.clock.advance(settings.electionTimeoutMsMin);
  next.clock.advance(settings.electionTimeoutMsMax);
  await next.until(() => raftState.role === 'leader');
  const { gate } = next.service.access;
  const caller = [...next.service.connections].find(({ client }) => client.login.name === 'ann');
  assert.ok(caller);
  assert.equal(gate.judge(caller.client, ['echo', 'a']), unconfirmed);
  await ann.check(['ping', '+PONG']);
});

test('each client waits for 3 s of its own, once for each time that the users are unconfirmed', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const wait = new ConfirmationWait();
  const [early, late] = [{ proceed: t.mock.fn() }, { proceed: t.mock.fn() }];
  const calls = () => [early, late].map(({ proceed }) => proceed.mock.callCount());
  assert.equal(wait.add(early), true);
  t.mock.timers.tick(2999);
  assert.deepEqual([wait.add(early), wait.add(late), calls()], [true, true, [0, 0]]);
  t.mock.timers.tick(1);
  assert.deepEqual([wait.add(early), wait.add(late), calls()], [false, true, [1, 0]]);
  wait.release();
  t.mock.timers.tick(3000);
  assert.deepEqual([wait.add(early), calls()], [true, [1, 1]]);
});

test('a client of the leader stays logged in if its login came before a new password was committed', async (t) => {
  const node = await startLeader(t);
  const [admin, ann] = [await node.connect(t), await node.connect(t)];
  await admin.ask('acl setuser ann on >old +@all');
  node.isDiskWorking = false;
  admin.send('acl setuser ann resetpass >new');
  await node.until(() => node.replica.raftState.log.lastIndex === 3);
  node.clock.advance(5);
  await ann.check(['auth ann old', '+OK']);
  node.resumeDisk();
  assert.equal(await admin.value(), '+OK');
  await ann.check(['ping', '+PONG']);
});

test('the leader does not run a LEAVE that a cut-off follower forwards after its permission was revoked', async (t) => {
  const { cluster, leader, follower, admin, logIn, catchUp } = await setUp(t);
  const ann = await logIn(follower);
  cluster.isolate(follower.id);
  await admin.ask('acl setuser ann -leave');
  const { counters } = leader.service;
  const { connectionsReceived } = counters;
  ann.send('leave n2 force');
  await leader.until(() => counters.connectionsReceived > connectionsReceived);
  await catchUp();
  assert.match(String(await ann.value()), /^-NOPERM/);
  assert.equal(leader.replica.raftState.configuration.voters.length, 3);
});

test('a client that connected to a follower before the first election stays logged in when a password is set', async (t) => {
  const [leader, follower] = (await startCluster(t)).nodes;
  const client = await follower.connect(t);
  await client.ask('ping');
  await leader.lead();
  await client.check(['get a', null]);
  await (await leader.connect(t)).check(['acl setuser default >new', '+OK']);
  await client.check(['get a', null], ['ping', '+PONG']);
});

test('after a long partition, only what began after its own permission ended is closed', async (t) => {
  const { cluster, follower, admin, logIn, catchUp, pass, loseLeader } = await setUp(t);
  const [early, earlyMonitor, lateMonitor] = [
    await logIn(follower),
    await logIn(follower),
    await logIn(follower),
  ];
  await earlyMonitor.check(['monitor', '+OK']);
  cluster.isolate(follower.id);
  await admin.ask('acl setuser ann >new -monitor');
  await pass(25);
  const between = await logIn(follower);
  await lateMonitor.check(['monitor', '+OK']);
  await pass(25);
  await admin.ask('acl setuser ann <old');
  await pass(25);
  const late = await logIn(follower);
  await loseLeader();
  await catchUp();
  for (const client of [late, lateMonitor]) await client.closed();
  for (const client of [early, between]) await client.check(['set a 1', '+OK']);
  assert.equal(follower.service.monitors.isEmpty, false);
});

test('a cut-off follower forwards the writes of all logins but those made with a password after its removal', async (t) => {
  const { cluster, follower, admin, logIn, catchUp, pass, sendRefused } = await setUp(t);
  await admin.ask('acl setuser ann >new');
  await catchUp();
  const [early, anonymous] = [await logIn(follower), await follower.connect(t)];
  await anonymous.ask('ping');
  cluster.isolate(follower.id);
  await admin.check(['acl setuser ann <old', '+OK'], ['acl setuser default >sesame', '+OK']);
  await pass(25);
  const renewed = await follower.connect(t);
  await renewed.check(['auth ann new', '+OK']);
  for (const client of [early, anonymous, renewed]) await client.check(['set a 1', '+OK']);
  await early.check(['auth ann old', '+OK']);
  for (const late of [early, await follower.connect(t)]) await sendRefused(late, 'set a late');
  await admin.check(['get a', '1']);
});

test('a client stays logged in when its node is elected before it has applied a new password', async (t) => {
  const { cluster, leader: old, follower, admin, logIn } = await setUp(t);
  const [, next] = cluster.nodes;
  const ann = await logIn(next);
  const changeIndex = next.replica.raftState.log.lastIndex + 1;
  cluster.shouldDrop = ({ type }) => type === 'AppendEntriesReply';
  admin.send('acl setuser ann resetpass >new');
  await next.until(() => next.replica.raftState.log.lastIndex === changeIndex);
  await old.stop();
  follower.clock.advance(settings.electionTimeoutMsMin);
  next.clock.advance(settings.electionTimeoutMsMax);
  await next.until(() => next.replica.raftState.role === 'leader');
  await ann.check(['ping', '+PONG']);
});

for (const change of ['bob on', 'ann -flushall', 'ann resetpass >new', 'ann off']) {
  test(`a cut-off follower goes on forwarding after "acl setuser ${change}"`, async (t) => {
    const { cluster, follower, admin, logIn, loseLeader } = await setUp(t);
    const [ann, idle] = [await logIn(follower), await logIn(follower)];
    await ann.check(['incr n', 1]);
    cluster.isolate(follower.id);
    await admin.check([`acl setuser ${change}`, '+OK']);
    await idle.check(['set a 1', '+OK']);
    // Once the follower misses its leader, it forwards reads too, but only on the connections that it has.
    await loseLeader();
    await ann.check(['incr n', 2], ['get n', '2'], ["eval return(redis.call('incr','n')) 0", 3]);
    idle.send('select 1', 'watch n', 'get n', 'memory usage n', 'multi', 'incr n', 'exec');
    assert.deepEqual(await idle.values(7), ['+OK', '+OK', null, null, '+OK', '+QUEUED', [1]]);
  });

  test(`a forwarded BLPOP keeps its turn after "acl setuser ${change}"`, async (t) => {
    const { leader, follower, admin, logIn, catchUp } = await setUp(t);
    const waiters = [await logIn(follower), await logIn(leader)];
    for (const [at, waiter] of waiters.entries()) {
      waiter.send('blpop jobs 0');
      await leader.until(() => leader.service.waitingClients.size > at);
    }
    await admin.ask(`acl setuser ${change}`);
    await catchUp();
    await admin.ask('rpush jobs 0 1');
    for (const [at, waiter] of waiters.entries())
      assert.deepEqual(await waiter.value(), ['jobs', `${at}`]);
  });
}

test('a follower that has missed the creation of the first user goes on forwarding', async (t) => {
  const cluster = await startElected(t, { settings: { follower: 'proxy' } });
  const [leader, , follower] = cluster.nodes;
  const client = await follower.connect(t);
  await client.check(['incr n', 1]);
  cluster.isolate(follower.id);
  await (await leader.connect(t)).check(['acl setuser bob on', '+OK']);
  await client.check(['incr n', 2]);
  await (await follower.connect(t)).check(['incr n', 3]);
});

test('the leader applies its own rules to the scripts, transactions and ACL changes that a cut-off follower forwards', async (t) => {
  const { cluster, follower, admin, logIn, loseLeader, sendRefused } = await setUp(t);
  const ann = await logIn(follower);
  cluster.isolate(follower.id);
  await admin.ask('acl setuser ann -set -get -acl|setuser');
  const script = "eval redis.call('set','a',1) 0";
  await ann.check([script, scriptDenied]);
  await sendRefused(await logIn(follower), 'multi', 'incr n', 'set a 1', 'exec');
  await sendRefused(await logIn(follower), 'acl setuser ann +set');
  await loseLeader();
  await ann.check(["eval_ro redis.call('get','a') 0", scriptDenied]);
  ann.send('watch a', 'multi', 'incr n', script, 'exec');
  assert.match(String((await ann.values(5)).at(-1)), /^1,.*no permissions to run/);
  await admin.check(['get a', null], ['get n', '1'], ['acl dryrun ann set a 1', /no permissions/]);
});

test('the command after a RAFT SESSION without a login is told that the session was refused', async (t) => {
  const node = await TestNode.start(t, { settings: { password: 'sesame' } });
  const client = await node.connect(t);
  await client.check(
    ['raft session a 1', /^-NOAUTH/],
    ['incr n', /^-ERR RAFT SESSION was refused/],
  );
});

for (const [what, line] of [
  [
    'a script under the name of another user',
    "for_user bob eval return(redis.call('set','secret','x')) 0",
  ],
  [
    'such a script in a transaction',
    "transaction 0 5 for_user bob eval return(redis.call('set','secret','x')) 0",
  ],
  ['a nested transaction', 'transaction 0 6 transaction 0 3 set secret x'],
] as const) {
  test(`a user who was restricted cannot get around that on a cut-off follower with ${what}`, async (t) => {
    const { cluster, leader, follower, admin, logIn, catchUp } = await setUp(t);
    const ann = await logIn(follower);
    cluster.isolate(follower.id);
    await admin.check(
      ['acl setuser bob on ~* +@all', '+OK'],
      ['acl setuser ann resetkeys ~ann:*', '+OK'],
    );
    const { counters } = leader.service;
    const { connectionsReceived } = counters;
    let reply: unknown;
    const answered = ann.ask(line).then((value) => {
      reply = value;
    });
    // The leader has seen the command once it has answered, or once the follower tries again.
    await until(
      () => reply !== undefined || counters.connectionsReceived > connectionsReceived + 1,
    );
    await catchUp();
    await answered;
    assert.match(String(reply), /NOPERM|ACL failure in script/);
    await admin.check(['get secret', null]);
  });
}

for (const change of ['resetpass >new', 'off']) {
  test(`an anonymous client that the leader refuses is still refused after "acl setuser default ${change}"`, async (t) => {
    const { leader, follower, admin, catchUp } = await setUp(t);
    await admin.ask('ping');
    Object.assign(leader.service.settings, { password: 'sesame' });
    const anonymous = await follower.connect(t);
    assert.match(String(await anonymous.ask('set a 1')), /^-NOAUTH/);
    await admin.check([`acl setuser default ${change}`, '+OK']);
    await catchUp();
    assert.match(String(await anonymous.ask('set a 1')), /^-NOAUTH/);
  });
}

test('a WAIT that the leader has refused does not run once the follower has caught up', async (t) => {
  const { cluster, follower, admin, logIn, catchUp, sendRefused } = await setUp(t);
  const ann = await logIn(follower);
  cluster.isolate(follower.id);
  await admin.ask('acl setuser ann -wait');
  await sendRefused(ann, 'wait 0 0');
  await catchUp();
  assert.match(String(await ann.value()), /^-NOPERM/);
});
