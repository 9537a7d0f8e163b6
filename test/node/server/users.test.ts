/**
 * Tests ACL users on a cluster. test/product/redis/acl.slow.test.ts compares the replies with those
 * of Redis.
 */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { type TestContext, test } from 'node:test';
import { allRuleSets } from '../../../src/core/kv/index.ts';
import { restoreDefaultUser } from '../../../src/node/server/index.ts';
import { startSecond, stopTime } from '../runtime/stopped-time.ts';
import { HttpNode } from './http-node.ts';
import { assertFields, fieldsOf, type Value } from './test-client.ts';
import { startElected } from './test-cluster.ts';
import { startLeader } from './test-node.ts';

const noKey = '-NOPERM No permissions to access a key';
const scriptNoKey = '-ERR ACL failure in script: No permissions to access a key';

/** Three nodes that forward writes, with a user who may use the keys that begin with k. */
async function clusterWithAnn(t: TestContext) {
  const { nodes } = await startElected(t, {
    ruleSet: allRuleSets.length,
    settings: { follower: 'proxy' },
  });
  const [leader, follower] = nodes;
  const admin = await follower.connect(t);
  assert.equal(await admin.ask('acl setuser ann on >sesame ~k* &news* +@all'), '+OK');
  return { leader, follower, admin };
}

test('a follower checks ACLs before it forwards a command, and forwarding works with the default user disabled', async (t) => {
  const { follower, admin } = await clusterWithAnn(t);
  const ann = await follower.connect(t);
  assert.equal(await ann.ask('auth ann sesame'), '+OK');
  assert.equal(await admin.ask('acl setuser default off'), '+OK');
  assert.equal(await ann.ask('set k1 1'), '+OK');
  assert.equal(await ann.ask('set x 1'), noKey);
  assert.equal(
    await ann.ask('transaction 0 3 set x 1'),
    "-NOPERM User ann has no permissions to run the 'transaction' command",
  );
  assert.equal(await ann.ask("eval return(redis.pcall('set','x','1')) 0"), scriptNoKey);
  assert.equal(await ann.ask("eval return(redis.pcall('get','k1')) 0"), '1');
  assert.deepEqual(await ann.ask('acl whoami'), 'ann');
  const stranger = await follower.connect(t);
  assert.equal(await stranger.ask('get k1'), '-NOAUTH Authentication required.');
});

test('an ACL change sent through a follower is enforced on that follower as soon as the client gets OK', async (t) => {
  const { follower, admin } = await clusterWithAnn(t);
  const ann = await follower.connect(t);
  assert.equal(await ann.ask('auth ann sesame'), '+OK');
  assert.equal(await admin.ask('acl setuser ann -get'), '+OK');
  assert.match(String(await ann.ask('get k1')), /^-NOPERM/);
  assert.equal(await admin.ask('acl deluser ann'), 1);
  assert.deepEqual(await admin.ask('acl users'), ['default']);
});

test('RAFT LOG shows neither user passwords nor the internal secret of the nodes', async (t) => {
  const { leader } = await clusterWithAnn(t);
  const client = await leader.connect(t);
  const { secret } = leader.replica.machine.keyspace.users;
  const log = JSON.stringify(await client.ask('raft log'));
  assert.match(log, /USER_SET \(hidden\)/);
  assert.ok(secret.length > 0 && !log.includes(secret.slice(0, 16)) && !log.includes('sesame'));
});

test('the connections of a deleted user are closed, even if a user with that name is created immediately afterwards', async (t) => {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on nopass +@all ~*');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  admin.send('acl deluser ann', 'acl setuser ann on nopass +@all ~*');
  assert.deepEqual(await admin.values(2), [1, '+OK']);
  assert.equal(await ann.closed(), '');
  assert.equal(await admin.ask('ping'), '+PONG');
});

