/**
 * Tests sharing a named cluster: reaching it with `connectCluster` or the command line, and cleaning it up between
 * tests with `reset()`.
 */

import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { Redis } from 'ioredis';
import {
  connectCluster,
  type StartOptions,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { until } from '../../helpers/leto.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { TestClient } from '../../node/server/test-client.ts';
import { root } from '../../product/style/source-files.ts';
import { collectWarnings } from './warnings.ts';

const program = Program.create(fileScope());
const home = String(program.env.LETO_CLUSTER_HOME);
process.env.LETO_CLUSTER_HOME = home;
const name = 'shared';
const bin = join(root, 'bin/leto-cluster.js');

const start = (t: TestContext, options: StartOptions = {}) =>
  endWithTest(t, startCluster({ ...steadyTiming, name, ...options }));
const connect = (t: TestContext) => endWithTest(t, connectCluster({ name }));

test('a cluster started with startCluster({ name }) can be controlled and shut down from the command line', async (t) => {
  const cluster = await start(t);
  const connected = await connect(t);
  assert.equal((await program.run('kill', 'n2', '--name', name)).code, 0);
  assert.equal(cluster.node('n2').status().state, 'dead');
  assert.equal((await program.run('down', '--name', name)).code, 0);
  assert.deepEqual([cluster.dataDir, home].filter(existsSync), []);
  await assert.rejects(connected.leader(), { code: 'LETO_CLUSTER_GONE' });
  await assert.rejects(connect(t), /no cluster named shared .* startCluster\(\{ name: 'shared'/);
});

test('connectCluster does not find an unnamed cluster, and rejects invalid options', async (t) => {
  await endWithTest(t, startCluster({ nodes: 1 }));
  await assert.rejects(connectCluster(), { code: 'LETO_NO_SUCH_CLUSTER' });
  await assert.rejects(connectCluster({ nodes: 1 } as object), /no option nodes; use name/);
  await assert.rejects(connectCluster(name as never), /it must be an object/);
});

test('connectCluster returns the same API as startCluster, but close() only disconnects', async (t) => {
  const host = await start(t, { password: 'secret' });
  const cluster = await connect(t);
  for (const member of ['name', 'dataDir', 'isTemporary', 'urls', 'sentinels'] as const)
    assert.deepEqual(cluster[member], host[member]);
  const [events, lines, changes] = [cluster.events(), [] as string[], new Set<string>()];
  cluster.watch(({ type }) => changes.add(type));
  const client = cluster.client();
  await client.set('a', 'b');
  const old = await cluster.leader();
  cluster.onLines(old.id, (more) => lines.push(...more));
  await cluster.during(old.kill(), async () => {
    assert.equal(old.status().state, 'dead');
    assert.notEqual((await cluster.waitForLeader({ not: old })).id, old.id);
    assert.equal(await client.get('a'), 'b');
  });
  await cluster.waitForReady({ timeoutMs: Number.POSITIVE_INFINITY });
  assert.ok(cluster.status().ready);
  assert.ok((await old.log()).length > 0);
  await assert.rejects(cluster.kill('n7'), { code: 'LETO_NO_SUCH_NODE' });
  await until(() => lines.length > 0 && changes.has('traffic'));

  await Promise.all([once(client, 'end'), cluster.close()]);
  const seen = [];
  for await (const { event } of events) seen.push(event);
  assert.ok(seen.includes('killed'));
  await assert.rejects(cluster.kill('n1'), { code: 'LETO_CLUSTER_GONE' });
  assert.equal(await host.client().get('a'), 'b');
});

test('loseNextReply() drops a reply from a cluster in another process when called through connectCluster()', async (t) => {
  const passwordFile = join(program.home, 'password');
  await writeFile(passwordFile, 'secret\n', { mode: 0o600 });
  const flags = ['--port', '0', '--primary-port', '0', '--password-file', passwordFile];
  assert.equal((await program.run('up', '-d', '--name', name, '--nodes', '1', ...flags)).code, 0);
  t.after(() => program.run('down', '--name', name));
  const cluster = await connect(t);
  const redis = endWithTest(t, new Redis(cluster.primaryUrl, { retryStrategy: () => 1 }));
  redis.on('error', () => {});
  for (let round = 1; round <= 20; round += 1) {
    const lost = cluster.loseNextReply();
    assert.equal(await redis.incr('count'), 2 * round);
    assert.deepEqual(await lost, ['incr', 'count']);
  }
  cluster.loseNextReply();
  await assert.rejects(cluster.close(), { code: 'LETO_FAULT_MISSED' });
  assert.equal(await redis.incr('later'), 1);
});

test('connectCluster and the subcommands reach the cluster of their own run, although another has its name', async (t) => {
  await program.run('up', '-d', '--name', name, '--port', '0', '--nodes', '1');
  t.after(() => program.run('down', '--name', name));
  const stranger = await connect(t);
  const warnings = collectWarnings(t);
  const own = await start(t, { nodes: 1 });
  assert.equal((await connect(t)).url, own.url);
  assert.match(String(warnings), /programs outside this run will not find this cluster as shared/);

  const runInside = (...words: string[]) => promisify(execFile)(process.execPath, [bin, ...words]);
  await runInside('kill', 'n1', '--name', name);
  assert.equal(own.node('n1').status().state, 'dead');
  const [listed] = JSON.parse((await runInside('ps', '--json')).stdout);
  assert.deepEqual([listed.port, listed.leader], [stranger.node('n1').port, 'n1']);

  await own.close();
  assert.equal(process.env.LETO_CLUSTER_SOCKETS, undefined);
  assert.equal((await connect(t)).url, stranger.url);
});

test('down --all skips the cluster of a running test and says so, even while that test is blocked', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  await program.run('up', '-d', '--name', 'other', '--port', '0', '--nodes', '1');
  const downAll = (...flags: string[]) =>
    execFileSync(process.execPath, [bin, 'down', '--all', ...flags], { encoding: 'utf8' });
  assert.deepEqual(JSON.parse(downAll('--json')), { stopped: ['other'], skipped: [name] });
  assert.match(downAll(), /^skipped shared, which a running test owns; stop it with: .*down\n$/);
  assert.equal(await cluster.client().ping(), 'PONG');

  await cluster.close();
  await program.run('up', '-d', '--name', name, '--port', '0', '--nodes', '1');
  assert.equal(downAll(), 'stopped shared\n');
});

test('after reset(), a restarted node has none of the earlier commands to apply again', async (t) => {
  const cluster = await start(t);
  await cluster.client().eval("return redis.call('SET', KEYS[1], 1)", 1, 'a');
  const written = (await cluster.leader()).status().lastLogIndex ?? 0;
  await (await connect(t)).reset();
  for (const { id, snapshotIndex } of cluster.status().nodes)
    assert.ok(Number(snapshotIndex) > written, id);
});

test('after reset(), log() still lists the earlier entries, so a test can mark where its own begin', async (t) => {
  const cluster = await start(t);
  await cluster.client().set('a', 1);
  const leader = await cluster.leader();
  const earlier = await leader.log();
  await cluster.reset();
  const entries = await leader.log();
  assert.deepEqual(entries.slice(0, earlier.length), earlier);
  assert.deepEqual(await leader.log({ from: 1 }), entries);
  await cluster.client().set('b', 2);
  assert.equal((await leader.log({ from: Number(entries.at(-1)?.index) + 1 })).length, 1);
});

/** Starts a thread that stands for a test file. The function calls a method of its cluster, and returns the error's code. */
async function startFile(t: TestContext) {
  const code = `const { parentPort } = require('node:worker_threads');
    const joined = require(${JSON.stringify(root)}).connectCluster({ name: 'shared' });
    parentPort.on('message', (method) =>
      joined.then((cluster) => cluster[method]()).then(() => 'done', ({ code }) => code).then((end) => parentPort.postMessage(end)));`;
  const worker = endWithTest(t, new Worker(code, { eval: true }));
  const call = async (method: string) => {
    worker.postMessage(method);
    return (await once(worker, 'message'))[0];
  };
  await call('waitForReady');
  return call;
}

test('reset() fails, and changes nothing, for as long as another file is connected', async (t) => {
  const owner = await start(t, { nodes: 1 });
  const [cluster] = await Promise.all([connect(t), connect(t)]);
  for (const each of [owner, cluster]) await each.reset();
  await cluster.client().set('a', 'b');
  const other = await startFile(t);
  const lost = cluster.loseNextReply({ command: 'get' });
  assert.equal(await other('reset'), 'LETO_FAULT_MISSED');
  await assert.rejects(
    owner.reset(),
    /another process or thread is connected; .* one after another/,
  );
  assert.deepEqual(await Promise.all([cluster.client().get('a'), lost]), ['b', ['get', 'a']]);
  await other('close');
  await cluster.reset();
});

test('reset() refuses a cluster with a data folder, unless a test has started it', async (t) => {
  const dataDir = join(program.home, 'durable');
  const up = (...flags: string[]) =>
    program.run('up', '-d', '--name', name, '--port', '0', '--nodes', '1', ...flags);
  const down = () => program.run('down', '--name', name);
  t.after(down);
  await up();
  await (await connect(t)).reset();
  await down();

  await up('--data-dir', dataDir);
  const durable = await connect(t);
  await durable.client().set('a', 'b');
  await assert.rejects(durable.reset(), {
    code: 'LETO_BAD_OPTION',
    message: /no test has started/,
  });
  assert.equal(await durable.client().get('a'), 'b');
  await down();

  const owner = await start(t, { nodes: 1, dataDir: join(program.home, 'tested') });
  for (const cluster of [owner, await connect(t)]) await cluster.reset();
});

test('reset() forgets sessions on all nodes, also after a restart, and a session may go on', async (t) => {
  const cluster = await start(t, { follower: 'proxy' });
  const increment = async (serial: number) => {
    const client = await TestClient.connect(t, (await cluster.leader()).port);
    await client.ask(`raft session shop ${serial}`);
    return [await client.ask('incr orders'), await client.ask('exists orders')];
  };
  for (const serial of [5, 5, 1, 2]) {
    assert.deepEqual(await increment(serial), [1, 1]);
    await (await connect(t)).reset();
  }
  await cluster.kill('all');
  await cluster.restart('all');
  await cluster.waitForReady();
  assert.deepEqual(await increment(2), [1, 1]);
});

for (const engine of ['raft', 'sentinel'] as const)
  test(`reset() restores the settings, and clears the scripts and logs of every node, on the engine ${engine}`, {
    skip: engine === 'sentinel' && skip,
  }, async (t) => {
    await start(t, {
      engine,
      notifyKeyspaceEvents: 'Kg',
      ...(engine === 'raft' && { follower: 'proxy' }),
    });
    const cluster = await connect(t);
    const askAll = (...lines: string[]) =>
      Promise.all(
        cluster.view().nodes.map(async ({ respPort }) => {
          const client = await TestClient.connect(t, Number(respPort));
          const replies = [];
          for (const line of lines) replies.push(await client.ask(line));
          return replies;
        }),
      );
    const script = 'return';
    const sha = createHash('sha1').update(script).digest('hex');
    const changes = [
      'notify-keyspace-events Ex',
      'slowlog-log-slower-than 0',
      'slowlog-max-len 7',
      'latency-monitor-threshold 1',
    ];
    const settings = changes.map((change) => `config get ${change.split(' ')[0]}`);
    const describe = () => askAll(...settings, 'acl log', `script exists ${sha}`);
    const before = await describe();
    await askAll(...changes.map((change) => `config set ${change}`), `script load ${script}`);
    await askAll('auth nobody wrong', 'echo earlier', 'config rewrite');
    assert.notDeepEqual(await describe(), before);
    await cluster.reset();
    assert.doesNotMatch(String(await askAll('slowlog get', 'info commandstats')), /echo/);
    assert.deepEqual(await describe(), before);
    await cluster.kill('n3');
    await cluster.restart('n3');
    await cluster.waitForReady();
    assert.deepEqual(await describe(), before);
  });

test('reset() undoes settings that keep real Redis from writing or replicating', {
  skip,
}, async (t) => {
  const cluster = await start(t, { engine: 'sentinel' });
  await cluster.transfer();
  await cluster.waitForReady();
  const leader = await cluster.leader();
  const client = await TestClient.connect(t, leader.port);
  await client.check(['config set min-replicas-to-write 9 maxmemory 1', '+OK']);
  await cluster.reset();
  assert.equal((await cluster.leader()).id, leader.id);
  assert.equal(await cluster.client().incr('a'), 1);
});

test('a reset() that times out names the node and the reason', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  const client = await TestClient.connect(t, cluster.node('n1').port);
  await client.ask('client pause 600000 all');
  await assert.rejects(cluster.reset({ timeoutMs: 1000 }), {
    code: 'LETO_TIMED_OUT',
    message: 'the cluster cannot be reset within 1 s: n1 has not been emptied',
  });
  await cluster.reset();
  await cluster.kill('n1');
  await assert.rejects(cluster.reset({ timeoutMs: 1 }), /within 0.001 s: .*n1 is (dead|starting)/);
  await cluster.waitForReady();
});

test('a second cluster with the same name in one process is refused, and the name stays with the first', async (t) => {
  const first = await start(t, { nodes: 1 });
  await assert.rejects(start(t, { nodes: 1 }), { code: 'LETO_CLUSTER_RUNNING' });
  assert.equal((await connect(t)).url, first.url);
});

test('reset() clears every kind of fault, and deletes the keys of all databases', async (t) => {
  await start(t, { nodes: 5, password: 'secret' });
  const cluster = await connect(t);
  const client = cluster.client({ db: 3 });
  await client.set('a', 'b');
  await client.acl('SETUSER', 'default', '-flushall', '-get', 'resetkeys', '~other');
  await client.client('PAUSE', 600_000, 'WRITE');
  await cluster.disk('n2', { type: 'slow', delayMs: 500 });
  await cluster.kill('n3');
  await cluster.pause('n4');
  await cluster.link('n1', 'n2', { drop: 0.5 });
  await cluster.isolate('n5');
  await cluster.align();
  await cluster.speed(0);
  await cluster.reset();
  const { ready, speed, links, faults } = cluster.status();
  assert.deepEqual(
    { ready, speed, links, faults },
    { ready: true, speed: 1, links: [], faults: { disks: [], alignArmed: false, recording: null } },
  );
  assert.equal(await client.get('a'), null);
});

test('reset() ends a CLIENT PAUSE', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  const client = cluster.client();
  await client.client('PAUSE', 600_000);
  await cluster.reset();
  assert.equal(await client.incr('count'), 1);
});

