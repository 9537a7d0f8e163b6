/** Tests CLIENT LIST with its options, and CLIENT KILL. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startLeader } from './test-node.ts';

test('CLIENT LIST filters connections by TYPE and ID', async (t) => {
  const node = await startLeader(t);
  const [one, two] = [await node.connect(t), await node.connect(t)];
  await two.ask('subscribe news');
  const idsOf = async (line: string) =>
    [...String(await one.ask(line)).matchAll(/^id=(\d+) /gm)].map(([, id]) => id);
  assert.deepEqual(await idsOf('client list'), ['1', '2']);
  assert.deepEqual(await idsOf('client list type normal'), ['1']);
  assert.deepEqual(await idsOf('client list type pubsub'), ['2']);
  assert.deepEqual(await idsOf('client list type replica'), []);
  assert.deepEqual(await idsOf('client list id 2 7'), ['2']);
  assert.equal(await one.ask('client list type x'), "-ERR Unknown client type 'x'");
  assert.equal(await one.ask('client list id x'), '-ERR Invalid client ID');
  assert.equal(await one.ask('client list x'), '-ERR syntax error');
});

test('CLIENT KILL closes the connections that match all of its filters', async (t) => {
  const node = await startLeader(t);
  const connect = () => node.connect(t);
  const [own, one, two, three] = [
    await connect(),
    await connect(),
    await connect(),
    await connect(),
  ];
  const address = (client: typeof own) => `127.0.0.1:${client.socket.localPort}`;
  assert.equal(await own.ask(`client kill ${address(one)}`), '+OK');
  assert.equal(await one.closed(), '');
  assert.equal(await own.ask('client kill 127.0.0.1:1'), '-ERR No such client');
  assert.equal(await own.ask(`client kill id 3 addr ${address(three)}`), 0);
  assert.equal(await own.ask(`client kill id 3 addr ${address(two)}`), 1);
  assert.equal(await two.closed(), '');
  assert.equal(await own.ask('client kill type normal skipme yes'), 1);
  assert.equal(await three.closed(), '');
  for (const [line, reply] of [
    ['type normal what', '-ERR syntax error'],
    ['skipme maybe', '-ERR syntax error'],
    ['id 0', '-ERR client-id should be greater than 0'],
    ['type x', "-ERR Unknown client type 'x'"],
    ['user x', "-ERR No such user 'x'"],
  ])
    assert.equal(await own.ask(`client kill ${line}`), reply);
  own.send('client kill type normal skipme no', 'ping');
  assert.equal(await own.value(), 1);
  assert.equal(await own.closed(), '');
});

test('CLIENT KILL USER closes only the connections of that user', async (t) => {
  const node = await startLeader(t);
  const [own, other] = [await node.connect(t), await node.connect(t)];
  await own.ask('acl setuser ann on nopass +@all');
  await other.ask('auth ann x');
  assert.match(String(await own.ask('client list')), /^id=2 .* cmd=auth user=ann /m);
  assert.match(String(await own.ask('client info')), / cmd=client\|info user=default redir=-1 /);
  assert.equal(await own.ask('client kill user ann'), 1);
  assert.equal(await other.closed(), '');
  assert.equal(await own.ask('client kill user default'), 0);
});

test('CLIENT REPLY OFF suppresses all replies, and SKIP suppresses the next one', async (t) => {
  const leader = await startLeader(t);
  const client = await leader.connect(t);
  client.send('client reply skip', 'set a 1', 'get a', 'client reply skip', 'ping', 'ping 1');
  assert.deepEqual(await client.values(2), ['1', '1']);
  client.send('client reply off', 'set a 2', 'nonsense', 'client reply skip', 'get a');
  client.send('client reply on', 'get a', 'client reply maybe');
  assert.deepEqual(await client.values(3), ['+OK', '2', '-ERR syntax error']);
  client.send('client reply off', 'get a', 'reset', 'get a');
  assert.deepEqual(await client.values(2), ['+RESET', '2']);
});

test('CLIENT LIST shows the switches, subscriptions and transaction of a connection, until RESET ends them', async (t) => {
  const node = await startLeader(t);
  const [client, observer] = [await node.connect(t), await node.connect(t)];
  await observer.ask('acl setuser ann on nopass ~* &* +@all');
  for (const [line, shown] of [
    ['hello 3 auth ann x setname me', / name=me .* user=ann redir=-1 resp=3 /],
    ['client setinfo LIB-NAME lib', / lib-name=lib lib-ver=\n/],
    ['client setinfo lib-ver 1.2', / lib-name=lib lib-ver=1.2\n/],
    ['client no-evict ON', / flags=e /],
    ['client no-touch on', / flags=eT /],
    ['client no-touch maybe', / flags=eT /],
    ['client no-evict off', / flags=T /],
    ['subscribe a', / flags=PT db=0 sub=1 psub=0 ssub=0 /],
    ['psubscribe a', / sub=1 psub=1 ssub=0 /],
    ['ssubscribe a', / sub=1 psub=1 ssub=1 /],
    ['object ENCODING a', / cmd=object\|encoding /],
    ['multi', / flags=PxT .* multi=0 /],
    ['set key value', / multi=1 .* multi-mem=8 /],
    [
      'reset',
      / name= .* flags=N db=0 sub=0 psub=0 ssub=0 multi=-1 .* user=default redir=-1 resp=2 /,
    ],
  ] as const) {
    await client.ask(line);
    await observer.check(['client list id 1', shown]);
  }
  await observer.check(
    ['client list id', '-ERR syntax error'],
    ['client list type normal pubsub', '-ERR syntax error'],
    ['client list id 1 x', '-ERR Invalid client ID'],
    ['client unblock x', /^-ERR value is not an integer/],
    ['client unblock 1 now', /^-ERR CLIENT UNBLOCK reason/],
    ['client unblock 1', 0],
    ['client unblock 9', 0],
    ['client kill laddr 127.0.0.1:1', 0],
    [`client kill laddr 127.0.0.1:${node.port}`, 1],
  );
});

test('RESET logs the client out, and restores the configured modes for reads and writes', async (t) => {
  const node = await startLeader(t, { settings: { password: 'sesame' } });
  const client = await node.connect(t);
  await client.check(
    ['auth sesame', '+OK'],
    ['raft reads local', '+OK'],
    ['raft follower proxy', '+OK'],
    ['reset', '+RESET'],
    ['get a', /^-NOAUTH/],
  );
  const modes = [...node.service.connections].map(({ client }) => [
    client.readMode,
    client.followerMode,
    client.isForwarder,
  ]);
  assert.deepEqual(modes, [['linearizable', 'error', false]]);
});
