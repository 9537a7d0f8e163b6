/**
 * Upgrades clusters of `leto` processes from earlier releases, following docs/operating/upgrade.md.
 */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { LetoNodes, type LetoProcess, secretFlags, until } from '../../helpers/leto.ts';
import { missingOn, WriteLoad } from '../../helpers/load.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { TestClient } from '../../node/server/test-client.ts';
import { releaseBuild } from './release-build.ts';

const numbers = [1, 2, 3];
/** The oldest release that this one accepts as a peer. */
const release070 = '03b5fc3';
/** The first 0.1.0. Its data must be converted, and its `leto` has no -election-timeout. */
const firstRelease = '7d4de23';

/** Three nodes that start out running the program of an earlier release. */
class MixedCluster {
  readonly nodes: LetoNodes;
  readonly oldProgram: string;
  readonly flags: readonly string[];
  readonly processes = new Map<number, LetoProcess>();

  constructor(nodes: LetoNodes, oldProgram: string, flags: readonly string[]) {
    this.nodes = nodes;
    this.oldProgram = oldProgram;
    this.flags = flags;
  }

  static async start(t: TestContext, commit: string, ...flags: string[]): Promise<MixedCluster> {
    const oldProgram = join(await releaseBuild(commit), 'bin', 'leto.js');
    const nodes = await LetoNodes.create(t, { isSteady: commit !== firstRelease });
    const cluster = new MixedCluster(nodes, oldProgram, flags);
    await cluster.form();
    return cluster;
  }

  async form(): Promise<void> {
    this.run(1, 'old');
    await this.nodes.leader(1);
    for (const number of [2, 3])
      await this.run(number, 'old', '-join', `:${this.nodes.respPort(1)}`).waitForLog(/has joined/);
  }

  run(number: number, version: 'old' | 'new', ...args: string[]): LetoProcess {
    const process =
      version === 'old'
        ? this.nodes.runProgram(this.oldProgram, number, ...this.flags, ...args)
        : this.nodes.run(number, ...this.flags, ...args);
    this.processes.set(number, process);
    return process;
  }

  async stop(number: number): Promise<void> {
    assert.equal(await this.processes.get(number)?.end('SIGTERM'), 0);
  }

  /** Resolves when the node serves a linearizable read again. */
  async replace(number: number, version: 'old' | 'new'): Promise<void> {
    await this.stop(number);
    this.run(number, version);
    await this.nodes.waitForReply(number, 0, 'exists', 'no such key');
  }

  async lead(number: number): Promise<void> {
    const { nodes } = this;
    await nodes.ready(...numbers);
    await nodes.command(number, 'raft', 'transfer', `id${number}`);
    await nodes.ready(...numbers);
  }

  async leaderPort(): Promise<number | null> {
    for (const number of numbers) {
      const leader = await this.nodes.ask(number, 'raft', 'leader').catch(() => null);
      if (Array.isArray(leader)) return this.nodes.respPort(Number(leader[0].replace('id', '')));
    }
    return null;
  }
}

test('a rolling upgrade from 0.7.0 under load, with one rollback, loses no acknowledged write', async (t) => {
  const cluster = await MixedCluster.start(t, release070, ...secretFlags(t));
  const load = new WriteLoad(() => cluster.leaderPort(), 4);
  t.after(() => load.stop());
  const steps = [
    () => cluster.replace(3, 'new'),
    () => cluster.lead(3),
    async () => assert.equal(await cluster.nodes.ask(3, 'snapshot'), 'OK'),
    () => cluster.replace(3, 'old'),
    ...[3, 2, 1].map((number) => () => cluster.replace(number, 'new')),
  ];
  for (const step of steps) {
    await load.acknowledged(200);
    await step();
  }
  await load.acknowledged(200);
  const tally = await load.stop();
  await cluster.nodes.ready(...numbers);
  for (const number of numbers)
    assert.deepEqual(await missingOn(cluster.nodes.respPort(number), tally), []);
});