test("loseNextReply() drops the reply to another process's command even while the caller's event loop is blocked", async () => {
  const flags = ['--name', 'kept', '--port', '0', '--nodes', '1'];
  await program.run('up', '-d', ...flags, '--data-dir', join(program.home, 'kept'));
  await program.run('down', '--name', 'kept');
  const before = await program.run('ps', '--json');
  assert.match(before.stdout, /"stopped"/);
  const script = [fileURLToPath(new URL('program.ts', import.meta.url)), 'loses a reply'];
  const { stdout } = await promisify(execFile)(process.execPath, script);
  assert.equal(stdout, 'incr,count');
  assert.deepEqual(await program.run('ps', '--json'), before);
});

const lockouts = ['-@dangerous', '-@all', 'off', 'resetpass >changed', 'nopass', 'reset'];

for (const [engine, options] of [
  ['raft', { password: 'sesame' }],
  ['sentinel', { engine: 'sentinel' }],
] as const)
  test(`reset() restores the default user after rules that lock it out, on the engine ${engine}`, {
    skip: engine === 'sentinel' && skip,
  }, async (t) => {
    const owner = await start(t, options);
    const connected = await connect(t);
    const describeUsers = () =>
      Promise.all(
        owner.view().nodes.map(async ({ respPort }) => {
          const client = await TestClient.connect(t, Number(respPort));
          await client.ask('auth default sesame');
          return client.ask('acl list');
        }),
      );
    const before = await describeUsers();
    assert.match(String(before), /^user default on /);
    for (const [at, rule] of lockouts.entries()) {
      const client = owner.client();
      await client.set('a', 'b');
      await client.acl('SETUSER', 'default', ...rule.split(' '));
      client.disconnect();
      await (at % 2 === 0 ? connected : owner).reset();
      assert.deepEqual(await describeUsers(), before, rule);
      assert.equal(await owner.client().get('a'), null, rule);
    }
  });