test('a subscriber is disconnected when its user loses permission for the channel', async (t) => {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on nopass +@all &news');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  await ann.ask('subscribe news');
  await admin.ask('acl setuser ann +get');
  assert.equal(await admin.ask('publish news x'), 1);
  await admin.ask('acl setuser ann resetchannels');
  await ann.closed();
});

test('EXEC returns NOPERM for a command whose permission was revoked after it was queued', async (t) => {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on nopass +@all ~*');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  ann.send('multi', 'set a 1', 'set b 2');
  await ann.values(3);
  await admin.ask('acl setuser ann resetkeys ~b');
  const replies = await ann.ask('exec');
  assert.ok(Array.isArray(replies));
  assert.match(String(replies[0]), /^-NOPERM ACLs rules changed between the moment /);
  assert.equal(replies[1], '+OK');
  assert.equal(await admin.ask('exists a b'), 1);
});

test('ACL LOG groups repeated denials and keeps at most 128 entries', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  await client.ask('acl setuser ann on nopass +@all -acl ~k');
  const ann = await node.connect(t);
  await ann.ask('auth ann x');
  ann.send('get x', 'get x', ...Array.from({ length: 150 }, (_, at) => `get x${at}`));
  await ann.values(152);
  assert.equal(((await client.ask('acl log 1000')) as unknown[]).length, 128);
  assert.equal(await client.ask('acl log reset'), '+OK');
  ann.send('get x', 'get x');
  await ann.values(2);
  const [entry] = (await client.ask('acl log')) as [unknown[]];
  assert.deepEqual(entry.slice(0, 10), [
    ...['count', 2, 'reason', 'key', 'context', 'toplevel'],
    ...['object', 'x', 'username', 'ann'],
  ]);
});

test('HTTP requests have the permissions of their user', async (t) => {
  const node = await startLeader(t);
  const http = await HttpNode.start(t, node);
  const admin = await node.connect(t);
  await admin.ask('acl setuser ann on >sesame +get ~k*');
  const get = async (key: string, credentials: string) => {
    const headers = { authorization: `Basic ${Buffer.from(credentials).toString('base64')}` };
    return (await http.ask(`GET /db/${key}`, undefined, headers)).status;
  };
  assert.equal(await get('k', 'ann:sesame'), 404);
  assert.equal(await get('x', 'ann:sesame'), 403);
  assert.equal(await get('k', 'ann:open'), 401);
  assert.equal(await get('x', 'anybody:open'), 404);
  const headers = { authorization: `Basic ${btoa('ann:sesame')}` };
  for (const [line, rule] of Object.entries({ 'PUT /db/k': '+set', 'DELETE /db/k': '+del' })) {
    assert.equal((await http.ask(line, '', headers)).status, 403);
    await admin.ask(`acl setuser ann ${rule}`);
    assert.equal((await http.ask(line, '', headers)).status, 200);
  }
});

const hashOf = (password: string) => createHash('sha256').update(password).digest('hex');

test('ACL GETUSER, LIST and DRYRUN show the rules that ACL SETUSER has set', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.check(
    ['acl setuser eve on >one >two <one ~k* &news +get +publish (+set ~a ~b) (+ping)', '+OK'],
    ['acl setuser bob nopass', '+OK'],
    ['acl users', ['bob', 'default', 'eve']],
    [
      'acl list',
      /^user bob off nopass .*,user default on nopass sanitize-payload ~\* &\* \+@all,user eve on sanitize-payload #/,
    ],
    ['acl getuser bob', /^flags,off,nopass,sanitize-payload,passwords,,/],
    ['acl getuser nobody', null],
    ['acl dryrun eve get k', '+OK'],
    ['acl dryrun eve set b 1', '+OK'],
    ['acl dryrun eve get x', "User eve has no permissions to access the 'x' key"],
    ['acl dryrun eve publish x 1', "User eve has no permissions to access the 'x' channel"],
    ['acl dryrun eve del k', "User eve has no permissions to run the 'del' command"],
    ['acl dryrun eve get', "-ERR wrong number of arguments for 'get' command"],
    ['acl dryrun eve nonsense', "-ERR Command 'nonsense' not found"],
    ['acl dryrun nobody get k', "-ERR User 'nobody' not found"],
  );
  assert.deepEqual(fieldsOf(await client.ask('acl getuser eve')), {
    flags: ['on', 'sanitize-payload'],
    passwords: [hashOf('two')],
    commands: '-@all +get +publish',
    keys: '~k*',
    channels: '&news',
    selectors: [
      ['commands', '-@all +set', 'keys', '~a ~b', 'channels', ''],
      ['commands', '-@all +ping', 'keys', '', 'channels', ''],
    ],
  });
  await client.check(
    ['auth bob x', /^-WRONGPASS/],
    ['auth eve one', /^-WRONGPASS/],
    ['auth eve two', '+OK'],
    ['publish x 1', /^-NOPERM No permissions to access a channel/],
  );
});