test('members from 0.7.0 get their store ids recorded as they are upgraded, which does not disturb the old nodes', async (t) => {
  const cluster = await MixedCluster.start(t, release070);
  const { nodes } = cluster;
  const recordedOn = async (number: number) => {
    const status = (await nodes.ask(number, 'raft', 'status')) as unknown[];
    const pairs = status[status.indexOf('storeIds') + 1] as string[];
    return pairs
      .filter((_, at) => at % 2 === 0)
      .sort()
      .join();
  };
  for (const number of [2, 3]) await cluster.replace(number, 'new');
  await cluster.lead(3);
  await until(async () => (await recordedOn(2)) === 'id2,id3');

  // The log must be too long to keep, so that the old node needs a snapshot with the records.
  await cluster.stop(1);
  for (let count = 0; count < 12; count += 1)
    await nodes.command(3, 'set', 'k', 'v'.repeat(2 ** 20));
  for (const number of [2, 3]) assert.equal(await nodes.ask(number, 'snapshot'), 'OK');
  await cluster.run(1, 'old', '-debug').waitForLog(/snapshotInstalled/);
  await cluster.replace(2, 'old');
  await cluster.replace(2, 'new');

  await cluster.replace(1, 'new');
  for (const number of numbers)
    await until(async () => (await recordedOn(number)) === 'id1,id2,id3');
});

for (const [release, commit] of [
  ['0.4.0', '1bd065a'],
  ['0.6.0', '351d965'],
] as const)
  test(`a node refuses peers of ${release} and says why, and their cluster comes up with its data and users when all nodes are upgraded together`, async (t) => {
    const cluster = await MixedCluster.start(t, commit, '-follower', 'proxy');
    const { nodes } = cluster;
    await nodes.command(1, 'acl', 'setuser', 'app', 'on', '>s', '~app:*', '+@all');
    await nodes.command(1, 'set', 'app:n', '10');
    await cluster.stop(3);
    await cluster
      .run(3, 'new')
      .waitForLog(/cannot connect to id1: .* before 0\.7\.0, stop all nodes and start them/);

    for (const number of numbers) await cluster.stop(number);
    for (const number of numbers) cluster.run(number, 'new');
    await nodes.ready(...numbers);
    for (const number of numbers) {
      const client = await TestClient.connect(t, nodes.respPort(number));
      await client.check(
        ['auth app s', '+OK'],
        ['incr app:n', 10 + number],
        ['incr other', /^-NOPERM/],
      );
    }
  });

test('a node upgraded from the first release converts its data only once a majority runs the new version', async (t) => {
  const cluster = await MixedCluster.start(t, firstRelease);
  const { nodes } = cluster;
  await nodes.commandWithRetry(1, 'set', 'greeting', 'hello');
  await cluster.stop(3);
  const early = cluster.run(3, 'new');
  await early.waitForLog(/id3 has data of an older version .* stop the others \(id1, id2\)/);
  await early.waitForLog(/cannot connect to id1: it speaks another protocol version/);
  await cluster.replace(3, 'old');
  await nodes.waitForReply(3, 'hello', 'get', 'greeting');

  for (const number of numbers) await cluster.stop(number);
  await cluster.run(1, 'new').waitForLog(/has data of an older version/);
  cluster.run(2, 'new');
  await nodes.waitForReply(1, 'hello', 'get', 'greeting');
  cluster.run(3, 'new');
  await nodes.waitForReply(3, 'hello', 'get', 'greeting');
});

test('a node upgraded from the first release rejoins even if all other voters were replaced while it was down', async (t) => {
  const cluster = await MixedCluster.start(t, firstRelease);
  const { nodes } = cluster;
  await nodes.commandWithRetry(1, 'set', 'greeting', 'hello');
  for (const number of numbers) await cluster.stop(number);
  for (const number of [1, 2]) cluster.run(number, 'new');
  for (const number of [4, 5]) await nodes.join(number, 1);
  await nodes.commandWithRetry(4, 'leave', 'id1');
  await nodes.ready(2, 4, 5);
  await nodes.commandWithRetry(4, 'leave', 'id2');
  for (const number of [1, 2]) await cluster.stop(number);
  cluster.run(3, 'new');
  await nodes.waitForReply(3, 'hello', 'get', 'greeting');
});

test("a user's forwarded write runs once at each step of an upgrade from 0.7.0, wherever it is retried", async (t) => {
  const cluster = await MixedCluster.start(t, release070, '-follower', 'proxy');
  const { nodes } = cluster;
  await nodes.command(1, 'acl', 'setuser', 'app', 'on', '>s', '~*', '+@all');
  for (const [at, upgraded] of [3, 2, 1].entries()) {
    await cluster.replace(upgraded, 'new');
    const [leader, one, two] = await nodes.roles();
    for (const number of [two, two, one, leader]) {
      const client = await TestClient.connect(t, nodes.respPort(number));
      client.send('auth app s', `raft session till ${at}`, 'incr n');
      assert.deepEqual(await client.values(3), ['+OK', '+OK', at + 1]);
    }
  }
});

