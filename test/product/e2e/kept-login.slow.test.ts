/** Slips that must not open data whose clients have to log in: forgotten flags, a missing secret, and careless ACL rules. */

import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { nodeId } from '../../../src/core/raft/index.ts';
import { TcpOutboundConnection } from '../../../src/node/transport/tcp-outbound-connection.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { LetoNodes, LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { quickElections } from '../../helpers/timing.ts';
import { PlainAuthority } from '../../programs/cli/plain-authority.ts';
import { talk } from './login-subjects.ts';

const forgotten = /clients needed a password for .*; give -password-file, or -no-password/;

async function setUp(t: TestContext) {
  const nodes = await LetoNodes.create(t);
  const at = (name: string) => join(nodes.folder, name);
  writeFileSync(at('password'), 'sesame', { mode: 0o600 });
  const secret = secretFlags(t);
  const ask = (number: number, ...lines: string[]) => talk(t, nodes.respPort(number), ...lines);
  /** Writes the settings of a node, and returns the flags that name them. */
  const configure = (number: number, text: string) => {
    writeFileSync(at(`${number}.conf`), text);
    return ['-config', at(`${number}.conf`)];
  };
  const password = `password-file '${at('password')}'`;
  const guarded = ['-password-file', at('password'), ...secret];
  return { nodes, at, ask, configure, secret, password, guarded };
}

async function leads(node: LetoProcess): Promise<LetoProcess> {
  await node.waitForLog(/becameLeader/);
  return node;
}

async function assertRefused(node: LetoProcess, message: RegExp): Promise<void> {
  assert.equal(await node.ended(), 2, node.log);
  assert.match(node.log, message);
}

/** Resolves with what the node logs until it has accepted or refused the reload. */
async function reload(node: LetoProcess): Promise<string> {
  const { length } = node.log;
  node.signal('SIGHUP');
  await until(() => /has read its|keeps its settings/.test(node.log.slice(length)));
  return node.log.slice(length);
}

test('leto keeps a password from a start or a reload, until -no-password takes it off', async (t) => {
  const { nodes, ask, configure, secret, password } = await setUp(t);
  const flags = [...secret, ...configure(1, '')];
  const first = await leads(nodes.run(1, ...flags));
  configure(1, password);
  await reload(first);
  configure(1, '');
  assert.match(await reload(first), forgotten);
  assert.match(await ask(1, 'get a'), /^-NOAUTH/);
  await first.end('SIGKILL');
  await assertRefused(nodes.run(1, ...flags), forgotten);
  await assertRefused(nodes.run(1, ...flags, '-insecure'), forgotten);
  await (await leads(nodes.run(1, ...flags, '-no-password'))).end('SIGKILL');
  await leads(nodes.run(1, ...flags));
  assert.equal(await ask(1, 'exists a'), '0');
});

test('leto refuses data whose clients needed only a certificate if the TLS flags are forgotten', async (t) => {
  const { nodes, secret } = await setUp(t);
  const { cert, key, ca } = new PlainAuthority(t).sign('node');
  const tls = ['-tls-cert', cert, '-tls-key', key, '-tls-ca', ca];
  await (await leads(nodes.run(1, ...secret, ...tls))).end('SIGKILL');
  await assertRefused(nodes.run(1, ...secret), /needed a TLS certificate .* give -tls-cert/);
});

test('the backup of a running or a stopped node remembers its password', async (t) => {
  const { nodes, at, ask, guarded } = await setUp(t);
  const backUp = async (name: string, ...flags: string[]) =>
    assert.equal(await new LetoProcess(t, ['-backup', at(name), ...flags]).ended(), 0);
  const node = await leads(nodes.run(1, ...guarded));
  await ask(1, 'auth sesame', 'set a kept');
  await backUp('running', '-join', `:${nodes.respPort(1)}`, '-password-file', at('password'));
  await node.end('SIGKILL');
  await backUp('stopped', '-raftdir', at('id1'));
  for (const name of ['running', 'stopped']) {
    await assertRefused(nodes.run(2, '-restore', at(name)), forgotten);
    assert.ok(!existsSync(at('id2')));
  }
  assert.equal(await nodes.run(2, '-restore', at('running'), '-init').ended(), 0);
  await assertRefused(nodes.run(2), forgotten);
  await leads(nodes.run(3, '-restore', at('stopped'), '-no-password'));
  assert.equal(await ask(3, 'get a'), 'kept');
});

test('up and startCluster refuse a data folder that had a password, each in its own words', async (t) => {
  const { at } = await setUp(t);
  const dataDir = at('data');
  await (await endWithTest(t, startCluster({ dataDir, password: 'sesame' }))).close();
  await assert.rejects(endWithTest(t, startCluster({ dataDir })), {
    code: 'LETO_BAD_OPTION',
    message: /^clients needed a password .*; give `password`, or `password: false` to admit/,
  });
  const program = Program.create(t);
  const up = (...flags: string[]) =>
    program.run('up', '-d', '--port', '0', '--data-dir', dataDir, ...flags);
  const refused = await up();
  assert.equal(refused.code, 2);
  assert.match(refused.stderr, /give --password-file, or --no-password/);
  assert.match(
    (await up('--no-password', '--password-file', at('password'))).stderr,
    /does not go with/,
  );
  assert.equal((await up('--no-password')).code, 0);
  assert.match((await program.run('send', 'leader', 'ping')).stdout, /PONG/);
});