test('invalid ACL commands are refused, and append nothing to the log', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  for (const rule of ['+nonsense', '-@nonsense', '(~a +nonsense)', '+nonsense|get'])
    await client.check([
      `acl setuser ann ${rule}`,
      `-ERR Error in ACL SETUSER modifier '${rule}': Unknown command or category name in ACL`,
    ]);
  await client.check(
    [
      'acl setuser ann (+get ~a',
      /^-ERR Unmatched parenthesis in acl selector starting at '\(\+get/,
    ],
    ['acl setuser ann on <secret', /^-ERR Error in ACL SETUSER modifier '<secret': The password/],
    ['acl setuser ann maybe', "-ERR Error in ACL SETUSER modifier 'maybe': Syntax error"],
    ['acl setuser a\tb', /^-ERR Usernames can't contain/],
    ['acl setuser ', /^-ERR Usernames can't contain/],
    ['acl deluser ann default', "-ERR The 'default' user cannot be removed"],
    ['acl cat nonsense', "-ERR Unknown category 'nonsense'"],
    ['acl log x', /^-ERR value is not an integer/],
    ['acl load', /^-ERR there is no ACL file/],
  );
  client.write(`acl setuser ann "(~a${' ~a'.repeat(16_384)})"\r\n`);
  assert.equal(await client.value(), '-ERR the rules may have at most 16384 words');
  assert.equal(node.replica.raftState.log.lastIndex, 1);
});

test('ACL GENPASS returns one hex digit for every four bits, rounded up', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  for (const [bits, digits] of Object.entries({
    '': 64,
    ' 1': 1,
    ' 4': 1,
    ' 5': 2,
    ' 9': 3,
    ' 4096': 1024,
  }))
    await client.check([`acl genpass${bits}`, new RegExp(`^[0-9a-f]{${digits}}$`)]);
  for (const bits of ['0', '4097', '-1'])
    await client.check([`acl genpass ${bits}`, /^-ERR ACL GENPASS argument/]);
});

test('ACL LOG groups only denials that agree in reason, context, object and user, and are less than a minute apart', async (t) => {
  const pass = stopTime(t);
  const node = await startLeader(t);
  const [admin, ann] = [await node.connect(t), await node.connect(t)];
  const logged = async (line: string) => ((await admin.ask(line)) as Value[]).map(fieldsOf);
  await admin.ask('acl setuser ann on nopass +@all -set resetchannels');
  for (const line of [
    'auth bob x',
    'auth eve x',
    'auth ann x',
    'get x',
    'publish x 1',
    'set x 1',
    'multi',
    'get x',
    'discard',
  ])
    await ann.ask(line);
  for (const ms of [59_999, 60_000]) {
    pass(ms);
    await ann.ask('get x');
  }
  pass(1500);
  const entries = await logged('acl log');
  const names = ['entry-id', 'count', 'reason', 'context', 'object', 'username'];
  assert.deepEqual(
    entries.map((entry) =>
      names
        .map((name) => entry[name])
        .join(' ')
        .toLowerCase(),
    ),
    [
      '6 1 key toplevel x ann',
      '2 2 key toplevel x ann',
      '5 1 key multi x ann',
      '4 1 command toplevel set ann',
      '3 1 channel toplevel x ann',
      '1 1 auth toplevel auth eve',
      '0 1 auth toplevel auth bob',
    ],
  );
  assertFields(entries[1] ?? {}, {
    'age-seconds': '61.5',
    'timestamp-created': startSecond * 1000,
    'timestamp-last-updated': startSecond * 1000 + 59_999,
  });
  for (const key of 'abcd') await ann.ask(`get ${key}`);
  for (const [count, length] of Object.entries({ '': 10, ' 2': 2, ' -1': 0 }))
    assert.equal((await logged(`acl log${count}`)).length, length);
});