test('users keep their permissions for forwarded writes at each step of an upgrade from 0.7.0', async (t) => {
  const cluster = await MixedCluster.start(t, release070, '-follower', 'proxy');
  const { nodes } = cluster;
  await nodes.command(1, 'acl', 'setuser', 'app', 'on', '>s0', '~app:*', '+@all');
  let count = 0;
  const write = async (client: TestClient) => {
    count += 1;
    await client.check(
      ['incr app:n', count],
      ['incr other', /^-NOPERM/],
      ["eval redis.call('incr','other') 0", /can't access|access a key/],
    );
  };
  for (const [at, upgraded] of [3, 2, 1].entries()) {
    await cluster.replace(upgraded, 'new');
    // The first time, a new leader serves old followers. The second time, it is the other way round.
    await cluster.lead(at === 0 ? 3 : 1);
    const clients = await Promise.all(
      numbers.map((number) => TestClient.connect(t, nodes.respPort(number))),
    );
    for (const client of clients) await client.check([`auth app s${at}`, '+OK']);
    for (const client of clients) await write(client);
    await nodes.command(1, 'acl', 'setuser', 'app', 'resetpass', `>s${at + 1}`);
    await nodes.ready(...numbers);
    for (const client of clients) await write(client);
  }
});

test('followers forward writes during an upgrade from 0.7.0 with a password, and while it is changed afterwards', async (t) => {
  const file = join(temporaryFolder(t), 'password');
  writeFileSync(file, 'old', { mode: 0o600 });
  const oldProgram = join(await releaseBuild(release070), 'bin', 'leto.js');
  const nodes = await LetoNodes.create(t, { client: { password: 'old' } });
  const cluster = new MixedCluster(nodes, oldProgram, [
    '-follower',
    'proxy',
    '-password-file',
    file,
    ...secretFlags(t),
  ]);
  await cluster.form();
  const passwords = new Map(numbers.map((number) => [number, 'old']));
  let count = 0;
  const writeThroughAll = async () => {
    for (const [number, password] of passwords) {
      const client = await TestClient.connect(t, nodes.respPort(number));
      count += 1;
      await client.check([`auth ${password}`, '+OK'], ['incr n', count]);
    }
  };
  for (const [at, upgraded] of [3, 2, 1].entries()) {
    await cluster.replace(upgraded, 'new');
    await cluster.lead(at === 0 ? 3 : 1);
    await writeThroughAll();
  }
  writeFileSync(file, 'new');
  for (const number of [2, 1, 3]) {
    cluster.processes.get(number)?.signal('SIGHUP');
    await cluster.processes.get(number)?.waitForLog(/password and log level again/);
    passwords.set(number, 'new');
    await writeThroughAll();
  }
});

test('a cluster of 0.7.0 with a password and ACL users gets its secret node by node, and can be rolled back', async (t) => {
  const file = join(temporaryFolder(t), 'password');
  writeFileSync(file, 'sesame', { mode: 0o600 });
  const oldProgram = join(await releaseBuild(release070), 'bin', 'leto.js');
  const nodes = await LetoNodes.create(t, { client: { password: 'sesame' } });
  const cluster = new MixedCluster(nodes, oldProgram, [
    '-follower',
    'proxy',
    '-password-file',
    file,
  ]);
  await cluster.form();
  await nodes.command(1, 'acl', 'setuser', 'app', 'on', '>s', '~app:*', '+@all');
  let count = 0;
  const writeThrough = async (...serving: number[]) => {
    await nodes.ready(...serving);
    for (const number of serving) {
      const client = await TestClient.connect(t, nodes.respPort(number));
      count += 1;
      await client.check(
        ['get app:n', /^-NOAUTH/],
        ['auth app s', '+OK'],
        ['incr app:n', count],
        ['incr other', /^-NOPERM/],
      );
    }
  };
  const secret = secretFlags(t);
  const restart = async (number: number, version: 'old' | 'new') => {
    await cluster.stop(number);
    await cluster.run(number, version, ...secret).waitForLog(/is running/);
  };

  await cluster.stop(3);
  const refused = cluster.run(3, 'new');
  assert.equal(await refused.ended(), 2);
  assert.match(refused.log, /start every node with -secret-file/);
  // The nodes without the secret serve while they are the majority, and then those with it.
  await cluster.run(3, 'new', ...secret).waitForLog(/cannot connect to id1: it has no secret/);
  await writeThrough(1, 2);
  await restart(1, 'new');
  await writeThrough(1, 3);
  await restart(2, 'old');
  await restart(3, 'old');
  await writeThrough(1, 2, 3);
  for (const number of [2, 3]) {
    await restart(number, 'new');
    await writeThrough(1, 2, 3);
  }
});