test('a new node without a password stops when a member has one, although it could log in as a user', async (t) => {
  const { nodes, at, ask, secret, guarded } = await setUp(t);
  await leads(nodes.run(1, ...guarded));
  const asUser = ['-user', 'default', '-user-password-file', at('password')];
  const flags = [...secret, ...asUser, '-join', `:${nodes.respPort(1)}`];
  await assertRefused(
    nodes.run(2, ...flags),
    /id1 has a password, and id2 has none; give -password-file/,
  );
  await assertRefused(nodes.run(2, ...flags), forgotten);
  await nodes.run(2, ...flags, ...guarded).waitForLog(/has joined/);
  assert.match(await ask(2, 'get a'), /^-NOAUTH/);
});

test('a member of a static cluster that lacks the password of the others stops before it has any data', async (t) => {
  const { nodes, secret, guarded } = await setUp(t);
  for (const number of [1, 2]) nodes.runStatic(number, ...guarded);
  await assertRefused(nodes.runStatic(3, ...secret), /[12] has a password, and 3 has none; give/);
});

test('a member that was left out when its cluster got a password goes on voting, but admits no client', async (t) => {
  const { nodes, ask, configure, secret, password } = await setUp(t);
  const first = await leads(nodes.run(1, ...secret, ...configure(1, '')));
  const second = await nodes.join(2, 1, ...secret, ...configure(2, ''));
  configure(1, password);
  await reload(first);
  await second.waitForLog(/id1 has a password, and id2 has none/);
  assert.equal(await ask(1, 'auth sesame', 'set a hidden'), '+OK');
  assert.match(await ask(2, 'get a'), /^-NOAUTH/);
  assert.match(await reload(second), forgotten);
  configure(2, password);
  await reload(second);
  assert.equal(await ask(2, 'auth sesame', 'get a'), 'hidden');
  configure(2, 'no-password');
  await reload(second);
  assert.equal(await ask(2, 'get a'), 'hidden');
});

test('a node without a secret refuses every way to make its clients log in', async (t) => {
  const { nodes, ask, configure, secret, password } = await setUp(t);
  const needsSecret =
    /but the Raft port gives all data to a peer without a secret; .* -secret-file/;
  const first = await leads(nodes.run(1, ...configure(1, '')));
  assert.equal(await ask(1, 'acl setuser admin on >s ~* +@all'), '+OK');
  const changes = [
    '>sesame',
    'off',
    'resetpass',
    'reset on nopass +ping',
    '-@dangerous resetkeys ~a',
  ];
  for (const rules of changes)
    assert.match(await ask(1, `acl setuser default ${rules}`), needsSecret);
  assert.equal(await ask(1, 'acl setuser default -hgetall'), '+OK');
  configure(1, `${password}\nsecret-file '${secret[1]}'`);
  assert.match(await reload(first), needsSecret);
  assert.equal(await ask(1, 'exists a'), '0');
  await first.end('SIGKILL');

  const second = await leads(nodes.run(1, ...secret));
  assert.equal(await ask(1, 'acl setuser default off'), '+OK');
  await second.end('SIGKILL');
  await assertRefused(nodes.run(1), needsSecret);
});

test('an ACL change is refused if it locks everybody out of data that is kept, or drops a password unasked', async (t) => {
  const { at } = await setUp(t);
  const cluster = await endWithTest(t, startCluster({ nodes: 1, dataDir: at('data') }));
  const ask = (...lines: string[]) => talk(t, cluster.node('n1').port, ...lines);
  const asAdmin = (line: string) => ask('auth admin s', line);
  const locksOut = /^-ERR nobody could log in and run ACL SETUSER/;
  for (const rules of ['off', 'resetpass', 'reset', '-acl', '-acl|setuser', '-@dangerous'])
    assert.match(await ask(`acl setuser default ${rules}`), locksOut, rules);
  assert.equal(await ask('acl setuser admin on >s +acl', 'acl setuser default >sesame'), '+OK');
  assert.match(await asAdmin('acl setuser default configpass'), /^-ERR configpass would admit/);
  assert.equal(await asAdmin('acl setuser default nopass configpass off'), '+OK');
  for (const change of ['deluser admin', 'setuser admin off', 'setuser admin <s'])
    assert.match(await asAdmin(`acl ${change}`), locksOut, change);
  assert.equal(await asAdmin('acl setuser default on'), '+OK');
  assert.equal(await ask('acl deluser admin'), '1');
});

test('the Raft ports of startCluster refuse a peer that knows the id of the cluster, but not its secret', async (t) => {
  const dataDir = (await setUp(t)).at('data');
  const cluster = await endWithTest(
    t,
    startCluster({ ...quickElections, dataDir, transport: 'tcp' }),
  );
  assert.equal(await cluster.client().set('a', '1'), 'OK');
  const { clusterId } = JSON.parse(readFileSync(join(dataDir, 'cluster.json'), 'utf8'));
  const ends = { clusterId, from: nodeId('n2'), to: nodeId('n1'), advertisedAddresses: null };
  const hello = { ...ends, isBlank: true, isAwaitingClaim: false, ruleSetMax: 99 };
  const address = { host: '127.0.0.1', port: Number(cluster.view().nodes[0]?.raftPort) };
  for (const secret of [null, 'another secret of this test']) {
    const reason = await new Promise((onClose) => {
      new TcpOutboundConnection(hello, address, { secret, tls: null }, { onLost() {}, onClose });
    });
    assert.match(`${reason}`, secret ? /its secret differs/ : /it requires a secret/);
  }
});
