/** Tests what the programs say and refuse while an ACL rule overrides the configured password. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { startCluster } from '../../../src/programs/library/index.ts';
import { LetoNodes, secretFlags, until } from '../../helpers/leto.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { TestClient } from '../../node/server/test-client.ts';
import { releaseBuild } from '../releases/release-build.ts';

const warning = /an ACL rule overrides the configured password.*?ACL SETUSER default configpass/;

function passwordFile(t: TestContext): string {
  const file = join(temporaryFolder(t), 'password');
  writeFileSync(file, 'sesame', { mode: 0o600 });
  return file;
}

async function setUp(t: TestContext) {
  const nodes = await LetoNodes.create(t, { flags: secretFlags(t) });
  const ask = async (number: number, ...lines: string[]) => {
    const client = await TestClient.connect(t, nodes.respPort(number));
    client.send(...lines);
    return String((await client.values(lines.length)).at(-1));
  };
  const onAllAddresses = (number: number) => ['-listen', `0.0.0.0:${nodes.respPort(number)}`];
  return { nodes, ask, onAllAddresses, withPassword: ['-password-file', passwordFile(t)] };
}

test('leto warns of an override when it begins, at each start and at each reload, until configpass ends it', async (t) => {
  const { nodes, ask, withPassword } = await setUp(t);
  const first = nodes.run(1, ...withPassword);
  await first.waitForLog(/becameLeader/);
  await ask(1, 'auth sesame', 'acl setuser default resetpass >other');
  await first.waitForLog(warning);
  await first.end('SIGKILL');
  const node = nodes.run(1, ...withPassword);
  const count = (pattern: RegExp) => node.log.split(pattern).length - 1;
  const reload = async () => {
    const before = count(/has read its/);
    node.signal('SIGHUP');
    await until(() => count(/has read its/) > before);
  };
  const countWarnings = () => node.log.split('\n').filter((line) => warning.test(line)).length;
  await node.waitForLog(/becameLeader/);
  await reload();
  assert.equal(countWarnings(), 2);
  assert.equal(await ask(1, 'auth other', 'acl setuser default configpass'), '+OK');
  await reload();
  assert.equal(countWarnings(), 2);
  assert.equal(await ask(1, 'auth sesame'), '+OK');
});

test('leto warns when a reload or configpass leaves it without a password, and when nobody can log in as the default user', async (t) => {
  const { nodes, ask } = await setUp(t);
  const config = join(nodes.folder, 'leto.conf');
  writeFileSync(config, `password-file ${passwordFile(t)}`);
  const node = nodes.run(1, '-config', config);
  await node.waitForLog(/becameLeader/);
  await ask(1, 'auth sesame', 'acl setuser admin on >s +@all');
  await ask(1, 'auth sesame', 'acl setuser default resetpass', 'acl setuser default configpass');
  await node.waitForLog(/nobody can log in as the default user; .* have another user send/);
  writeFileSync(config, 'no-password');
  node.signal('SIGHUP');
  await node.waitForLog(/clients now need no password/);
  await ask(1, 'acl setuser default >other', 'acl setuser default configpass');
  await node.waitForLog(/clients now need no password.*\n.*clients now need no password/s);
});

test('leto does not open a public port without -insecure if an ACL rule has removed the password', async (t) => {
  const { nodes, ask, withPassword, onAllAddresses } = await setUp(t);
  const flags = [...withPassword, ...onAllAddresses(1)];
  const first = nodes.run(1, ...flags);
  await first.waitForLog(/becameLeader/);
  const opening = ['auth sesame', 'acl setuser default nopass'];
  assert.match(await ask(1, ...opening), /^-ERR this would let anyone on another machine in/);
  assert.match(await ask(1, 'get a'), /^-NOAUTH/);
  await first.end('SIGKILL');
  const local = nodes.run(1, ...withPassword);
  await local.waitForLog(/becameLeader/);
  assert.equal(await ask(1, ...opening), '+OK');
  await local.end('SIGKILL');
  const refused = nodes.run(1, ...flags);
  assert.equal(await refused.ended(), 2);
  assert.match(refused.log, /nopass .* send ACL SETUSER default configpass, or add -insecure/);
  await nodes.run(1, ...flags, '-insecure').waitForLog(/WARNING: -listen .* nopass/);
});

test('a node with a public port exits if it learns, while it catches up after its start, that the password was removed', async (t) => {
  const { nodes, ask, withPassword, onAllAddresses } = await setUp(t);
  await nodes.run(1, ...withPassword).waitForLog(/becameLeader/);
  await nodes.join(2, 1, ...withPassword);
  await (await nodes.join(3, 1, ...withPassword)).end('SIGKILL');
  assert.equal(await ask(1, 'auth sesame', 'acl setuser default nopass'), '+OK');
  const node = nodes.run(3, ...withPassword, ...onAllAddresses(3));
  await node.waitForLog(/nopass/);
  assert.equal(await node.ended(), 2);
});

test('a running node with a public port exits if a node on loopback removes the password', async (t) => {
  const { nodes, ask, withPassword, onAllAddresses } = await setUp(t);
  await nodes.run(1, ...withPassword).waitForLog(/becameLeader/);
  const second = await nodes.join(2, 1, ...withPassword, ...onAllAddresses(2));
  await nodes.join(3, 1, ...withPassword);
  assert.equal(await ask(1, 'auth sesame', 'acl setuser default nopass'), '+OK');
  assert.equal(await second.ended(), 2);
  assert.match(second.log, /nopass .* send ACL SETUSER default configpass, or add -insecure/);
});

test('a password that was set with ACL protects a public port, and data without one does not', async (t) => {
  const { nodes, ask, onAllAddresses } = await setUp(t);
  const runWith = async (command: string) => {
    const node = nodes.run(1);
    await node.waitForLog(/becameLeader/);
    assert.equal(await ask(1, command), '+OK');
    await node.end('SIGTERM');
    return nodes.run(1, ...onAllAddresses(1));
  };
  assert.equal(await (await runWith('acl setuser default -hgetall')).ended(), 2);
  await (await runWith('acl setuser default >sesame')).waitForLog(/is running/);
  assert.match(await ask(1, 'get a'), /^-NOAUTH/);
});

test('a configured password wins over a nopass that release 0.4.0 has stored', async (t) => {
  const { nodes, ask, withPassword } = await setUp(t);
  const old = nodes.runProgram(join(await releaseBuild('1bd065a'), 'bin', 'leto.js'), 1);
  await old.waitForLog(/becameLeader/);
  assert.equal(await ask(1, 'acl setuser default -hgetall'), '+OK');
  await old.end('SIGTERM');
  await nodes.run(1, ...withPassword).waitForLog(/becameLeader/);
  assert.match(await ask(1, 'get a'), /^-NOAUTH/);
  assert.match(await ask(1, 'auth sesame', 'hgetall a'), /^-NOPERM/);
});

test('leto warns that it ignores a nopass from release 0.4.0, also after a snapshot, and obeys a repeated one', async (t) => {
  const { nodes, ask, withPassword } = await setUp(t);
  const program = join(await releaseBuild('1bd065a'), 'bin', 'leto.js');
  let node = nodes.runProgram(program, 1, ...withPassword);
  await node.waitForLog(/becameLeader/);
  await ask(1, 'auth sesame', 'acl setuser admin on >s ~* +@all');
  await ask(1, 'auth admin s', 'acl setuser default reset on nopass ~pub:* +get');
  for (const source of ['log', 'snapshot']) {
    await node.end('SIGTERM');
    node = nodes.run(1, ...withPassword);
    await node.waitForLog(/becameLeader/);
    await node.waitForLog(/nopass is ignored.*ACL SETUSER default nopass/);
    assert.match(await ask(1, 'get pub:k'), /^-NOAUTH/, source);
    await ask(1, 'auth admin s', 'set pub:k v');
    assert.equal(await ask(1, 'auth admin s', 'snapshot'), '+OK');
  }
  await ask(1, 'auth admin s', 'acl setuser default nopass');
  assert.equal(await ask(1, 'get pub:k'), 'v');
});

test('startCluster and up -d repeat the warning of an override', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const start = () => endWithTest(t, startCluster({ nodes: 1, dataDir, password: 'sesame' }));
  const first = await start();
  await first.client().acl('SETUSER', 'default', 'nopass');
  await first.close();
  const [[{ message }], second] = await Promise.all([once(process, 'warning'), start()]);
  assert.match(message, warning);
  await second.close();
  const flags = ['--port', '0', '--data-dir', dataDir, '--password-file', passwordFile(t)];
  const { code, stderr } = await Program.create(t).run('up', '-d', ...flags);
  assert.equal(code, 0);
  assert.match(stderr, warning);
});

test('leto opens a public port on which a client without a password may only send PING', async (t) => {
  const { nodes, ask, withPassword, onAllAddresses } = await setUp(t);
  const first = nodes.run(1, ...withPassword);
  await first.waitForLog(/becameLeader/);
  await ask(1, 'auth sesame', 'acl setuser admin on >s +@all');
  assert.equal(await ask(1, 'auth sesame', 'acl setuser default reset on nopass +ping'), '+OK');
  await first.end('SIGTERM');
  await nodes.run(1, ...withPassword, ...onAllAddresses(1)).waitForLog(/becameLeader/);
  assert.equal(await ask(1, 'ping'), '+PONG');
  assert.match(await ask(1, 'get a'), /^-NOPERM/);
});