test('reset() keeps a password and a selector that were added to the default user', async (t) => {
  const cluster = await start(t, { nodes: 1, password: 'first' });
  await cluster.client().acl('SETUSER', 'default', '>added', '(~a +get)');
  const before = await cluster.client().acl('LIST');
  for (const rule of ['on', '-set', '-@all', 'off']) {
    await cluster.client().acl('SETUSER', 'default', rule);
    await cluster.reset();
    const client = await TestClient.connect(t, cluster.node('n1').port);
    await client.check(['auth added', '+OK'], ['set a 1', '+OK']);
    assert.deepEqual(await cluster.client().acl('LIST'), before);
  }
});

test('reset() restores a default user that Redis has saved in its config file', {
  skip,
}, async (t) => {
  const cluster = await start(t, { engine: 'sentinel' });
  const client = await TestClient.connect(t, cluster.node('n2').port);
  assert.equal(await client.ask('config set requirepass changed'), '+OK');
  assert.equal(await client.ask('config rewrite'), '+OK');
  await cluster.kill('n2');
  await cluster.reset();
  assert.equal(await (await TestClient.connect(t, cluster.node('n2').port)).ask('ping'), '+PONG');
});

test('reset() brings a Redis Sentinel cluster back to a healthy, empty state', {
  skip,
}, async (t) => {
  await start(t, { engine: 'sentinel' });
  const cluster = await connect(t);
  const client = cluster.client();
  await client.set('a', 'b');
  await client.acl('SETUSER', 'default', '-get');
  await cluster.kill('n2');
  await cluster.isolate('leader');
  await cluster.reset();
  assert.ok(cluster.status().ready);
  assert.equal(await client.get('a'), null);
});

test('on the engine sentinel, only `appendfsync` turns off the sync, and a killed server still keeps its writes', {
  skip,
}, async (t) => {
  for (const [options, setting] of [
    [{}, 'always'],
    [{ flush: false }, 'always'],
    [{ appendfsync: 'no' }, 'no'],
  ] as const) {
    const cluster = await start(t, { engine: 'sentinel', nodes: 1, primaryPort: 0, ...options });
    const client = cluster.client();
    assert.match(String(await client.config('GET', 'appendfsync')), new RegExp(`,${setting}$`));
    await Promise.all(Array.from({ length: 1000 }, () => client.incr('count')));
    await cluster.kill('n1');
    await cluster.restart('n1');
    assert.equal(await client.get('count'), '1000');
    await cluster.close();
  }
});
