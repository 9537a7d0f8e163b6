/** Runs nodes and tools while the default user is off, each as a user with exactly the rules that its errors list. */

import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { nodeId } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { attachToMembers } from '../../../src/engines/remote/index.ts';
import { tools } from '../../../src/node/client/index.ts';
import { withClient } from '../../../src/programs/cli/cluster/show/web-page.ts';
import { LetoNodes, LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { root } from '../style/source-files.ts';

const host = '127.0.0.1';
const admin = { username: 'admin', password: 'shared' };

/** Writes `shared`, the nodes' password, and `own`, that of the tools' users. */
function passwordFiles(t: TestContext) {
  const folder = temporaryFolder(t);
  const [shared, own] = [join(folder, 'shared'), join(folder, 'own')];
  writeFileSync(shared, 'shared\n', { mode: 0o600 });
  writeFileSync(own, 'öwn\n', { mode: 0o600 });
  return { folder, shared, own };
}

/** Creates `admin`, a user named after each tool, and `nobody`, who may run nothing. Then turns the default user off. */
async function createUsers(t: TestContext, port: number): Promise<void> {
  const client = connectTo(t, port, { password: 'shared' });
  await client.connect();
  await client.call('acl', 'setuser', 'admin', 'on', '>shared', '~*', '&*', '+@all');
  for (const [name, { rules }] of Object.entries({ ...tools, nobody: { rules: null } }))
    await client.call('acl', 'setuser', name, 'on', '>öwn', ...(rules?.split(' ') ?? []));
  await client.call('acl', 'setuser', 'default', 'off');
}

async function startFirstNode(t: TestContext, ...flags: string[]) {
  const files = passwordFiles(t);
  const nodes = await LetoNodes.create(t, {
    flags: ['-password-file', files.shared, ...secretFlags(t), ...flags],
    client: admin,
  });
  const first = nodes.run(1, '-http', `:${nodes.httpPort(1)}`);
  await first.waitForLog(/becameLeader/);
  await createUsers(t, nodes.respPort(1));
  const as = (user: string) => ['-user', user, '-user-password-file', files.own];
  return { ...files, nodes, as };
}

function assertHas(text: string, part: string): void {
  assert.ok(text.includes(part), text);
}

const needs = (tool: keyof typeof tools) => `"nobody" needs the ACL rules ${tools[tool].rules}`;

test('the manual lists the rules that the tools need', () => {
  const page = readFileSync(join(root, 'docs/operating/security.md'), 'utf8').replaceAll(
    '\\|',
    '|',
  );
  const beyond = (more: string, less: string) => more.replace(`${less} `, '');
  const { backup, watch, control } = tools;
  const listed = [tools.join, backup, tools.letoBackup, tools.import, watch].map(
    ({ rules }) => rules,
  );
  const added = [beyond(tools.export.rules, backup.rules), beyond(control.rules, watch.rules)];
  for (const rules of [...listed, ...added]) assert.ok(page.includes(`\`${rules}\``), rules);
});

test('in mode moved, a follower lets a node join and gives a backup', async (t) => {
  const { nodes, as, folder } = await startFirstNode(t, '-follower', 'moved');
  await nodes.join(2, 1, ...as('join'));
  await nodes.join(3, 2, ...as('join'));
  const flags = ['-backup', join(folder, 'copy'), '-join', `:${nodes.respPort(2)}`];
  const backup = new LetoProcess(t, [...flags, ...as('letoBackup')]);
  assert.equal(await backup.ended(), 0, backup.log);
});

test('a node joins as its -user, and rejoins through a follower after losing its disk', async (t) => {
  const { nodes, as, folder } = await startFirstNode(t);
  const [resp, http] = [`:${nodes.respPort(1)}`, `:${nodes.httpPort(1)}`];
  for (const [flags, advice] of [
    [[resp], 'the user "default" was refused; if it is off, name another with -user;'],
    [[resp, '-user', 'join'], '"join" was refused; check that it exists and is on, and give'],
    [[http, '-user', 'join'], 'its password with -user-password-file'],
    [[resp, ...as('nobody')], needs('join')],
  ] as const) {
    const refused = nodes.run(2, '-join', ...flags);
    assert.equal(await refused.ended(), 1);
    assertHas(refused.log, advice);
  }
  // `admin` has the password of -password-file.
  await nodes.join(2, 1, '-user', 'admin');
  const status = (await nodes.ask(1, 'raft', 'status')) as string[];
  const config = join(folder, 'leto.conf');
  const [, user, , file] = as('join');
  const clusterId = status[status.indexOf('clusterId') + 1];
  writeFileSync(config, `user ${user}\nuser-password-file '${file}'\ncluster-id ${clusterId}\n`);
  const third = nodes.run(3, '-config', config, '-join', http);
  await third.waitForLog(/has joined/);
  await nodes.command(1, 'set', 'a', 'kept');
  await third.end('SIGKILL');
  rmSync(join(nodes.folder, 'id3'), { recursive: true });
  const again = await nodes.join(3, 2, '-config', config);
  assert.match(again.log, /has lost its data/);
  await nodes.waitForReply(3, 'kept', 'get', 'a');
  assert.doesNotMatch(again.log, /öwn/);
});

test('a reload gives a node the user with which it learns of its removal', async (t) => {
  const { nodes, folder, own } = await startFirstNode(t);
  const config = join(folder, 'leto.conf');
  writeFileSync(config, `user join\nuser-password-file '${own}'\n`);
  const second = await nodes.join(2, 1, '-config', config);
  writeFileSync(config, 'user admin\n');
  second.signal('SIGHUP');
  await second.waitForLog(/has read its/);
  await nodes.command(1, 'acl', 'setuser', 'join', 'off');
  await nodes.command(1, 'leave', 'id2');
  await second.waitForLog(/has left the cluster/);
});

test('leto -backup and attach --join work as users with the listed rules', async (t) => {
  const { nodes, as, folder } = await startFirstNode(t);
  await nodes.join(2, 1, ...as('join'));
  const backUp = (port: number, user: string) =>
    new LetoProcess(t, ['-backup', join(folder, user), '-join', `:${port}`, ...as(user)]);
  const [allowed, denied] = [
    backUp(nodes.httpPort(1), 'letoBackup'),
    backUp(nodes.respPort(2), 'nobody'),
  ];
  assert.deepEqual([await allowed.ended(), await denied.ended()], [0, 1], allowed.log);
  assertHas(denied.log, needs('letoBackup'));
  const attach = async (user: string) => {
    const access = { user, password: 'öwn', tls: null };
    const engine = await attachToMembers({ host, port: nodes.respPort(2) }, access);
    const cluster = endWithTest(t, new LocalCluster(engine));
    const hasTerms = () => cluster.view().nodes.filter(({ report }) => report?.logTerms.length);
    await until(() => hasTerms().length === 2);
    return cluster;
  };
  await assert.rejects(attach('nobody'), ({ message }) => message.endsWith(needs('watch')));
  const snapshot = { type: 'snapshot', target: 'id2' } as const;
  await assert.rejects((await attach('watch')).dispatch(snapshot), /"watch" needs .*\+snapshot$/);
  const cluster = await attach('control');
  await cluster.dispatch(snapshot);
  await cluster.dispatch({ type: 'transfer', target: 'id2' });
  const line = { node: nodeId('id1'), text: '', commands: [['acl', 'whoami']] };
  const typed = await withClient(cluster, { user: 'admin', password: 'shared' }).sendCommand(line);
  assert.deepEqual(typed.lines, ['"admin"']);
  const anonymous = await withClient(cluster, { password: 'shared' }).sendCommand(line);
  assert.match(anonymous.lines.join(), /NOAUTH .* name another with attach --user/);
});

const everyKind =
  'set s v ex 1000; rpush l a; hset h a b; sadd t a; zadd z 1 a; select 3; ' +
  'xadd x 1 a b; xgroup create x g 0; xreadgroup group g c streams x >; xgroup createconsumer x g idle';
const library = "#!lua name=kept\nredis.register_function('one', function() return 1 end)";

test('send, backup, export and import work as users with the listed rules, and name a refused user', async (t) => {
  const { folder, shared, own } = passwordFiles(t);
  const program = Program.create(t);
  await program.run('up', '-d', '-n', '1', '-p', '0', '--password-file', shared, ...steadyFlags);
  await createUsers(
    t,
    JSON.parse((await program.run('status', '--json')).stdout).nodes[0].respPort,
  );
  const runAs = async (user: string, ...words: string[]) => {
    const file = user === 'admin' ? shared : own;
    const outcome = await program.run(...words, '--user', user, '--password-file', file);
    assert.equal(outcome.code, ['nobody', 'unknown'].includes(user) ? 1 : 0, outcome.stderr);
    return outcome;
  };
  await runAs('admin', 'send', 'n1', everyKind);
  await runAs('admin', 'send', 'n1', 'function', 'load', library);
  for (const verb of ['backup', 'export', 'import'] as const) {
    const words = [verb, join(folder, verb === 'backup' ? 'backup' : 'export')];
    if (verb === 'import') await runAs('admin', 'send', 'n1', 'flushall; function flush');
    const [denied, unknown, unnamed] = await Promise.all([
      runAs('nobody', ...words, '--force'),
      runAs('unknown', ...words, '--force'),
      program.run(...words, '--force', '--password-file', shared),
    ]);
    assertHas(denied.stderr, needs(verb));
    assertHas(unknown.stderr, 'the user "unknown" was refused');
    assertHas(unnamed.stderr, 'name another with --user');
    const { stdout } = await runAs(verb, ...words);
    if (verb !== 'backup') assertHas(stdout, '6 keys in 2 databases and 1 function library');
  }
  assertHas((await runAs('nobody', 'send', 'n1', 'get s')).stderr, '"nobody" needs ACL rules');
  assertHas((await runAs('unknown', 'send', 'n1', 'get s')).stderr, '"unknown" was refused');
});