test('only an ACL rule about passwords overrides the configured password, and restoring the default user makes it work again', async (t) => {
  const node = await startLeader(t, { settings: { password: 'raw' } });
  const { access } = node.service;
  const admin = await node.connect(t);
  await admin.check(['auth raw', '+OK']);
  const accepted = () =>
    ['raw', 'new', 'any'].filter((text) => access.logins.logIn('default', text)).join(' ');
  for (const [rules, passwords, override] of [
    ['-get', 'raw', null],
    ['off', '', null],
    ['>new', 'raw new', 'otherPasswords'],
    ['resetpass >new', 'new', 'otherPasswords'],
    ['>new <raw', 'new', 'otherPasswords'],
    ['<raw', '', 'locked'],
    ['resetpass', '', 'locked'],
    ['nopass', 'raw new any', 'open'],
    ['nopass configpass', 'raw', null],
  ] as const) {
    await admin.check([`acl setuser default ${rules}`, '+OK']);
    assert.deepEqual(
      [rules, accepted(), access.passwordOverride, access.logins.isOpen],
      [rules, passwords, override, override === 'open'],
    );
    assert.equal(await restoreDefaultUser(node.service), true);
    assert.equal(accepted(), rules === '>new' ? passwords : 'raw');
    await admin.check(['get a', null]);
  }
});

test('a subscriber to patterns or shard channels stays connected only while its user may hear all of them', async (t) => {
  const node = await startLeader(t);
  const admin = await node.connect(t);
  for (const [line, allowing, denying] of [
    ['psubscribe a* b', '&a* (&b)', '&a? &b'],
    ['ssubscribe ab b', '&a? (&b)', '&ab'],
  ] as const) {
    await admin.ask('acl setuser ann reset on nopass +@all allchannels');
    const ann = await node.connect(t);
    ann.send('auth ann x', line);
    await ann.values(3);
    await admin.check([`acl setuser ann resetchannels ${allowing}`, '+OK']);
    await ann.check(['ping', ['pong', '']]);
    await admin.check([`acl setuser ann resetchannels clearselectors ${denying}`, '+OK']);
    await ann.closed();
  }
});

test('a blocked client is disconnected when its user is deleted', async (t) => {
  const node = await startLeader(t);
  const [admin, ann] = [await node.connect(t), await node.connect(t)];
  await admin.ask('acl setuser ann on nopass ~* +@all');
  await ann.ask('auth ann x');
  ann.send('blpop a 0');
  await node.until(() => node.service.waitingClients.size === 1);
  await admin.ask('acl deluser ann');
  assert.equal(await ann.closed(), '');
});

test('CLIENT LIST and CLIENT KILL take neither a node nor a client whose login failed for a user', async (t) => {
  const { leader, admin } = await clusterWithAnn(t);
  await admin.check(['set a 1', '+OK']);
  const [ann, observer] = [await leader.connect(t), await leader.connect(t)];
  await ann.check(
    ['auth ann sesame', '+OK'],
    ['auth sesame', /^-ERR AUTH <password> called without/],
    ['multi', /^-NOAUTH/],
  );
  await observer.check(
    ['client list', / cmd=set user=\(superuser\) /],
    ['client kill user ann', 0],
  );
  await ann.check(['auth ann sesame', '+OK'], ['get k', null]);
});
